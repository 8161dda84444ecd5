import type { ConfigInput } from '../../../functions/contract/config.ts';
import { maxLines } from '../../../functions/contract/config-problem.ts';
import { defineConfig, InvalidConfig } from '../../../functions/contract/define-config.ts';
import { initPlaceholder } from '../../../functions/contract/placeholders.ts';
import { gdf } from '../../output/programs.ts';
import { shellQuote } from '../../output/text.ts';
import { regionPlaceholder } from './compose-backups.ts';
import { formatConfigOption, formatInitCommand, type InitRequest, isJsonFile } from './init-options.ts';

/**
 * Lists the problems that make a configuration invalid. All placeholders share one line, because they are easy to find
 * in the file. Pure.
 */
export const listConfigProblems = (config: ConfigInput, request: InitRequest): readonly string[] => {
  const missingRegion = findMissingRegion(config, request);
  if (missingRegion) return [missingRegion];
  const problems = validate(config);
  const entries = Object.entries({ ...config.datastores, ...config.backups });
  const incompleteEntries = [
    ...(config.account === initPlaceholder ? ['account'] : []),
    ...entries.filter(hasPlaceholder).map(([name]) => name),
  ];
  if (incompleteEntries.length === 0) return problems;
  const userGroups = suggestUserGroups(config, request);
  return [
    ...userGroups,
    `${userGroups.length > 0 ? 'or ' : ''}replace each ${initPlaceholder} in ${incompleteEntries.join(', ')}. To list them: ${gdf} validate${formatConfigOption(request)}`,
    ...suggestBootstrap(config, request),
    // In a long list, the last line is only a count of the remaining problems.
    ...problems.slice(0, maxLines).filter((line) => !line.includes(initPlaceholder)),
  ];
};

const findMissingRegion = ({ backups = {} }: ConfigInput, request: InitRequest): string | undefined => {
  const names = Object.entries(backups).flatMap(([name, cache]) =>
    regionPlaceholder in cache.replicationGroups ? name : [],
  );
  if (names.length === 0) return undefined;
  const command = formatRetry({ ...request, backupRegions: [...request.backupRegions, 'REGION'] });
  return `no recovery Region is specified for ${names.join(', ')}. Choose one, and run: ${command}`;
};

const suggestBootstrap = ({ datastores, backups = {} }: ConfigInput, request: InitRequest): readonly string[] => {
  const targets = Object.values(backups).flatMap(({ home, restore }) =>
    Object.entries(restore).flatMap(([region, settings]) => (region === home ? [] : { region, ...settings })),
  );
  const resources = Object.entries({
    'recovery network': targets.map(({ subnetGroup, subnets, securityGroups }) => [
      subnetGroup,
      subnets,
      securityGroups,
    ]),
    'parameter groups': targets.map(({ parameterGroup }) => parameterGroup),
    'KMS key': targets.map(({ kmsKey }) => kmsKey),
    secrets: Object.values({ ...datastores, ...backups }).map(({ access }) => Object(access.auth).secret),
  }).flatMap(([resource, values]) => (hasPlaceholder(values) ? resource : []));
  if (resources.length === 0) return [];
  // The Regions may have been typed at the prompt.
  const backupRegions =
    request.backupRegions.length > 0 ? request.backupRegions : [...new Set(targets.map(({ region }) => region))];
  return [
    `or let gdf create the ${new Intl.ListFormat('en-GB').format(resources)}: ${formatRetry({ ...request, backupRegions })} --bootstrap`,
  ];
};

const suggestUserGroups = ({ backups = {} }: ConfigInput, { to, dryRun }: InitRequest): readonly string[] => {
  const regions = Object.values(backups).flatMap(({ restore }) =>
    Object.keys(restore).filter((region) => restore[region]?.userGroups?.includes(initPlaceholder)),
  );
  const removal = isJsonFile(to) && !dryRun ? ` remove ${to},` : '';
  return regions.length > 0
    ? [
        `create the missing user group in ${[...new Set(regions)].join(', ')} with the commands above,${removal} and run the same command again`,
      ]
    : [];
};

/** A JSON file cannot carry the comment that lets the next attempt replace it. */
const formatRetry = (request: InitRequest): string =>
  `${isJsonFile(request.to) && !request.dryRun ? `rm ${shellQuote(request.to)} && ` : ''}${formatInitCommand(request)}`;

const hasPlaceholder = (value: unknown): boolean => JSON.stringify(value).includes(`"${initPlaceholder}"`);

const validate = (config: ConfigInput): readonly string[] => {
  try {
    defineConfig(config);
    return [];
  } catch (error) {
    if (!(error instanceof InvalidConfig)) throw error;
    return error.problems;
  }
};

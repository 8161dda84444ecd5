import { print } from '../../../functions/contract/advice.ts';
import type { Config, Datastore } from '../../../functions/contract/config.ts';
import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import { getServiceWarning } from '../../../functions/paging/lead/reachability.ts';
import { loadCdk } from '../../../infra/load-cdk.ts';
import { NotSynthesised } from '../../../infra/not-synthesised.ts';
import { synthesise } from '../../../infra/synthesise.ts';
import type { Connection } from '../../aws/session.ts';
import {
  type ConfigSelection,
  findConfigFile,
  formatDeploymentNotice,
  readSelectedConfig,
  UnusableConfig,
} from '../../config/load-config.ts';
import { capitaliseFirst } from '../../config/options.ts';
import { gdf } from '../../output/programs.ts';
import { terminal } from '../../output/terminal.ts';
import { mergeRepeatedLines } from '../../output/text.ts';

interface Findings {
  readonly synthesised: boolean;
  readonly problems: readonly string[];
  /**
   * Settings that are valid but risky: some deployment methods reject them, they do not page anyone, or they would
   * leave services unable to reach the cache.
   */
  readonly warnings: readonly string[];
  readonly notChecked: readonly string[];
}

/**
 * Validates the selected configuration and returns the exit status. Does not call AWS. Throws `UsageError` if no
 * configuration file is found.
 */
export const validateConfig = async ({
  output,
  ...selection
}: ConfigSelection & Pick<Connection, 'output'>): Promise<number> => {
  const { config, errors } = await readConfigWithErrors(selection);
  if (config) terminal.printMessage(...formatDeploymentNotice(config, selection));
  const findings =
    config && errors.length === 0
      ? await checkStacks(config)
      : { ...buildUnsynthesisedResult('Fix the errors first.'), problems: errors };
  const file = selection.config ?? findConfigFile(selection.deployment);
  const valid = findings.problems.length === 0;
  if (output === 'json') terminal.printData({ file, valid, ...findings });
  else if (!valid) terminal.print(...findings.problems.map((problem) => `${file}: ${problem}`));
  else
    terminal.print(
      `${file} is valid${findings.synthesised ? ', and its stacks synthesise successfully' : ''}.`,
      ...findings.warnings.map((warning) => ({ text: `Warning: ${warning}`, style: 'warn' as const })),
      ...findings.notChecked.map((item) => `Not checked: ${item}`),
    );
  return valid ? 0 : 1;
};

/**
 * Other commands only warn about a duplicate key. Here it is an error, because nobody reads the output of a pipeline
 * that passes.
 */
const readConfigWithErrors = async (
  selection: ConfigSelection,
): Promise<{ readonly config?: Config; readonly errors: readonly string[] }> => {
  const duplicates: string[] = [];
  try {
    return { config: await readSelectedConfig(selection, (line) => duplicates.push(line)), errors: duplicates };
  } catch (error) {
    if (!(error instanceof UnusableConfig)) throw error;
    return { errors: [...duplicates, ...error.problems] };
  }
};

const checkStacks = async (config: Config): Promise<Findings> => {
  const missingIdWarnings = findNetworksWithoutIds(config);
  const warnings = [...missingIdWarnings, ...getPagingWarnings(config), ...getServiceWarnings(config)];
  if (missingIdWarnings.length > 0)
    return {
      ...buildUnsynthesisedResult('Their VPC is defined only in your CDK app, so run cdk synth there.'),
      warnings,
    };
  const cdkLoadError = await catchSynthesisError(loadCdk());
  if (cdkLoadError !== undefined) return { ...buildUnsynthesisedResult(capitaliseFirst(cdkLoadError)), warnings };
  const problem = await catchSynthesisError(synthesise(config));
  return {
    synthesised: problem === undefined,
    problems: problem === undefined ? [] : [problem],
    warnings,
    notChecked: [resourcesNotChecked],
  };
};

/** Warns ahead of an outage if a cutover would not help any of the listed services. */
const getServiceWarnings = (config: Config): readonly string[] =>
  mergeRepeatedLines(
    listConfiguredCaches(config).flatMap(([name, cache]) =>
      Object.keys(cache.replicationGroups).flatMap((to) => {
        const warning = getServiceWarning(cache, { stage: 'offered', to });
        const remedy = `List a service in ${to} under ecsServices, or set reachesOthers if the VPCs are connected. See docs/peering.md#without-peering`;
        return warning ? { name, text: `${print(config, warning)} ${remedy}` } : [];
      }),
    ),
  );

const catchSynthesisError = async (operation: Promise<unknown>): Promise<string | undefined> => {
  try {
    await operation;
    return undefined;
  } catch (error) {
    if (!(error instanceof NotSynthesised)) throw error;
    return error.message;
  }
};

const resourcesNotChecked = `whether the clusters, networks, secrets and DNS records exist in AWS. After you deploy, run ${gdf} ready.`;

const buildUnsynthesisedResult = (suggestion: string): Findings => ({
  synthesised: false,
  problems: [],
  warnings: [],
  notChecked: [`whether the stacks synthesise and fit within AWS size limits. ${suggestion}`, resourcesNotChecked],
});

/** Only a warning, because the user may subscribe to the topic outside the configuration. */
const getPagingWarnings = ({ pageTo, pager, chat }: Config): readonly string[] =>
  pageTo.length > 0 || pager || chat
    ? []
    : [
        'pageTo: is empty, and neither pager nor chat is set, so nobody would be paged. Add an address, unless you subscribe to the topic yourself: see docs/paging.md',
      ];

const findNetworksWithoutIds = (config: Config): readonly string[] =>
  (['datastores', 'backups'] as const).flatMap((kind) =>
    Object.entries<Pick<Datastore, 'network'>>(config[kind] ?? {}).flatMap(([name, { network }]) =>
      Object.entries(network)
        .filter(([, { vpc }]) => vpc === undefined)
        .map(
          ([region]) =>
            `${kind}.${name}.network.${region}: has no IDs, so ${gdf} export and addFailoverStacks will reject it. Add vpc, subnets and securityGroups, unless you pass a vpc to the construct.`,
        ),
    ),
  );

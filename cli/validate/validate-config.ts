import { joined, print } from '../../functions/contract/advice.ts';
import type { Config, Datastore } from '../../functions/contract/config.ts';
import { protectedCaches } from '../../functions/contract/protected-caches.ts';
import { pathWarning, serviceWarning } from '../../functions/paging/lead/reach.ts';
import { loadCdk } from '../../infra/load-cdk.ts';
import { NotSynthesised } from '../../infra/not-synthesised.ts';
import { synthesise } from '../../infra/synthesise.ts';
import { type ConfigChoice, deploymentNotice, findConfigFile, readSelectedConfig, UnusableConfig } from '../config.ts';
import { capitaliseFirst } from '../options.ts';
import { gdf } from '../programs.ts';
import type { Connection } from '../session.ts';
import { terminal } from '../terminal.ts';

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
  ...choice
}: ConfigChoice & Pick<Connection, 'output'>): Promise<number> => {
  const { config, mistakes } = await read(choice);
  if (config) terminal.say(...deploymentNotice(config, choice));
  const found =
    config && mistakes.length === 0
      ? await checkStacks(config)
      : { ...withoutStacks('Fix the errors first.'), problems: mistakes };
  const file = choice.config ?? findConfigFile(choice.deployment);
  const valid = found.problems.length === 0;
  if (output === 'json') terminal.printData({ file, valid, ...found });
  else if (!valid) terminal.print(...found.problems.map((problem) => `${file}: ${problem}`));
  else
    terminal.print(
      `${file} is valid${found.synthesised ? ', and its stacks synthesise successfully' : ''}.`,
      ...found.warnings.map((warning) => ({ text: `Warning: ${warning}`, style: 'warn' as const })),
      ...found.notChecked.map((what) => `Not checked: ${what}`),
    );
  return valid ? 0 : 1;
};

/**
 * Other commands only warn about a duplicate key. Here it is an error, because nobody reads the output of a pipeline
 * that passes.
 */
const read = async (
  choice: ConfigChoice,
): Promise<{ readonly config?: Config; readonly mistakes: readonly string[] }> => {
  const duplicates: string[] = [];
  try {
    return { config: await readSelectedConfig(choice, (line) => duplicates.push(line)), mistakes: duplicates };
  } catch (error) {
    if (!(error instanceof UnusableConfig)) throw error;
    return { mistakes: [...duplicates, ...error.problems] };
  }
};

const checkStacks = async (config: Config): Promise<Findings> => {
  const withoutIds = networksWithoutIds(config);
  const warnings = [...withoutIds, ...pagingWarnings(config), ...serviceWarnings(config)];
  if (withoutIds.length > 0)
    return { ...withoutStacks('Their VPC is defined only in your CDK app, so run cdk synth there.'), warnings };
  const missingCdk = await catchSynthesisError(loadCdk());
  if (missingCdk !== undefined) return { ...withoutStacks(capitaliseFirst(missingCdk)), warnings };
  const problem = await catchSynthesisError(synthesise(config));
  return {
    synthesised: problem === undefined,
    problems: problem === undefined ? [] : [problem],
    warnings,
    notChecked: [resourcesNotChecked],
  };
};

/** Warns ahead of an outage if a cutover would not help any of the listed services. */
const serviceWarnings = (config: Config): readonly string[] =>
  protectedCaches(config).flatMap(([name, cache]) =>
    Object.keys(cache.replicationGroups).flatMap((to) => {
      const move = { stage: 'offered', to } as const;
      const warning = serviceWarning(cache, move);
      const line = warning && print(config, joined([warning, pathWarning(cache, move) ?? ''], ' '));
      return line ? `${name}: ${line} See docs/restart.md#without-peering` : [];
    }),
  );

const catchSynthesisError = async (work: Promise<unknown>): Promise<string | undefined> => {
  try {
    await work;
    return undefined;
  } catch (error) {
    if (!(error instanceof NotSynthesised)) throw error;
    return error.message;
  }
};

const resourcesNotChecked = `whether the clusters, networks, secrets and DNS records exist in AWS. After you deploy, run ${gdf} ready.`;

const withoutStacks = (remedy: string): Findings => ({
  synthesised: false,
  problems: [],
  warnings: [],
  notChecked: [`whether the stacks synthesise and fit within AWS size limits. ${remedy}`, resourcesNotChecked],
});

/** Only a warning, because the user may subscribe to the topic outside the configuration. */
const pagingWarnings = ({ pageTo, pager, chat }: Config): readonly string[] =>
  pageTo.length > 0 || pager || chat
    ? []
    : [
        'pageTo: is empty, and neither pager nor chat is set, so nobody would be paged. Add an address, unless you subscribe to the topic yourself: see docs/paging.md',
      ];

const networksWithoutIds = (config: Config): readonly string[] =>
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

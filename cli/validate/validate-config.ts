import { joined, print } from '../../functions/contract/advice.ts';
import type { Config, Datastore } from '../../functions/contract/config.ts';
import { protectedCaches } from '../../functions/contract/protected-caches.ts';
import { pathWarning, serviceWarning } from '../../functions/paging/lead/reach.ts';
import { loadCdk } from '../../infra/load-cdk.ts';
import { NotSynthesised } from '../../infra/not-synthesised.ts';
import { synthesise } from '../../infra/synthesise.ts';
import { type ConfigChoice, chosenConfig, configInFolder, deploymentNotice, UnusableConfig } from '../config.ts';
import { capital } from '../options.ts';
import { gdf } from '../programs.ts';
import type { Connection } from '../session.ts';
import { terminal } from '../terminal.ts';

interface Findings {
  readonly synthesised: boolean;
  readonly problems: readonly string[];
  /**
   * Settings that are valid but that some deployment methods reject, that do not page anyone, or that would strand
   * services.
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
  const file = choice.config ?? configInFolder(choice.deployment);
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
  const repeated: string[] = [];
  try {
    return { config: await chosenConfig(choice, (line) => repeated.push(line)), mistakes: repeated };
  } catch (error) {
    if (!(error instanceof UnusableConfig)) throw error;
    return { mistakes: [...repeated, ...error.problems] };
  }
};

const checkStacks = async (config: Config): Promise<Findings> => {
  const withoutIds = networksWithoutIds(config);
  const warnings = [...withoutIds, ...onPaging(config), ...onServices(config)];
  if (withoutIds.length > 0)
    return { ...withoutStacks('Their VPC is defined only in your CDK app, so run cdk synth there.'), warnings };
  const missingCdk = await whyNot(loadCdk());
  if (missingCdk !== undefined) return { ...withoutStacks(capital(missingCdk)), warnings };
  const problem = await whyNot(synthesise(config));
  return {
    synthesised: problem === undefined,
    problems: problem === undefined ? [] : [problem],
    warnings,
    notChecked: [theAccount],
  };
};

/** Warns ahead of an outage if a cutover would not help any of the listed services. */
const onServices = (config: Config): readonly string[] =>
  protectedCaches(config).flatMap(([name, cache]) =>
    Object.keys(cache.replicationGroups).flatMap((to) => {
      const move = { stage: 'offered', to } as const;
      const warning = serviceWarning(cache, move);
      const line = warning && print(config, joined([warning, pathWarning(cache, move) ?? ''], ' '));
      return line ? `${name}: ${line} See docs/restart.md#without-peering` : [];
    }),
  );

const whyNot = async (work: Promise<unknown>): Promise<string | undefined> => {
  try {
    await work;
    return undefined;
  } catch (error) {
    if (!(error instanceof NotSynthesised)) throw error;
    return error.message;
  }
};

const theAccount = `whether the clusters, networks, secrets and DNS records exist in AWS. After you deploy, run ${gdf} ready.`;

const withoutStacks = (remedy: string): Findings => ({
  synthesised: false,
  problems: [],
  warnings: [],
  notChecked: [`whether the stacks synthesise and fit within AWS size limits. ${remedy}`, theAccount],
});

/** Only a warning, because the user may subscribe to the topic outside the configuration. */
const onPaging = ({ pageTo, pager, chat }: Config): readonly string[] =>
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

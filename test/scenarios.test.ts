import { expect, test } from '@jest/globals';
import { grantsIn, templateIn } from './infra/templates.ts';
import { configOf } from './simulation/assembly/shapes.ts';
import { synthesise } from './simulation/assembly/synthesise.ts';
import { inProcesses } from './simulation/campaign/processes.ts';
import { loadScenarios } from './simulation/campaign/scenarios.ts';
import type { Scenario } from './stage/stage.ts';
import { documentedScenarios } from './suite/documented.ts';
import leftOut from './suite/left-out.json' with { type: 'json' };
import type { Played, Share } from './suite/play-worker.ts';

const scenarios = await loadScenarios();

/** `npm run choose-scenarios` writes the list. `npm run simulate -- --all --plain` runs every scenario. */
const played = [...scenarios.values()].filter(({ name }) => !leftOut.includes(name));
const names = played.map(({ name }) => name);

/**
 * Two processes share the scenarios. One gets those that use the standard deployment, which is about half of the work,
 * so that no deployment is synthesised twice.
 */
const isUsual = ({ shape = 'two', profile = 'fast', policy, takeover, channels }: Scenario): boolean =>
  shape === 'two' && profile === 'fast' && !policy?.separation && !takeover && !channels;
const shares = [true, false].map(
  (usual): Share => ({ names: played.filter((one) => isUsual(one) === usual).map(({ name }) => name) }),
);
const results = new Map(names.map((name) => [name, Promise.withResolvers<readonly string[]>()]));
const called = new Set<string>();
const finished = inProcesses<Played>(new URL('./suite/play-worker.ts', import.meta.url), shares, {
  jobs: shares.length,
  onResult: ({ name, problems, calls }) => {
    results.get(name)?.resolve(problems);
    for (const call of calls) called.add(call);
  },
});

/** Without faults from a seed, each scenario ends as expected, and no guarantee is broken. */
test.each(names)('%s', async (name) => {
  expect(await Promise.race([results.get(name)?.promise, finished])).toEqual([]);
});

/**
 * Grants that no scenario can use: those that the sandbox does not check, those of schedules and of Lambda's pollers,
 * and those that only functions from before an upgrade use. `SeparateRegion` reads metrics only if the replication
 * offset of a cache is unknown. `WatchSoak` asks ElastiCache only if the journal does not know the primary's address.
 */
const isExempt = (grant: string): boolean =>
  /^ |EveryMinute| (logs|xray|ec2):| sqs:(?!Send)| ssm:GetParameter$|^SeparateRegion cloudwatch:|^WatchSoak elasticache:/.test(
    grant,
  );

test("each action that a failover function's role allows is used in at least one scenario", async () => {
  await finished;
  // The scenarios have already synthesised these configurations.
  const settings = [
    configOf('game-days', { profile: 'fast' }),
    configOf('two', { profile: 'fast', policy: { separation: 'approve' } }),
  ];
  const stacks = await Promise.all(
    settings.map(async (config) => templateIn(await synthesise(config), 'failover-us-west-2')),
  );
  const unused = stacks
    .flatMap(grantsIn)
    .filter(({ holder }) => !holder.startsWith('Backups'))
    .flatMap(({ holder, actions }) =>
      actions.map((action) => `${holder} ${action}`).filter((grant) => !isExempt(grant) && !isUsed(grant)),
    );
  expect(unused).toEqual([]);
});

const isUsed = (grant: string): boolean => {
  const [holder = '', action = ''] = grant.split(' ');
  const call = action
    .replace(/^cloudwatch:/, 'monitoring:')
    .replace(/^lambda:InvokeFunction$/, 'lambda:Invoke')
    .replace(/^sqs:SendMessage$/, 'sqs:SendMessageBatch');
  // The physical name of a function contains the first letters of its construct's name.
  return [...called].some(
    (one) => one.includes(holder.slice(0, 8)) && (one.endsWith(` ${call}`) || one.endsWith(` ${action}`)),
  );
};

test('each scenario listed in test/scenarios/README.md exists and is run here', () => {
  const named = documentedScenarios();
  expect(named.length).toBeGreaterThan(20);
  const isKnown = (name: string): boolean =>
    name.endsWith('…') ? [...scenarios.keys()].some((one) => one.startsWith(name.slice(0, -1))) : names.includes(name);
  expect(named.filter((name) => !isKnown(name))).toEqual([]);
});

test('each scenario that is left out exists', () => {
  expect(leftOut.filter((name) => !scenarios.has(name))).toEqual([]);
});

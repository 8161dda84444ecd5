/**
 * Runs a release's functions in the simulation, and saves examples of what they store in `stored/`.
 *
 *     node test/upgrade/record-stored.ts 0.9.0
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { objects } from '../../functions/aws/objects.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Entry } from '../../sandbox/history.ts';
import { untilApprovalRequested, untilPublished } from '../scenarios/moves.ts';
import { simulateRun } from '../simulation.ts';
import { initDefaults } from '../stage/nights.ts';
import { rotatePassword } from '../stage/shared-causes.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { isBefore, type Release, releasedHandlers, versions } from './released.ts';

const [home, away] = ['us-east-1', 'us-west-2'];

type Stored = readonly [kind: string, value: unknown];

interface Story {
  /** The first release that can play it. */
  readonly since: Release;
  readonly setting: Omit<Scenario, 'name' | 'about' | 'play'>;
  readonly play: (stage: Stage) => Promise<void>;
}

const runFor = async (stage: Stage, [region, workflow]: readonly [string, string], more = {}): Promise<void> => {
  await stage.people.start(region, { datastore: undefined, cache: stage.datastore, ...more }, { workflow });
  await stage.advance(12 * minuteMs);
};

const backUp = async (stage: Stage): Promise<void> => {
  // 0.1.0 reads the exported files, which this version's role does not allow.
  stage.withdraw({ region: home, function: 'WriteManifest' }, () => false, {
    Statement: [{ Effect: 'Allow', Action: 's3:GetObject', Resource: '*' }],
  });
  stage.caches.store(home, 200);
  await runFor(stage, [home, 'backup'], { accept: true });
};

const failOver = async (stage: Stage): Promise<void> => {
  await stage.people.setAutomationSwitch(away, 'approve');
  stage.network.blackout(home);
  await untilApprovalRequested(stage);
  await stage.people.approve(away, 'ann');
  await untilPublished(stage, away, 15 * minuteMs);
  await stage.advance(3 * minuteMs);
  stage.network.heal(home);
  await stage.advance(6 * minuteMs);
};

const switchOver = async (stage: Stage): Promise<void> => {
  await stage.people.start(away, { mode: 'switchover' });
  await untilPublished(stage, away, 5 * minuteMs);
  await stage.advance(3 * minuteMs);
};

const restore = async (stage: Stage): Promise<void> => {
  await backUp(stage);
  const mend = stage.faults.add({ service: 'elasticache', operation: 'CreateSnapshot' }, { kind: 'deny' });
  await runFor(stage, [home, 'backup']);
  mend();
  await stage.people.deleteCluster(home);
  await stage.advance(6 * minuteMs);
  await runFor(stage, [away, 'restore']);
};

const testRestore = async (stage: Stage): Promise<void> => {
  await backUp(stage);
  await runFor(stage, [away, 'restore'], { test: true });
};

const loseRegion = async ({ network, advance }: Stage): Promise<void> => {
  network.blackout(home);
  await advance(8 * minuteMs);
  network.heal(home);
};

const stories: readonly Story[] = [
  { since: '0.1.0-early', setting: { shape: 'two', channels: true }, play: failOver },
  { since: '0.1.0', setting: { shape: 'two' }, play: switchOver },
  { since: '0.1.0', setting: { shape: 'cache-both-ways', channels: true }, play: restore },
  { since: '0.5.0', setting: { shape: 'two', ecsServices: true }, play: switchOver },
  { since: '0.5.0', setting: { shape: 'serverless' }, play: testRestore },
  { since: '0.6.0', setting: { ...initDefaults, shape: 'caches' }, play: loseRegion },
  { since: '0.8.0', setting: { ...initDefaults, shape: 'secret' }, play: rotatePassword },
];

/** The note of a finished run is left out. It is large, and only a report reads it, whatever its members are. */
const toJournalValue = ({ item, ...members }: Record<string, unknown>): readonly Stored[] => {
  const [name = '', key = ''] = String(item).split('#');
  if (name !== 'note') return [[`journal ${name}`, members]];
  const value = parseJson(String(members.text)) ?? members.text;
  return Object(value).closedAt ? [] : [[`note ${key.replace(/ \w+-\w+-\d$/, '')}`, value]];
};

const listWrites = ({ kind, name, detail }: Entry): readonly Stored[] => {
  if (kind !== 'effect') return [];
  if (name.startsWith('dynamodb:') && detail?.after) return toJournalValue(Object(detail.after));
  const isEndpoint = name === 'ssm:PutParameter' && String(detail?.parameter).endsWith('/endpoint');
  return isEndpoint ? [['parameter endpoint', parseJson(String(detail?.value))]] : [];
};

const readFiles = async ({ config, regions, session }: Stage): Promise<readonly Stored[]> => {
  const files: Stored[] = [];
  for (const region of config.backups ? regions : []) {
    const [port, bucket] = [objects(session.world(region)), deploymentNames(config).backupBucket(region)];
    for (const { key } of await port.list(bucket, ''))
      if (key.endsWith('.json'))
        files.push([
          `file ${/-(proof|restores)\.json$/.exec(key)?.[1] ?? 'manifest'}`,
          parseJson(await port.read(bucket, key)),
        ]);
  }
  return files;
};

const listPaths = (value: unknown, path: string): readonly string[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, member]) =>
        listPaths(member, `${path}.${/^[a-zA-Z]+$/.test(key) ? key : '*'}`),
      )
    : [path];

/** Chooses a few values that together have every member that was written. */
const chooseExamples = (all: readonly Stored[]): readonly Stored[] => {
  const seen = new Set<string>();
  return all
    .map((stored) => ({ stored, paths: new Set(listPaths(stored[1], stored[0])) }))
    .toSorted((a, b) => a.stored[0].localeCompare(b.stored[0]) || b.paths.size - a.paths.size)
    .flatMap(({ stored, paths }) => {
      const known = seen.size;
      for (const path of paths) seen.add(path);
      return seen.size > known ? [stored] : [];
    });
};

const record = async (release: Release): Promise<void> => {
  const code = await releasedHandlers(release);
  const all: Stored[] = [];
  for (const { setting, play } of stories.filter(({ since }) => !isBefore(release, since))) {
    const { failure } = await simulateRun({
      seed: 1,
      codeIn: () => code,
      scenario: {
        ...setting,
        name: release,
        about: 'A release stores its data.',
        play: async (stage) => {
          await play(stage);
          all.push(...stage.history.entries.flatMap(listWrites), ...(await readFiles(stage)));
        },
      },
    });
    if (failure) throw failure;
  }
  const lines = chooseExamples(all).map((stored) => `${JSON.stringify(stored)}\n`);
  writeFileSync(join(import.meta.dirname, `stored/${release}.jsonl`), lines.join(''));
};

const release = versions.find((version) => version === process.argv[2]);
if (!release) throw new Error(`specify one of these releases: ${versions.join(', ')}`);
await record(release);

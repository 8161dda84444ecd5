import { expect, test } from '@jest/globals';
import type { BatchRow } from '../../cli/operate/restore-batch/batch.ts';
import { formatBatchNoteLines } from '../../cli/operate/restore-batch/notes.ts';
import { type Line, renderLine } from '../../cli/output/text.ts';
import { formatPageForTerminal } from '../../cli/runs/page-lines.ts';
import { buildCreateRequest } from '../../functions/backups/restore/create-cluster-request.ts';
import { listNotes, withNotes } from '../../functions/backups/restore/notes.ts';
import { planRestore } from '../../functions/backups/restore/plan-restore.ts';
import { buildRestoreResultPage } from '../../functions/backups/restore/restore-pages.ts';
import { buildRestoreReport } from '../../functions/backups/restore/restore-report.ts';
import type { Config } from '../../functions/contract/config.ts';
import type { ClusterInUse, RestoreState } from '../../functions/contract/restore.ts';
import { hourMs } from '../../functions/shared/time.ts';
import {
  aDoubt,
  ago,
  aRestoration,
  away,
  catalog,
  counted,
  home,
  manifest,
  withSpare,
} from '../functions/backups/a-backup.ts';
import { aRestoreContext } from '../functions/backups/a-situation.ts';
import { configOf } from '../simulation/assembly/shapes.ts';
import { diceFor, oneOf } from '../simulation/dice.ts';

const names = ['carts', 'jobs', 'search'];
const web = [{ cluster: 'production', service: 'web' }];
const toText = (lines: readonly Line[]): readonly string[] => lines.map((line) => renderLine(line, false));
const sessionOf = (config: Config) => ({ config, flags: '', awsFlags: '' });

/** Each loss, blocker and stranded client in one cache's details, and its wording in a batch if that differs. */
const hazards: readonly (readonly [inDetails: RegExp, inBatch?: string])[] = [
  [/All later writes are missing/, 'A backup lacks all later writes'],
  [/Any data that exists only in that cluster is also missing/],
  [/The backup is suspect: .*/],
  [/Newer backups were skipped: .*/],
  [/The backup has 0 keys/],
  [/Most keys in the backup have expired.*/],
  [/The cluster starts empty/],
  [/has \d+ of the backup's \d+ keys/],
  [/holds 0 keys/],
  [/If clients have written to another cluster since .*/],
  [/The request accepts this risk: .*/],
  [/Cause: .*/],
  [/ClusterRefused.*/],
  [/Clients cannot write: .*/],
  [/The cache may still be serving clients/, 'may still be serving clients'],
  [/only if they have a network path to it/],
  [/The network in \S+ is isolated/],
  [/may not help the configured ECS services: .*/],
  [/Cannot confirm that any configured ECS service is using [^.]*/],
  [/does not scale them up/],
  [/Restart (your|any) applications/, 'unless they pick up the new endpoint'],
  [/Clients that use the old host will stay down/],
  [/cannot reach the active cluster: [^.]*/],
  [/The DNS record \S+ cannot currently be updated/, 'The DNS record cannot currently be updated'],
  [/Not completed: .*/],
  [/WRONGPASS/],
];

/** A line without a label applies to every cache. */
const labelPattern = new RegExp(`^((${names.join('|')})[,:] )+`);

const randomConfig = (random: () => number): Config => {
  const pick = <T>(...items: T[]): T => oneOf(items, random);
  const isolated = { ...withSpare.network, [away]: { reachesOthers: false, isolated: true } };
  const randomCache = () => ({
    ...catalog,
    network: pick(catalog.network, withSpare.network, isolated),
    ...pick({}, { ecsServices: { [home]: web } }, { ecsServices: { [home]: web, [away]: web } }),
  });
  return { ...configOf('caches'), backups: Object.fromEntries(names.map((name) => [name, randomCache()])) };
};

const randomRun = (cache: string, random: () => number): RestoreState => {
  const pick = <T>(...items: T[]): T => oneOf(items, random);
  const options = pick<object>(
    {},
    {},
    { empty: true },
    { backup: manifest.backup },
    { existing: true, accept: pick(true, false) },
  );
  const request = { cache, dryRun: pick(true, false), ...options };
  const contents = pick({}, { keys: 0 }, { keys: 1000, expiring: 1000, averageTtlMs: 1000 }, { doubt: 'it shrank' });
  const backup = {
    name: manifest.backup,
    bucket: 'copies',
    at: 0,
    keys: [],
    missing: [],
    manifest: { ...manifest, ...contents },
  };
  const plan = planRestore(
    aRestoreContext({
      request,
      cache: { ...catalog, replicationGroups: { ...catalog.replicationGroups, [away]: `${cache}-usw2` } },
      target: { region: away, id: `${cache}-usw2` },
      backups: [backup, ...pick([], [{ ...backup, name: 'newer', at: 1, missing: ['a file'] }])],
      cluster: 'existing' in options ? { status: 'available' } : undefined,
      leftAt: pick('', ago(hourMs)),
      isStandaloneNodeId: pick(true, false),
      sides: { from: counted(home, 100), to: counted(away, pick(0, 100)) },
    }),
    (chosen) => buildCreateRequest(chosen, { cache: catalog, region: away }),
  );
  const notes = listNotes(
    pick(true, false) && {
      code: 'DnsBlocked',
      detail: `The DNS record ${cache}.internal cannot currently be updated: no`,
      todo: 'Wait.',
    },
    pick(true, false) && { code: 'StalePassword', region: away },
    ...plan.notes,
  );
  const condition = pick<ClusterInUse['condition']>('served', 'dead', 'unseen', 'unknown');
  const started = aRestoration({
    ...request,
    replicationGroupId: `${cache}-usw2`,
    obstacles: [...plan.blockers],
    inUse: { region: home, condition, detail: `the cluster is ${condition}` },
    ...(condition === 'served' && { servedBy: home }),
    ...pick({}, { dns: { record: { name: `${cache}.internal`, state: 'elsewhere' } } as never }),
  });
  const restore = withNotes(started, notes);
  if (request.dryRun || plan.blockers.length > 0) return { restore };
  const cluster = {
    isOver: true,
    detail: '',
    keys: pick(0, 10),
    ...pick({}, { lacks: `${cache}-usw2 has 1 of the backup's 10 keys.` }),
  };
  return pick<RestoreState>(
    { restore, error: { Error: 'ClusterRefused', Cause: 'ClusterRefused: no capacity' } },
    { restore, cluster, published: { held: 'their cluster responds', isDown: pick(true, false), degraded: [] } },
    {
      restore,
      cluster,
      published: { record: aDoubt.parameter, degraded: pick([], ['the DNS record was not changed']) },
    },
  );
};

const randomRow = (name: string, config: Config, random: () => number): BatchRow => {
  const state = randomRun(name, random);
  const report = buildRestoreReport(state, ago(0));
  const isOlderRegion = random() < 0.3;
  const page = buildRestoreResultPage(isOlderRegion ? { ...report, codedNotes: undefined } : report, {
    ...{ execution: 'arn:one', error: state.error, published: state.published, config },
  });
  const isBlocked = report.obstacles.length > 0;
  const needsCutover = report.outcome === 'held' && !isBlocked;
  const ok = !isBlocked && report.outcome !== 'failed' && (!needsCutover || random() < 0.5);
  return {
    name,
    outcome: isBlocked && state.restore.dryRun ? 'skipped' : report.outcome,
    ok,
    needsCutover,
    summary: '',
    page,
  };
};

test("each loss, blocker and stranded client in a cache's details also appears in the batch, under its name", () => {
  const seen = new Set<RegExp>();
  for (let seed = 1; seed <= 300; seed += 1) {
    const random = diceFor(seed, 'restore notes');
    const session = sessionOf(randomConfig(random));
    const rows = names.map((name) => randomRow(name, session.config, random));
    const batch = toText(formatBatchNoteLines(session, rows));
    expect(new Set(batch).size).toBe(batch.length);
    for (const { name, page } of rows) {
      const details = page ? toText(formatPageForTerminal(page, session)).join('\n') : '';
      const share = batch.filter((line) => (labelPattern.exec(line)?.[0] ?? name).includes(name)).join('\n');
      for (const [inDetails, inBatch] of hazards) {
        const [hazard] = inDetails.exec(details) ?? [];
        if (hazard === undefined) continue;
        seen.add(inDetails);
        expect({ seed, name, share }).toMatchObject({ share: expect.stringContaining(inBatch ?? hazard) });
      }
    }
  }
  expect(hazards.map(([inDetails]) => inDetails).filter((hazard) => !seen.has(hazard))).toEqual([]);
});

const batchOf = (parts: (name: string) => object): readonly string[] => {
  const config = configOf('caches');
  const rows = names.map((name): BatchRow => {
    const report = {
      ...buildRestoreReport({ restore: aRestoration({ cache: name, dryRun: true }) }, ago(0)),
      ...parts(name),
    };
    const page = buildRestoreResultPage(report, { execution: 'arn:one', error: undefined, config });
    return {
      name,
      outcome: 'planned',
      ok: true,
      summary: '',
      page: { ...page, clients: { state: 'unaffected' }, move: undefined },
    };
  });
  return toText(formatBatchNoteLines(sessionOf(config), rows));
};

test('a cause is stated once for all of its caches, after any loss, and routine notes are left out', () => {
  const lines = batchOf((cache) => {
    const notes = listNotes(
      cache !== 'jobs' && { code: 'Unproven', cache },
      { code: 'EmptyHint' },
      cache === 'jobs' && { code: 'NoKeys' },
    );
    const restore = withNotes(aRestoration(), notes);
    return { notes: restore.notes, codedNotes: restore.execution.codedNotes };
  });
  expect(lines).toEqual([
    'jobs: The backup has 0 keys.',
    expect.stringMatching(/^carts, search: The cache is unproven/),
  ]);
});

test.each([[undefined], [[{ code: 'FromALaterRelease' }]]])(
  'an unknown note is always shown (codes: %j)',
  (codedNotes) =>
    expect(batchOf((name) => (name === 'jobs' ? { notes: ['Something new.'], codedNotes } : {}))).toEqual([
      'jobs: Something new.',
    ]),
);

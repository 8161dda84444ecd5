import { expect, test } from '@jest/globals';
import { formatUntestedWarning } from '../../functions/backups/checks/restore-test-status.ts';
import type { Page } from '../../functions/contract/page.ts';
import { east, event, incident, page, ran, type StoryOverrides, stated, story, until, west } from './a-story.ts';
import { deriveAbilities } from './answers.ts';
import { actsByCode } from './events.ts';
import { collectStoryFindings } from './judge.ts';
import { offerOf } from './readings/offers.ts';
import { MINUTE_MS as minute, type Story } from './story.ts';

const whole = { isWhole: true, corruption: undefined };
const [corrupt, emptied] = [
  { ...whole, corruption: 'wrong' },
  { ...whole, isWhole: false },
];
const hasData = until(30, { contents: whole });
const moves = (at: number, lostSince?: number) => [{ at: at * minute, keys: { from: 300, to: 300 }, lostSince }];
const moved = (line: string, lostSince?: number): StoryOverrides => ({
  moves: moves(10.5, lostSince),
  commands: [ran(10, line)],
});

const restore = ran(20, 'gdf restore', { result: `arn:aws:states:${west}:` });
const restoring = (contents: typeof whole | typeof corrupt): StoryOverrides => ({
  restored: [{ at: 20.5 * minute, region: west, id: 'two', ...contents }],
  commands: [restore],
});
const rollback: StoryOverrides = {
  tasks: [{ line: 'gdf restore --backup b', at: 5 * minute, until: 12 * minute, isDone: true }],
};

const inTwoCommands: StoryOverrides = {
  ...restoring(corrupt),
  commands: [ran(2, 'gdf restore --backup b', { status: 1 }), restore],
  tasks: [{ line: 'gdf restore --existing', at: 10 * minute, until: 11 * minute, isDone: true }],
};

const saying = (message: string): StoryOverrides => ({ pages: [page(9, 'began', { facts: [message] })] });
const deletion = `aws elasticache delete-replication-group --region ${east} --replication-group-id one`;
const unchecked = `${deletion} --final-snapshot-identifier last`;
const withSnapshot = `aws elasticache describe-snapshots | grep available && ${unchecked}`;
const inUse = until(30, { cluster: 'one' });
const advice = `gdf restore catalog --region ${west}`;
const restoreAll = `gdf restore --all --region ${west}`;
/** The output has a row for the cache and offers a command. */
const inTable = (line: string, cell: string, offer = line): StoryOverrides => {
  const command = ran(9, line, { result: `sessions  ${cell}\n  ${offer}` });
  return { commands: [{ ...command, shared: command }] };
};
const cutOff = until(30, { contents: whole, isPartitioned: true });
const recordPaged: StoryOverrides = { down: 'DNS', alerts: incident(0, 21, { key: 'RecordNotChanged' }) };
const stopped = ran(9, advice, { status: 1, says: stated('SeenByGdf') });
const heldByGdf: StoryOverrides = {
  tried: [{ ...stopped, page: page(9, 'began'), offer: offerOf({ label: 'To restore', command: '' }) }],
};
const dataLost = page(9, 'emptied');
const unharmed = { ...dataLost, truth: { ...dataLost.truth, isUnharmed: true } };
const confined = { confinedTo: east };
const away = until(30, { writer: west, isOutOfReach: true, taking: [west], byDns: [] });
const warned = stated('NeedsPath');
const served = { clients: { state: 'served', detail: 'a test write passed' } } as const;
const allWell: StoryOverrides = {
  down: 'the parameters',
  alerts: incident(5, 21, { says: { kind: 'began' } }),
  commands: [ran(12, 'gdf status')],
};
const promised: StoryOverrides = { ...allWell, commands: [], pages: [page(12.05, 'restored', served)] };
const twoIncidents: StoryOverrides = { down: 'the parameters', alerts: [...incident(6, 10), ...incident(13, 21)] };
const pagedAt = (at: number): StoryOverrides => ({ pages: [page(at, 'restored', stated('DataFrom', minute))] });
const darkAt = (at: number): StoryOverrides => ({
  events: [{ ...event(at, 'region-down'), region: west, until: 10 * minute }],
});
const seenLate: StoryOverrides = {
  lost: [{ at: 2 * minute, from: east, by: east, cluster: 'one', tag: 'one', movedAt: 10 * minute }],
};
const failsAt = (at: number): StoryOverrides => ({ events: [event(at, 'cache-hangs')] });
const serverless = (more: Partial<Story['serverless']> = {}): StoryOverrides => ({
  serverless: { ...deriveAbilities(), ...more },
});
const unproven = serverless();
const proven = serverless({ testedAt: minute, provenAt: 2 * minute });
const original = { looks: story({}).looks.map((look) => ({ ...look, cluster: look.at < 5 * minute ? 'one' : 'two' })) };
const deleting = (id: string) => saying(`aws elasticache delete-serverless-cache --serverless-cache-name ${id}`);
const ready = (result = ''): StoryOverrides => ({ commands: [ran(9, 'gdf ready catalog', { result })] });
const isEmpty = until(30, { contents: emptied });
const after = (act: string): StoryOverrides => ({ events: [event(7, act)] });
const flushed = after('flush');
const restarted = after('cache-restarts-empty');
const loss = (more: Partial<Page>): StoryOverrides => ({ pages: [page(9, 'emptied', more)] });
const causeOpen = loss(stated('CauseOpen'));
const restoredAt = (at: number): StoryOverrides => ({
  restored: [{ at: at * minute, region: west, id: 'two', ...whole }],
});
const hangs: StoryOverrides = { events: [event(7, 'cache-hangs', west)] };
const badRestore: StoryOverrides = { pages: [page(9, 'failed', { facts: ['RestoreFailed: two has 0 keys'] })] };

const wasEmptied: StoryOverrides = {
  ...restoring(whole),
  restored: [{ at: minute, region: east, id: 'one', ...emptied, isEmpty: true }, ...(restoring(whole).restored ?? [])],
};
const valkey = (engineVersion: string) => ({ runs: { engine: 'valkey', engineVersion } });

test.each<[kind: string, what: string, ...told: StoryOverrides[]]>([
  ['a restore brings back the keys from before an empty one', 'clients had it', wasEmptied, inUse],
  ['nothing', 'the empty cluster never had clients', wasEmptied],
  [
    'a restore brings back more keys than it said',
    'its bound is too low',
    restoring({ ...whole, ...{ keys: 300 } }),
    {
      commands: [
        ran(20, 'gdf restore', { result: `arn:aws:states:${west}: a restore recovers at most 100 of 300 keys` }),
      ],
    },
  ],
  [
    'an empty restore has the old keys',
    'it loads a backup',
    restoring(whole),
    { commands: [{ ...restore, line: 'gdf restore --empty' }] },
  ],
  [
    'a restore undoes an upgrade of the engine',
    'it takes that of the backup',
    restoring({ ...whole, ...valkey('8.0') }),
    until(30, valkey('9.0')),
  ],
  ['clients are moved from a cache that has its data', 'a plain restore does it', hasData, moved('gdf restore')],
  [
    'nothing',
    'it runs beside a planned migration',
    hasData,
    { moves: moves(10.5), commands: [ran(10, 'gdf restore'), ran(10, 'gdf restore --fresh')] },
  ],
  [
    'nothing',
    'a dry run names a backup',
    inUse,
    { commands: [ran(9, 'gdf restore --dry-run --backup b', { result: withSnapshot })] },
  ],
  ['nothing', 'that cache is not responding', moved('gdf restore')],
  ['nothing', 'people ask for the move', hasData, moved('gdf restore --fresh', 10.2 * minute)],
  ['a planned move loses writes from before it began', 'its backup is old', moved('gdf restore --fresh', 9 * minute)],
  [
    'nothing',
    'a later restore has overtaken that move',
    { moves: moves(10.5, 9 * minute), commands: [ran(10, 'gdf restore --fresh'), ran(10.2, 'gdf restore')] },
  ],
  [
    'a restore brings back what people rolled back',
    'it names no backup',
    until(10, { contents: corrupt }),
    rollback,
    restoring(corrupt),
  ],
  [
    'a restore brings back what people rolled back',
    'they moved the clients by a second command',
    until(10, { contents: corrupt }),
    inTwoCommands,
    { restored: [{ at: 2.5 * minute, region: east, id: 'one-b', ...whole }, ...(restoring(corrupt).restored ?? [])] },
  ],
  ['nothing', 'the command with the backup made no cluster', until(10, { contents: corrupt }), inTwoCommands],
  ['nothing', 'clients have had those values since', until(15, { contents: corrupt }), rollback, restoring(corrupt)],
  ['a restore brings a loss that nobody accepted', 'it names no backup', restoring(emptied)],
  ['nothing', 'people accepted it', restoring(emptied), { commands: [ran(8, 'gdf backup --accept'), restore] }],
  [
    'a restore brings a loss that nobody accepted',
    'they accepted before the loss',
    until(15, { contents: whole }),
    restoring(emptied),
    { commands: [ran(8, 'gdf backup --accept'), restore] },
  ],
  [
    'to delete a member of a Global Datastore',
    'even a rollback says so',
    { members: ['one'] },
    rollback,
    saying(withSnapshot),
  ],
  ['to delete the active cluster', 'nobody asked for a rollback', inUse, saying(withSnapshot)],
  ['to delete the active cluster', 'a rollback keeps no snapshot', inUse, rollback, saying(deletion)],
  ['to delete the active cluster', 'it does not wait for one', inUse, rollback, saying(unchecked)],
  ['nothing', 'it keeps one', inUse, rollback, saying(withSnapshot)],
  [
    'to delete the active cluster',
    'a spare makes that needless',
    inUse,
    rollback,
    saying(withSnapshot),
    { hasSpares: true },
  ],
  [
    'to delete the active cluster',
    'clients have just got it',
    inUse,
    { pages: [page(5, 'restored', { facts: [deletion] })] },
  ],
  ['nothing', 'a page warns of the deletion', inUse, saying('Do not delete one yet')],
  ['to restore a cache that has its data', 'a page says so', hasData, saying(advice)],
  ['nothing', 'that page comes from behind a cut link', cutOff, saying(advice)],
  [
    'to restore a cache that has its data',
    'gdf says so there',
    cutOff,
    { commands: [ran(9, 'gdf status', { result: advice })] },
  ],
  [
    'a second restore beside a running one',
    'it is in the other Region',
    until(30, { restoring: east }),
    saying(advice),
  ],
  ['nothing', 'it would join that one', until(30, { restoring: west }), saying(advice)],
  ['nothing', 'gdf stops a restore because it sees the data behind a cut link', cutOff, heldByGdf],
  ['"To restore" holds at once', 'that cache is dead', until(30, { isPartitioned: true }), heldByGdf],
  [
    'a page says "outage at"',
    'it is about a copy',
    { isCopy: true, pages: [page(9, 'began', { outage: '1970-01-01T00:05:00Z' })] },
  ],
  ['a loss or a doubt, and nothing is lost', 'keys have expired', hasData, { pages: [page(9, 'emptied')] }],
  [
    'a loss or a doubt, and nothing is lost',
    'clients were moved to fewer keys',
    { moves: moves(8), pages: [unharmed] },
  ],
  ['not in an offer of gdf', 'its plan for several caches has no warning', confined, inTable(restoreAll, 'passed')],
  ['nothing', 'it skips the cache, and repeats the command', confined, inTable(restoreAll, 'skipped')],
  ['"cannot write", and they can', 'its row says DOWN', inTable('gdf status', 'DOWN, 4 min')],
  ['to restore a cache that has its data', 'its row says so', hasData, inTable('gdf status', 'restore', restoreAll)],
  ['nothing', '--all is for other rows', hasData, inTable('gdf status', 'accepted', restoreAll)],
  ['not in an offer of a page', 'the application has no path', confined, saying(advice)],
  ['nothing', 'that offer is for its own Region', confined, saying(advice.replace(west, east))],
  ['nothing', 'the page warns', confined, { pages: [page(9, 'began', { ...warned, action: advice })] }],
  ['not in the report of a move by a page', 'it does not warn', confined, away, { pages: [page(5, 'restored')] }],
  ['not in the report of a move by gdf', 'it does not warn', confined, away, { commands: [ran(4, advice)] }],
  [
    '"served", and the application has no path',
    'it ends the outage',
    confined,
    away,
    { pages: [page(7, 'over', served)] },
  ],
  ['nothing', 'that page warns', confined, away, { pages: [page(7, 'over', { ...served, ...warned })] }],
  [
    'it exits with 0, and clients of the parameters cannot write',
    'their new cluster never served',
    allWell,
    { moves: moves(11) },
  ],
  ['nothing', 'it failed before the next snapshot', allWell, { moves: moves(11) }, failsAt(10.9)],
  ['"can write", and those of the parameters cannot', 'their new cluster never served', promised],
  ['nothing', 'it failed between the page and the next snapshot', promised, failsAt(12.15)],
  ['nothing', 'they were flushed', isEmpty, flushed, loss({ occasion: 'flush' })],
  [
    '"lost keys without a restart", and nobody flushed',
    'a node restarted',
    isEmpty,
    restarted,
    loss({ occasion: 'flush' }),
  ],
  ['nothing', 'the page says that it did', isEmpty, restarted, loss({})],
  ['"came back empty", and no node restarted', 'they were flushed', isEmpty, flushed, loss({})],
  ['"came back empty", and no node restarted', 'it has no nodes', proven, isEmpty, restarted, loss({})],
  ['nothing', 'the page leaves the cause open', isEmpty, restarted, causeOpen],
  ['nothing', 'keys expired, as that page allows', hasData, causeOpen, after(actsByCode.keysExpire[0])],
  ['a loss or a doubt, and nothing is lost', 'no key has even expired', hasData, causeOpen],
  ['nothing', 'a run keeps clients from what AWS has not loaded', serverless({ canLoad: false }), restoring(emptied)],
  [
    'a restore brings a loss that nobody accepted',
    'it moves them there',
    serverless({ canLoad: false }),
    restoring(emptied),
    { moves: moves(20.8) },
  ],
  ['a sound restore fails', 'AWS has loaded it', unproven, badRestore],
  ['nothing', 'AWS has not', serverless({ canLoad: false }), badRestore],
  ['nothing', 'the restored cluster hangs', badRestore, restoredAt(6), hangs],
  ['a sound restore fails', 'the old cluster of that Region does', badRestore, restoredAt(8), hangs],
  [
    'nothing',
    'a security group blocks the functions',
    badRestore,
    restoredAt(8),
    { events: [{ ...event(0, 'lockout', west), until: 30 * minute }] },
  ],
  ['nothing', 'its secret is stale', badRestore, after(actsByCode.staleSecret[0])],
  ['advice to delete the original cache', 'it is unproven', unproven, original, deleting('one')],
  ['nothing', 'it is proven', proven, original, deleting('one')],
  [
    'nothing',
    'a restore has taken its id',
    unproven,
    original,
    deleting('one'),
    { restored: [{ at: minute, region: east, id: 'one', ...whole }] },
  ],
  ['advice to delete the cache in use', 'even a rollback says so', unproven, inUse, rollback, saying(withSnapshot)],
  ['a planned move starts', 'the cache is unproven', unproven, moved('gdf restore --fresh')],
  ['nothing', 'that cache is proven', proven, moved('gdf restore --fresh')],
  ['gdf ready passes, and does not say "unproven"', 'there is no proof', unproven, ready()],
  ['nothing', 'it says so', unproven, ready(formatUntestedWarning('catalog'))],
  ['a proof, and no run has loaded the data', 'no test ran', serverless({ provenAt: minute })],
  ['a proof, and no run has loaded the data', 'AWS lost a file', serverless({ ...proven.serverless, canLoad: false })],
  ['nothing', 'clients of DNS fail, whose move was paged as undone', recordPaged, { moves: moves(0) }],
  ['only an older incident, for clients of DNS', 'that page was of an earlier move', recordPaged, { moves: moves(2) }],
  ['nothing', 'the Region of a restore is lost at once, and paged anew', twoIncidents, pagedAt(10)],
  ['resolved too early, for clients of the parameters', 'no restore ended the first incident', twoIncidents],
  ['nothing', 'a look sees a move late, because its Region was lost', seenLate, pagedAt(7), darkAt(7.01)],
  ['not that of a move', 'that Region was not lost', seenLate, pagedAt(7)],
  ['not that of a move', 'that page was of an earlier move', seenLate, pagedAt(7), darkAt(7.01), { moves: moves(7) }],
  ['nobody, for clients of DNS', 'an outage outlasts a rollback', { down: 'DNS' }, rollback],
])('for a cache, the judge reports %s if %s', (kind, _, ...told) => {
  const findings = collectStoryFindings(story(Object.assign({ isCache: true }, ...told)));
  expect(findings.map((each) => each.kind.replace(/^.*?: /, ''))).toEqual(kind === 'nothing' ? [] : [kind]);
});

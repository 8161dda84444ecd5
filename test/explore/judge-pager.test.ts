import { expect, test } from '@jest/globals';
import { resolutionNotes } from '../../functions/aws/page-formats.ts';
import type { Resolver } from '../../functions/contract/message.ts';
import { east, event, incident, page, type StoryOverrides, story, until, west } from './a-story.ts';
import type { Event } from './events.ts';
import { collectStoryFindings } from './judge.ts';
import { parseAlert } from './pager.ts';
import { getAct } from './plots.ts';
import { MINUTE_MS as minute, type Publication, type Snapshot } from './story.ts';

/** The kinds of finding of one rule, in a story without faults. */
const kindsOf = (rule: string, more: StoryOverrides): readonly string[] =>
  collectStoryFindings(story({ events: [], ...more })).flatMap(
    ({ kind }) => kind.replace('cache, ', '').split(`${rule}: `)[1] ?? [],
  );

const lasting = (act: string, from: number, to: number, region = west): Event => ({
  ...event(from, act, region),
  ...{ until: to * minute, hinders: getAct(act).hinders },
});

const keyOf = (alert: string, region = west): string => `failover/sessions/${region}/${alert}`;

/** An incident that opens in the given minute, and whose text has a resolver's note. */
const waitingFor = (resolver: Resolver, at = 6) => {
  const message = JSON.stringify({ AlarmName: keyOf('FAILED/run'), AlarmDescription: resolutionNotes[resolver] });
  const {
    state: _,
    at: __,
    ...alert
  } = parseAlert({ at, kind: 'notice', name: '', region: west, detail: { message } });
  return incident(at, undefined, { ...alert, says: { execution: 'run' } });
};
const result = (outcome: string, { at = 12, dataFrom = 10, region = west } = {}): StoryOverrides => ({
  results: [{ at: at * minute, region, outcome, dataFrom: dataFrom * minute }],
});
const moved = (at: number): StoryOverrides => ({
  moves: [{ at: at * minute, keys: { from: 0, to: 0 }, lostSince: undefined }],
});

test.each<[isReported: boolean, resolver: Resolver, when: string, more: StoryOverrides]>([
  [true, 'backup', 'a good backup follows', result('complete')],
  [true, 'keys', 'a good backup follows', result('complete')],
  [true, 'pruning', 'a good backup follows', result('complete')],
  [true, 'test', 'a test passes', result('passed')],
  [true, 'restore', 'the clients are moved', moved(12)],
  [true, 'cutover', 'the clients are moved', moved(12)],
  [true, 'writes', 'the outage ends', until(12, { isWriterDown: true })],
  [true, 'publication', 'everything points to the primary', {}],
  [true, 'run', 'its run sends another page', { pages: [page(12, 'held', { execution: 'run' })] }],
  [false, 'run', 'only another run does', { pages: [page(12, 'held', { execution: 'other' })] }],
  [false, 'backup', 'the next backup is suspect', result('doubtful')],
  [false, 'backup', 'the good backup has only just ended', result('complete', { at: 28 })],
  [false, 'keys', 'the good backup has earlier data', result('complete', { dataFrom: 5 })],
  [false, 'pruning', 'the backup is in the other Region', result('complete', { region: east })],
  [false, 'cutover', 'the clients were moved before', moved(6)],
  [
    false,
    'cutover',
    'a later page waits for more',
    { ...moved(12), alerts: [...waitingFor('cutover'), ...waitingFor('restore', 14)] },
  ],
  [false, 'person', 'everything has recovered', { ...result('complete'), ...moved(12) }],
])('an open incident is reported: %s, if it waits for "%s" and %s', (isReported, resolver, _, more) => {
  expect(kindsOf('pager', { alerts: waitingFor(resolver), ...more })).toEqual(isReported ? ['FAILED stays open'] : []);
});

test.each<[isReported: boolean, when: string, more: StoryOverrides]>([
  [true, 'all its caches have moved again', { ...moved(12), otherMoves: { carts: moved(14).moves ?? [] } }],
  [false, 'one of its caches has not', { ...moved(12), otherMoves: { carts: [] } }],
])('a grouped CLIENTS MOVED incident that stays open is reported: %s, if %s', (isReported, _, more) => {
  const says = { kind: 'ledTo', datastore: undefined, caches: ['sessions', 'carts'] } as const;
  const alerts = incident(7, undefined, { key: keyOf('LEDTO'), closedBy: 'cutover', says });
  expect(kindsOf('pager', { alerts, ...more })).toEqual(isReported ? ['LEDTO stays open'] : []);
});

test.each<[isReported: boolean, alert: string, when: string, more: StoryOverrides]>([
  [false, 'ALARM/08:10', 'no one has accepted the loss', {}],
  [true, 'ALARM/08:10', 'a good backup follows', result('complete')],
  [true, 'ALARM', 'no one has accepted the loss', {}],
])('an open incident is reported: %s, if a key loss has taken over %s and %s', (isReported, alert, _, more) => {
  const alerts = [...waitingFor('page'), ...waitingFor('keys', 8)].map((each) => ({ ...each, key: keyOf(alert) }));
  expect(kindsOf('pager', { alerts, ...more })).toEqual(isReported ? ['ALARM stays open'] : []);
});

const [journalFails, coldStart] = [lasting('dynamodb-fails', 0, 10), event(11, 'redeploy', west)];

test.each<[isReported: boolean, alert: string, when: string, events: Event[], isCache?: boolean]>([
  [true, 'ALARM', 'the function keeps its memory', [journalFails], true],
  [true, 'ALARM', 'a cold start follows', [journalFails, coldStart], true],
  [true, 'HELP', 'a cold start follows', [journalFails, coldStart]],
  [true, 'ALARM/08:10', 'the cold start came before', [journalFails, event(2, 'redeploy', west)], true],
  [true, 'ALARM/08:10', 'the cold start is elsewhere', [journalFails, event(11, 'redeploy', east)], true],
  [false, 'ALARM/08:10', 'a cold start follows', [journalFails, coldStart], true],
  [false, 'ALARM', 'the journal is restored', [journalFails, event(12, 'journal-restored', west)], true],
])(
  'an open incident is reported: %s, if %s was paged without the journal and %s',
  (isReported, alert, _, events, isCache = false) => {
    const alerts = incident(6, undefined, { key: keyOf(alert) });
    expect(kindsOf('pager', { alerts, events, isCache }).length > 0).toBe(isReported);
  },
);

const flushed = (at: number): StoryOverrides => ({
  events: [event(at, 'flush')],
  keyLosses: [{ at: at * minute, isFlush: true }],
});
const ofFlush = (from: number, to?: number) =>
  incident(from, to, { key: keyOf('EMPTIED/flush'), closedBy: 'keys', says: { kind: 'emptied' } });

test.each<[isReported: boolean, when: string, more: StoryOverrides]>([
  [false, 'the cache has just been flushed', flushed(19)],
  [false, 'the checks have only just resumed', { ...flushed(2), events: [lasting('watch-caches-stops', 0, 18)] }],
  [true, 'the flush was long ago', flushed(2)],
  [true, 'another cache was flushed', { ...flushed(19), keyLosses: [] }],
  [true, 'the flush has already had an incident', { ...flushed(17), alerts: [...ofFlush(18, 19), ...ofFlush(20)] }],
])('an incident about a flush is false: %s, if %s', (isReported, _, more) => {
  expect(kindsOf('left asleep', { alerts: ofFlush(20), ...more })).toEqual(isReported ? ['EMPTIED'] : []);
});

const sent = (state: string, sentAt: number, at = sentAt): Publication => ({
  ...{ region: west, key: keyOf('ALARM'), state },
  ...{ sentAt: sentAt * minute, at: at * minute },
});
const rejected = (state: string, sentAt: number): Publication => ({ ...sent(state, sentAt), at: undefined });
const rejects = [lasting('pager-rejects', 5, 10)];
const delays = [lasting('pager-delays', 5, 10)];
const unresolved = [sent('ALARM', 2), rejected('OK', 9)];
const reordered = [sent('OK', 6.2), sent('ALARM', 6, 7)];
const [noTrigger, noResolution, stale] = ['a trigger is lost', 'a resolution is lost', 'a page joins a stale incident'];

test.each<[kinds: string[], when: string, publications: Publication[], events: Event[]]>([
  [[noTrigger], 'a rejected trigger is not sent again', [rejected('ALARM', 6)], rejects],
  [[], 'it is sent again in time', [rejected('ALARM', 6), sent('ALARM', 13)], rejects],
  [[noTrigger], 'it is sent again late', [rejected('ALARM', 6), sent('ALARM', 14)], rejects],
  [[], 'its cause has ended', [rejected('ALARM', 6), sent('OK', 11)], rejects],
  [[], 'the journal could not record it', [rejected('ALARM', 6)], [...rejects, journalFails]],
  [[], 'the Region is down', [rejected('ALARM', 6), sent('ALARM', 22)], [...rejects, lasting('region-down', 11, 20)]],
  [[noResolution], 'a rejected resolution is not sent again', unresolved, rejects],
  [[], 'it is sent again', [...unresolved, sent('OK', 11)], rejects],
  [[stale], 'the next outage joins its incident', [...unresolved, sent('ALARM', 11)], rejects],
  [[], 'the next outage resolves it first', [...unresolved, sent('OK', 11), sent('ALARM', 11.1)], rejects],
  [[noResolution], 'a resolution overtakes its trigger', reordered, delays],
  [[], 'that resolution is repeated', [...reordered, sent('OK', 9, 10)], delays],
  [[], 'a key without an incident is resolved', [sent('OK', 6)], []],
])('the judge reports %j if %s', (kinds, _, publications, events) => {
  expect(kindsOf('the pager catches up', { publications, events })).toEqual(kinds);
});

test.each<[isReported: boolean, when: string, publications: Publication[]]>([
  [true, 'the topic has rejected nothing', []],
  [false, 'the topic has rejected its resolution', [rejected('OK', 4)]],
])('an outage behind an older incident is reported: %s, if %s', (isReported, _, publications) => {
  const events = [lasting('region-down', 0, 20, east), lasting('pager-rejects-resolutions', 0, 20)];
  const kinds = kindsOf('woken', { down: 'the parameters', alerts: incident(0, 21), events, publications });
  expect(kinds.length > 0).toBe(isReported);
});

const ofRestart = (at: number) =>
  incident(at, undefined, { key: keyOf(`EMPTIED/${at}`), closedBy: 'keys', says: { kind: 'emptied' } });
const restarts = (...times: number[]) => times.map((at) => ({ at: at * minute, isFlush: false }));
const snsFails = [lasting('sns-fails', 0, 10)];
const [forgotten, repeated] = ['it is forgotten', 'it opens several incidents'];

test.each<[kinds: string[], when: string, more: StoryOverrides]>([
  [[], 'it is paged', { alerts: ofRestart(6) }],
  [[], 'it is paged once SNS works', { alerts: ofRestart(12), events: snsFails }],
  [[forgotten], 'its page fails for good', { events: snsFails }],
  [[], 'neither the journal nor the memory has it', { events: [...snsFails, journalFails, coldStart] }],
  [[repeated], 'each check pages it', { alerts: [6, 7].flatMap(ofRestart), events: [journalFails] }],
  [[], 'a cold start pages it again', { alerts: [6, 12].flatMap(ofRestart), events: [journalFails, coldStart] }],
  [[], 'a second loss is paged', { alerts: [6, 12].flatMap(ofRestart), keyLosses: restarts(5, 11) }],
])('for a key loss, the judge reports %j if %s', (kinds, _, more) => {
  const loss = { keyLosses: restarts(5), lossPages: [{ at: 6 * minute, region: west }] };
  expect(kindsOf('a key loss is paged', { isCache: true, ...loss, ...more })).toEqual(kinds);
});

/** Each change applies from its minute to the next change. */
const changing = (changes: Readonly<Record<number, Partial<Snapshot>>>): StoryOverrides => ({
  looks: story({}).looks.map((look) => ({
    ...look,
    ...Object.entries(changes).findLast(([from]) => Number(from) * minute <= look.at)?.[1],
  })),
});
const [some, all, deleted] = [{ damage: 'some shards' }, { damage: 'all shards' }, { damage: 'deleted' }] as const;
const worse = changing({ 1: some, 10: all });
const alarm = (at: number, region = east) =>
  incident(at, undefined, { region, key: keyOf(`ALARM/${at}`, region), says: { kind: 'began' } });
const [allDown, gone] = ['nobody, when all shards are down', 'nobody, when the cluster is deleted'];

test.each<[kinds: string[], when: string, more: StoryOverrides]>([
  [[allDown], 'all shards follow the first', worse],
  [[], 'that opens another incident', { ...worse, alerts: [...alarm(5), ...alarm(15)] }],
  [[allDown], 'it opens late', { ...worse, alerts: [...alarm(5), ...alarm(18)] }],
  [[allDown], 'only the recovery Region opens one', { ...worse, alerts: [...alarm(5), ...alarm(12, west)] }],
  [[], 'the rise is brief', changing({ 1: some, 10: all, 12: some })],
  [[], 'the first page was about all shards', changing({ 1: all, 7: some, 10: all })],
  [[], 'a restore is running', changing({ 1: some, 10: { ...all, restoring: west } })],
  [[gone], 'the cluster is deleted', changing({ 1: all, 10: deleted })],
  [[gone], 'a lockout precedes that', { ...changing({ 10: deleted }), events: [lasting('lockout', 1, 30, east)] }],
  [[], 'a lockout hides the other shards', { ...worse, events: [lasting('lockout', 1, 30, east)] }],
])('for an outage that is paged in minute 5, the judge reports %j if %s', (kinds, _, more) => {
  expect(kindsOf('woken again', { isCache: true, alerts: alarm(5), ...more })).toEqual(kinds);
});

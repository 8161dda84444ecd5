import { expect, test } from '@jest/globals';
import { event, fault, incident, type StoryOverrides, story, until, west } from './a-story.ts';
import { incidentIsOpen } from './rules/incident-is-open.ts';
import { MINUTE_MS as minute, type SeenAlert } from './story.ts';

const own = (from: number, to: number) => incident(from, to, { says: { kind: 'began' } });
const grouped = (from: number, to: number, caches = ['carts', 'sessions']) =>
  incident(from, to, { key: `grouped/${from}`, says: { kind: 'began', datastore: undefined, caches } });
const deadMansSwitch = (from: number, to: number) => incident(from, to, { key: 'failover-checks-stopped' });
const ofReturn = incident(9, undefined, { says: { kind: 'ledTo', caches: ['carts', 'sessions'] } });

const failing = (service: string, to: number): StoryOverrides => ({
  events: [fault, { ...event(0, `${service}-fails`, west), hinders: true, until: to * minute }],
});
const withoutJournal = failing('dynamodb', 30);

const [none, tooEarly] = ['none opens', 'it is resolved while the cache is down'];

test.each<[kind: string, when: string, alerts: SeenAlert[], more: StoryOverrides]>([
  ['nothing', 'its own incident lasts', own(9, 26), {}],
  ['nothing', 'a grouped incident lists it', grouped(9, 26), {}],
  ['nothing', 'a second grouped incident takes over', [...grouped(9, 15), ...grouped(15, 26)], {}],
  ['nothing', "a dead man's switch stands in for checks that fail", deadMansSwitch(18, 26), withoutJournal],
  ['nothing', 'the page comes once SNS works', own(19, 26), failing('sns', 18)],
  [none, 'nobody is paged', [], {}],
  [none, 'the page is late', grouped(14, 26), {}],
  [none, 'the grouped incident lists only others', grouped(9, 26, ['carts', 'jobs']), {}],
  [none, 'only the return of a Region is paged', ofReturn, {}],
  [none, 'only an older problem is open', incident(0, 26), {}],
  [none, 'the journal fails, and no alarm says so', [], withoutJournal],
  [none, 'SNS works again, and no page follows', [], failing('sns', 7)],
  [tooEarly, 'the grouped incident ends with another cache', grouped(9, 15), {}],
  [tooEarly, 'there is a gap between two incidents', [...grouped(7, 8), ...own(11, 26)], {}],
  [tooEarly, "no page follows the end of a dead man's switch", deadMansSwitch(9, 12), failing('dynamodb', 11)],
])('for a cache that is down from minute 5 to 25, the judge reports %s if %s', (kind, _, alerts, more) => {
  const findings = incidentIsOpen(
    story({ isCache: true, ...until(25, { down: ['the parameters'] }), alerts, ...more }),
  );
  expect(findings.map((each) => each.kind)).toEqual(kind === 'nothing' ? [] : [kind]);
});

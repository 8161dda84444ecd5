import { expect, test } from '@jest/globals';
import { east, event, incident, type StoryOverrides, story, west } from './a-story.ts';
import { twoPrimariesArePaged, twoPrimariesIncidentIsTrue } from './rules/two-primaries-are-paged.ts';
import { MINUTE_MS as minute, type SeenAlert } from './story.ts';

/** us-west-2 replaces us-east-1 in minute 5, and cannot reach it from minute `from` to minute 20. */
const replaced = ({ isWitnessed = true, from = 5 } = {}): StoryOverrides => ({
  events: [{ ...event(from, 'partition'), until: 20 * minute }],
  writes: [east, west].map((by) => ({ at: 8 * minute, from: by, by, cluster: by, tag: by })),
  looks: story({}).looks.map((look) => {
    const isCut = look.at >= from * minute && look.at < 20 * minute;
    const cuts = isCut ? [{ from: west, to: east, isWitnessed }] : [];
    const taking = isCut && from === 5 ? [east, west] : [west];
    return look.at < 5 * minute ? look : { ...look, writer: west, taking, cuts };
  }),
});
const paged = (from: number, to: number) => incident(from, to, { key: `DIFFERENCE/TwoPrimaries (${east})` });
const unwitnessed = replaced({ isWitnessed: false });

test.each<[when: string, kinds: string[], alerts: SeenAlert[], StoryOverrides]>([
  ['are paged in time', [], paged(9, 23), replaced()],
  ['are not paged', ['no incident'], [], replaced()],
  ['have only another incident', ['no incident'], incident(9, 23), replaced()],
  ['are paged late', ['no incident'], paged(14, 23), replaced()],
  ['are the clusters of a backed-up cache', [], [], { ...replaced(), isCache: true }],
  ['are hidden from the witness', [], [], unwitnessed],
  [
    'are paged for a lost Region',
    ['it opens although the witness sees no more than the primary'],
    paged(9, 23),
    unwitnessed,
  ],
  ['are paged long after the demotion', ['it opens for a known secondary'], paged(18, 23), replaced({ from: 15 })],
  ['are reported as resolved in the partition', ['it is resolved without evidence'], paged(9, 16), replaced()],
])('two primaries that %s: the judge finds %j', (_, kinds, alerts, more) => {
  const played = story({ ...more, alerts });
  const findings = [...twoPrimariesArePaged(played), ...twoPrimariesIncidentIsTrue(played)];
  expect(findings.map(({ kind }) => kind)).toEqual(kinds);
});

import type { Step } from './sequence.ts';

const step = (act: string, region: number, more: Partial<Step> = {}): Step => ({
  ...{ act, region, after: 'the beginning', seconds: 0, minutes: 0 },
  ...more,
});

const cutAndMoved = [
  step('no link leads from @ to other Regions', 0),
  step('people fail over to @, whatever it loses', 1, { seconds: 240 }),
];

/**
 * Cutovers after which two Regions may accept writes. Each needs several steps in order, which random draws rarely
 * produce.
 */
export const hardMoves: readonly (readonly Step[])[] = [
  cutAndMoved,
  [...cutAndMoved, step('a run is started in @', 0, { seconds: 600 })],
  [step('an old primary is demoted after eight minutes', 0), step('@ is dark', 0, { minutes: 10 })],
  [step('an old primary is demoted after eight minutes', 0), step('people switch over to @', 1)],
  [step('promotions are taken back', 0, { minutes: 10 }), step('the cache of @ hangs', 0, { minutes: 5 })],
  [step('promotions are taken back', 0, { minutes: 5 }), step('two people move the primary to @', 1)],
  [
    step('people switch over to @', 1),
    step('@ is dark', 1, { after: 'a promotion was called', seconds: 15, minutes: 10 }),
  ],
];

/** With `separation: 'approve'`, the run then requests approval to separate the standby from its Global Datastore. */
export const lastResort: readonly Step[] = [
  step('promotions are refused while the primary is dark', 0),
  step('@ is dark', 0),
];

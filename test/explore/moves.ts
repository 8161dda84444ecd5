import type { Step } from './sequence.ts';

const step = (act: string, region: number, more: Partial<Step> = {}): Step => ({
  ...{ act, region, after: 'the beginning', seconds: 0, minutes: 0 },
  ...more,
});

const cutAndMoved = [step('partition', 0), step('force-failover', 1, { seconds: 240 })];

/**
 * Cutovers after which two Regions may accept writes. Each needs several steps in order, which random draws rarely
 * produce.
 */
export const hardMoves: readonly (readonly Step[])[] = [
  [step('region-down', 0), step('dynamodb-fails', 1), step('break-glass', 1, { seconds: 300 })],
  [step('region-down', 0, { minutes: 10 }), step('break-glass', 1, { seconds: 60 })],
  cutAndMoved,
  [...cutAndMoved, step('start-run', 0, { seconds: 600 })],
  [step('demotion-slow', 0), step('region-down', 0, { minutes: 10 })],
  [step('demotion-slow', 0), step('switchover', 1)],
  [step('promotions-reverted', 0, { minutes: 10 }), step('cache-hangs', 0, { minutes: 5 })],
  [step('promotions-reverted', 0, { minutes: 5 }), step('rehearse-failover', 1)],
  [step('switchover', 1), step('region-down', 1, { after: 'a promotion was called', seconds: 15, minutes: 10 })],
];

/** With `separation: 'approve'`, the run then requests approval to separate the standby from its Global Datastore. */
export const lastResort: readonly Step[] = [step('promotions-rejected', 0), step('region-down', 0)];

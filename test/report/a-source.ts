import { toIsoString } from '../../report/format.ts';
import type { DrillObservations, RunRecord, Source } from '../../report/source.ts';
import { east, endpointOf, west } from '../support/sessions.ts';

/** All times are in seconds after us-east-1 went down. */
export const at = (seconds: number): number => Date.parse('2026-11-23T12:00:00.000Z') + seconds * 1000;
const iso = (seconds: number): string => toIsoString(at(seconds));

const execution = 'arn:aws:states:us-west-2:111122223333:execution:failover:one';
const epoch = { counter: 2, region: west };
export const published = (region: string, counter: number) => ({
  datastore: 'sessions',
  epoch: { counter, region },
  primaryRegion: region,
  primary: endpointOf(region),
  port: 6379,
  tls: false,
});

const evidence = {
  readFrom: at(29),
  readAt: at(30),
  here: west,
  trigger: 'automatic',
  override: [],
  automation: 'auto',
  roles: { primary: east, here: 'SECONDARY', disagree: [], expected: east },
  dataArriving: { verdict: 'stopped', lastMovedAt: at(-2), detail: 'no data has arrived for 32 s' },
  badSince: at(8),
  confirmations: [
    { by: 'ownReach', verdict: 'down', outside: false, detail: 'no connection' },
    { by: 'primaryApi', verdict: 'down', outside: true, detail: 'dark from here and from the witness' },
    { by: 'clientView', verdict: 'unknown', outside: true, detail: 'cannot be read' },
  ],
  target: { faults: [], lossBoundMs: 1000, recoveryPoint: at(-3) },
};

/** The run's final state. */
export const state = {
  run: {
    datastore: 'sessions',
    mode: 'failover',
    trigger: 'automatic',
    override: [],
    claim: 'held',
    reason: 'two consecutive checks failed',
    requestedBy: 'reconcile',
    openedAt: iso(11),
    execution: { id: execution, name: 'one', startedAt: iso(10) },
    waits: { poll: 1, approval: 900 },
  },
  assessment: {
    assessedAt: iso(30),
    next: 'promote',
    evidence,
    decision: { action: 'promote', reason: 'us-east-1 is down', objections: [], waived: [] },
  },
  promotion: { outcome: 'requested', epoch, from: east, calledAt: iso(32), evidenceReadAt: iso(31.9) },
  check: { done: true, epoch, detail: 'us-west-2 takes writes', visibleAt: iso(42) },
  publication: [
    { record: published(west, 2), version: 2, nudged: [east] },
    { outcome: 'changed', changeId: 'C1' },
  ],
  verification: { verifiedAt: iso(44), differences: [] },
};

export const outcome = {
  datastore: 'sessions',
  outcome: 'lossy',
  degraded: [],
  reason: 'us-west-2 takes writes',
  region: west,
  epoch,
  rtoMs: 46_000,
  rpoBoundMs: 11_000,
  recoveryPoint: iso(-3),
  objections: [],
  closedAt: iso(45),
};

export const run: RunRecord = {
  name: 'one',
  region: west,
  workflow: 'failover',
  arn: execution,
  status: 'SUCCEEDED',
  state,
  output: outcome,
  startedAt: at(10),
  endedAt: at(45),
  steps: [
    { name: 'OpenIncident', from: at(10), to: at(11) },
    { name: 'AssessHealth', from: at(11), to: at(12) },
    { name: 'Decide', from: at(12), to: at(12) },
    { name: 'WaitForEvidence', from: at(12), to: at(29) },
    { name: 'AssessHealth', from: at(29), to: at(30) },
    { name: 'PromoteRegion', from: at(30), to: at(32) },
    { name: 'CheckPromotion', from: at(32), to: at(42) },
    { name: 'PublishParameters', from: at(42), to: at(43) },
    { name: 'UpdateDns', from: at(42), to: at(43) },
    { name: 'VerifyCutover', from: at(43), to: at(44) },
    { name: 'CloseIncident', from: at(44), to: at(45) },
  ],
};

/** Builds a failover as the report reads it from AWS, with optional overrides. */
export const aSource = (changes: Partial<Source> = {}): Source => ({
  datastore: 'sessions',
  run,
  otherRuns: [],
  metrics: [],
  readErrors: [],
  readAt: at(600),
  published: {
    [east]: [
      { version: 1, at: at(-900), value: JSON.stringify(published(east, 1)) },
      { version: 2, at: at(60), value: JSON.stringify(published(west, 2)) },
    ],
    [west]: [
      { version: 1, at: at(-890), value: JSON.stringify(published(east, 1)) },
      { version: 2, at: at(43), value: JSON.stringify(published(west, 2)) },
    ],
  },
  alarms: [
    { name: 'failover-sessions-primary-down', region: west, at: at(40), to: 'ALARM' },
    { name: 'failover-sessions-primary-down', region: west, at: at(100), to: 'OK' },
  ],
  ...changes,
});

/** The data that a drill's clients and servers add to the report. */
export const observed: DrillObservations = {
  origin: { at: at(0), description: 'the loss of us-east-1' },
  events: [{ at: iso(0), until: iso(60), what: 'us-east-1 is cut off from everything', kind: 'trouble' }],
  clients: [
    {
      name: 'parameter client',
      isSetUp: true,
      acknowledged: 4,
      lost: 1,
      waits: [{ from: at(-0.5), to: at(45) }],
      writes: [-2, -0.5, 45, 46].map((seconds) => ({ at: at(seconds), region: seconds < 0 ? east : west })),
    },
    { name: 'client with default settings', isSetUp: false, acknowledged: 9, lost: 7, waits: [], writes: [] },
  ],
  heartbeats: [-5, 5, 15, 25].map((seconds) => ({ at: at(seconds), ageMs: Math.max(1, seconds + 3) * 1000 })),
  checks: [{ what: 'us-west-2 was promoted', passed: false, details: ['somebody else was'] }],
  simulated: ['A promotion takes 10 s.'],
};

import { type Line, type Piece, table } from '../../output/text.ts';
import type { TrialResults } from './answers.ts';
import { assumedDelays } from './assumed-delays.ts';

type Assumptions = {
  readonly [Key in keyof TrialResults]: readonly [question: string, assumed: NonNullable<TrialResults[Key]>];
};

/** Undocumented AWS behaviour and the sandbox's assumption about it. docs/trial.md explains why each item matters. */
const assumptions: Assumptions = {
  promotionGranted: ['IAM allows the promotion call', 'both ways'],
  pauseIsProven: ['a write pause can be verified', true],
  pausedNodeStays: ['ElastiCache keeps a paused node', true],
  longPausedNodeStays: ['it does so for ten minutes', true],
  oldNodesGoOn: ["the old primary's nodes keep running", true],
  secondaryRole: ['the role that a secondary reports', 'replica'],
  clusterSecondaryReads: ['a secondary in cluster mode serves reads', true],
  pauseStopsReplication: ['a paused secondary stops replicating', true],
  stoppedOffsetIsStill: ['its offset stops advancing too', true],
  writableSeconds: ['from the call until writes are accepted', assumedDelays.promotionWritable / 1000],
  rolesShownSeconds: ['from the call until the API reports it', assumedDelays.promotionVisible / 1000],
  otherRegionSeconds: ['until the other Region reports it too', assumedDelays.viewConvergence / 1000],
  modifyingSeconds: ['the status stays modifying after that', assumedDelays.promotionSettled / 1000],
};

/** Assumptions that a trial does not test. docs/never-run.md says how to test each. */
const unobserved: readonly string[] = [
  'a promotion works during a snapshot',
  'a promotion works while a Region is unreachable',
];

type TrialValue = TrialResults[keyof TrialResults];

const formatValue = (value: TrialValue): string => {
  if (value === null) return 'not observed';
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return typeof value === 'number' ? `${value} s` : value;
};

/** Times are measured by polling, so they are accurate only to within a few seconds. */
const differsFromAssumption = (value: TrialValue, assumedValue: TrialValue): boolean => {
  if (typeof value === 'number' && typeof assumedValue === 'number')
    return Math.abs(value - assumedValue) > Math.max(10, assumedValue / 4);
  return value !== null && value !== 'one way' && value !== assumedValue;
};

/** Builds the table at the end of a trial. `source` is the title of the results column. Pure. */
export const formatTrialResults = (results: TrialResults, source: 'THIS ACCOUNT' | 'THIS SANDBOX'): readonly Line[] => {
  const rows = Object.entries(assumptions).map(([key, [question, assumedValue]]): readonly Piece[] => {
    const value: TrialValue = Reflect.get(results, key);
    const driftCell = differsFromAssumption(value, assumedValue) ? [{ text: 'differs', style: 'warn' } as const] : [];
    return [
      question,
      { text: formatValue(value), style: value === null ? 'dim' : undefined },
      formatValue(assumedValue),
      ...driftCell,
    ];
  });
  const unobservedRows = unobserved.map((question): readonly Piece[] => [
    question,
    { text: formatValue(null), style: 'dim' },
    'yes',
  ]);
  return table(['UNDOCUMENTED BEHAVIOUR', source, 'ASSUMED'], [...rows, ...unobservedRows]);
};

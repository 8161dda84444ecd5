import { type Line, type Piece, table } from '../text.ts';
import type { Answers } from './answers.ts';
import { assumedDelays } from './assumed-delays.ts';

type Unknowns = {
  readonly [Key in keyof Answers]: readonly [question: string, assumed: NonNullable<Answers[Key]>];
};

/** Undocumented AWS behaviour and the sandbox's assumption about it. docs/trial.md explains why each item matters. */
const unknowns: Unknowns = {
  promotionGranted: ['IAM allows the promotion call', 'both ways'],
  pauseIsProven: ['a write pause can be verified', true],
  pausedNodeStays: ['ElastiCache keeps a paused node', true],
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

type Answer = Answers[keyof Answers];

const formatAnswer = (answer: Answer): string => {
  if (answer === null) return 'not observed';
  if (typeof answer === 'boolean') return answer ? 'yes' : 'no';
  return typeof answer === 'number' ? `${answer} s` : answer;
};

/** Times are measured by polling, so they are accurate only to within a few seconds. */
const differs = (answer: Answer, assumed: Answer): boolean => {
  if (typeof answer === 'number' && typeof assumed === 'number')
    return Math.abs(answer - assumed) > Math.max(10, assumed / 4);
  return answer !== null && answer !== 'one way' && answer !== assumed;
};

/** Builds the table at the end of a trial. `source` is the title of the results column. Pure. */
export const answerTable = (answers: Answers, source: 'THIS ACCOUNT' | 'THIS SANDBOX'): readonly Line[] => {
  const rows = Object.entries(unknowns).map(([key, [question, assumed]]): readonly Piece[] => {
    const answer: Answer = Reflect.get(answers, key);
    const mark = differs(answer, assumed) ? [{ text: 'differs', style: 'warn' } as const] : [];
    return [
      question,
      { text: formatAnswer(answer), style: answer === null ? 'dim' : undefined },
      formatAnswer(assumed),
      ...mark,
    ];
  });
  const outageRow: readonly Piece[] = [
    'a promotion works while a Region is unreachable',
    { text: formatAnswer(null), style: 'dim' },
    'yes',
  ];
  return table(['UNDOCUMENTED BEHAVIOUR', source, 'ASSUMED'], [...rows, outageRow]);
};

import { type Line, type Piece, table } from '../text.ts';
import type { Answers } from './answers.ts';
import { assumedDelays } from './assumed-delays.ts';

type Unknowns = {
  readonly [Key in keyof Answers]: readonly [question: string, assumed: NonNullable<Answers[Key]>];
};

/** What AWS does not document, and what the sandbox assumes. docs/trial.md says why each matters. */
const unknowns: Unknowns = {
  promotionGranted: ['IAM grants our promotion call', 'both ways'],
  pauseIsProven: ['a pause of writes can be proven', true],
  pausedNodeStays: ['ElastiCache keeps a paused node', true],
  oldNodesGoOn: ["the old primary's nodes keep running", true],
  secondaryRole: ['the role that a secondary reports', 'replica'],
  clusterSecondaryReads: ['a secondary in cluster mode answers reads', true],
  pauseStopsReplication: ['a paused secondary stops replicating', true],
  stoppedOffsetIsStill: ['its offset stands still then', true],
  writableSeconds: ['from the call until writes are taken', assumedDelays.promotionWritable / 1000],
  rolesShownSeconds: ['from the call until the API shows it', assumedDelays.promotionVisible / 1000],
  otherRegionSeconds: ['until the other Region shows it too', assumedDelays.viewConvergence / 1000],
  modifyingSeconds: ['the status stays modifying after that', assumedDelays.promotionSettled / 1000],
};

type Answer = Answers[keyof Answers];

const textOf = (answer: Answer): string => {
  if (answer === null) return 'not answered';
  if (typeof answer === 'boolean') return answer ? 'yes' : 'no';
  return typeof answer === 'number' ? `${answer} s` : answer;
};

/** Times are seen by polling, so they are right to within some seconds. */
const differs = (answer: Answer, assumed: Answer): boolean => {
  if (typeof answer === 'number' && typeof assumed === 'number')
    return Math.abs(answer - assumed) > Math.max(10, assumed / 4);
  return answer !== null && answer !== 'one way' && answer !== assumed;
};

/** The table at the end of a trial. `who` has answered. Pure. */
export const answerTable = (answers: Answers, who: 'THIS ACCOUNT' | 'THIS SANDBOX'): readonly Line[] => {
  const rows = Object.entries(unknowns).map(([key, [question, assumed]]): readonly Piece[] => {
    const answer: Answer = Reflect.get(answers, key);
    const mark = differs(answer, assumed) ? [{ text: 'differs', style: 'warn' } as const] : [];
    return [question, { text: textOf(answer), style: answer === null ? 'dim' : undefined }, textOf(assumed), ...mark];
  });
  const dark: readonly Piece[] = [
    'a promotion works while a Region is dark',
    { text: textOf(null), style: 'dim' },
    'yes',
  ];
  return table(['WHAT WAS NOT KNOWN', who, 'ASSUMED'], [...rows, dark]);
};

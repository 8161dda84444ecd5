import type { Decision } from '../../../../functions/contract/evidence.ts';
import type { Guard } from '../../../../functions/contract/request.ts';
import type { Initiator, Sources } from './table.ts';

/**
 * An independent implementation of the rules in docs/safety.md and ARCHITECTURE.md, based only on the names of the
 * readings. It shares no code with the real decision and has a different structure: it lists the cases that allow a
 * promotion, and every other case must have a reason.
 */

/** The only sufficient sets of confirmations: at least two, including at least one from outside this Region. */
const enough: ReadonlySet<string> = new Set([
  'ownReach+primaryApi',
  'ownReach+clientOutside',
  'primaryApi+clientOutside',
  'primaryApi+clientHere',
  'ownReach+primaryApi+clientOutside',
  'ownReach+primaryApi+clientHere',
]);

const confirmations = ({ data, reach, api, witness, client, roles }: Sources): string =>
  [
    // The network self-test requires this Region's cache. A primary that `Probe` never reached provides no evidence.
    ...(reach === 'unreachable' && data !== 'unreadable' && data !== 'unremembered' ? ['ownReach'] : []),
    // The API is unreachable from both this Region and the witness, and the local API reports the primary that was
    // checked.
    ...(api === 'dark' && witness === 'dark' && (roles === 'clear' || roles === 'unexpected') ? ['primaryApi'] : []),
    ...(client === 'failsOutside' ? ['clientOutside'] : []),
    ...(client === 'failsHere' ? ['clientHere'] : []),
  ].join('+');

/**
 * Replication stopped long before the primary was lost, or the primary is still reachable, so the loss exceeds the
 * delay of the last heartbeat.
 */
const replicationBrokeFirst = ({ data, reach }: Sources): boolean =>
  data === 'stale' || (reach === 'writes' && (data === 'stopped' || data === 'contradictory' || data === 'unreadable'));

type Finding = readonly [guard: Guard, holds: boolean];

/** Returns the guards that block a promotion, regardless of who starts the run. */
const findings = (row: Sources): readonly Finding[] => [
  ['RolesUnclear', row.roles === 'unreadable' || row.roles === 'noPrimary' || row.api === 'disagrees'],
  ['UnexpectedPrimary', row.roles === 'unexpected'],
  ['TargetUnfit', row.target !== 'fit' || row.roles === 'unreadable' || row.data === 'unreadable'],
  ['DataStillArriving', row.data === 'arriving' || row.data === 'contradictory'],
  ['DataUnknown', row.data === 'unreadable' || row.data === 'unremembered' || row.data === 'stale'],
  ['TooFewConfirmations', !enough.has(confirmations(row))],
  ['ChangeInProgress', isChanging(row)],
  ['NotPersistent', row.timing === 'beginning' || row.timing === 'notBad' || neverBad(row)],
  ['LossAboveLimit', row.loss !== 'within' || row.data === 'unremembered' || replicationBrokeFirst(row)],
];

const isChanging = ({ timing, roles }: Sources): boolean =>
  (timing === 'changing' || timing === 'changingForLong') && roles !== 'unreadable';

/** This check cannot reach the primary, but the earlier checks could. */
const isCutOff = ({ data, reach }: Sources): boolean =>
  data !== 'unreadable' && (reach === 'unreachable' || reach === 'contradictory');

/** Either it is unknown when the readings turned bad, or this check succeeded. */
const neverBad = (row: Sources): boolean =>
  row.data === 'unremembered' ||
  row.data === 'contradictory' ||
  row.reach === 'writes' ||
  (row.timing === 'notBad' && !isCutOff(row));

/**
 * Evidence that arrives a minute or two after an outage begins. An automatic run waits for all of it, while a manual
 * run waits only for data to stop arriving.
 */
const follows: readonly Guard[] = ['TargetUnfit', 'DataUnknown', 'TooFewConfirmations'];

/**
 * Whether the objection will clear with time: a series of failed checks has begun, or a change is within its grace
 * period.
 */
const waitWhile = (guard: Guard, row: Sources, asked: Initiator): boolean => {
  if (guard === 'ChangeInProgress') return row.timing === 'changing';
  if (neverBad(row)) return false;
  if (guard === 'NotPersistent') return true;
  const isYoung = row.timing === 'justHeld' || row.timing === 'beginning' || row.timing === 'notBad';
  return isYoung && (guard === 'DataStillArriving' || (asked === 'automatic' && follows.includes(guard)));
};

const mayLoseData: readonly Guard[] = ['DataStillArriving', 'DataUnknown', 'LossAboveLimit'];

type Action = Decision['action'];

/** The decision that the rules require. */
export const expectedAction = (row: Sources, asked: Initiator): Action => {
  if (row.roles === 'here' || row.roles === 'both') return whenPrimary(row, asked);
  const against = findings(row).flatMap(([guard, holds]) => (holds ? [guard] : []));
  return asked === 'automatic' ? decideAutomaticRun(row, against) : decideManualRun(row, { against, waived: asked });
};

/**
 * N1 to N9 must all be true. With `approve`, an operator can confirm something that is unknown, but not something that
 * is known to be wrong.
 */
const decideAutomaticRun = (row: Sources, against: readonly Guard[]): Action => {
  if (row.automation !== 'auto' && row.automation !== 'approve') return 'hold';
  if (row.cooldown === 'running') return 'hold';
  const askable: readonly Guard[] =
    row.automation === 'approve'
      ? ['LossAboveLimit', 'ChangeInProgress', 'DataUnknown', 'TooFewConfirmations']
      : ['LossAboveLimit', 'ChangeInProgress'];
  if (against.some((guard) => !askable.includes(guard) && !waitWhile(guard, row, 'automatic'))) return 'hold';
  if (against.some((guard) => waitWhile(guard, row, 'automatic'))) return 'wait';
  return against.length > 0 || row.automation === 'approve' ? 'ask' : 'promote';
};

/**
 * A manual run ignores the automation switch and the cooldown, and overrides the guards that the operator specifies. If
 * data may be lost, a second person must approve it.
 */
const decideManualRun = (
  row: Sources,
  { against, waived }: { readonly against: readonly Guard[]; readonly waived: readonly Guard[] },
): Action => {
  const open = against.filter((guard) => !waived.includes(guard));
  if (open.some((guard) => !waitWhile(guard, row, waived))) return 'hold';
  if (open.length > 0) return 'wait';
  return against.some((guard) => mayLoseData.includes(guard)) ? 'ask' : 'promote';
};

/**
 * A primary is never promoted. An operator can publish it if no change is in progress, its cache responds, and the
 * published Region responds and agrees.
 */
const whenPrimary = ({ roles, api, timing, data }: Sources, asked: Initiator): Action => {
  if (asked === 'automatic') return 'hold';
  if (timing === 'changing' && !asked.includes('ChangeInProgress')) return 'wait';
  if (timing === 'changingForLong' && !asked.includes('ChangeInProgress')) return 'hold';
  if (data === 'unreadable' && !asked.includes('TargetUnfit')) return 'hold';
  const clear = roles === 'here' && api === 'agrees';
  return clear || asked.includes('RolesUnclear') ? 'adopt' : 'hold';
};

import type { Decision } from '../contract/evidence.ts';

type Otherwise = Exclude<Decision['action'], 'promote'>;

const findings: Readonly<Record<Otherwise, string>> = {
  hold: 'ruled the promotion out',
  wait: 'found it too early to promote',
  ask: 'found that people must approve the promotion',
  adopt: 'found the promotion done',
};

/** Why a run stops, if the check right before the promotion call does not confirm its decision. */
export const lastCheckFound = (action: Otherwise, reason: string): string =>
  `the last check before the call ${findings[action]}: ${reason}`;

const overtaken = new RegExp(
  `(${findings.hold}|${findings.adopt}): (DataStillArriving|NotPersistent|\\S+ is the primary already)\\b`,
);

/** Whether that check saw the primary come back, or saw that somebody else had promoted this Region. */
export const foundNoNeed = (reason: string): boolean => overtaken.test(reason);

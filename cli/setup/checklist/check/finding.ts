import type { Region } from '../../../../functions/contract/region.ts';
import { describeBlockingPolicy, parseDeniedAction } from '../../../../functions/shared/denial.ts';
import type { Session } from '../../../aws/session.ts';
import { explainFailure } from '../../../output/failure.ts';
import type { Action } from '../action.ts';

/** A reason why a step is not done. A step that was read and has no findings is done. */
export interface Finding {
  readonly state: 'missing' | 'unknown';
  /** The cache, service or other resource. Findings that differ only in this are printed together. */
  readonly subject?: string;
  readonly detail: string;
  readonly actions?: readonly Action[];
}

/** What the pure evaluations need from the session. */
export type CheckContext = Pick<Session, 'config' | 'flags' | 'awsFlags' | 'target'>;

/** Explains a failed read. `explainFailure` would recommend the reader policy, which lacks most of these permissions. */
export const toReadFinding = (
  { target }: CheckContext,
  { region, detail }: { readonly region: Region; readonly detail: string },
): Finding => {
  const action = parseDeniedAction(detail)?.action;
  if (action === undefined) return { state: 'unknown', detail: explainFailure(detail, target(region)) };
  const cause = describeBlockingPolicy(detail) ?? `the permission ${action} is missing`;
  return { state: 'unknown', subject: region, detail: cause };
};

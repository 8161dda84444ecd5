import { type Advice, advice, machineName } from '../contract/advice.ts';
import type { Config } from '../contract/config.ts';
import { isDryRun } from '../contract/execution.ts';
import type { Incident } from '../contract/journal.ts';
import type { PageRequest } from '../contract/message.ts';
import { names } from '../contract/names.ts';
import { namePlaceholder, reasonPlaceholder } from '../contract/placeholders.ts';
import type { RunState } from '../contract/run-state.ts';
import { isOpenRequest } from '../decision/approval.ts';
import { isOverrideIgnored } from '../decision/partition.ts';
import { formatTime } from '../shared/time.ts';

/* What gdf would explain after a run that changed nothing, for an operator who has only its output and page. Pure. */

interface RequestContext extends Pick<Config, 'approveInConsole'> {
  readonly incident: Partial<Incident>;
  readonly now: number;
}

/** Points to another run's approval request. It omits the id, because the approver must read that request's page. */
export const describeOpenRequest = (
  { run }: RunState,
  { incident: { approval: request, claim: lock, outage }, approveInConsole, now }: RequestContext,
): Advice | undefined => {
  if (!isOpenRequest(request, now) || request.owner === run.execution.id) return undefined;
  // The end-of-outage page has said to ignore the request.
  if ((outage?.servedSince ?? '') > request.askedAt) return undefined;
  // A manual run borrows the waiting run's lock.
  if (!lock?.yielding && lock?.owner !== run.execution.id) return undefined;
  const means = approveInConsole ? advice`start "${machineName(names.approval)}" with a line` : 'use a command';
  return advice`An approval request is open until ${formatTime(request.expiresAt)}. To answer it, ${means} from the APPROVE? page of ${formatTime(request.askedAt)}.`;
};

export const describeIgnoredOverride = ({ run, assessment }: RunState): string | undefined =>
  assessment && assessment.decision.objections.length > 0 && isOverrideIgnored(run, assessment.evidence)
    ? `The override was not applied, because the primary may be serving its clients. To fail over anyway, replace ${namePlaceholder} and ${reasonPlaceholder}.`
    : undefined;

/** A manual run ignores the automation switch, so nothing else in a dry run confirms a pause. */
export const describePause = ({ run, assessment }: RunState): string | undefined =>
  isDryRun(run) && assessment?.evidence.automation === 'off'
    ? `Automation is off in ${assessment.evidence.here}.`
    : undefined;

/** Returns the switchover that a dry run has found no objection to. */
export const listPlannedSwitchovers = ({ run, assessment }: RunState): readonly PageRequest[] => {
  const { datastore, mode, dryRun, fence, allowStaleDns } = run;
  if (!dryRun || assessment?.decision.action !== 'promote') return [];
  const region = assessment.evidence.here;
  return [{ label: `To move the primary to ${region}`, region, input: { datastore, mode, fence, allowStaleDns } }];
};

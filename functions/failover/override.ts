import type { Assessment, Run } from '../contract/execution.ts';
import { namePlaceholder, reasonPlaceholder } from '../contract/placeholders.ts';
import type { RunState } from '../contract/run-state.ts';
import { isBlockedOnlyByDns } from '../decision/decide.ts';
import { appliesTo, dataLosingGuards } from '../decision/guards.ts';

/**
 * Builds the execution input with which an operator can override the hold. If the override may lose data, a second
 * person must approve the run.
 */
export const buildOverrideInput = ({
  datastore,
  decision,
  evidence,
}: Pick<Run, 'datastore'> & Pick<Assessment, 'decision' | 'evidence'>): Record<string, unknown> => {
  const blockingGuards = [...decision.waived, ...decision.objections].map(({ guard }) => guard);
  const waivableGuards = blockingGuards.filter((guard) => appliesTo(guard, 'manual'));
  const { primary, here } = evidence.roles;
  return {
    datastore,
    ...(waivableGuards.length > 0 && { override: waivableGuards }),
    ...(primary && primary !== evidence.here && here !== 'PRIMARY' && { expectedPrimary: primary }),
    reason: reasonPlaceholder,
    requestedBy: namePlaceholder,
  };
};

/**
 * Builds the input for a switchover that proceeds without the DNS clients. Undefined unless they were the only reason
 * for the hold.
 */
export const buildSwitchoverOverride = ({
  run: { datastore, mode, fence, reason },
  assessment,
}: Pick<RunState, 'run' | 'assessment'>): Record<string, unknown> | undefined =>
  assessment && isBlockedOnlyByDns(assessment)
    ? {
        datastore,
        mode,
        allowStaleDns: true,
        ...(fence === false && { fence }),
        ...(reason !== undefined && { reason }),
        requestedBy: namePlaceholder,
      }
    : undefined;

/** Whether a run with this override would first request approval for possible data loss. */
export const mayOverrideLoseData = (override: Readonly<Record<string, unknown>> | undefined): boolean => {
  const waivedGuards = override?.override;
  return Array.isArray(waivedGuards) && dataLosingGuards.some((guard) => waivedGuards.includes(guard));
};

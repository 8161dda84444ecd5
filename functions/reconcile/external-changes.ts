import type { Cooldown } from '../contract/page.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { getLastPagedAt } from '../problems/active-alerts.ts';
import type { Problem } from '../problems/problem.ts';
import { isDnsOutOfSync } from '../publication/dns-change.ts';
import { describeEndpointEdit, describePlainEdits, listEditProblems } from '../publication/edits.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { isSameEpoch } from '../shared/epoch.ts';
import { hourMs } from '../shared/time.ts';
import { isSuspect } from '../state/edited-parameter.ts';
import { isReconcileOwner } from '../state/lock.ts';
import { getLocalParameter } from '../state/published-parameter.ts';
import type { PlannedPass } from './pass.ts';

/*
 * Changes made by another tool or a colleague. `Reconcile` has pointed clients to the primary, and there is no run to
 * report it.
 */

export type Adoption = Cooldown & Pick<PublishedEndpoint, 'epoch'>;

/** Returns an external promotion that an earlier pass published and that has not been handled yet. */
export const findNewAdoption = ({ observation, state }: PlannedPass): Adoption | undefined => {
  const { intent } = observation.incident;
  const { promotedAt, separated } = getLocalParameter(observation) ?? {};
  // A Region that only republishes its own endpoint keeps the earlier `promotedAt`.
  if (!intent || !isReconcileOwner(intent.owner) || promotedAt !== intent.calledAt || separated) return undefined;
  // A Region that was upgraded or has lost its stored state must not report an old promotion.
  if (Date.parse(promotedAt) <= Math.max(state?.adoptionNotedAt ?? 0, observation.readAt - hourMs)) return undefined;
  return { epoch: intent.epoch, promotedAt, cooldownSeconds: observation.datastore.policy.cooldown };
};

/** Returns the edits that a pass found in this Region's parameters, whether or not it could repair them. */
export const listEditedParameters = ({ observation, copies, state }: PlannedPass): readonly Problem[] => {
  const { localRegion, name, datastore, published, reported = [] } = observation;
  const endpoint = describeEndpointEdit(published.get(localRegion), {
    name,
    access: datastore.access,
    isInvalid: (localValue) => isSuspect(observation, localValue),
  });
  const plain = describePlainEdits(copies, {
    name,
    access: datastore.access,
    reported,
    plainSyncedAt: state?.plainSyncedAt,
  });
  return listEditProblems({ endpoint, plain }, { cache: datastore, activeAlerts: state?.standing });
};

/**
 * Reports a DNS record that the pass has repaired. The orchestrator changes the DNS record and its epoch in one batch,
 * so a wrong record with the correct epoch is an external change. A tool that keeps changing it prevents clients from
 * writing, so a repeat opens an incident.
 */
export const detectExternalDnsChange = ({
  action,
  observation,
  assessment,
  state,
}: PlannedPass): readonly Problem[] => {
  const record = assessment.evidence.dns?.record;
  if (action.kind !== 'settled' || !record || !isDnsOutOfSync(observation, action.parameter)) return [];
  if (!isSameEpoch(valueOrUndefined(observation.recordEpoch), action.parameter?.epoch)) return [];
  const detail = `${record.name} ${record.host === undefined ? 'was deleted' : `pointed to ${record.host}`}`;
  const problem: Problem = { reason: 'RecordMoved', detail };
  return getLastPagedAt(state, 'RecordMoved') ? [problem, { ...problem, of: 'again', isDaily: false }] : [problem];
};

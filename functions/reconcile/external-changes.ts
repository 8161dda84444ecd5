import type { Cooldown } from '../contract/page.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { lastPagedAt } from '../problems/memory.ts';
import type { Problem } from '../problems/problem.ts';
import { dnsDiffers } from '../publication/dns-change.ts';
import { describeEndpointEdit, editProblems } from '../publication/edits.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { sameEpoch } from '../shared/epoch.ts';
import { hourMs } from '../shared/time.ts';
import { isReconcile } from '../state/claim.ts';
import { isSuspect } from '../state/edited-parameter.ts';
import { publishedHere } from '../state/published-parameter.ts';
import type { PlannedPass } from './pass.ts';

/*
 * Changes made by another tool or a colleague. `Reconcile` has pointed clients to the primary, and there is no run to
 * report it.
 */

export type Adoption = Cooldown & Pick<PublishedEndpoint, 'epoch'>;

/** Returns an external promotion that an earlier pass published and that has not been handled yet. */
export const newAdoption = ({ observation, memory }: PlannedPass): Adoption | undefined => {
  const { intent } = observation.incident;
  const { promotedAt, separated } = publishedHere(observation) ?? {};
  // A Region that only republishes its own endpoint keeps the earlier `promotedAt`.
  if (!intent || !isReconcile(intent.owner) || promotedAt !== intent.calledAt || separated) return undefined;
  // A Region that was upgraded or has lost its stored state must not report an old promotion.
  if (Date.parse(promotedAt) <= Math.max(memory?.adoptionNotedAt ?? 0, observation.readAt - hourMs)) return undefined;
  return { epoch: intent.epoch, promotedAt, cooldownSeconds: observation.datastore.policy.cooldown };
};

/** Returns the edits that a pass found in this Region's parameters, whether or not it could repair them. */
export const editedParameters = ({ observation, copies, memory }: PlannedPass): readonly Problem[] => {
  const { here, name, datastore, published } = observation;
  const endpoint = describeEndpointEdit(name, published.get(here), (own) => isSuspect(observation, own));
  return editProblems({ endpoint, plain: copies.edit }, { cache: datastore, standing: memory?.standing });
};

/**
 * Reports a DNS record that the pass has repaired. The orchestrator changes the DNS record and its epoch in one batch,
 * so a wrong record with the correct epoch is an external change. A tool that keeps changing it prevents clients from
 * writing, so a repeat opens an incident.
 */
export const movedRecord = ({ action, observation, assessed, memory }: PlannedPass): readonly Problem[] => {
  const record = assessed.evidence.dns?.record;
  if (action.kind !== 'settled' || !record || !dnsDiffers(observation, action.parameter)) return [];
  if (!sameEpoch(valueIfAnswered(observation.recordEpoch), action.parameter?.epoch)) return [];
  const detail = `${record.name} ${record.host === undefined ? 'was deleted' : `pointed to ${record.host}`}`;
  const moved: Problem = { reason: 'RecordMoved', detail };
  return lastPagedAt(memory, 'RecordMoved') ? [moved, { ...moved, of: 'again', isDaily: false }] : [moved];
};

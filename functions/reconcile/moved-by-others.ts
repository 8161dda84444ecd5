import type { Cooldown } from '../contract/page.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { lastPagedAt } from '../problems/memory.ts';
import type { Problem } from '../problems/problem.ts';
import { dnsDiffers } from '../publication/dns-change.ts';
import { editProblems, endpointEdit } from '../publication/edits.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { sameEpoch } from '../shared/epoch.ts';
import { hourMs } from '../shared/time.ts';
import { isReconcile } from '../state/claim.ts';
import { isSuspect } from '../state/edited-parameter.ts';
import { publishedHere } from '../state/published-parameter.ts';
import type { Planned } from './pass.ts';

/* What another tool or a colleague has moved. `Reconcile` has led clients to the primary, and no run tells people. */

export type Adoption = Cooldown & Pick<PublishedEndpoint, 'epoch'>;

/** The promotion by somebody else that an earlier pass has published, unless a pass has dealt with it. */
export const newAdoption = ({ observation, memory }: Planned): Adoption | undefined => {
  const { intent } = observation.incident;
  const { promotedAt, separated } = publishedHere(observation) ?? {};
  // A Region that only publishes itself again keeps the earlier `promotedAt`.
  if (!intent || !isReconcile(intent.owner) || promotedAt !== intent.calledAt || separated) return undefined;
  // A Region that was upgraded, or has lost its memory, must not report an old move.
  if (Date.parse(promotedAt) <= Math.max(memory?.adoptionNotedAt ?? 0, observation.readAt - hourMs)) return undefined;
  return { epoch: intent.epoch, promotedAt, cooldownSeconds: observation.datastore.policy.cooldown };
};

/** The edits that a pass has found in this Region's parameters, whether or not it could repair them. */
export const editedParameters = ({ observation, copies, memory }: Planned): readonly Problem[] => {
  const { here, name, datastore, published } = observation;
  const endpoint = endpointEdit(name, published.get(here), (own) => isSuspect(observation, own));
  return editProblems({ endpoint, plain: copies.edit }, { cache: datastore, standing: memory?.standing });
};

/**
 * For a pass that has repaired the DNS record. We change the record and its epoch in one batch, so a wrong record beside
 * the right epoch is somebody else's work. A tool that keeps changing it keeps clients from writing, and that wakes people.
 */
export const movedRecord = ({ action, observation, assessed, memory }: Planned): readonly Problem[] => {
  const record = assessed.evidence.dns?.record;
  if (action.kind !== 'settled' || !record || !dnsDiffers(observation, action.parameter)) return [];
  if (!sameEpoch(valueIfAnswered(observation.recordEpoch), action.parameter?.epoch)) return [];
  const detail = `${record.name} ${record.host === undefined ? 'was deleted' : `pointed to ${record.host}`}`;
  const moved: Problem = { reason: 'RecordMoved', detail };
  return lastPagedAt(memory, 'RecordMoved') ? [moved, { ...moved, of: 'again', isDaily: false }] : [moved];
};

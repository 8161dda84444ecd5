import { checkers, type RunRecord } from '../../sandbox/checkers.ts';
import type { Requirement } from './fault-model.ts';
import type { Finding } from './story.ts';

/**
 * The N guarantees hold at all times. The L guarantees have deadlines that are measured from a scenario's single fault.
 */
const safetyCheckers = checkers.filter(({ id }) => id.startsWith('N'));

/**
 * Returns a run's violations of docs/safety.md, for all datastores and caches. Each guarantee is a separate kind of
 * finding.
 */
export const findGuaranteeViolations = (record: RunRecord): readonly Finding[] =>
  safetyCheckers
    .flatMap(({ check }) => check(record))
    .map(({ id, at, message }) => ({
      kind: `promise ${id} is broken`,
      at,
      text: message,
      requirement: getRequirement(id),
    }));

/** An unnecessary restart is not unsafe, and a lost journal record can cause one. */
const getRequirement = (id: string): Requirement => (id === 'N32' ? 'truth' : 'invariant');

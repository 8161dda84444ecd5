import type { FailoverBlocker, ReconcileMemory } from '../../contract/journal.ts';
import { names } from '../../contract/names.ts';
import type { Settings } from '../../contract/settings.ts';
import type { Ports } from '../../ports.ts';
import type { Finding } from '../../problems/problem.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import type { Observation } from '../../state/observation.ts';
import { getHighestEpochParameter, getLocalParameter } from '../../state/published-parameter.ts';

export type ReadinessPorts = Pick<
  Ports,
  | 'clusterSettings'
  | 'functions'
  | 'journal'
  | 'monitoring'
  | 'parameters'
  | 'records'
  | 'secrets'
  | 'subscribers'
  | 'topology'
>;

export interface ReadinessInput {
  readonly settings: Settings;
  readonly observation: Observation;
  readonly state: Pick<ReconcileMemory, 'knownHosts' | 'changingSince' | 'obstacles'> | undefined;
}

/** Checks one prerequisite of the next failover. Rejects if it cannot be read. */
export type ReadinessCheck = (ports: ReadinessPorts, input: ReadinessInput) => Promise<readonly FailoverBlocker[]>;

/** Whether this Region may have to take over, and therefore needs evidence of an outage. */
export const isStandby = ({ observation }: ReadinessInput): boolean =>
  getHighestEpochParameter(observation)?.primaryRegion !== observation.localRegion;

/** Builds a check result with a single finding. */
export const toFindings = (reason: Finding['reason'], detail: string): readonly Finding[] => [{ reason, detail }];

/**
 * Returns how long this Region's parameter has pointed to the primary, or 0 if it points to another Region or cannot be
 * read.
 */
export const readPublishedAgeMs = async (
  { parameters }: ReadinessPorts,
  { observation }: ReadinessInput,
): Promise<number> => {
  const { localRegion, name, readAt } = observation;
  if (getLocalParameter(observation)?.primaryRegion !== getHighestEpochParameter(observation)?.primaryRegion) return 0;
  const changedAt = valueOrUndefined(await parameters.read(localRegion, names.endpointParameter(name)))?.changedAt;
  return changedAt ? readAt - changedAt.getTime() : 0;
};

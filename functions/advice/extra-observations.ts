import type { FailoverBlocker } from '../contract/journal.ts';
import type { Region } from '../contract/region.ts';
import type { PassAssessment } from '../health/assess-observation.ts';
import { isIsolated } from '../health/standby.ts';
import { describeLocalAuthFailure, findUntestedReason } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { isDatastoreDeleted } from './deleted-datastore.ts';
import type { Standby } from './facts.ts';
import { findRespondingStandby, isFailedPrimary } from './responding-standby.ts';

/** Observations by `Reconcile` that are not part of the evidence. */
export interface ExtraObservations {
  /** Neither the Global Datastore nor this Region's cluster exists. */
  readonly isDeleted: boolean;
  /** No other Region responds. Either they are down, or this Region is isolated and another Region may take over. */
  readonly isAlone: boolean;
  /** The preferred standby Region is unreachable from this Region. Advice does not need a witness to confirm that. */
  readonly isPreferredStandbyUnreachable: boolean;
  /** This Region is the primary, and its cache rejects our credentials. */
  readonly isAuthRejected: boolean;
  /** The reason why this secondary's cache could not be read, such as rejected credentials. */
  readonly unread: string | undefined;
  /** The primary Region, if it is responding but clients are pointed to another Region. */
  readonly unpublished: Region | undefined;
  /** In the primary Region: the standby that would take over, according to that standby's own report. */
  readonly standby: Standby | undefined;
}

/** `blockers` has the reports of the other Regions that this pass has queried. Pure. */
export const getExtraObservations = (
  observation: Observation,
  { evidence, health }: PassAssessment,
  blockers: ReadonlyMap<Region, readonly FailoverBlocker[]> = new Map(),
): ExtraObservations => {
  const { roles, preferred } = evidence;
  const isUnreachable = (region: Region | undefined): boolean =>
    region !== undefined && observation.groups.get(region)?.outcome === 'dark';
  return {
    isDeleted: isDatastoreDeleted([...observation.groups.values()], [observation.member]),
    isAlone: isIsolated(observation),
    isPreferredStandbyUnreachable: isUnreachable(preferred),
    isAuthRejected: roles.here === 'PRIMARY' && describeLocalAuthFailure(observation.touchResult) !== undefined,
    unread: roles.here === 'SECONDARY' ? findUntestedReason(observation) : undefined,
    unpublished: health.name === 'unpublished' && !isUnreachable(roles.primary) ? roles.primary : undefined,
    standby: isFailedPrimary({ evidence, health }) ? findRespondingStandby(observation, blockers) : undefined,
  };
};

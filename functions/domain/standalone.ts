import type { Region } from '../contract/region.ts';
import type { MemberView } from '../ports.ts';
import { highestOf } from './published-record.ts';
import { type Observation, valueIfAnswered } from './readings.ts';

/**
 * Whether a cluster belongs to no Global Datastore, according to the API of its own Region. This does not prove that
 * the cluster takes writes.
 */
export const isStandalone = ({ role, globalReplicationGroupId }: MemberView): boolean =>
  role === undefined && globalReplicationGroupId === undefined;

/** Whether this Region's own cluster belongs to no Global Datastore. False if the cluster could not be read. */
export const standsAlone = ({ member }: Pick<Observation, 'member'>): boolean => {
  const own = valueIfAnswered(member);
  return own !== undefined && isStandalone(own);
};

/**
 * The Region that is published as separated from its Global Datastore, according to the record with the highest epoch.
 */
export const separatedRegion = ({ published }: Pick<Observation, 'published'>): Region | undefined => {
  const record = highestOf([...published.values()].map((look) => valueIfAnswered(look)));
  return record?.separated ? record.primaryRegion : undefined;
};

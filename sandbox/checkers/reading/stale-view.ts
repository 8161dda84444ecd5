import type { Entry } from '../../history.ts';
import { bounds } from '../bounds.ts';
import type { RunRecord } from '../checker.ts';
import { asObject, getDetailString, getEntries } from './entries.ts';
import { getRolesAt } from './roles.ts';
import { listTrueStatesDuring } from './true-state.ts';

interface Observation {
  readonly at: number;
  readonly datastore: string;
  /** The old primary's Region. */
  readonly region: string;
}

/**
 * Whether a flapping link has kept ElastiCache from notifying an old primary of the new primary. The old cluster still
 * accepts writes and its API still reports it as primary, even though some calls between the Regions succeed
 * (docs/safety.md).
 */
export const isBehindFlappingLink = (record: RunRecord, observation: Observation): boolean => {
  const { at, datastore, region } = observation;
  const { primary = '', acceptsWrites } = getRolesAt(record, datastore, at);
  const states = listTrueStatesDuring(record, { from: at - bounds.news, to: at });
  const view = listRoleReads(record, observation).findLast((call) => call.region === region && call.detail?.primaries);
  return (
    acceptsWrites.has(region) &&
    String(view?.detail?.primaries) === region &&
    states.some(({ canReach }) => !canReach(region, primary, 'api'))
  );
};

/** Whether the old primary's Region failed in its last attempt to read the roles from the actual primary's Region. */
export const hasFailedToReadNewPrimary = (record: RunRecord, observation: Observation): boolean => {
  const { primary } = getRolesAt(record, observation.datastore, observation.at);
  const last = listRoleReads(record, observation).findLast(
    (call) => call.region === primary && getDetailString(call, 'from') === observation.region,
  );
  return last !== undefined && getDetailString(last, 'outcome') !== 'OK';
};

const listRoleReads = (record: RunRecord, { at, datastore }: Observation): readonly Entry[] =>
  getEntries(record, 'call', 'elasticache:DescribeGlobalReplicationGroups').filter(
    (call) =>
      call.at <= at &&
      call.at >= at - bounds.news &&
      asObject(call.detail?.input).GlobalReplicationGroupId ===
        record.config.datastores[datastore]?.globalReplicationGroupId,
  );

import type { Entry } from '../../history.ts';
import { bounds } from '../bounds.ts';
import type { RunRecord } from '../checker.ts';
import { entriesOf, object, text } from './entries.ts';
import { rolesAt } from './roles.ts';
import { trueStatesDuring } from './true-state.ts';

interface Seen {
  readonly at: number;
  readonly datastore: string;
  /** The old primary's Region. */
  readonly region: string;
}

/**
 * Whether a flapping link has kept ElastiCache from notifying an old primary of its successor. Its cluster still
 * accepts writes and its API still reports it as primary, even though some calls between the Regions succeed
 * (docs/safety.md).
 */
export const isBehindFlappingLink = (record: RunRecord, seen: Seen): boolean => {
  const { at, datastore, region } = seen;
  const { primary = '', takesWrites } = rolesAt(record, datastore, at);
  const states = trueStatesDuring(record, { from: at - bounds.news, to: at });
  const view = readsOfRoles(record, seen).findLast((call) => call.region === region && call.detail?.primaries);
  return (
    takesWrites.has(region) &&
    String(view?.detail?.primaries) === region &&
    states.some(({ reaches }) => !reaches(region, primary, 'api'))
  );
};

/** Whether the old primary's Region failed in its last attempt to read the roles from the actual primary's Region. */
export const hasMissedSuccessor = (record: RunRecord, seen: Seen): boolean => {
  const { primary } = rolesAt(record, seen.datastore, seen.at);
  const last = readsOfRoles(record, seen).findLast(
    (call) => call.region === primary && text(call, 'from') === seen.region,
  );
  return last !== undefined && text(last, 'outcome') !== 'OK';
};

const readsOfRoles = (record: RunRecord, { at, datastore }: Seen): readonly Entry[] =>
  entriesOf(record, 'call', 'elasticache:DescribeGlobalReplicationGroups').filter(
    (call) =>
      call.at <= at &&
      call.at >= at - bounds.news &&
      object(call.detail?.input).GlobalReplicationGroupId ===
        record.config.datastores[datastore]?.globalReplicationGroupId,
  );

import { findBackedUpDatastore, getTestClusterId } from '../../functions/contract/backup-clusters.ts';
import type { Connection } from '../lambda/connections.ts';
import type { Checker, RunRecord } from './checker.ts';
import { formatRunTime, getEntries, normaliseHostName } from './reading/entries.ts';
import { listClusterHosts } from './reading/hosts.ts';

/**
 * Lists the hosts of a cache's clusters. For a backed-up cache, this includes its restore tests and any source
 * datastore.
 */
const listCacheHosts = (record: RunRecord, cache: string): readonly string[] => {
  const { config } = record;
  const backedUpCache = config.backups?.[cache];
  const memberHosts = [cache, backedUpCache && findBackedUpDatastore(config, backedUpCache)].flatMap((name) =>
    listClusterHosts(record, name ?? '').flatMap(({ hosts }) => hosts),
  );
  const testHosts = getEntries(record, 'effect', 'elasticache:created').flatMap(({ detail }) =>
    detail?.cluster === getTestClusterId(config, cache) ? (detail.hosts ?? []) : [],
  );
  return [...memberHosts, ...testHosts].map((host) => normaliseHostName(String(host)));
};

const findProblem = (record: RunRecord, { cache, host, tls }: Connection): string | undefined => {
  const { config } = record;
  const reportedHosts = listCacheHosts(record, cache);
  if (reportedHosts.length > 0 && !reportedHosts.includes(normaliseHostName(host)))
    return 'which ElastiCache does not report';
  const { access } = config.datastores[cache] ?? config.backups?.[cache] ?? {};
  return access?.tls && !tls ? 'without TLS' : undefined;
};

export const n28: Checker = {
  id: 'N28',
  guarantee:
    'A function connects and authenticates only to a host that ElastiCache reported for that cache, and uses TLS if you configured it.',
  check: (record) =>
    getEntries(record, 'function').flatMap((entry) =>
      ((entry.detail?.connections ?? []) as readonly Connection[]).flatMap((connection) => {
        const problem = findProblem(record, connection);
        if (problem === undefined) return [];
        const message = `${entry.name} in ${entry.region} was directed to ${connection.host} at ${formatRunTime(record, entry.at)}, ${problem}`;
        return [{ id: 'N28' as const, at: entry.at, message, entries: [entry] }];
      }),
    ),
};

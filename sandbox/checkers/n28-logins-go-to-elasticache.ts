import { datastoreBehind, testClusterOf } from '../../functions/contract/backup-clusters.ts';
import type { Connection } from '../lambda/connections.ts';
import type { Checker, RunRecord } from './checker.ts';
import { bareName, clock, entriesOf } from './reading/entries.ts';
import { hostedFor } from './reading/hosts.ts';

/**
 * Lists the hosts of a cache's clusters. For a backed-up cache, this includes its restore tests and any source
 * datastore.
 */
const hostsOf = (record: RunRecord, cache: string): readonly string[] => {
  const { config } = record;
  const backedUp = config.backups?.[cache];
  const members = [cache, backedUp && datastoreBehind(config, backedUp)].flatMap((name) =>
    hostedFor(record, name ?? '').flatMap(({ hosts }) => hosts),
  );
  const tests = entriesOf(record, 'effect', 'elasticache:created').flatMap(({ detail }) =>
    detail?.cluster === testClusterOf(config, cache) ? (detail.hosts ?? []) : [],
  );
  return [...members, ...tests].map((each) => bareName(String(each)));
};

const flawOf = (record: RunRecord, { cache, host, tls }: Connection): string | undefined => {
  const { config } = record;
  const reported = hostsOf(record, cache);
  if (reported.length > 0 && !reported.includes(bareName(host))) return 'which ElastiCache does not report';
  const { access } = config.datastores[cache] ?? config.backups?.[cache] ?? {};
  return access?.tls && !tls ? 'without TLS' : undefined;
};

export const n28: Checker = {
  id: 'N28',
  promise:
    'A function connects and authenticates only to a host that ElastiCache reported for that cache, and uses TLS if you configured it.',
  check: (record) =>
    entriesOf(record, 'function').flatMap((entry) =>
      ((entry.detail?.connections ?? []) as readonly Connection[]).flatMap((connection) => {
        const flaw = flawOf(record, connection);
        if (flaw === undefined) return [];
        const what = `${entry.name} in ${entry.region} was directed to ${connection.host} at ${clock(record, entry.at)}, ${flaw}`;
        return [{ id: 'N28' as const, at: entry.at, what, entries: [entry] }];
      }),
    ),
};

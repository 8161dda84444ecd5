import type { Connection } from '../lambda/connections.ts';
import type { Checker, RunRecord } from './checker.ts';
import { bareName, clock, entriesOf } from './reading/entries.ts';

const flawOf = ({ config, truth }: RunRecord, { cache, host, tls }: Connection): string | undefined => {
  const members = Object.values(truth.hosts[cache] ?? {});
  const reported = members.flatMap((hosts) => Object.values(hosts).map((each) => bareName(String(each))));
  if (members.length > 0 && !reported.includes(bareName(host))) return 'which ElastiCache does not report';
  const { access } = config.datastores[cache] ?? config.backups?.[cache] ?? {};
  return access?.tls && !tls ? 'without TLS' : undefined;
};

export const n28: Checker = {
  id: 'N28',
  promise:
    'A function connects, and sends a login, only to a host that ElastiCache reported for that cache, and with TLS if the configuration says so.',
  check: (record) =>
    entriesOf(record, 'function').flatMap((entry) =>
      ((entry.detail?.connections ?? []) as readonly Connection[]).flatMap((connection) => {
        const flaw = flawOf(record, connection);
        if (flaw === undefined) return [];
        const what = `${entry.name} in ${entry.region} was sent to ${connection.host} at ${clock(record, entry.at)}, ${flaw}`;
        return [{ id: 'N28' as const, at: entry.at, what, entries: [entry] }];
      }),
    ),
};

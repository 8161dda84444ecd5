import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import * as z from 'zod';
import { Cluster } from '../../functions/contract/backup-clusters.ts';
import { GroupedIncidents } from '../../functions/contract/grouped-incidents.ts';
import { IncidentEntry } from '../../functions/contract/incident-record.ts';
import { Incident, ProbeMemory, ReconcileMemory } from '../../functions/contract/journal.ts';
import { ClusterRecord, CompletedCutovers } from '../../functions/contract/lineage.ts';
import { Manifest } from '../../functions/contract/manifest.ts';
import { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { TrackedRecovery } from '../../functions/contract/recovery.ts';
import { Instant } from '../../functions/contract/region.ts';
import { RestartRecord } from '../../functions/contract/restarts.ts';
import { RestoreReport } from '../../functions/contract/restore.ts';
import { LastTests, RestoreCheck } from '../../functions/contract/restore-checks.ts';
import { SharedIncident } from '../../functions/contract/shared-incidents.ts';
import { TrackedIncident } from '../../functions/contract/tracked-incidents.ts';
import { versions } from './released.ts';

/** The members that the journal's adapters add. */
const item = z.object({ datastore: z.string(), revision: z.string() });

/** The schema that opens each kind of value in `stored/`. */
const schemas: Readonly<Record<string, z.ZodType>> = {
  'file manifest': Manifest,
  'file proof': RestoreReport,
  'file restores': CompletedCutovers,
  'journal address': z.object({ datastore: z.string(), address: z.string() }),
  'journal incident': Incident,
  'journal incidents': item.catchall(IncidentEntry.extend({ revision: z.string() })),
  'journal probe': ProbeMemory,
  'journal reconcile': ReconcileMemory,
  'journal restarts': item.extend({ note: RestartRecord }),
  'note incidents of': GroupedIncidents,
  'note last check': RestoreCheck,
  'note last published': PublishedEndpoint,
  'note last tests': LastTests,
  // No longer read.
  'note other releases': z.unknown(),
  'note pages of Reconcile recorded': Instant,
  'note pages of WatchCaches recorded': Instant,
  'note reconcile missed': z.string(),
  'note reconcile ran': Instant,
  'note recoveries': z.array(TrackedRecovery),
  'note rehearsed promotion': Instant,
  // Only 0.2.0 stored an epoch, which is not used.
  'note shards held': ClusterRecord.extend({ epoch: z.string().optional() }),
  'note shared incidents': z.array(SharedIncident),
  'note spares of the other Region': z.array(Cluster),
  'note tracked incidents': z.array(TrackedIncident),
  'parameter endpoint': PublishedEndpoint,
};

test.each(versions)('what %s stored opens without losing a member', (release) => {
  const lines = readFileSync(join(import.meta.dirname, `stored/${release}.jsonl`), 'utf8')
    .trim()
    .split('\n');
  for (const [kind, value] of lines.map((line) => JSON.parse(line)))
    expect({ [kind]: schemas[kind]?.parse(value) }).toMatchObject({ [kind]: value });
});

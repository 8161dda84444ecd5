import { deploymentNames } from '../../functions/contract/deployment.ts';
import { multiCacheKey } from '../../functions/contract/page.ts';
import { getPageIncidents } from '../../functions/paging/incidents.ts';
import type { ClusterRef } from '../../sandbox/aws/services/elasticache.ts';
import type { Entry } from '../../sandbox/history.ts';
import type { Stage } from '../stage/stage.ts';
import { originalOf } from './fits.ts';
import { parseAlert } from './pager.ts';
import type { Snapshot, Story } from './story.ts';
import type { Wires } from './world.ts';

/** Records what a story's incidents should follow, until the returned function is called. */
export const recordIncidentCauses = (stage: Stage, story: Story, { pages }: Wires): (() => void) => {
  let seen = pages.length;
  return stage.history.follow((entry) => {
    for (const page of pages.slice(seen))
      if (page.kind === 'emptied' && page.datastore === story.name && getPageIncidents(page).toOpen)
        story.lossPages.push({ at: entry.at, region: page.region });
    seen = pages.length;
    recordPublication(stage, story, entry);
    recordKeyLoss(stage, story, entry);
    recordResult(stage, story, entry);
  });
};

const recordPublication = ({ config }: Stage, story: Story, entry: Entry): void => {
  const isRejected = entry.name === 'pager:Rejected';
  if (!isRejected && (entry.kind !== 'notice' || entry.name !== deploymentNames(config).pagerTopic)) return;
  const { at, region = '', detail = {} } = entry;
  const { key, state } = isRejected ? { key: String(detail.key), state: String(detail.state) } : parseAlert(entry);
  if (![story.name, multiCacheKey].some((name) => key.startsWith(`failover/${name}/`))) return;
  const sentAt = Number(detail.sentAt ?? at);
  story.publications.push({ region, key, state, sentAt, at: isRejected ? undefined : at });
};

const recordKeyLoss = ({ caches }: Stage, story: Story, { at, name, detail }: Entry): void => {
  if (isEmptying(name) && caches.clusters.some(({ id }) => id === detail?.cluster))
    story.keyLosses.push({ at, isFlush: name === 'redis:flushed' });
};

export const isEmptying = (name: Entry['name']): boolean =>
  /^(redis:(restarted|flushed)|elasticache:cluster-deleted)$/.test(name);

const recordResult = ({ config }: Stage, story: Story, { at, kind, name, region = '', detail }: Entry): void => {
  if (kind !== 'effect' || name !== 'events:PutEvents') return;
  const { cache, outcome, dataFrom, oldCluster } = Object(detail?.detail);
  // The backup of an old cluster says nothing about the cache's data.
  if (oldCluster !== undefined) return;
  if (cache === story.name || originalOf({ config, datastore: cache }) === story.name)
    story.results.push({ at, region, outcome, dataFrom: Date.parse(dataFrom) });
};

/** How much of a cluster is down or gone. */
export const readDamage = ({ history, elasticache, see }: Stage, cluster: ClusterRef): Snapshot['damage'] => {
  const status = elasticache.status(cluster);
  if (status === undefined) return 'deleted';
  if (status === 'deleting') return 'deleting';
  if (see.serves(cluster)) return undefined;
  const condition = history.entries.findLast(
    ({ kind, name, detail }) =>
      kind === 'fault' && detail?.cluster === cluster.id && /^redis:(up|partial|down|frozen)$/.test(name),
  );
  if (condition?.name === 'redis:partial') return 'some shards';
  return condition && condition.name !== 'redis:up' ? 'all shards' : undefined;
};

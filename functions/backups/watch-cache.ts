import type { BackedUpCache } from '../contract/backups.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import { isUsable } from '../domain/backups/is-usable.ts';
import { darknessOf } from '../domain/darkness.ts';
import { highestOf, sameRecord, targetOf } from '../domain/published-record.ts';
import { answered, type PublishedLook } from '../domain/readings.ts';
import type { MemberView } from '../ports.ts';
import { changeRecord } from '../publication/change-record.ts';
import { earlierHosts } from '../publication/earlier-hosts.ts';
import { publishRecord } from '../publication/publish-record.ts';
import { lookAtService, type Service } from './look-at-service.ts';
import type { BackupPorts } from './ports.ts';
import { readRecords, recordHere } from './publish-cache.ts';
import { noteMove, pageMove } from './tell-of-move.ts';
import { tellOfService } from './tell-of-service.ts';

export type WatchPorts = Pick<
  BackupPorts,
  'clock' | 'clusters' | 'functions' | 'journal' | 'log' | 'pager' | 'parameters' | 'records' | 'secrets' | 'topology'
>;

export interface Watched {
  readonly here: Region;
  readonly name: string;
  readonly cache: BackedUpCache;
}

/**
 * Publishes the record of the highest epoch in this Region, and tells people while clients are not served. Restores
 * nothing. It is safe to repeat, and safe to stop at any point.
 */
export const watchCache = async (ports: WatchPorts, watched: Watched): Promise<string> => {
  const { here, cache } = watched;
  const [published, look] = await Promise.all([
    readRecords(ports, watched),
    ports.topology.readMember(here, cache.replicationGroups[here] ?? ''),
  ]);
  const now = ports.clock.now();
  const record = recordToPublish({ ...watched, published }, { member: answered(look), now });
  if (!record) return 'nothing to publish';

  const own = answered(published.get(here));
  const isLeft = own?.primaryRegion === here && record.primaryRegion !== here;
  const isNoted = isLeft && (await noteMove(ports, watched));
  if (!own || !sameRecord(own, record)) await publishRecord(ports, { here, datastore: cache, record });
  if (isLeft && !isNoted) await pageMove(ports, watched, record.primaryRegion);

  const resolve = cache.dns === 'none' ? [] : [cache.dns.record];
  const service = await lookAtService(ports, { ...watched, record, resolve, remember: true });
  await tellOfService(ports, watched, { service, published: record.primaryRegion });
  await followRecord(ports, watched, { record, service });
  return service.state;
};

/**
 * What this Region should publish: the record of the highest epoch. If that record names this Region's own cluster, the
 * record gets the cluster's current endpoints. If nothing is published anywhere, the home Region makes the first
 * record. Undefined if there is nothing to publish. Pure.
 */
export const recordToPublish = (
  subject: Watched & { readonly published: ReadonlyMap<Region, PublishedLook> },
  { member, now }: { readonly member: MemberView | undefined; readonly now: Date },
): PublishedEndpoint | undefined => {
  const { here, cache, published } = subject;
  const highest = highestOf([...published.values()].map(answered));
  const isOwn = highest ? highest.primaryRegion === here : cache.home === here;
  if (!isOwn || !member || !isUsable(member.status)) return highest;
  // A member of a Global Datastore is published as part of that datastore. Here, only its backups matter.
  return member.globalReplicationGroupId === undefined ? recordHere(subject, { member, now }) : highest;
};

/**
 * Corrects the DNS record if this network sees that the record leads elsewhere. Only the Region to which the record
 * should lead does so. Route 53's control plane may be dark for as long as a Region is. Then this reading does not
 * fail, and the next reading tries again.
 */
const followRecord = async (
  ports: WatchPorts,
  { here, name: datastore, cache }: Watched,
  { record, service: { name } }: { readonly record: PublishedEndpoint; readonly service: Service },
): Promise<void> => {
  const isRight = name === undefined || name.outcome === 'unknown' || name.cname === targetOf(record);
  if (record.primaryRegion !== here || isRight) return;
  const known = await earlierHosts(ports, here, datastore);
  try {
    await changeRecord(ports, { datastore: cache, record, known });
  } catch (error) {
    if (darknessOf(error) !== 'dark') throw error;
    ports.log.warn('the DNS record could not be changed', { name: datastore, reason: String(error) });
  }
};

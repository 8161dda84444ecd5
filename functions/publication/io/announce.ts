import type { Epoch } from '../../contract/epoch.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { Announcement } from '../../contract/touch.ts';
import type { MemberView, Ports } from '../../ports.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { formatEpoch } from '../../shared/epoch.ts';
import { readPublishedIn } from '../../state/io/read-published.ts';
import { type TouchOptions, touchCaches } from '../../state/io/touch-caches.ts';
import { getAnnouncement, localShards } from '../../state/local-region.ts';
import type { DatastoreContext, Observation } from '../../state/observation.ts';
import { matchesEndpoints } from '../../state/published-parameter.ts';
import { asReported } from '../../state/targets.ts';
import { nextAnnouncement } from '../announcement.ts';

type AnnouncePorts = Pick<Ports, 'functions' | 'log' | 'secrets'>;

interface AnnounceRequest {
  /** The connection details for this Region's cache. */
  readonly cache: Pick<TouchOptions, 'member' | 'localParameter'>;
  readonly found: Announcement;
  readonly published: Epoch;
  readonly isCertain: boolean;
}

/** The key's value afterwards, and the Regions that prevented the key from being created. */
interface AnnounceResult {
  readonly announcement: Announcement;
  readonly awaited: readonly Region[];
}

/**
 * Points the key in this Region's cache to the published primary. Never rejects.
 *
 * The key is not created while another Region reports that it does not have `announcePrimary`. That Region would not
 * update the key in a failover. Before 0.3.0, it would also mistake an emptied cache that contains the key for a cache
 * with data.
 */
export const announce = async (
  ports: AnnouncePorts,
  subject: DatastoreContext,
  request: AnnounceRequest,
): Promise<AnnounceResult> => {
  const { here, name, datastore } = subject;
  const epoch = nextAnnouncement(request.found, request);
  const awaited = epoch && !request.found.epoch ? await regionsNotAnnouncing(ports, subject) : [];
  if (epoch === undefined || awaited.length > 0) return { announcement: request.found, awaited };
  const touched = await touchCaches(ports, { here, name, datastore, ...request.cache, announce: epoch });
  const announcement = getAnnouncement(touched) ?? request.found;
  ports.log.info('announced', { datastore: name, wanted: formatEpoch(epoch), found: request.found, now: announcement });
  return { announcement, awaited };
};

const regionsNotAnnouncing = async ({ functions }: AnnouncePorts, { here, name, datastore }: DatastoreContext) => {
  const others = Object.keys(datastore.replicationGroups).filter((region) => region !== here);
  const responses = await Promise.all(
    others.map((each) => attemptOrUnknown(() => functions.announcesPrimaryIn(each, name))),
  );
  return others.filter((_, index) => responses[index] && valueIfAnswered(responses[index]) === false);
};

/**
 * Announces a parameter that this Region has just published. Never rejects, because `Probe` and `Reconcile` will retry.
 */
export const announcePublication = async (
  ports: AnnouncePorts,
  { here, name, datastore }: DatastoreContext,
  parameter: PublishedEndpoint,
): Promise<void> => {
  if (!datastore.announcePrimary) return;
  const subject = { here, name, datastore };
  const cache = { localParameter: asReported(parameter) };
  const found = getAnnouncement(await touchCaches(ports, { ...subject, ...cache }));
  if (found) await announce(ports, subject, { cache, found, published: parameter.epoch, isCertain: true });
};

/**
 * Repairs the key after a heartbeat if the parameter points to this Region but the key does not. While the key points
 * to this Region, a health check sends no extra calls. Never rejects.
 */
export const announceIfLost = async (
  ports: AnnouncePorts & Pick<Ports, 'parameters'>,
  subject: DatastoreContext,
  { member, touch }: { readonly member: MemberView | undefined; readonly touch: Observation['touch'] },
): Promise<void> => {
  const { here, name } = subject;
  const found = getAnnouncement(touch);
  if (!found || found.epoch?.region === here || !localShards(touch).some(({ beat }) => beat)) return;
  const parameter = valueIfAnswered(await readPublishedIn(ports, { region: here, name }));
  // An edited parameter must not move the clients that follow the key to a cluster that has merely left its Global
  // Datastore.
  if (parameter?.epoch.region === here && member && matchesEndpoints(parameter, member, parameter.tls))
    await announce(ports, subject, { cache: { member }, found, published: parameter.epoch, isCertain: false });
};

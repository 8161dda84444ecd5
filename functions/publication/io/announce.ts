import type { Epoch } from '../../contract/epoch.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { Announcement } from '../../contract/touch.ts';
import type { Ports } from '../../ports.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { formatEpoch } from '../../shared/epoch.ts';
import { readRegionParameter } from '../../state/io/read-published.ts';
import { type TouchOptions, touchCaches } from '../../state/io/touch-caches.ts';
import { getAnnouncement, listLocalShards } from '../../state/local-region.ts';
import type { DatastoreContext, Observation } from '../../state/observation.ts';
import { matchesEndpoints } from '../../state/published-parameter.ts';
import { markVerified } from '../../state/targets.ts';
import type { MemberView } from '../../views.ts';
import { getNextAnnouncement } from '../announcement.ts';

type AnnouncePorts = Pick<Ports, 'functions' | 'log' | 'secrets'>;

interface AnnounceRequest {
  /** The connection details for this Region's cache. */
  readonly cache: Pick<TouchOptions, 'member' | 'localParameter'>;
  readonly current: Announcement;
  readonly published: Epoch;
  readonly isCertain: boolean;
}

/** The key's value afterwards, and the Regions that prevented the key from being created. */
interface AnnounceResult {
  readonly announcement: Announcement;
  readonly blockingRegions: readonly Region[];
}

/**
 * Points the key in this Region's cache to the published primary. Never rejects.
 *
 * The key is not created while another Region reports that it does not have `announcePrimary`. That Region would not
 * update the key in a failover.
 */
export const announce = async (
  ports: AnnouncePorts,
  context: DatastoreContext,
  request: AnnounceRequest,
): Promise<AnnounceResult> => {
  const { localRegion, name, datastore } = context;
  const epoch = getNextAnnouncement(request.current, request);
  const blockingRegions = epoch && !request.current.epoch ? await listRegionsNotAnnouncing(ports, context) : [];
  if (epoch === undefined || blockingRegions.length > 0) return { announcement: request.current, blockingRegions };
  const touchResult = await touchCaches(ports, { localRegion, name, datastore, ...request.cache, announce: epoch });
  const announcement = getAnnouncement(touchResult) ?? request.current;
  ports.log.info('announced', {
    datastore: name,
    wanted: formatEpoch(epoch),
    found: request.current,
    now: announcement,
  });
  return { announcement, blockingRegions };
};

const listRegionsNotAnnouncing = async (
  { functions }: AnnouncePorts,
  { localRegion, name, datastore }: DatastoreContext,
) => {
  const otherRegions = Object.keys(datastore.replicationGroups).filter((region) => region !== localRegion);
  const responses = await Promise.all(
    otherRegions.map((region) => attemptOrUnknown(() => functions.isAnnouncingPrimary(region, name))),
  );
  return otherRegions.filter((_, index) => responses[index] && valueOrUndefined(responses[index]) === false);
};

/**
 * Announces a parameter that this Region has just published. Never rejects, because `Probe` and `Reconcile` will retry.
 */
export const announcePublication = async (
  ports: AnnouncePorts,
  { localRegion, name, datastore }: DatastoreContext,
  parameter: PublishedEndpoint,
): Promise<void> => {
  if (!datastore.announcePrimary) return;
  const context = { localRegion, name, datastore };
  const cache = { localParameter: markVerified(parameter) };
  const current = getAnnouncement(await touchCaches(ports, { ...context, ...cache }));
  if (current) await announce(ports, context, { cache, current, published: parameter.epoch, isCertain: true });
};

/**
 * Repairs the key after a heartbeat if the parameter points to this Region but the key does not. While the key points
 * to this Region, a health check sends no extra calls. Never rejects.
 */
export const repairAnnouncement = async (
  ports: AnnouncePorts & Pick<Ports, 'parameters'>,
  context: DatastoreContext,
  {
    member,
    touchResult,
  }: { readonly member: MemberView | undefined; readonly touchResult: Observation['touchResult'] },
): Promise<void> => {
  const { localRegion, name } = context;
  const current = getAnnouncement(touchResult);
  if (!current || current.epoch?.region === localRegion || !listLocalShards(touchResult).some(({ beat }) => beat))
    return;
  const parameter = valueOrUndefined(await readRegionParameter(ports, { region: localRegion, name }));
  // An edited parameter must not move the clients that follow the key to a cluster that has merely left its Global
  // Datastore.
  if (parameter?.epoch.region === localRegion && member && matchesEndpoints(parameter, member, parameter.tls))
    await announce(ports, context, { cache: { member }, current, published: parameter.epoch, isCertain: false });
};

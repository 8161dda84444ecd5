import type { Page } from '../../contract/page.ts';
import { listConfiguredCaches } from '../../contract/protected-caches.ts';
import type { Settings } from '../../contract/settings.ts';
import { type IncidentRole, type SharedIncident, sharesIncidents } from '../../contract/shared-incidents.ts';
import type { Ports } from '../../ports.ts';
import { minuteMs } from '../../shared/time.ts';
import {
  findCoveringIncident,
  forNextPage,
  getScope,
  getTurnDelayMs,
  isAlreadyPaged,
  type SharedIncidents,
  type Symptom,
  toCoveredPage,
  withOtherCachesHint,
} from '../shared-incidents.ts';
import { createIncidentLeases, type LeasePorts } from './incident-leases.ts';

/** A lease must outlast a late pass. With a pass every minute, it ends when the notifier resolves the incident. */
const leaseMarginMs = 1.5 * minuteMs;

/** Create one for each invocation, for all its caches. Undefined if the deployment does not share incidents. */
export const shareIncidents = (
  ports: LeasePorts & Pick<Ports, 'pager'>,
  { config, region: localRegion }: Pick<Settings, 'config' | 'region'>,
  passIntervalMs = minuteMs,
): SharedIncidents | undefined => {
  if (!sharesIncidents(config)) return undefined;
  const { clock, pager } = ports;
  const leases = createIncidentLeases(ports, { config, region: localRegion });
  const leaseMs = passIntervalMs + leaseMarginMs;
  const enqueue = createQueue(clock);
  const find = (symptom: Symptom, open: readonly SharedIncident[]): SharedIncident | undefined =>
    findCoveringIncident(symptom, { open, localRegion, now: clock.now().getTime() });
  const findInOtherRegions = async (symptom: Symptom): Promise<SharedIncident | undefined> =>
    getScope(symptom) === 'deployment' ? find(symptom, await leases.fetchRemote(symptom.cache)) : undefined;
  const openIncident = async (page: Page, symptom: Symptom): Promise<IncidentRole | undefined> => {
    const mayCoverOthers = listConfiguredCaches(config).length > 1 && symptom.cause.scope !== 'none';
    if ((await pager.page(mayCoverOthers ? withOtherCachesHint(page) : page)) === 'NotPaged') return undefined;
    await leases.renew(symptom, leaseMs);
    return 'own';
  };

  return {
    page: async (page, given) => {
      const symptom = forNextPage(given);
      if (getScope(symptom) === 'deployment')
        await clock.sleep(getTurnDelayMs(config.regions, { localRegion, now: clock.now().getTime() }));
      const result =
        (await findInOtherRegions(symptom)) ??
        (await enqueue(async () => find(symptom, await leases.readLocal()) ?? openIncident(page, symptom)));
      if (typeof result !== 'object') return result;
      if (isAlreadyPaged(page, symptom, result)) return 'own';
      await pager.page(toCoveredPage(page, result));
      return 'shared';
    },
    confirm: async (symptom) => {
      if (symptom.role === 'own') await enqueue(() => leases.renew(symptom, leaseMs));
      if (symptom.role !== 'shared') return true;
      return (find(symptom, await leases.readLocal()) ?? (await findInOtherRegions(symptom))) !== undefined;
    },
  };
};

/** If the journal or SNS is slow, a duplicate incident is better than a late one. */
const maxQueueWaitMs = 3000;

/** The caches of a pass run concurrently, and each must see the incident that another has just opened. */
const createQueue = (clock: Ports['clock']): (<T>(task: () => Promise<T>) => Promise<T>) => {
  let last: Promise<unknown> | undefined;
  return (task) => {
    const result = last ? Promise.race([last, clock.sleep(maxQueueWaitMs)]).then(task) : task();
    last = result.catch(() => undefined);
    return result;
  };
};

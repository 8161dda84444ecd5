import { listGameDayWorkflows } from '../../contract/move-workflows.ts';
import type { RestartRecord } from '../../contract/restarts.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { listServiceCaches } from '../changes.ts';
import { buildStrandedProblems, type ServiceProblem } from '../pages.ts';
import { findStrandedService, listCounterparts, listServicesToCheck } from '../stranded-services.ts';
import type { RestartPass, RestartPorts } from './pass.ts';
import { readLocations } from './read-locations.ts';

/** Returns the problems that this Region pages for stranded services. Reads nothing while its own services work. */
export const findStrandedProblems = async (
  ports: Pick<RestartPorts, 'clock' | 'parameters' | 'restarts' | 'runs'>,
  pass: RestartPass,
  record: RestartRecord,
): Promise<readonly ServiceProblem[]> => {
  const { config, localRegion } = pass;
  const services = listServicesToCheck(localRegion, { config, record, now: ports.clock.now() });
  if (services.length === 0) return [];
  const counterparts = services.flatMap((service) => listCounterparts(config, service));
  const caches = listServiceCaches(counterparts);
  // The game days are listed first, so that the parameters show the failback of any that has just ended.
  const gameDays = await Promise.all(listGameDayWorkflows(config, caches).map(ports.runs.listMovingCaches));
  const [placement, records] = await Promise.all([
    readLocations(ports, pass, { caches, record }),
    Promise.all(
      [...new Set(counterparts.map(({ region }) => region))].map(async (region) => {
        const value =
          region === localRegion ? record : valueOrUndefined(await ports.restarts.readRestartRecord(region));
        return value ? [[region, value] as const] : [];
      }),
    ),
  ]);
  const evidence = { ...placement, records: new Map(records.flat()) };
  return buildStrandedProblems(
    services.flatMap((service) => findStrandedService(config, service, evidence) ?? []),
    { config, record, gameDays: gameDays.flatMap((result) => valueOrUndefined(result) ?? []) },
  );
};

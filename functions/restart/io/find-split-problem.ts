import { listMoveWorkflows } from '../../contract/move-workflows.ts';
import type { RestartRecord } from '../../contract/restarts.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { listServiceCaches } from '../changes.ts';
import { buildSplitProblem, type ServiceProblem } from '../pages.ts';
import { getSplitDelay, listServicesToPage, type SplitEvidence } from '../split-caches.ts';
import type { RestartPass, RestartPorts } from './pass.ts';
import { readLocations } from './read-locations.ts';

type SplitPorts = Pick<RestartPorts, 'parameters' | 'runs'>;

/** Returns the problem that this Region pages for its split services. Reads nothing unless there are any. */
export const findSplitProblem = async (
  ports: SplitPorts,
  pass: RestartPass,
  record: RestartRecord,
): Promise<ServiceProblem | undefined> => {
  const { config, localRegion } = pass;
  const [first, ...others] = listServicesToPage(localRegion, { config, record });
  if (!first) return undefined;
  const services = [first, ...others] as const;
  const evidence = await readEvidence(ports, pass, { caches: listServiceCaches(services), record });
  return { ...buildSplitProblem(services, { config, record }), afterMs: getSplitDelay(config, services, evidence) };
};

const readEvidence = async (
  ports: SplitPorts,
  pass: RestartPass,
  { caches, record }: { readonly caches: readonly string[]; readonly record: RestartRecord },
): Promise<SplitEvidence> => {
  // The runs are listed first, so that the parameters show the cutover of any run that has just ended.
  const runs = await Promise.all(listMoveWorkflows(pass.config, caches).map(ports.runs.listMovingCaches));
  const { locations, unreachableRegions } = await readLocations(ports, pass, { caches, record });
  return {
    moving: runs.flatMap((result) => valueOrUndefined(result) ?? []),
    unreachable: [...locations].flatMap(([name, region]) => (unreachableRegions.includes(region) ? name : [])),
    locations,
  };
};

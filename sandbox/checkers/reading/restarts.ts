import { names } from '../../../functions/contract/names.ts';
import { type ListedService, listServicesInRegion } from '../../../functions/contract/protected-caches.ts';
import { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import { asObject, getDetailString, getEntries, parseJsonOrUndefined } from './entries.ts';

/** An ECS service that the configuration lists. */
export interface RegionalService extends ListedService {
  readonly region: string;
}

export const listRegionalServices = ({ config }: Pick<RunRecord, 'config'>): readonly RegionalService[] =>
  config.regions.flatMap((region) => listServicesInRegion(config, region).map((service) => ({ ...service, region })));

/** Lists a service's effects with the given name, oldest first. */
export const listServiceEffects = (
  record: RunRecord,
  { region, cluster, service }: RegionalService,
  name: string,
): readonly Entry[] =>
  getEntries(record, 'effect', name).filter(
    (entry) =>
      entry.region === region &&
      getDetailString(entry, 'cluster') === cluster &&
      getDetailString(entry, 'service') === service,
  );

/** Lists the environment variable values of all tasks that are still running at the end. */
export const listTaskVariableValues = (record: RunRecord, service: RegionalService): readonly string[] => {
  const stoppedTasks = new Set(
    listServiceEffects(record, service, 'ecs:TaskStopped').map((entry) => getDetailString(entry, 'task')),
  );
  return listServiceEffects(record, service, 'ecs:TaskStarted')
    .filter((entry) => !stoppedTasks.has(getDetailString(entry, 'task')))
    .flatMap(({ detail }) => Object.values(asObject(detail?.environment)).map(String));
};

export interface HostChange {
  readonly at: number;
  readonly cache: string;
  readonly host: string;
}

/** Lists the host changes in all of a service's caches, oldest first. */
export const listHostChanges = (record: RunRecord, { region, caches }: RegionalService): readonly HostChange[] =>
  caches.flatMap((cache) => listPublishedHosts(record, { region, cache }).slice(1)).toSorted((a, b) => a.at - b.at);

/**
 * A host counts as published in a Region once both the endpoint parameter and the plain parameter point to it. Editing
 * or losing one parameter is therefore not a change, and neither is repairing it.
 */
const listPublishedHosts = (record: RunRecord, { region, cache }: { region: string; cache: string }): HostChange[] => {
  const values = new Map<string, string>();
  const changes: HostChange[] = [];
  for (const entry of getEntries(record, 'effect', 'ssm:PutParameter').filter(
    (candidate) => candidate.region === region,
  )) {
    values.set(getDetailString(entry, 'parameter'), getDetailString(entry, 'value'));
    const endpoint = PublishedEndpoint.safeParse(
      parseJsonOrUndefined(values.get(names.endpointParameter(cache)) ?? ''),
    ).data;
    const member = endpoint?.configuration === undefined ? 'primary' : 'configuration';
    const host = values.get(names.plainParameter(cache, member));
    if (host !== undefined && host === endpoint?.[member] && host !== changes.at(-1)?.host)
      changes.push({ at: entry.at, cache, host });
  }
  return changes;
};

import { names } from '../../../functions/contract/names.ts';
import { type ListedService, servicesIn } from '../../../functions/contract/protected-caches.ts';
import { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { Entry } from '../../history.ts';
import type { RunRecord } from '../checker.ts';
import { entriesOf, json, object, text } from './entries.ts';

/** An ECS service that the configuration lists. */
export interface Listed extends ListedService {
  readonly region: string;
}

export const listedServices = ({ config }: Pick<RunRecord, 'config'>): readonly Listed[] =>
  config.regions.flatMap((region) => servicesIn(config, region).map((service) => ({ ...service, region })));

/** Lists a service's effects with the given name, oldest first. */
export const effectsOn = (record: RunRecord, { region, cluster, service }: Listed, name: string): readonly Entry[] =>
  entriesOf(record, 'effect', name).filter(
    (entry) => entry.region === region && text(entry, 'cluster') === cluster && text(entry, 'service') === service,
  );

/** Lists the environment variable values of all tasks that are still running at the end. */
export const valuesOfTasks = (record: RunRecord, service: Listed): readonly string[] => {
  const stopped = new Set(effectsOn(record, service, 'ecs:TaskStopped').map((entry) => text(entry, 'task')));
  return effectsOn(record, service, 'ecs:TaskStarted')
    .filter((entry) => !stopped.has(text(entry, 'task')))
    .flatMap(({ detail }) => Object.values(object(detail?.environment)).map(String));
};

export interface HostChange {
  readonly at: number;
  readonly cache: string;
  readonly host: string;
}

/** Lists the host changes in all of a service's caches, oldest first. */
export const hostChanges = (record: RunRecord, { region, caches }: Listed): readonly HostChange[] =>
  caches.flatMap((cache) => hostsPublished(record, { region, cache }).slice(1)).toSorted((a, b) => a.at - b.at);

/**
 * A host counts as published in a Region once both the endpoint parameter and the plain parameter point to it. Editing
 * or losing one parameter is therefore not a change, and neither is repairing it.
 */
const hostsPublished = (record: RunRecord, { region, cache }: { region: string; cache: string }): HostChange[] => {
  const held = new Map<string, string>();
  const published: HostChange[] = [];
  for (const entry of entriesOf(record, 'effect', 'ssm:PutParameter').filter((each) => each.region === region)) {
    held.set(text(entry, 'parameter'), text(entry, 'value'));
    const endpoint = PublishedEndpoint.safeParse(json(held.get(names.endpointParameter(cache)) ?? '')).data;
    const member = endpoint?.configuration === undefined ? 'primary' : 'configuration';
    const host = held.get(names.plainParameter(cache, member));
    if (host !== undefined && host === endpoint?.[member] && host !== published.at(-1)?.host)
      published.push({ at: entry.at, cache, host });
  }
  return published;
};

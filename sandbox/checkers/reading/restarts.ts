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

/** The effects of one name that concern a service, oldest first. */
export const effectsOn = (record: RunRecord, { region, cluster, service }: Listed, name: string): readonly Entry[] =>
  entriesOf(record, 'effect', name).filter(
    (entry) => entry.region === region && text(entry, 'cluster') === cluster && text(entry, 'service') === service,
  );

/** The values of the variables of all tasks that run at the end. */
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

/** The changes of host in all caches of a service, oldest first. */
export const hostChanges = (record: RunRecord, { region, caches }: Listed): readonly HostChange[] =>
  caches.flatMap((cache) => hostsPublished(record, { region, cache }).slice(1)).toSorted((a, b) => a.at - b.at);

/**
 * A Region publishes a host from the moment at which its endpoint parameter and its plain parameter both name the host.
 * So the edit or the loss of one parameter is no change, and neither is the repair.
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

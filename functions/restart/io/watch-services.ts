import { listCacheClusters } from '../../contract/backup-clusters.ts';
import { serviceName } from '../../contract/ecs-services.ts';
import { type ListedService, protectedCaches } from '../../contract/protected-caches.ts';
import type { RestartRecord } from '../../contract/restarts.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { timestampAgeMs } from '../../shared/time.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import { getRecordedHost } from '../changes.ts';
import type { Inspection } from '../findings.ts';
import { fitToItemLimit } from '../fit-record.ts';
import { applyInspection, updateLastRestart } from '../service-record.ts';
import { renewMs } from '../service-state.ts';
import type { Publication } from '../task-definition.ts';
import type { RestartPass, RestartPorts } from './pass.ts';
import { storeTransitions } from './record.ts';

type WatchPorts = Pick<RestartPorts, 'clock' | 'ecs'>;

/**
 * Reads every service, evaluates its rollout, and checks whether the next restart would work. Does not change anything
 * in ECS.
 */
export const watchServices = async (ports: WatchPorts, pass: RestartPass): Promise<RestartRecord> => {
  // The record is read first, so that a restart is never evaluated against ECS data from before its call.
  const before = await pass.updateRecord((note) => note);
  const all = listPublications(pass, before);
  const inspections = await Promise.all(pass.services.map((service) => inspect(ports, { pass, service, all })));
  const now = ports.clock.now();

  const transitions = inspections.flatMap((each) => {
    const name = serviceName(each.service);
    const { restart, ...noted } = { ...before.services[name] };
    if (!restart) return [];
    const to = updateLastRestart({ ...noted, restart }, { ...each, now });
    return to === restart ? [] : { name, from: restart, to };
  });
  await storeTransitions(pass.updateRecord, transitions);

  return pass.updateRecord((note) => {
    const checked = inspections.map((each) => {
      const name = serviceName(each.service);
      return [name, applyInspection(note.services[name], each)];
    });
    const { services } = fitToItemLimit({ ...note, services: Object.fromEntries(checked) });
    // When nothing changes, most passes do not write anything.
    const isRecent = note.checkedAt !== undefined && timestampAgeMs(note.checkedAt, now.getTime()) < renewMs;
    const isSame = canonicalJson(services) === canonicalJson(note.services);
    return isRecent && isSame ? note : { ...note, services, checkedAt: now.toISOString() };
  });
};

const inspect = async (
  { ecs }: WatchPorts,
  {
    pass: { config, here: region },
    service,
    all,
  }: { pass: RestartPass; service: ListedService; all: readonly Publication[] },
): Promise<Inspection> => {
  const read = await ecs.read(service);
  const arn = valueIfAnswered(read)?.taskDefinition;
  const containers = arn === undefined ? undefined : await ecs.readContainers(arn);
  const definition =
    containers?.outcome === 'answered'
      ? { ...containers, value: { containers: containers.value, account: config.account, region } }
      : containers;
  return { service, region, read, definition, publications: all.filter(({ cache }) => service.caches.includes(cache)) };
};

const listPublications = ({ config }: RestartPass, note: RestartRecord): readonly Publication[] =>
  protectedCaches(config).map(([cache, configured]) => ({
    cache,
    host: getRecordedHost(note, cache),
    ids: listCacheClusters(configured).map(({ id }) => id),
    usesIamAuth: configured.access.auth !== 'none' && 'iam' in configured.access.auth,
  }));

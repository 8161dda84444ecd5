import { clustersOf } from '../../contract/backup-clusters.ts';
import { serviceName } from '../../contract/ecs-services.ts';
import { type ListedService, protectedCaches } from '../../contract/protected-caches.ts';
import type { RestartNote } from '../../contract/restarts.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { ageOf } from '../../shared/time.ts';
import { canonical } from '../../state/published-parameter.ts';
import { hostIn } from '../changes.ts';
import type { Inspection } from '../findings.ts';
import { fitted } from '../fit-note.ts';
import { inspected, restartAfter } from '../inspected.ts';
import { renewMs } from '../service-state.ts';
import type { Publication } from '../task-definition.ts';
import { storeMoves } from './note.ts';
import type { Pass, RestartPorts } from './pass.ts';

type Used = Pick<RestartPorts, 'clock' | 'ecs'>;

/**
 * Reads every service, evaluates its rollout, and checks whether the next restart would work. Does not change anything
 * in ECS.
 */
export const watchServices = async (ports: Used, pass: Pass): Promise<RestartNote> => {
  // The record is read first, so that a restart is never evaluated against a reading from before its call.
  const before = await pass.changeNote((note) => note);
  const all = publicationsIn(pass, before);
  const inspections = await Promise.all(pass.services.map((service) => inspect(ports, { pass, service, all })));
  const now = ports.clock.now();

  const moves = inspections.flatMap((each) => {
    const name = serviceName(each.service);
    const { restart, ...noted } = { ...before.services[name] };
    if (!restart) return [];
    const to = restartAfter({ ...noted, restart }, { ...each, now });
    return to === restart ? [] : { name, from: restart, to };
  });
  await storeMoves(pass.changeNote, moves);

  return pass.changeNote((note) => {
    const checked = inspections.map((each) => {
      const name = serviceName(each.service);
      return [name, inspected(note.services[name], each)];
    });
    const { services } = fitted({ ...note, services: Object.fromEntries(checked) });
    // When nothing changes, most passes do not write anything.
    const isRecent = note.checkedAt !== undefined && ageOf(note.checkedAt, now.getTime()) < renewMs;
    const isSame = canonical(services) === canonical(note.services);
    return isRecent && isSame ? note : { ...note, services, checkedAt: now.toISOString() };
  });
};

const inspect = async (
  { ecs }: Used,
  { pass: { config, here: region }, service, all }: { pass: Pass; service: ListedService; all: readonly Publication[] },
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

const publicationsIn = ({ config }: Pass, note: RestartNote): readonly Publication[] =>
  protectedCaches(config).map(([cache, configured]) => ({
    cache,
    host: hostIn(note, cache),
    ids: clustersOf(configured).map(({ id }) => id),
    hasIamLogin: configured.access.auth !== 'none' && 'iam' in configured.access.auth,
  }));

import { listCacheClusters } from '../../contract/backup-clusters.ts';
import { formatServiceName } from '../../contract/ecs-services.ts';
import { type ListedService, listConfiguredCaches } from '../../contract/protected-caches.ts';
import type { RestartRecord } from '../../contract/restarts.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { getTimestampAgeMs } from '../../shared/time.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import { getRecordedHost } from '../changes.ts';
import type { Inspection } from '../findings.ts';
import { fitToItemLimit } from '../fit-record.ts';
import { applyInspection, updateLastRestart } from '../service-record.ts';
import { renewMs } from '../service-state.ts';
import { listSplitFindings } from '../split-caches.ts';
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
  const initialRecord = await pass.updateRecord((record) => record);
  const publications = listPublications(pass, initialRecord);
  const inspections = await Promise.all(
    pass.services.map((service) => inspect(ports, { pass, service, publications })),
  );
  const now = ports.clock.now();

  const transitions = inspections.flatMap((inspection) => {
    const name = formatServiceName(inspection.service);
    const { restart, ...serviceRecord } = { ...initialRecord.services[name] };
    if (!restart) return [];
    const to = updateLastRestart({ ...serviceRecord, restart }, { ...inspection, now });
    return to === restart ? [] : { name, from: restart, to };
  });
  await storeTransitions(pass.updateRecord, transitions);

  return pass.updateRecord((record) => {
    const updatedServices = inspections.map((inspection) => {
      const name = formatServiceName(inspection.service);
      const { findings = [], ...serviceRecord } = applyInspection(record.services[name], inspection);
      const splitFindings = listSplitFindings(inspection.service, { config: pass.config, record });
      return [name, { ...serviceRecord, findings: [...splitFindings, ...findings] }];
    });
    const { services } = fitToItemLimit({ ...record, services: Object.fromEntries(updatedServices) });
    // When nothing changes, most passes do not write anything.
    const isRecent = record.checkedAt !== undefined && getTimestampAgeMs(record.checkedAt, now.getTime()) < renewMs;
    const isUnchanged = canonicalJson(services) === canonicalJson(record.services);
    return isRecent && isUnchanged ? record : { ...record, services, checkedAt: now.toISOString() };
  });
};

const inspect = async (
  { ecs }: WatchPorts,
  {
    pass: { config, localRegion: region },
    service,
    publications,
  }: { pass: RestartPass; service: ListedService; publications: readonly Publication[] },
): Promise<Inspection> => {
  const read = await ecs.read(service);
  const arn = valueOrUndefined(read)?.taskDefinition;
  const containers = arn === undefined ? undefined : await ecs.readContainers(arn);
  const definition =
    containers?.outcome === 'answered'
      ? { ...containers, value: { containers: containers.value, account: config.account, region } }
      : containers;
  return {
    service,
    region,
    read,
    definition,
    publications: publications.filter(({ cache }) => service.caches.includes(cache)),
  };
};

const listPublications = ({ config }: RestartPass, record: RestartRecord): readonly Publication[] =>
  listConfiguredCaches(config).map(([cache, cacheConfig]) => ({
    cache,
    host: getRecordedHost(record, cache),
    ids: listCacheClusters(cacheConfig).map(({ id }) => id),
    usesIamAuth: cacheConfig.access.auth !== 'none' && 'iam' in cacheConfig.access.auth,
  }));

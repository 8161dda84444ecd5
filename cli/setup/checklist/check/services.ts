import { ecs } from '../../../../functions/aws/ecs.ts';
import { formatServiceName } from '../../../../functions/contract/ecs-services.ts';
import { type ListedService, listServicesInRegion } from '../../../../functions/contract/protected-caches.ts';
import type { Region } from '../../../../functions/contract/region.ts';
import { isBlocking } from '../../../../functions/problems/problem.ts';
import { getRecordedHost } from '../../../../functions/restart/changes.ts';
import { type Inspection, listServiceFindings } from '../../../../functions/restart/findings.ts';
import { readsHost } from '../../../../functions/restart/task-definition.ts';
import { valueOrUndefined } from '../../../../functions/shared/call-result.ts';
import type { CallResult } from '../../../../functions/views.ts';
import { mapWithConcurrency } from '../../../aws/concurrency.ts';
import { readRestartRecord } from '../../../aws/restart-record.ts';
import type { Session } from '../../../aws/session.ts';
import { getAdapter } from '../../../aws/shared.ts';
import { type CheckContext, type Finding, toReadFinding } from './finding.ts';
import { checkParameterStorePath } from './parameter-store-path.ts';

export interface ServiceRead extends Inspection {
  /** The record of `Restart` shows which host parameters each cache has. */
  readonly record: CallResult<unknown>;
}

/** Reads the listed services from ECS, because the record of `Restart` does not show which tasks are running. */
export const readListedServices = async (session: Session): Promise<readonly ServiceRead[]> => {
  const reads = session.config.regions.map((region) =>
    mapWithConcurrency(10, listServicesInRegion(session.config, region), (service) =>
      readService(session, { region, service }),
    ),
  );
  return (await Promise.all(reads)).flat();
};

/** Checks that a restart would give each service the new endpoint, by the rules of `Restart`. Pure. */
export const checkServices = (context: CheckContext, services: readonly ServiceRead[]): readonly Finding[] =>
  services.flatMap((service): readonly Finding[] => {
    const unread = listReadFindings(context, service);
    if (unread.length > 0) return unread;
    const blockers = listServiceFindings(service).filter(isBlocking);
    if (blockers.length > 0)
      return blockers.map(({ detail }) => ({ state: 'missing', subject: service.region, detail }));
    return service.publications.flatMap(({ cache, host }) =>
      host
        ? []
        : { state: 'unknown', subject: cache, detail: `Restart has not seen an endpoint in ${service.region} yet` },
    );
  });

/** Only a running task that reads the parameters proves its execution role and its path to Parameter Store. */
export const checkTasks = async (session: Session, services: readonly ServiceRead[]): Promise<readonly Finding[]> => {
  const findings = await mapWithConcurrency(4, services, async (service) => {
    const unread = listReadFindings(session, service);
    if (unread.length > 0) return unread;
    const finding = evaluateTasks(session, service);
    if (!finding) return [];
    return [...(valueOrUndefined(service.read) ? await checkParameterStorePath(session, service) : []), finding];
  });
  return findings.flat();
};

const readService = async (
  session: Session,
  { region, service }: { readonly region: Region; readonly service: ListedService },
): Promise<ServiceRead> => {
  const adapter = getAdapter(session, ecs, region);
  const [read, record] = await Promise.all([
    session.withTimeout(region, adapter.read(service)),
    readRestartRecord(session, region),
  ]);
  const [arn, recorded] = [valueOrUndefined(read)?.taskDefinition, valueOrUndefined(record)];
  const containers = arn === undefined ? undefined : await session.withTimeout(region, adapter.readContainers(arn));
  const definition =
    containers?.outcome === 'answered'
      ? { ...containers, value: { containers: containers.value, account: session.config.account, region } }
      : containers;
  // `ids` and `usesIamAuth` affect only the warnings, which `gdf ready` shows.
  const publications = service.caches.map((cache) => ({
    cache,
    host: recorded && getRecordedHost(recorded, cache),
    ids: [],
    usesIamAuth: false,
  }));
  return { service, region, read, definition, publications, record };
};

const listReadFindings = (
  context: CheckContext,
  { region, read, definition, record }: ServiceRead,
): readonly Finding[] =>
  [read, definition, record].flatMap((result) =>
    result && result.outcome !== 'answered' ? toReadFinding(context, { region, ...result }) : [],
  );

const evaluateTasks = (
  { awsFlags }: CheckContext,
  { service, region, publications, ...reads }: ServiceRead,
): Finding | undefined => {
  const [view, definition] = [valueOrUndefined(reads.read), valueOrUndefined(reads.definition)];
  const finding = { state: 'missing', subject: formatServiceName(service) } as const;
  if (!view || !definition || !publications.every((publication) => readsHost(definition, publication)))
    return { ...finding, detail: `complete the previous step in ${region} first` };
  if (view.desired === 0) {
    const action = {
      instruction:
        'Read docs/restart.md#test-a-standby-service first. Then set the desired count to 1 in your infrastructure code, or run:',
      text: `aws${awsFlags} ecs update-service --region ${region} --cluster ${service.cluster} --service ${service.service} --desired-count 1`,
    };
    return {
      ...finding,
      detail: `scaled to zero in ${region}, so nothing shows that a task can start`,
      actions: [action],
    };
  }
  if (view.deployments.some(({ isPrimary, running }) => isPrimary && running > 0)) return undefined;
  const instruction =
    'If tasks keep stopping, check their stopped reason. They need ssm:GetParameters in their execution role, and a NAT gateway or an interface endpoint for com.amazonaws.<region>.ssm.';
  return { ...finding, detail: `no task of the latest deployment is running in ${region}`, actions: [{ instruction }] };
};

import { aws, gdf, withStatement } from '../contract/advice.ts';
import { serviceName } from '../contract/ecs-services.ts';
import type { PageCommand } from '../contract/message.ts';
import type { AlertKey, Page } from '../contract/page.ts';
import type { ListedService } from '../contract/protected-caches.ts';
import type { Region } from '../contract/region.ts';
import type { Restart, RestartRecord } from '../contract/restarts.ts';
import { problemsResolvedPage } from '../paging/pages/problems-resolved.ts';
import { transientMs } from '../problems/catalogue.ts';
import {
  getAlertName,
  getProblemDefinition,
  getRunbookHeading,
  isProblemName,
  opensIncident,
  type Problem,
  withoutRegion,
} from '../problems/problem.ts';
import { withFullStop } from '../shared/sentence.ts';
import { getRecordedHost } from './changes.ts';
import { formatServiceState, stateOfService } from './service-state.ts';

/** The pages about the ECS services of one datastore or cache in one Region. */

export interface ServicePageContext {
  readonly cache: string;
  readonly region: Region;
  /** The services that list this cache. */
  readonly services: readonly ListedService[];
  readonly note: RestartRecord;
  /** The published cluster's Region, if the configuration does not declare a network path to it. */
  readonly noPathTo?: Region | undefined;
}

export interface ServiceProblem extends Problem {
  readonly service: ListedService;
}

/**
 * Lists the problems that are paged under this cache. A service with several caches is paged under only one of them.
 */
export const listServiceProblems = ({ cache, services, note }: ServicePageContext): readonly ServiceProblem[] =>
  services.flatMap((service) => {
    const { restart, findings = [] } = { ...note.services[serviceName(service)] };
    const owner = restart?.caches.find((each) => service.caches.includes(each)) ?? service.caches[0];
    const stuck = restart && owner === cache ? stuckProblem(service, restart) : [];
    const reasons = service.caches[0] === cache ? new Set(findings.map(({ reason }) => reason)) : [];
    const found = [...reasons].filter(isProblemName).map((reason): ServiceProblem => {
      const detail = findings.flatMap((each) => (each.reason === reason ? withFullStop(each.detail) : [])).join(' ');
      // The page for a stuck restart comes first and has the same cause.
      const isMuted = restart?.stuck !== undefined;
      return { reason, of: serviceName(service), service, detail, isMuted };
    });
    return [...stuck, ...found];
  });

/** That deployment also restarts the service, so the page does not suggest a separate restart. */
const readParameterAdvice = 'Deploy a task definition that reads the host from its parameter.';

const stuckProblem = (service: ListedService, { stuck, changedAt }: Restart): readonly ServiceProblem[] => {
  if (!stuck) return [];
  const isUncalled = stuck.reason === 'NotCalled';
  return [
    {
      reason: 'RestartStuck',
      // Each restart has its own incident, so that an acknowledged one cannot suppress the next.
      of: `${serviceName(service)}, ${changedAt}`,
      service,
      detail: withFullStop(`${stuck.reason}: ${stuck.detail}`),
      ...(stuck.reason === 'HostNotRead' && { todo: readParameterAdvice, commands: [] }),
      facts: [
        isUncalled ? 'The ECS call is retried every minute.' : 'No further deployment will be forced for this change.',
      ],
      ...(isUncalled && { afterMs: transientMs }),
    },
  ];
};

/** Whether none of the cache's services is restarting or stuck. */
export const isSettled = ({ services, note }: ServicePageContext): boolean =>
  services.every((service) => (note.services[serviceName(service)]?.restart?.state ?? 'follows') === 'follows');

export const problemPage = (subject: ServicePageContext, problem: ServiceProblem): Page => {
  const { cache, region } = subject;
  const { reason, service, detail, facts = [], todo = getProblemDefinition(problem).todo } = problem;
  const name = serviceName(service);
  const isStuck = reason === 'RestartStuck';
  const others = subject.services.filter((each) => each !== service);
  return {
    kind: 'difference',
    datastore: cache,
    region,
    headline: `${reason} ${service.service}`,
    clients: { state: 'unchecked' },
    move: isStuck ? getMove(subject) : undefined,
    summary: isStuck
      ? `The ECS service ${name} in ${region} has not picked up the new endpoint for ${cache}. Its tasks may still be using the old host.`
      : `This is not an outage. Problem with the ECS service ${name}: ${getProblemDefinition(problem).summary}.`,
    todo,
    facts: isStuck
      ? [
          withStatement('ServiceStuck', detail, name),
          ...facts,
          hostLine(subject),
          ...stateLines({ ...subject, services: others }),
        ]
      : [detail],
    commands: problem.commands ?? (isStuck ? repairCommands(service, subject) : []),
    about: [getRunbookHeading(reason)],
    opens: toDedupKey(getAlertName(problem)),
    wakes: opensIncident(problem),
  };
};

/**
 * Builds the page that is sent when all rollouts have finished. It resolves `stuckProblems`, and lists `openProblems`
 * as still unresolved.
 */
export const servicesUpdatedPage = (
  subject: ServicePageContext,
  stuck: readonly string[],
  open: readonly string[],
): Page => ({
  kind: 'over',
  datastore: subject.cache,
  region: subject.region,
  ...describeUpdate(subject),
  clients: { state: 'unchecked' },
  move: getMove(subject),
  facts: [
    withStatement('ServicesFollow', hostLine(subject), getRecordedHost(subject.note, subject.cache)?.address),
    ...stateLines(subject),
  ],
  open,
  about: ['After a restart'],
  ends: stuck.map(toDedupKey),
});

const describeUpdate = (subject: ServicePageContext): Pick<Page, 'headline' | 'summary' | 'todo'> => {
  const { cache, region, services, note, noPathTo } = subject;
  const all = services.map((service) => ({ ...note.services[serviceName(service)] }));
  const serviceList = `The listed ECS services for ${cache} in ${region}`;
  const others = 'Each Region reports on its own services.';
  if (all.every(({ isIdle }) => isIdle))
    return {
      headline: 'ECS services have no tasks',
      summary: `${serviceList} have no running tasks.`,
      todo: withStatement('NoTasks', `Scale them up if this Region needs to serve traffic. ${others}`),
    };
  const fixedHostNote = all.some(({ otherHost }) => otherHost)
    ? ' A task definition also has a hard-coded host (see below).'
    : '';
  return {
    headline: `ECS services have the new endpoint${noPathTo === undefined ? '' : ', but may not reach it'}`,
    summary: `${serviceList} have picked up the new endpoint, and no old tasks remain.${fixedHostNote}`,
    todo: `Check that your application can write. ${others}`,
  };
};

/** The page for problems that were resolved without a restart, because a service was fixed or is no longer listed. */
export const serviceProblemsResolvedPage = (
  { cache, region }: ServicePageContext,
  names: readonly string[],
  remaining: readonly string[],
): Page => ({
  ...problemsResolvedPage({
    datastore: cache,
    region,
    clients: { state: 'unchecked' },
    about: [getRunbookHeading(names.join(' '))],
  })(names, remaining),
  // The service names would not fit in the subject.
  headline: `${[...new Set(names.map(withoutRegion))].join(', ')} resolved`,
});

const toDedupKey = (name: string): AlertKey => `DIFFERENCE/${name}`;

const hostLine = ({ note, cache }: ServicePageContext): string =>
  `Published endpoint in this Region: ${getRecordedHost(note, cache)?.address ?? 'none yet'}.`;

const getMove = ({ region, noPathTo }: ServicePageContext): Page['move'] =>
  noPathTo === undefined ? undefined : { stage: 'past', from: region, to: noPathTo };

const stateLines = ({ services, region, note }: ServicePageContext): readonly string[] =>
  services.flatMap((service) => {
    const noted = note.services[serviceName(service)];
    return noted?.restart ? withFullStop(formatServiceState({ ...service, region, ...stateOfService(noted) })) : [];
  });

const repairCommands = (
  { cluster, service }: ListedService,
  { cache, region }: ServicePageContext,
): readonly PageCommand[] => {
  const where = `--region ${region} --cluster ${cluster}`;
  return [
    {
      why: 'To view the latest service events',
      command: aws(`ecs describe-services ${where} --services ${service} --query 'services[].events[:10]'`),
    },
    {
      why: 'To restart the service, once the cause is fixed',
      condition: 'once',
      command: aws(`ecs update-service ${where} --service ${service} --force-new-deployment`),
    },
    { why: 'To check the services in all Regions', command: gdf(`status ${cache}`) },
  ];
};

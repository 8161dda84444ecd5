import { aws, gdf, stating } from '../contract/advice.ts';
import { serviceName } from '../contract/ecs-services.ts';
import type { PageCommand } from '../contract/message.ts';
import type { Page, Trouble } from '../contract/page.ts';
import type { ListedService } from '../contract/protected-caches.ts';
import type { Region } from '../contract/region.ts';
import type { Restart, RestartNote } from '../contract/restarts.ts';
import { problemsOverPage } from '../paging/pages/problems-over.ts';
import { transientMs } from '../problems/catalogue.ts';
import { isProblemName, nameOf, type Problem, rowOf, sectionOf, wakes, withoutRegion } from '../problems/problem.ts';
import { ended } from '../shared/sentence.ts';
import { hostIn } from './changes.ts';
import { lineOf, stateOfService } from './service-state.ts';

/** The pages about the ECS services of one datastore or cache in one Region. */

export interface Subject {
  readonly cache: string;
  readonly region: Region;
  /** The services that list this cache. */
  readonly services: readonly ListedService[];
  readonly note: RestartNote;
  /** The published cluster's Region, if the configuration does not declare a network path to it. */
  readonly noPathTo?: Region | undefined;
}

export interface ServiceProblem extends Problem {
  readonly service: ListedService;
}

/**
 * Lists the problems that are paged under this cache. A service with several caches is paged under only one of them.
 */
export const problemsOf = ({ cache, services, note }: Subject): readonly ServiceProblem[] =>
  services.flatMap((service) => {
    const { restart, findings = [] } = { ...note.services[serviceName(service)] };
    const owner = restart?.caches.find((each) => service.caches.includes(each)) ?? service.caches[0];
    const stuck = restart && owner === cache ? stuckProblem(service, restart) : [];
    const reasons = service.caches[0] === cache ? new Set(findings.map(({ reason }) => reason)) : [];
    const found = [...reasons].filter(isProblemName).map((reason): ServiceProblem => {
      const detail = findings.flatMap((each) => (each.reason === reason ? ended(each.detail) : [])).join(' ');
      // The page for a stuck restart comes first and has the same cause.
      const isMuted = restart?.stuck !== undefined;
      return { reason, of: serviceName(service), service, detail, isMuted };
    });
    return [...stuck, ...found];
  });

/** That deployment also restarts the service, so the page does not suggest a separate restart. */
const readParameter = 'Deploy a task definition that reads the host from its parameter.';

const stuckProblem = (service: ListedService, { stuck, changedAt }: Restart): readonly ServiceProblem[] => {
  if (!stuck) return [];
  const isUncalled = stuck.reason === 'NotCalled';
  return [
    {
      reason: 'RestartStuck',
      // Each restart has its own incident, so that an acknowledged one cannot suppress the next.
      of: `${serviceName(service)}, ${changedAt}`,
      service,
      detail: ended(`${stuck.reason}: ${stuck.detail}`),
      ...(stuck.reason === 'HostNotRead' && { todo: readParameter, commands: [] }),
      facts: [
        isUncalled ? 'The ECS call is retried every minute.' : 'No further deployment will be forced for this change.',
      ],
      ...(isUncalled && { afterMs: transientMs }),
    },
  ];
};

/** Whether none of the cache's services is restarting or stuck. */
export const isSettled = ({ services, note }: Subject): boolean =>
  services.every((service) => (note.services[serviceName(service)]?.restart?.state ?? 'follows') === 'follows');

export const problemPage = (subject: Subject, problem: ServiceProblem): Page => {
  const { cache, region } = subject;
  const { reason, service, detail, facts = [], todo = rowOf(problem).todo } = problem;
  const name = serviceName(service);
  const isStuck = reason === 'RestartStuck';
  const others = subject.services.filter((each) => each !== service);
  return {
    kind: 'difference',
    datastore: cache,
    region,
    headline: `${reason} ${service.service}`,
    clients: { state: 'unchecked' },
    move: isStuck ? moveOf(subject) : undefined,
    summary: isStuck
      ? `The ECS service ${name} in ${region} has not picked up the new endpoint for ${cache}. Its tasks may still be using the old host.`
      : `This is not an outage. Problem with the ECS service ${name}: ${rowOf(problem).summary}.`,
    todo,
    facts: isStuck
      ? [
          stating('ServiceStuck', detail, name),
          ...facts,
          hostLine(subject),
          ...stateLines({ ...subject, services: others }),
        ]
      : [detail],
    commands: problem.commands ?? (isStuck ? repairCommands(service, subject) : []),
    about: [sectionOf(reason)],
    opens: troubleOf(nameOf(problem)),
    wakes: wakes(problem),
  };
};

/**
 * The page that is sent when all rollouts have finished. `stuck` lists the problems that this resolves, and `open`
 * lists the ones that remain.
 */
export const followPage = (subject: Subject, stuck: readonly string[], open: readonly string[]): Page => ({
  kind: 'over',
  datastore: subject.cache,
  region: subject.region,
  ...followNews(subject),
  clients: { state: 'unchecked' },
  move: moveOf(subject),
  facts: [
    stating('ServicesFollow', hostLine(subject), hostIn(subject.note, subject.cache)?.address),
    ...stateLines(subject),
  ],
  open,
  about: ['After a restart'],
  ends: stuck.map(troubleOf),
});

const followNews = (subject: Subject): Pick<Page, 'headline' | 'summary' | 'todo'> => {
  const { cache, region, services, note, noPathTo } = subject;
  const all = services.map((service) => ({ ...note.services[serviceName(service)] }));
  const these = `The listed ECS services for ${cache} in ${region}`;
  const others = 'Each Region reports on its own services.';
  if (all.every(({ isIdle }) => isIdle))
    return {
      headline: 'ECS services have no tasks',
      summary: `${these} have no running tasks.`,
      todo: stating('NoTasks', `Scale them up if this Region needs to serve traffic. ${others}`),
    };
  const but = all.some(({ otherHost }) => otherHost)
    ? ' A task definition also has a hard-coded host (see below).'
    : '';
  return {
    headline: `ECS services have the new endpoint${noPathTo === undefined ? '' : ', but may not reach it'}`,
    summary: `${these} have picked up the new endpoint, and no old tasks remain.${but}`,
    todo: `Check that your application can write. ${others}`,
  };
};

/** The page for problems that were resolved without a restart, because a service was fixed or is no longer listed. */
export const overPage = ({ cache, region }: Subject, names: readonly string[], remaining: readonly string[]): Page => ({
  ...problemsOverPage({
    datastore: cache,
    region,
    clients: { state: 'unchecked' },
    about: [sectionOf(names.join(' '))],
  })(names, remaining),
  // The service names would not fit in the subject.
  headline: `${[...new Set(names.map(withoutRegion))].join(', ')} resolved`,
});

const troubleOf = (name: string): Trouble => `DIFFERENCE/${name}`;

const hostLine = ({ note, cache }: Subject): string =>
  `Published endpoint in this Region: ${hostIn(note, cache)?.address ?? 'none yet'}.`;

const moveOf = ({ region, noPathTo }: Subject): Page['move'] =>
  noPathTo === undefined ? undefined : { stage: 'past', from: region, to: noPathTo };

const stateLines = ({ services, region, note }: Subject): readonly string[] =>
  services.flatMap((service) => {
    const noted = note.services[serviceName(service)];
    return noted?.restart ? ended(lineOf({ ...service, region, ...stateOfService(noted) })) : [];
  });

const repairCommands = ({ cluster, service }: ListedService, { cache, region }: Subject): readonly PageCommand[] => {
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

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

/** What people are told about the services of one datastore or cache in one Region. */

export interface Subject {
  readonly cache: string;
  readonly region: Region;
  /** The services that list this cache. */
  readonly services: readonly ListedService[];
  readonly note: RestartNote;
  /** The Region of the published cluster, if the configuration names no path to it. */
  readonly noPathTo?: Region | undefined;
}

export interface ServiceProblem extends Problem {
  readonly service: ListedService;
}

/** The problems that are paged under this cache. A service with several caches is paged under one of them. */
export const problemsOf = ({ cache, services, note }: Subject): readonly ServiceProblem[] =>
  services.flatMap((service) => {
    const { restart, findings = [] } = { ...note.services[serviceName(service)] };
    const owner = restart?.caches.find((each) => service.caches.includes(each)) ?? service.caches[0];
    const stuck = restart && owner === cache ? stuckProblem(service, restart) : [];
    const reasons = service.caches[0] === cache ? new Set(findings.map(({ reason }) => reason)) : [];
    const found = [...reasons].filter(isProblemName).map((reason): ServiceProblem => {
      const detail = findings.flatMap((each) => (each.reason === reason ? ended(each.detail) : [])).join(' ');
      // The page of a stuck restart comes first, and has the same cause.
      const isMuted = restart?.stuck !== undefined;
      return { reason, of: serviceName(service), service, detail, isMuted };
    });
    return [...stuck, ...found];
  });

/** That deployment is the restart, so the page offers no other one. */
const readParameter = 'Deploy a task definition that reads the host from its parameter.';

const stuckProblem = (service: ListedService, { stuck, changedAt }: Restart): readonly ServiceProblem[] => {
  if (!stuck) return [];
  const isUncalled = stuck.reason === 'NotCalled';
  return [
    {
      reason: 'RestartStuck',
      // Each restart has an incident of its own, so that an acknowledged one does not swallow the next.
      of: `${serviceName(service)}, ${changedAt}`,
      service,
      detail: ended(`${stuck.reason}: ${stuck.detail}`),
      ...(stuck.reason === 'HostNotRead' && { todo: readParameter, commands: [] }),
      facts: [
        isUncalled ? 'The call is tried again every minute.' : 'No further deployment is forced for this change.',
      ],
      ...(isUncalled && { afterMs: transientMs }),
    },
  ];
};

/** Whether no service of the cache is restarting or stuck. */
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
      ? `The ECS service ${name} in ${region} does not follow ${cache}: its tasks may still use the old host.`
      : `This page reports no outage. The problem with the ECS service ${name}: ${rowOf(problem).summary}.`,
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

/** All rollouts have ended. `stuck` has the names of the problems that end with them, and `open` those that go on. */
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
  const these = `The listed ECS services of ${cache} in ${region}`;
  const others = 'Each Region reports its own services.';
  if (all.every(({ isIdle }) => isIdle))
    return {
      headline: 'its ECS services have no tasks',
      summary: `${these} have no tasks.`,
      todo: stating('NoTasks', `Scale them up if this Region is to serve. ${others}`),
    };
  const but = all.some(({ otherHost }) => otherHost) ? ' A task definition also has a fixed host: see below.' : '';
  return {
    headline: `its ECS services follow${noPathTo === undefined ? '' : ', but may lack a path'}`,
    summary: `${these} follow: no old task is left.${but}`,
    todo: `Check that your application can write. ${others}`,
  };
};

/** Problems have ended without a restart: a service was corrected, or is no longer listed. */
export const overPage = ({ cache, region }: Subject, names: readonly string[], remaining: readonly string[]): Page => ({
  ...problemsOverPage({
    datastore: cache,
    region,
    clients: { state: 'unchecked' },
    about: [sectionOf(names.join(' '))],
  })(names, remaining),
  // The names of services would not fit into the subject.
  headline: `${[...new Set(names.map(withoutRegion))].join(', ')} is over`,
});

const troubleOf = (name: string): Trouble => `DIFFERENCE/${name}`;

const hostLine = ({ note, cache }: Subject): string =>
  `This Region publishes ${hostIn(note, cache)?.address ?? 'no host yet'}.`;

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
      why: 'To read the newest events of the service',
      command: aws(`ecs describe-services ${where} --services ${service} --query 'services[].events[:10]'`),
    },
    {
      why: 'To restart the service, once the cause is removed',
      condition: 'once',
      command: aws(`ecs update-service ${where} --service ${service} --force-new-deployment`),
    },
    { why: 'To see the services of all Regions', command: gdf(`status ${cache}`) },
  ];
};

import { nothingToDo } from '../../functions/advice/words.ts';
import type { Audience } from '../../functions/contract/advice.ts';
import { regionsWithServices, serviceName } from '../../functions/contract/ecs-services.ts';
import type { Region } from '../../functions/contract/region.ts';
import { type Listing, noServiceLine, type Question } from '../../functions/health/service-reach.ts';
import { isBlocking } from '../../functions/problems/problem.ts';
import { hasHost, type PlacedState } from '../../functions/restart/service-state.ts';
import { whereToRead } from '../audience.ts';
import { gdf } from '../programs.ts';
import type { Clients } from '../status/client-state.ts';
import { indented, type Line, table } from '../text.ts';

/** The ECS services in `gdf status`, for datastores and caches alike. All of it is pure. */

/** What a status begins with: who can write, and the things to do, each on a line of its own. */
export interface Lead extends Clients {
  readonly todos: readonly string[];
}

interface Hints {
  readonly flags: string;
  readonly config: Audience;
}

interface Subject {
  readonly name: string;
  readonly services?: readonly PlacedState[];
  readonly cache: Listing;
  /** The Region of the cluster that clients use. */
  readonly inUse: Region | undefined;
  /** The status of a backed-up cache has its own lines about the way home. */
  readonly canSwitchOver?: true;
}

/** A Region that does not answer is no reason to doubt the others, as for its clients of the parameter. */
const openAmong = (services: readonly PlacedState[]): readonly PlacedState[] =>
  services.filter((each) => !hasHost(each) && !each.isSilent);

export const doAllFollow = (services: readonly PlacedState[] = []): boolean => openAmong(services).length === 0;

/** What gdf knows of the services beyond the configuration. */
export const seenOf = (services: readonly PlacedState[] = []): Required<Omit<Question, 'to'>> => {
  const all = [...Map.groupBy(services, ({ region }) => region)];
  const where = (holds: (each: PlacedState) => unknown): Region[] =>
    all.flatMap(([region, those]) => (those.every(holds) ? region : []));
  return { silent: where(({ isSilent }) => isSilent), idle: where(({ isIdle }) => isIdle) };
};

/** An outage is over only when the applications write again. Trouble of the cache itself comes first. */
export const leadWith = (
  { state, line, todo }: Clients & { readonly todo: string },
  subject: Subject,
  hints: Hints,
): Lead => {
  const { name, services = [], cache, inUse: to } = subject;
  const open = openAmong(services);
  const seen = seenOf(services);
  const unused = state === 'served' && to !== undefined ? noServiceLine(cache, { to, ...seen }) : undefined;
  const others = todo === nothingToDo ? [] : [todo];
  const remedy = unused ? [howToServe(subject, hints)] : [];
  if (open.length > 0) {
    const own = todoOf(open, { ...hints, name });
    const states = [...Map.groupBy(open, (each) => each.state)].map(([word, those]) => `${those.length} ${word}`);
    const count = `Not all ECS services are known to follow: ${states.join(', ')}.`;
    return state === 'served'
      ? {
          state: 'unknown',
          line: [takesWrites, unused ?? [], count].flat().join(' '),
          todos: [...remedy, own, ...others],
        }
      : { state, line: `${line} ${count}`, todos: [...others, own] };
  }
  const correct = services.some(({ findings }) => findings?.some(isBlocking))
    ? [
        `An ECS service would not follow the next move. Correct the finding below. See: ${whereToRead(hints.config, 'RestartWouldFail')}`,
      ]
    : [];
  if (unused) return { state, line: `${takesWrites} ${unused}`, todos: [...remedy, ...others, ...correct] };
  const doubt = `Whether the ECS services in ${seen.silent.join(' and ')} follow is not known.`;
  return {
    state,
    line: seen.silent.length > 0 && state === 'served' ? `${line} ${doubt}` : line,
    todos: correct.length > 0 ? [...others, ...correct] : [todo],
  };
};

const howToServe = ({ name, services, cache, inUse, canSwitchOver }: Subject, { flags }: Hints): string => {
  const { silent, idle } = seenOf(services);
  const here = `${idle.some((each) => each === inUse) ? 'scale it up' : 'start it'} in ${inUse}`;
  const running = regionsWithServices(cache).find((each) => ![...silent, ...idle].includes(each));
  const back = canSwitchOver && running && `${gdf} switchover ${name} --region ${running} --dry-run${flags}`;
  return `If your application cannot write, ${here}${back ? `, or check a switchover to ${running}: ${back}` : '.'}`;
};

const takesWrites = 'The cache takes writes.';

const todoOf = (open: readonly PlacedState[], { name, flags, config }: Hints & { name: string }): string => {
  const see = (heading: string): string => `See: ${whereToRead(config, heading)}`;
  const has = (state: PlacedState['state']): boolean => open.some((each) => each.state === state);
  if (has('stuck')) return `Remove the cause of the stuck restart. ${see('RestartStuck')}`;
  if (has('unknown'))
    return `Find out why a service is not watched, unless its Region has just returned or was just deployed. ${see('services-unwatched')}`;
  return `Wait for the restart, which takes minutes. To follow it: ${gdf} status ${name} --watch${flags}`;
};

const styles = {
  unchanged: undefined,
  follows: 'good',
  restarting: 'warn',
  behind: 'warn',
  unknown: 'warn',
  stuck: 'bad',
} as const satisfies Record<PlacedState['state'], unknown>;

/** A table with one row for each service, after an empty line. Nothing without services. */
export const serviceLines = (services: readonly PlacedState[] = []): readonly Line[] => {
  const rows = services.map((each) => [
    serviceName(each),
    each.region,
    { text: each.state, style: styles[each.state] },
    each.detail,
  ]);
  if (rows.length === 0) return [];
  return [
    '',
    ...[...table(['ECS SERVICE', 'REGION', 'STATE', 'DETAIL'], rows), ...findingLines(services)].map(indented),
  ];
};

/** A hundred services may each have the tag `latest`. */
const maxFindings = 5;

/** What would hinder the next restart, the most serious first. The row of a stuck service has its cause already. */
const findingLines = (services: readonly PlacedState[]): readonly Line[] => {
  const all = services
    .flatMap(({ region, state, findings = [] }) =>
      findings
        .map((each) => ({ ...each, region, blocks: isBlocking(each) }))
        .filter(({ blocks }) => !blocks || state !== 'stuck'),
    )
    .toSorted((a, b) => Number(b.blocks) - Number(a.blocks));
  const more = all.length - maxFindings;
  return [
    ...all.slice(0, maxFindings).map(
      ({ reason, region, detail, blocks }): Line => ({
        text: `${reason} in ${region}: ${detail}`,
        style: blocks ? 'bad' : 'warn',
      }),
    ),
    ...(more > 0 ? [`${gdf} ready shows ${more} more.`] : []),
  ];
};

/** The member `services` of the JSON. Absent without services. */
export const serviceData = (services: readonly PlacedState[] = []) =>
  services.length === 0 ? undefined : services.map(({ isSilent: _, isIdle: __, ...rest }) => rest);

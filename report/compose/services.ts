import { formatServiceName } from '../../functions/contract/ecs-services.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { Restart } from '../../functions/contract/restarts.ts';
import { getTaskAddress } from '../../functions/restart/changes.ts';
import {
  formatServiceState,
  getRestartState,
  type RegionalServiceState,
} from '../../functions/restart/service-state.ts';
import { withFullStop } from '../../functions/shared/sentence.ts';
import type { Figure, Report, TimelineEvent } from '../contract.ts';
import { formatElapsed } from '../format.ts';
import type { Source } from '../source.ts';

/** The ECS service restarts that a run caused. */

export interface ServiceRestarts extends RegionalServiceState {
  /** One restart per cutover in the run, if the journal still has it. */
  readonly restarts: readonly Restart[];
}

/** Adds the ECS restarts to the report: a sentence per service, timeline events, and the longest restart time. Pure. */
export const withServices = (report: Report, source: Source): Report => {
  const services = hasEndpointChanged(report) ? listServiceRestarts(source) : [];
  if (services.length === 0) return report;
  const { verdict } = report;
  const isUnresolved = services.some(({ state }) => state !== 'follows' && state !== 'unknown');
  return {
    ...report,
    verdict: {
      ...verdict,
      mark: isUnresolved && verdict.mark === 'good' ? 'mixed' : verdict.mark,
      sentences: [
        ...verdict.sentences,
        ...services.map((service) => withFullStop(`The ECS service ${formatServiceState(service)}`)),
      ],
    },
    figures: [...report.figures.map((figure) => withRestartCaveat(figure, source)), ...buildRestartFigure(services)],
    happenings: [...report.happenings, ...services.flatMap(listRestartEvents)].sort(
      (a, b) => Date.parse(a.at) - Date.parse(b.at),
    ),
  };
};

/**
 * Returns the time at which the last service finished restarting, or undefined if the run did not restart any. Services
 * in `failedRegion` are excluded, because they restart only when that Region recovers.
 */
export const getLastRestartTime = (
  source: Source,
  failedRegion: string | undefined,
): number | 'not known' | undefined => {
  const services = listServiceRestarts(source).filter(({ region }) => region !== failedRegion);
  if (services.some(({ state }) => state !== 'follows')) return 'not known';
  const ends = services.flatMap(({ restarts }) => restarts.map(({ at }) => Date.parse(at)));
  return ends.length === 0 ? undefined : Math.max(...ends);
};

/** A restore that only points clients to an existing cluster does not move data, but it does change the endpoint. */
const hasEndpointChanged = ({ loss, runs }: Report): boolean =>
  loss.verdict !== 'nothing-moved' || runs[0]?.outcome === 'published';

/** Lists each service's restarts for the cutovers of the source's run. */
export const listServiceRestarts = (source: Source): readonly ServiceRestarts[] => {
  const windows = new Map(
    Object.keys(source.published).map((region) => [region, findPublicationWindow(source, region)]),
  );
  if (![...windows.values()].some(Boolean)) return [];
  return (source.services ?? []).flatMap(({ region, services, note }) =>
    services.map((service): ServiceRestarts => {
      const serviceInfo = { ...service, region, restarts: [] };
      const window = windows.get(region);
      if (!note) return { ...serviceInfo, state: 'unknown', detail: 'no Restart record could be read in that Region' };
      if (!window) return { ...serviceInfo, state: 'behind', detail: 'its Region has not published the new endpoint' };
      const { earlier = [], restart } = { ...note.services[formatServiceName(service)] };
      const restarts = [...earlier, ...(restart ? [restart] : [])].filter(
        ({ caches, changedAt }) =>
          caches.includes(source.datastore) &&
          window.from <= Date.parse(changedAt) &&
          Date.parse(changedAt) < window.to,
      );
      const last = restarts.at(-1);
      if (!last) return { ...serviceInfo, state: 'unknown', detail: 'the journal has no restart for this run' };
      if (last === restart || last.state === 'follows') return { ...serviceInfo, ...getRestartState(last), restarts };
      return {
        ...serviceInfo,
        state: 'unknown',
        detail: 'an endpoint changed again before its rollout finished',
        restarts,
      };
    }),
  );
};

/**
 * The period in which a Region published this run's endpoints. A Region that was down copies them later, as a single
 * change.
 */
const findPublicationWindow = (
  { published, run, readAt }: Source,
  region: string,
): { from: number; to: number } | undefined => {
  const versions = (published[region] ?? []).flatMap(({ at, value }) => {
    const parameter = PublishedEndpoint.safeParse(parseJson(value)).data;
    return parameter ? { at, address: getTaskAddress(parameter) } : [];
  });
  const changes = versions
    .filter(({ at, address }, index) => at >= run.startedAt && index > 0 && address !== versions[index - 1]?.address)
    .map(({ at }) => at);
  const [from, ...later] = changes;
  const to = later.find((at) => at > (run.endedAt ?? readAt)) ?? Number.POSITIVE_INFINITY;
  return from === undefined ? undefined : { from, to };
};

/** A run's RTO ends when the cache accepted writes again. A restore's includes the restarts, and a drill's is measured. */
const withRestartCaveat = (figure: Figure, { observed, run }: Source): Figure =>
  figure.name.endsWith('(RTO)') && !observed && run.workflow !== 'restore'
    ? { ...figure, note: [figure.note ?? [], 'excluding the ECS service restarts'].flat().join(', ') }
    : figure;

const buildRestartFigure = (services: readonly ServiceRestarts[]): readonly Figure[] => {
  const name = 'Restart of the ECS services';
  if (services.some(({ state }) => state === 'restarting' || state === 'stuck')) return [{ name, value: 'not ended' }];
  const times = services
    .flatMap(({ restarts }) => restarts)
    .filter(({ state }) => state === 'follows')
    .map(({ at, changedAt }) => Date.parse(at) - Date.parse(changedAt));
  const note = 'the longest restart, measured from publishing and checked once a minute';
  return times.length === 0 ? [] : [{ name, value: formatElapsed(Math.max(...times)), note }];
};

const listRestartEvents = (service: ServiceRestarts): readonly TimelineEvent[] =>
  service.restarts.map((restart) => ({
    at: restart.changedAt,
    what: `${formatServiceName(service)} in ${service.region} is restarted`,
    ...(restart.state === 'follows'
      ? { until: restart.at }
      : { detail: withFullStop(getRestartState(restart).detail) }),
    kind: 'work',
    ...(restart.stuck && { isFailed: true }),
  }));

import { parseJson } from '../../functions/contract/parse-json.ts';
import { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { ClusterInUse, RestoreReport } from '../../functions/contract/restore.ts';
import { getTargetHost } from '../../functions/state/published-parameter.ts';
import type { Downtime, Figure, Report, Stage, TimelineEvent } from '../contract.ts';
import { formatClockTime, formatElapsed, toIsoString } from '../format.ts';
import type { RunRecord, Source } from '../source.ts';
import { describeAffectedClients, downtimeFigureName, formatDowntimeEvent, maxDetectionMs } from './downtime.ts';
import { getClusterReadyTime, parseRestoreRun } from './restore.ts';
import { buildServiceDowntimeFigure, describeServiceDowntimes, findServiceDowntime } from './service-downtime.ts';
import { getLastRestartTime } from './services.ts';

/** The time of the first failed health check before a restore. Undefined if the run's Region had not recorded one. */
export const getRestoreOutageStart = (run: RunRecord): number | undefined => {
  const outageStart = parseRestoreRun(run).state?.restore.downSince;
  return outageStart === undefined ? undefined : Date.parse(outageStart);
};

/** Adds the write downtime to a restore report, as far as it is known. Pure. */
export const withOutage = (report: Report, source: Source): Report => {
  const { sentences = [], figures = [], happenings: events = [], ...parts } = buildOutageParts(source);
  return {
    ...report,
    ...parts,
    verdict: { ...report.verdict, sentences: [...sentences, ...report.verdict.sentences] },
    figures: [...figures, ...report.figures],
    happenings: [...events, ...report.happenings].sort((a, b) => Date.parse(a.at) - Date.parse(b.at)),
  };
};

type OutageSections = Partial<
  Pick<Report, 'figures' | 'happenings' | 'waits' | 'serviceWaits' | 'stages'> & { sentences: string[] }
>;

const buildOutageParts = (source: Source): OutageSections => {
  const { state, report } = parseRestoreRun(source.run);
  const { inUse, isBesideRun } = report ?? state?.restore ?? {};
  if (state?.restore.test || state?.restore.dryRun || report?.asked?.test || report?.outcome === 'planned') return {};
  const isDown = inUse !== undefined && ['dead', 'refusing', 'unseen'].includes(inUse.condition);
  // A drill records when it cut off the Region.
  const outageStart = source.observed?.origin.at ?? getRestoreOutageStart(source.run);
  const cause = isDown ? [describeCause(inUse, getRestoreOutageStart(source.run))] : [];
  if (report?.outcome !== 'restored' && report?.outcome !== 'published')
    return { sentences: cause.map((line) => `${line} This run does not show when the outage ended.`) };
  if (report.outcome === 'published' && inUse?.condition === 'served')
    return { sentences: [`Clients could write when the ${source.creatingRuns?.length ? 'cutover' : 'run'} began.`] };
  // The other restore may have ended the outage earlier.
  if (!isDown || isBesideRun) return { sentences: cause, figures: [{ name: downtimeFigureName, value: 'not known' }] };
  const outage: Outage = {
    from: outageStart ?? source.run.startedAt,
    isStartKnown: outageStart !== undefined,
    recoveredAt: findWritableTime(report, source),
    isSameHost: keepsHost(report, source),
    // The DNS update is the only step that a restore can leave incomplete.
    isDnsLate: report.degraded.length > 0,
    restartedAt: getLastRestartTime(source, inUse.condition === 'unseen' ? inUse.region : undefined),
  };
  const earliestStart = outageStart && outageStart - maxDetectionMs;
  const serviceWaits = outage.isSameHost ? [] : [...findServiceDowntime(source, earliestStart)];
  return {
    sentences: [
      [
        ...describeDowntime(outage),
        ...(outage.isStartKnown && !source.observed ? [measurementCaveat] : []),
        ...describeServiceDowntimes(serviceWaits),
      ].join(' '),
      ...cause,
    ],
    figures: [buildFigure(outage), ...buildServiceDowntimeFigure(serviceWaits)],
    ...(serviceWaits.length > 0 && { serviceWaits }),
    happenings: listDowntimes(outage).map((wait) => toEvent(wait, outage, source)),
    // Consumers of the JSON treat these fields as the whole outage, so they are omitted if its start is unknown.
    ...(outage.isStartKnown && { waits: listDowntimes(outage), stages: listStages(outage, source) }),
  };
};

const measurementCaveat =
  'This is measured from the first failed health check. The outage may have begun up to two minutes earlier.';

interface Outage {
  /** The start of the outage, or the start of the run if that is unknown. */
  readonly from: number;
  readonly isStartKnown: boolean;
  /** The time at which the published endpoint accepted writes. */
  readonly recoveredAt: number;
  readonly isSameHost: boolean;
  readonly isDnsLate: boolean;
  readonly restartedAt: ReturnType<typeof getLastRestartTime>;
}

const describeCause = ({ region, condition }: ClusterInUse, outageStart: number | undefined): string => {
  const timePhrase =
    outageStart === undefined ? 'when the run began' : `from ${formatClockTime(toIsoString(outageStart))}`;
  return condition === 'unseen'
    ? `The cache in ${region} was unreachable ${timePhrase}. If that was a network partition, clients there may have kept writing.`
    : `The cache in ${region} did not accept writes ${timePhrase}.`;
};

const keepsHost = ({ endpoint }: RestoreReport, { run, published }: Source): boolean => {
  const previousVersion = published[run.region]?.findLast(({ at }) => at < run.startedAt);
  const parameter = PublishedEndpoint.safeParse(parseJson(previousVersion?.value)).data;
  return parameter !== undefined && getTargetHost(parameter) === endpoint;
};

const findWritableTime = (report: RestoreReport, source: Source): number => {
  const getStepEnd = (step: string): number | undefined => source.run.steps.findLast(({ name }) => name === step)?.to;
  // If the cluster reuses the previous cluster's host name, clients connect immediately, even during the warm-up.
  const availableAt = keepsHost(report, source) ? getStepEnd('CheckCluster') : undefined;
  return availableAt ?? getStepEnd('PublishCache') ?? Date.parse(report.closedAt);
};

/** The end of the outage for the ECS services, if it is known and is later than for other clients. */
const getServicesRecoveryTime = ({ recoveredAt: writableAt, restartedAt }: Outage): number | undefined =>
  typeof restartedAt === 'number' && restartedAt > writableAt ? restartedAt : undefined;

const describeDowntime = (outage: Outage): readonly string[] => {
  const { from, isStartKnown, recoveredAt: writableAt, isDnsLate, isSameHost } = outage;
  return [
    `The cache was unavailable for writes for ${isStartKnown ? 'about' : 'at least'} ${formatElapsed(writableAt - from)}.`,
    ...(isStartKnown
      ? []
      : ['The start of the outage was not recorded, so this is measured from the start of the run.']),
    ...(isDnsLate ? ['DNS clients waited longer.'] : []),
    ...(isSameHost ? [] : ['This excludes the time to update any application with a fixed host.']),
  ];
};

const buildFigure = (outage: Outage): Figure => {
  const { from, isStartKnown, recoveredAt: writableAt, restartedAt } = outage;
  const formatDuration = (at: number): string => `${isStartKnown ? '' : 'at least '}${formatElapsed(at - from)}`;
  const [name, note, end] = [downtimeFigureName, 'until the cache accepted writes', getServicesRecoveryTime(outage)];
  if (end !== undefined) {
    const secondAmount = { value: formatDuration(writableAt), note };
    return { name, value: formatDuration(end), note: 'until the ECS services had restarted', besides: secondAmount };
  }
  const exclusion = restartedAt === 'not known' ? ', excluding the ECS service restarts' : '';
  return { name, value: formatDuration(writableAt), note: `${note}${exclusion}` };
};

const listDowntimes = (outage: Outage): Downtime[] =>
  Object.entries({
    [describeAffectedClients(outage.isDnsLate)]: outage.recoveredAt,
    'The ECS services': getServicesRecoveryTime(outage),
  }).flatMap(([clients, end]) =>
    end === undefined ? [] : { who: clients, by: 'run', from: toIsoString(outage.from), until: toIsoString(end) },
  );

const toEvent = (
  { who: clients, from, until }: Downtime,
  { isStartKnown }: Outage,
  { observed }: Source,
): TimelineEvent => {
  const detail = isStartKnown ? 'It may have begun up to two minutes earlier.' : 'It began before the run.';
  return {
    at: from,
    until,
    what: formatDowntimeEvent(clients),
    kind: 'trouble',
    ...(!observed && { detail }),
  };
};

/** Each stage lasts until the next one begins, so the stages add up to the longest downtime. */
const listStages = (outage: Outage, { run: lastRun, creatingRuns = [] }: Source): Stage[] => {
  const [run = lastRun] = creatingRuns;
  const { from, recoveredAt: writableAt } = outage;
  const getStepStart = (step: string): number | undefined => run.steps.find(({ name }) => name === step)?.from;
  const hasWarmUp = parseRestoreRun(run).state?.restore.warmUp !== undefined;
  const readyAt = getClusterReadyTime(creatingRuns);
  const runStages = [
    { what: 'Until the restore was started', kind: 'people', at: from },
    // A journal record has no steps.
    { what: run.steps.length > 0 ? 'Planning the restore' : 'Restoring the cache', kind: 'work', at: run.startedAt },
    { what: 'AWS creating the cluster', kind: 'change', at: getStepStart('CreateCluster') },
    { what: 'Warming up the cache', kind: 'work', at: hasWarmUp ? getStepStart('WarmUp') : undefined },
    { what: 'Until the cutover was started', kind: 'people', at: readyAt && Math.min(readyAt, lastRun.startedAt) },
    {
      what: 'Directing clients to the cluster',
      kind: 'work',
      at: run === lastRun ? getStepStart('PublishCache') : lastRun.startedAt,
    },
  ] as const;
  const starts = [
    // The cluster may have been created before the outage.
    ...runStages.flatMap(({ at, ...stage }) =>
      at !== undefined && at < writableAt ? { ...stage, at: Math.max(at, from) } : [],
    ),
    { what: 'Restarting the ECS services', kind: 'work', at: writableAt } as const,
  ];
  const end = getServicesRecoveryTime(outage) ?? writableAt;
  return starts
    .map(({ at, ...stage }, index) => ({ ...stage, ms: (starts[index + 1]?.at ?? end) - at }))
    .filter(({ ms }) => ms > 0);
};

import type { Plot, Point } from '../contract.ts';
import { toIsoString } from '../format.ts';
import type { DrillObservations, Metric, RunRecord, Source } from '../source.ts';
import { extractRunFacts, type RunFacts } from './run-facts.ts';

/** Builds the plots for which there is data. */
export const buildPlots = (source: Source): readonly Plot[] => {
  const { observed: observations, metrics } = source;
  return [
    ...(observations
      ? buildAcceptedWritesPlot(observations)
      : buildMetricPlot(metrics, 'SetTypeCmds', getWriteCommandsPlot(source.run))),
    ...buildHeartbeatAgePlot(observations, extractRunFacts(source.run)),
    ...buildMetricPlot(metrics, 'GlobalDatastoreReplicationLag', lagPlot),
  ];
};

/** AWS does not document whether a secondary cluster has a node whose `IsMaster` is 1. */
const getWriteCommandsPlot = ({ workflow }: RunRecord): Omit<Plot, 'series'> => ({
  title: 'Write commands',
  about: `On the primary nodes, from CloudWatch.${workflow === 'restore' ? '' : ' A secondary may also count the writes that it replicates.'}`,
  unit: 'commands per minute',
  shape: 'steps',
});

const lagPlot: Omit<Plot, 'series'> = {
  title: 'Replication lag',
  about: 'How far the secondary is behind the primary, from CloudWatch.',
  unit: 'seconds',
  shape: 'line',
};

const buildMetricPlot = (metrics: readonly Metric[], name: string, plot: Omit<Plot, 'series'>): readonly Plot[] => {
  const series = metrics
    .filter((metric) => metric.name === name && metric.points.length > 0)
    .map(({ region, points }) => ({
      name: region,
      points: points.map(({ at, value }) => ({ at: toIsoString(at), value })),
    }));
  return series.length === 0 ? [] : [{ ...plot, series }];
};

const secondMs = 1000;

/** Plots the acknowledged writes of the drill's clients per second, by Region. */
const buildAcceptedWritesPlot = ({ clients }: DrillObservations): readonly Plot[] => {
  const writes = clients.flatMap((client) => client.writes);
  if (writes.length === 0) return [];
  const times = writes.map(({ at }) => Math.floor(at / secondMs));
  const [first, last] = [Math.min(...times), Math.max(...times)];
  const series = [...Map.groupBy(writes, ({ region }) => region)].map(([name, regionWrites]) => {
    const perSecond = Map.groupBy(regionWrites, ({ at }) => Math.floor(at / secondMs));
    const points = Array.from({ length: last - first + 1 }, (_, index): Point => {
      const at = first + index;
      return { at: toIsoString(at * secondMs), value: perSecond.get(at)?.length ?? 0 };
    });
    return { name, points };
  });
  const description = 'Writes acknowledged per Region, for clients that use the recommended settings.';
  return [{ title: 'Accepted writes', about: description, unit: 'writes per second', shape: 'steps', series }];
};

/** Plots the age of the latest replicated heartbeat. It grows by one second per second until the last check. */
const buildHeartbeatAgePlot = (
  observations: DrillObservations | undefined,
  { assessment, record }: RunFacts,
): readonly Plot[] => {
  const { dataArriving, target, readAt = 0 } = assessment?.evidence ?? {};
  const writtenAt = dataArriving?.verdict === 'stopped' ? target?.recoveryPoint : undefined;
  const points = observations
    ? observations.heartbeats.map(({ at, ageMs }) => ({ at: toIsoString(at), value: ageMs / secondMs }))
    : writtenAt === undefined
      ? []
      : [
          { at: toIsoString(writtenAt), value: 0 },
          { at: toIsoString(readAt), value: (readAt - writtenAt) / secondMs },
        ];
  if (points.length < 2) return [];
  const description = `The age of the latest data replicated to ${record.region}. It grows while replication is stopped.`;
  return [
    {
      title: 'Heartbeat age',
      about: description,
      unit: 'seconds',
      shape: 'line',
      series: [{ name: record.region, points }],
    },
  ];
};

import { CloudWatchClient, paginateDescribeAlarmHistory } from '@aws-sdk/client-cloudwatch';
import {
  ElastiCacheClient,
  paginateDescribeReplicationGroups,
  type ReplicationGroup,
} from '@aws-sdk/client-elasticache';
import { buildNodeMetric, readMetricData } from '../../functions/aws/metric-data.ts';
import { names } from '../../functions/contract/names.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { dayMs } from '../../functions/shared/time.ts';
import type { AlarmChange, Metric } from '../source.ts';
import type { DatastoreRegion, TimeWindow } from './connect.ts';

/** Reads the state changes of the alarm that starts a failover, oldest first. */
export const readAlarms = async (
  { connect, region, datastore }: DatastoreRegion,
  { from, to }: TimeWindow,
): Promise<readonly AlarmChange[]> => {
  const client = connect(CloudWatchClient, region);
  const name = names.primaryDownAlarm(datastore);
  const changes: AlarmChange[] = [];
  const query = {
    AlarmName: name,
    // Without this type, CloudWatch returns only metric alarms.
    AlarmTypes: ['CompositeAlarm' as const],
    HistoryItemType: 'StateUpdate' as const,
    StartDate: new Date(from),
    EndDate: new Date(to),
  };
  for await (const { AlarmHistoryItems = [] } of paginateDescribeAlarmHistory({ client }, query))
    for (const { Timestamp, HistoryData } of AlarmHistoryItems) {
      const { newState } = Object(parseJson(HistoryData));
      changes.push({ name, region, at: Timestamp?.getTime() ?? 0, to: String(Object(newState).stateValue) });
    }
  return changes.sort((a, b) => a.at - b.at);
};

interface MetricQuery {
  /** The published endpoints of the clusters. */
  readonly hosts: readonly string[];
  readonly window: TimeWindow;
  readonly now: number;
}

/**
 * Reads the writes to the primary nodes and the maximum replication lag. Only replication groups have these metrics.
 */
export const readMetrics = async (
  { connect, region }: DatastoreRegion,
  { hosts, window, now }: MetricQuery,
): Promise<readonly Metric[]> => {
  const nodes = await findNodesByHost(connect(ElastiCacheClient, region), hosts);
  if (nodes.length === 0) return [];
  const client = connect(CloudWatchClient, region);
  const period = getPeriodSeconds(now - window.from);
  const readSamples = async (name: string, stat: string): Promise<readonly Sample[]> => {
    const queries = nodes.map((node, index) => ({
      Id: `node${index}`,
      MetricStat: { Metric: buildNodeMetric(name, node), Period: period, Stat: stat },
    }));
    const pointsByNode = await readMetricData(client, {
      queries,
      from: new Date(window.from),
      to: new Date(window.to),
    });
    return [...pointsByNode].flatMap(([node, points]) =>
      points.map(({ at, value }) => ({ node, at: at.getTime(), value })),
    );
  };
  const [writes, roles, lags] = await Promise.all([
    readSamples('SetTypeCmds', 'Sum'),
    readSamples('IsMaster', 'Maximum'),
    readSamples('GlobalDatastoreReplicationLag', 'Maximum'),
  ]);
  // Older data has longer periods.
  const toPerMinuteRate = (values: readonly number[]): number =>
    values.reduce((sum, value) => sum + value, 0) / (period / 60);
  return [
    { name: 'SetTypeCmds', region, points: aggregateByTime(filterPrimaryWrites(writes, roles), toPerMinuteRate) },
    { name: 'GlobalDatastoreReplicationLag', region, points: aggregateByTime(lags, (values) => Math.max(...values)) },
  ];
};

interface Sample {
  readonly node: string;
  readonly at: number;
  readonly value: number;
}

/**
 * Keeps only the writes to primary nodes, because a replica also counts replicated writes and expirations. `IsMaster`
 * is 1 or 0 and reflects the role at that time. DescribeReplicationGroups reports only the current role, and none in
 * cluster mode.
 */
const filterPrimaryWrites = (writes: readonly Sample[], roles: readonly Sample[]): readonly Sample[] => {
  const toKey = ({ node, at }: Sample): string => `${node} ${at}`;
  const isPrimary = new Map(roles.map((role) => [toKey(role), role.value > 0]));
  return writes
    .filter((sample) => isPrimary.has(toKey(sample)))
    .map((sample) => (isPrimary.get(toKey(sample)) ? sample : { ...sample, value: 0 }));
};

/** Aggregates the samples into one value per timestamp, oldest first. */
const aggregateByTime = (
  samples: readonly Sample[],
  aggregate: (values: readonly number[]) => number,
): Metric['points'] =>
  [...Map.groupBy(samples, ({ at }) => at)]
    .map(([at, group]) => ({ at, value: aggregate(group.map(({ value }) => value)) }))
    .sort((a, b) => a.at - b.at);

/**
 * The metric period in seconds. CloudWatch retains 1-minute data for 15 days, 5-minute data for 63 days, and hourly
 * data for 455 days.
 */
const getPeriodSeconds = (ageMs: number): number => {
  if (ageMs < 15 * dayMs) return 60;
  return ageMs < 63 * dayMs ? 300 : 3600;
};

const findNodesByHost = async (client: ElastiCacheClient, hosts: readonly string[]): Promise<readonly string[]> => {
  const groups: ReplicationGroup[] = [];
  for await (const { ReplicationGroups = [] } of paginateDescribeReplicationGroups({ client }, {}))
    groups.push(...ReplicationGroups.filter((group) => hosts.some((host) => listEndpoints(group).includes(host))));
  return groups.flatMap(({ MemberClusters = [] }) => MemberClusters);
};

const listEndpoints = ({ ConfigurationEndpoint, NodeGroups = [] }: ReplicationGroup): (string | undefined)[] => [
  ConfigurationEndpoint?.Address,
  ...NodeGroups.map(({ PrimaryEndpoint }) => PrimaryEndpoint?.Address),
];

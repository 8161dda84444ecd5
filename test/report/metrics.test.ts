import type { GetMetricDataCommandInput, MetricDataQuery } from '@aws-sdk/client-cloudwatch';
import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import type { DatastoreRegion } from '../../report/aws/connect.ts';
import { readMetrics } from '../../report/aws/read-cloudwatch.ts';
import { west } from '../support/sessions.ts';
import { at } from './a-source.ts';

/** Each node's values, one per minute. */
type Nodes = Record<string, Record<string, number[]>>;

/** Returns the writes per minute for cluster-mode clusters, by host. ElastiCache does not report roles for those. */
const writesOf = async (clusters: Record<string, Nodes>, hosts = Object.keys(clusters)): Promise<number[]> => {
  const nodes: Nodes = Object.assign({}, ...Object.values(clusters));
  const ReplicationGroups = Object.entries(clusters).map(([Address, own]) => ({
    ConfigurationEndpoint: { Address },
    MemberClusters: Object.keys(own),
  }));
  const resultOf = ({ Id, MetricStat }: MetricDataQuery) => {
    const { Dimensions = [], MetricName = '' } = { ...MetricStat?.Metric };
    const Values = nodes[String(Dimensions[0]?.Value)]?.[MetricName] ?? [];
    return { Id, Values, Timestamps: Values.map((_, minute) => new Date(at(0) + minute * minuteMs)) };
  };
  const send = async ({ input }: { input: GetMetricDataCommandInput }) =>
    input.MetricDataQueries ? { MetricDataResults: input.MetricDataQueries.map(resultOf) } : { ReplicationGroups };
  const connect: DatastoreRegion['connect'] = (Client, region) => Object.assign(new Client({ region }), { send });
  const place = { connect, region: west } as DatastoreRegion;
  const metrics = await readMetrics(place, { hosts, window: { from: at(0), to: at(600) }, now: at(600) });
  return metrics.find(({ name }) => name === 'SetTypeCmds')?.points.map(({ value }) => value) ?? [];
};

test("writes only count on the node that was its shard's primary at the time", async () => {
  const one = {
    '0001-001': { SetTypeCmds: [10, 23], IsMaster: [1, 0] },
    '0001-002': { SetTypeCmds: [13, 20], IsMaster: [0, 1] },
    '0002-001': { SetTypeCmds: [100, 200], IsMaster: [1, 1] },
  };
  expect(await writesOf({ one })).toEqual([110, 220]);
});

test('replicas alone have no writes, and a minute without roles has no value', async () => {
  expect(await writesOf({ one: { '001': { SetTypeCmds: [10, 20], IsMaster: [0] } } })).toEqual([0]);
});

test("a Region's writes include all the clusters that it published", async () => {
  const cluster = (id: string, SetTypeCmds: number[]): Nodes => ({ [id]: { SetTypeCmds, IsMaster: [1, 1] } });
  const clusters = { old: cluster('a', [7, 0]), spare: cluster('b', [0, 9]), other: cluster('c', [50, 50]) };
  expect(await writesOf(clusters, ['old', 'spare'])).toEqual([7, 9]);
});

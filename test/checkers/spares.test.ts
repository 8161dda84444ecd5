import { expect, test } from '@jest/globals';
import { n28 } from '../../sandbox/checkers/n28-credentials-go-to-elasticache.ts';
import { getSpareHosts } from '../../sandbox/checkers/reading/hosts.ts';
import { checkers } from '../../sandbox/checkers.ts';
import type { Entry } from '../../sandbox/history.ts';
import { configOf } from '../simulation/assembly/shapes.ts';
import { hostsOf } from '../simulation/populate.ts';
import { at, called, east, entry, published, put } from './a-run.ts';

const config = configOf('spares');
const hosts = { catalog: hostsOf({ config, layout: {} }, 'catalog') };
const spares = getSpareHosts(config);
const [first, spare] = [hosts.catalog[east], spares.catalog?.[east]];

const leads = (seconds: number, to: typeof first): Entry => {
  const written = put(seconds, east, published(seconds, east, { datastore: 'catalog', tls: true, ...to }));
  return { ...written, detail: { ...written.detail, parameter: '/failover/catalog/endpoint' } };
};
const step = (seconds: number, when: string): Entry =>
  entry(seconds, 'state', 'PublishCache', { region: east, at: when });
const restoredTo = (to: typeof first): Entry[] => [
  leads(1, first),
  step(9, 'entered'),
  leads(10, to),
  step(11, 'exited'),
];
const asks = (operation: string): Entry =>
  called(1, `elasticache:${operation}`, { by: 'CreateCluster', input: { ReplicationGroupId: 'catalog-use1-b' } });
const connects = entry(5, 'function', 'touch', {
  connections: [{ cache: 'catalog', host: spare?.primary, tls: true }],
});

test.each<[what: string, entries: Entry[], broken: string[]]>([
  [
    'a restore creates it, and leads clients to it',
    [asks('CreateReplicationGroup'), connects, ...restoredTo(spare)],
    [],
  ],
  ['its parameter is written again', [...restoredTo(spare), leads(20, spare)], []],
  ['a Region leads clients to it without a restore', [leads(1, first), leads(20, spare)], ['N15']],
  ['a Region leads clients back without a restore', [...restoredTo(spare), leads(20, first)], ['N15']],
  ['readers are left on the other cluster', restoredTo({ ...spare, reader: first?.reader }), ['N23']],
  ['a function deletes it', [asks('DeleteReplicationGroup')], ['N17']],
])('a spare: %s', (_, entries, broken) => {
  const groundTruth = { startedAt: at(0), endedAt: at(100), primaries: {}, hosts, spares };
  const concerned = checkers.filter(({ id }) => ['N15', 'N17', 'N23', 'N28'].includes(id));
  expect(concerned.flatMap(({ check }) => check({ entries, config, groundTruth })).map(({ id }) => id)).toEqual(broken);
});

test.each([
  ['serverless', 'catalog-use1-b-sbx001.serverless.use1', []],
  ['serverless', 'clustercfg.catalog-use1-b.sbx001.use1', ['N28']],
  ['lone-node', 'catalog-use1.sbx001.0001.use1', []],
  ['lone-node', 'catalog-use1.sbx001.ng.0001.use1', []],
  ['lone-node', 'catalog-use1-b.sbx001.0001.use1', ['N28']],
] as const)('the hosts of each kind are known: %s, %s', (shape, name, broken) => {
  const config = configOf(shape);
  const hosts = { catalog: hostsOf({ config, layout: {} }, 'catalog') };
  const groundTruth = { startedAt: at(0), endedAt: at(100), primaries: {}, hosts, spares: getSpareHosts(config) };
  const connections = [{ cache: 'catalog', host: `${name}.cache.amazonaws.com`, tls: true }];
  const entries = [entry(5, 'function', 'touch', { connections })];
  expect(n28.check({ entries, config, groundTruth }).map(({ id }) => id)).toEqual(broken);
});

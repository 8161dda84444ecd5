import { expect, test } from '@jest/globals';
import { compareCopies, publishParameter } from '../../../../functions/publication/io/parameter.ts';
import { listAddressParameters, listPlainParameters } from '../../../../functions/publication/plain-copies.ts';
import { canonicalJson } from '../../../../functions/state/published-parameter.ts';
import { reported } from '../../../support/edits.ts';
import type { Stage } from '../../../support/ports.ts';
import { endpointParameter, stage } from '../../../support/ports.ts';
import { recordOf } from '../../../support/readings.ts';
import { configWith, east, endpointOf, sessions, west } from '../../../support/sessions.ts';
import { memory } from '../../../support/standing.ts';

const parameter = recordOf(west, 5);
const ofNoMember = { primaryRegion: 'ap-south-1', epoch: { counter: 7, region: 'ap-south-1' } };
const publish = ({ ports }: Stage, datastore = sessions) =>
  publishParameter(ports, { localRegion: west, datastore, parameter });
const valueIn = ({ ports }: Stage) => ports.parameters.current(west, endpointParameter)?.value;
const write = (it: Stage, value: string) => it.ports.parameters.set(west, endpointParameter, value);

test.each<[version: number | string, what: string, before: string | undefined]>([
  [1, 'nothing', undefined],
  [2, 'an older record', canonicalJson(recordOf(east, 1))],
  [2, 'text that is not a record', 'use the other one'],
  ['Superseded', 'a record of a higher epoch', canonicalJson(recordOf(east, 6))],
])('a publication returns %s if the parameter contained %s', async (end, _, before) => {
  const it = stage();
  it.ports.parameters.remove(west, endpointParameter);
  if (before) write(it, before);
  expect(await publish(it).catch((error: Error) => error.name)).toBe(end);
  expect(valueIn(it)).toBe(end === 'Superseded' ? before : canonicalJson(parameter));
});

test('a record that is already published is not written again', async () => {
  const it = stage();
  await publish(it);
  expect(await publish(it)).toBe(2);
  expect(it.hooks.changes).toHaveLength(1);
});

test.each([
  ['ours', 'an older record', [canonicalJson(recordOf(east, 4))]],
  ['ours', 'our own record, whose response was lost', [canonicalJson(parameter)]],
  ['the highest', 'records of higher epochs', [7, 6].map((counter) => canonicalJson(recordOf(east, counter)))],
  ['the highest', 'a manually written value for our own cluster', [canonicalJson(recordOf(west, 6, { byHand: true }))]],
  ['ours', 'a foreign host', [canonicalJson(recordOf(east, 7, { primary: 'cache.stranger.example' }))]],
  ['ours', 'a Region without a member', [canonicalJson({ ...parameter, ...ofNoMember })]],
  [
    'the highest',
    'a record, and then a foreign reader',
    [recordOf(east, 6), recordOf(east, 7, { reader: 'a.example' })].map(canonicalJson),
  ],
])('after a publication, the record that remains is %s if others meanwhile wrote %s', async (winner, _, values) => {
  const it = stage();
  it.reality.dark.clear();
  const others = [...values];
  it.hooks.before('parameters.write', () => {
    for (const value of others.splice(0)) write(it, value);
  });
  const end = await publish(it).catch((error: Error) => error.name);
  expect(end === 'Superseded').toBe(winner !== 'ours');
  expect(valueIn(it)).toBe(winner === 'ours' ? canonicalJson(parameter) : values[0]);
});

test('a higher record that a publication has replaced is not restored if it lacks the required TLS', async () => {
  const [it, others] = [stage(), [canonicalJson(recordOf(west, 6))]];
  it.hooks.before('parameters.write', () => {
    for (const value of others.splice(0)) write(it, value);
  });
  const datastore = { ...sessions, access: { ...sessions.access, tls: true } };
  await publishParameter(it.ports, { localRegion: west, datastore, parameter: { ...parameter, tls: true } });
  expect(valueIn(it)).toBe(canonicalJson({ ...parameter, tls: true }));
});

test('a higher record that a publication has replaced is restored while its API is down, if it was reported earlier', async () => {
  const [it, others] = [stage(), [canonicalJson(recordOf(east, 6))]];
  it.reality.dark.add(east);
  await it.ports.journal.writeReconcile({ ...memory(1), reported });
  it.hooks.before('parameters.write', () => {
    for (const value of others.splice(0)) write(it, value);
  });
  await expect(publish(it)).rejects.toMatchObject({ name: 'Superseded' });
  expect(valueIn(it)).toBe(canonicalJson(recordOf(east, 6)));
});

test('plain parameters of a later publication are neither an edit nor a reason to write', async () => {
  const [it, datastore] = [stage(), { ...sessions, plainParameters: true }];
  await publish(it, datastore);
  const stale = { localRegion: west, datastore, parameter: recordOf(east, 1) };
  expect(await compareCopies(it.ports.parameters, stale)).toEqual({ isOutOfSync: false });
});

test('a publication gives up if others keep writing, or if it may not read or write the parameter', async () => {
  const busy = stage();
  busy.hooks.before('parameters.write', () => write(busy, canonicalJson(recordOf(east, 1))));
  busy.hooks.after('parameters.write', () => write(busy, canonicalJson(recordOf(east, 1))));
  const dark = stage();
  dark.reality.dark.add(west);
  const denied = stage();
  denied.hooks.fail('parameters.write', Object.assign(new Error('no'), { name: 'AccessDeniedException' }));
  for (const [it, why] of [
    [busy, 'changed by another writer'],
    [dark, 'could not be read'],
    [denied, 'AccessDeniedException'],
  ] as const)
    await expect(publish(it)).rejects.toMatchObject({
      name: 'PublicationFailed',
      // An operator who points clients to the endpoint manually can find it in the page.
      message: expect.stringMatching(new RegExp(`${why}.*the endpoint is ${endpointOf(west)}`)),
    });
});

test('the plain parameters are written alongside the record if the datastore asks for them', async () => {
  const it = stage();
  await publish(it, configWith({ plainParameters: true }).datastores.sessions);
  const plain = (member: string) => it.ports.parameters.current(west, `/failover/sessions/${member}`)?.value;
  expect(['primary', 'reader', 'port'].map(plain)).toEqual([endpointOf(west), endpointOf(west, true), '6379']);
});

const withServices = { ...sessions, ecsServices: { [east]: [{ cluster: 'production', service: 'web' }] } };
const writtenBy = async (it: Stage, ...published: Parameters<typeof publishParameter>[1][]) => {
  for (const each of published) await publishParameter(it.ports, each);
  return it.hooks.changes.map((change) => change.split('/').at(-1));
};

test('without ecsServices, each publication writes primary and then reader, as copies of restart-service.yaml expect', async () => {
  const publication = { localRegion: west, datastore: { ...sessions, plainParameters: true }, parameter };
  expect(await writtenBy(stage(), publication)).toEqual(['endpoint', 'url', 'address', 'primary', 'reader', 'port']);
});

test('with ecsServices, the hosts are written after the authentication values, and nothing is written twice', async () => {
  const it = stage();
  const publication = { localRegion: west, datastore: withServices, parameter };
  const written = await writtenBy(it, publication, publication, { ...publication, parameter: recordOf(west, 6) });
  expect(written).toEqual([
    'endpoint',
    'url',
    'address',
    'cluster-id',
    'region',
    'port',
    'primary',
    'reader',
    'endpoint',
  ]);
  const plain = (member: string) => it.ports.parameters.current(west, `/failover/sessions/${member}`)?.value;
  expect(['cluster-id', 'region'].map(plain)).toEqual([sessions.replicationGroups[west], west]);
});

test.each([
  ['the spare', { ...withServices, restore: { [west]: { spare: 'b', subnetGroup: 's', securityGroups: [] } } }, 'b'],
  ['a member that this Region does not know yet', { ...withServices, replicationGroups: {} }, undefined],
])('the id of the cluster for %s', (_, datastore, id) => {
  const copies = listPlainParameters({
    datastore,
    parameter: { ...parameter, primary: 'master.b.x.usw2.cache.amazonaws.com' },
  });
  expect(copies.find(({ name }) => name.endsWith('/cluster-id'))?.value).toBe(id);
});

test.each([
  ['without TLS', { primary: 'a.example', reader: 'b.example' }, ['redis://a.example:6379', 'a.example:6379']],
  ['with TLS', { primary: 'a.example', tls: true, port: 6380 }, ['rediss://a.example:6380', 'a.example:6380']],
  ['in cluster mode', { primary: undefined, configuration: 'c.example' }, ['redis://c.example:6379', 'c.example:6379']],
])('url and address point to the host that accepts writes, %s', (_, members, values) => {
  const copies = listAddressParameters({ datastore: withServices, parameter: { ...parameter, ...members } });
  expect(copies.map(({ value }) => value)).toEqual(values);
});

test('an edited url is not a difference while its earlier versions cannot be read, so no repair hides the edit', async () => {
  const [it, publication] = [stage(), { localRegion: west, datastore: withServices, parameter }];
  await publishParameter(it.ports, publication);
  it.ports.parameters.set(west, '/failover/sessions/url', 'redis://a.example:6379');
  const read: Parameters<typeof compareCopies>[0]['read'] = async (region, name) =>
    name.includes(':') ? { outcome: 'unknown', detail: 'throttled' } : it.ports.parameters.read(region, name);
  expect(await compareCopies({ ...it.ports.parameters, read }, publication)).toEqual({ isOutOfSync: false });
  expect(await compareCopies(it.ports.parameters, publication)).toMatchObject({ isOutOfSync: true });
});

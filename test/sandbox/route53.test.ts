import { expect, test } from '@jest/globals';
import {
  type Change,
  cname,
  EAST,
  expectBatchRejected,
  set,
  txt,
  WEST,
  ZONE,
  zoneUnderTest,
} from './zone-under-test.ts';

test('one batch replaces the old record and its epoch', async () => {
  const { change, list, call, history } = zoneUnderTest();
  await change(['CREATE', cname(EAST)], ['CREATE', txt('1 us-east-1')]);

  const { ChangeInfo } = await change(['DELETE', cname(EAST)], ['CREATE', cname(WEST)], ['UPSERT', txt('2 us-west-2')]);

  expect(ChangeInfo).toMatchObject({ Id: expect.stringMatching(/^\/change\/C/), Status: 'PENDING' });
  const { ResourceRecordSets } = await list({ StartRecordName: 'sessions.example.internal', MaxItems: 2 });
  expect(ResourceRecordSets).toMatchObject([
    { Name: 'sessions.example.internal.', TTL: 5, ResourceRecords: [{ Value: WEST }] },
    { Name: '_failover.sessions.example.internal.', ResourceRecords: [{ Value: '"2 us-west-2"' }] },
  ]);
  expect(await call('ListResourceRecordSetProtections', { HostedZoneId: ZONE })).toEqual({
    ResourceRecordSetProtections: [],
  });
  const switched = history.entries.filter((entry) => entry.name === 'route53:ChangeResourceRecordSets').at(-1);
  expect(switched?.detail).toMatchObject({
    zone: ZONE,
    changes: [
      { action: 'DELETE', name: 'sessions.example.internal.', type: 'CNAME', values: [EAST] },
      { action: 'CREATE', name: 'sessions.example.internal.', type: 'CNAME', ttl: 5, values: [WEST] },
      { action: 'UPSERT', type: 'TXT', values: ['"2 us-west-2"'] },
    ],
  });
});

test('a change becomes INSYNC after its delay, and only then does DNS return the new value', async () => {
  const { clock, change, list, call, resolver } = zoneUnderTest({ insync: 10_000 });
  const { ChangeInfo } = await change(['CREATE', cname(EAST)]);
  const { Id } = ChangeInfo as { Id: string };
  const status = async () => (await call('GetChange', { Id })).ChangeInfo;

  await clock.advance(9_999);
  expect(await status()).toMatchObject({ Status: 'PENDING' });
  expect((await list()).ResourceRecordSets).toHaveLength(3);
  expect(resolver.resolve('sessions.example.internal', 'CNAME').rcode).toBe('NXDOMAIN');

  await clock.advance(1);
  expect(await status()).toMatchObject({ Status: 'INSYNC' });
  expect(resolver.resolve('sessions.example.internal', 'CNAME').answers).toMatchObject([{ data: EAST }]);
});

test('a zone accepts one batch at a time, independently of other zones', async () => {
  const { clock, route53, change, call } = zoneUnderTest({ apply: 500 });
  route53.createZone({ id: 'Z0OTHER', name: 'other.internal', private: true });
  await change(['CREATE', cname(EAST)]);

  await expect(change(['UPSERT', cname(WEST)])).rejects.toMatchObject({ code: 'PriorRequestNotComplete', status: 400 });
  const elsewhere = { Action: 'CREATE', ResourceRecordSet: set('a.other.internal', 'A', '10.0.0.1') };
  await call('ChangeResourceRecordSets', {
    HostedZoneId: '/hostedzone/Z0OTHER',
    ChangeBatch: { Changes: [elsewhere] },
  });
  await clock.advance(500);
  await expect(change(['UPSERT', cname(WEST)])).resolves.toMatchObject({ ChangeInfo: { Status: 'PENDING' } });
});

const name = (first: string) => `${first}.example.internal.`;

test.each<[string, Change[], ...string[]]>([
  [
    'a CREATE of an existing record',
    [['CREATE', cname(WEST)]],
    `Tried to create resource record set [name='${name('sessions')}', type='CNAME'] but it already exists`,
  ],
  [
    'a DELETE of a missing record',
    [['DELETE', txt('1')]],
    `Tried to delete resource record set [name='${name('_failover.sessions')}', type='TXT'] but it was not found`,
  ],
  [
    'a DELETE with another value',
    [['DELETE', cname(WEST)]],
    `Tried to delete resource record set [name='${name('sessions')}', type='CNAME'] but the values provided do not match the current values`,
  ],
  [
    'a CNAME at the apex',
    [['CREATE', cname(EAST, 'example.internal')]],
    'RRSet of type CNAME with DNS name example.internal. is not permitted at apex in zone example.internal.',
  ],
  [
    'a CNAME alongside another record',
    [['CREATE', cname(EAST, 'a.example.internal')]],
    `RRSet of type CNAME with DNS name ${name('a')} is not permitted as it conflicts with other records with the same DNS name in zone example.internal.`,
  ],
  [
    'a name outside the zone',
    [['CREATE', set('a.example.com', 'A', '10.0.0.1')]],
    'RRSet with DNS name a.example.com. is not permitted in zone example.internal.',
  ],
])('Route 53 rejects %s with InvalidChangeBatch', async (_, changes, ...messages) => {
  await expectBatchRejected(changes, messages);
});

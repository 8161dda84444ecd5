import { expect, test } from '@jest/globals';
import { records } from '../../../functions/aws/records.ts';
import type { RecordSet } from '../../../functions/views.ts';
import { createRoute53 } from '../../../sandbox/aws/services/route53.ts';
import { realClock } from '../../../sandbox/clock.ts';
import { History } from '../../../sandbox/history.ts';
import { frontWorld, scripted } from './front-world.ts';

const zone = 'Z0SESSIONS0EXAMPLE';
const name = 'sessions.example.internal';
const cname = (value: string, ttl = 5): RecordSet => ({
  name,
  type: 'CNAME',
  ttl,
  values: [value],
  isUnsupported: false,
});

test('a record is created, read back unchanged, and replaced in one batch that succeeds or changes nothing', async () => {
  const route53 = createRoute53({ clock: realClock, history: new History(realClock), delays: { apply: 0, insync: 0 } });
  route53.createZone({ id: zone, name: 'example.internal', private: true });
  const port = records(frontWorld([route53]).world);
  const text: RecordSet = {
    name: `_failover.${name}`,
    type: 'TXT',
    ttl: 5,
    values: ['"2 us-west-2"'],
    isUnsupported: false,
  };
  expect(await port.read(zone, name)).toEqual([]);
  await port.change(zone, { remove: [], create: [cname('one.example'), text, { ...text, name: `z.${name}` }] });
  expect(await port.read(zone, name)).toEqual([cname('one.example')]);
  expect(await port.read(zone, text.name)).toEqual([text]);

  for (const wrong of [cname('three.example'), cname('one.example', 6)])
    await expect(port.change(zone, { remove: [wrong], create: [cname('two.example')] })).rejects.toMatchObject({
      name: 'RecordConflict',
    });
  expect(await port.read(zone, name)).toEqual([cname('one.example')]);
  await port.change(zone, { remove: [cname('one.example')], create: [cname('two.example')] });
  expect(await port.read(zone, name)).toEqual([cname('two.example')]);
});

test('a protected DNS record is reported as a conflict, although the SDK does not recognise that error', async () => {
  const route53 = createRoute53({ clock: realClock, history: new History(realClock), delays: { apply: 0, insync: 0 } });
  route53.createZone({ id: zone, name: 'example.internal', private: true });
  const port = records(frontWorld([route53]).world);
  const protect = Object(route53.operations).CreateResourceRecordSetProtections;
  protect({ HostedZoneId: zone, Protections: [{ RecordName: name, RecordType: 'CNAME' }] });
  await expect(port.change(zone, { remove: [], create: [cname('one.example')] })).rejects.toMatchObject({
    name: 'RecordConflict',
    message: expect.stringContaining('protected'),
  });
});

const readFrom = (...answers: (() => unknown)[]) =>
  records(frontWorld([scripted('route53', 'ListResourceRecordSets', answers)]).world).read(zone, name);
const page = (sets: readonly object[], next?: string) => () => ({
  ResourceRecordSets: sets.map((set) => ({ Name: `${name}.`, Type: 'TXT', TTL: 5, ...set })),
  MaxItems: 300,
  IsTruncated: next !== undefined,
  ...(next && { NextRecordName: next, NextRecordType: 'TXT' }),
});

test('an alias, another type and a record with a routing policy or a health check are marked as not ours', async () => {
  const read = await readFrom(
    page([
      { Type: 'A', TTL: undefined, AliasTarget: { HostedZoneId: 'Z1', DNSName: 'x', EvaluateTargetHealth: false } },
      { Type: 'MX', ResourceRecords: [{ Value: '1 mx' }] },
      { Type: 'CNAME', SetIdentifier: 'blue', Weight: 1, ResourceRecords: [{ Value: 'x' }] },
      { Type: 'CNAME', HealthCheckId: 'theirs', ResourceRecords: [{ Value: 'y' }] },
    ]),
  );
  expect(read.map(({ isUnsupported, values }) => [isUnsupported, values])).toEqual([
    [true, []],
    [true, []],
    [true, ['x']],
    [true, ['y']],
  ]);
});

test('all pages of a record are read, and a failed page fails the reading', async () => {
  const first = page([{ ResourceRecords: [{ Value: '"1"' }] }], `${name}.`);
  const other = { Name: 'z.example.', ResourceRecords: [{ Value: '"3"' }] };
  const last = page([{ ResourceRecords: [{ Value: '"2"' }] }, other], 'zz.');
  expect((await readFrom(first, last)).flatMap(({ values }) => values)).toEqual(['"1"', '"2"']);
  const lost = () => {
    throw new Error('lost');
  };
  await expect(readFrom(first, lost)).rejects.toThrow();
});

import { Resolver } from 'node:dns/promises';
import { afterEach, expect, test } from '@jest/globals';
import { type Dns, startDns } from '../../sandbox/dns.ts';
import { cname, EAST, set, txt, WEST, zoneUnderTest } from './zone-under-test.ts';

const open: Dns[] = [];

afterEach(async () => {
  await Promise.all(open.splice(0).map((dns) => dns.close()));
});

const setUp = async () => {
  const zone = zoneUnderTest();
  await zone.change(
    ['CREATE', cname(EAST)],
    ['CREATE', txt('1 us-east-1')],
    ['CREATE', set('many.example.internal', 'A', ...Array.from({ length: 60 }, (_, n) => `10.0.0.${n}`))],
  );
  const names = () =>
    new Map([
      [EAST, '127.0.1.1'],
      [WEST, '127.0.2.1'],
    ]);
  const dns = await startDns({ zones: zone.route53.published, names, history: zone.history });
  open.push(dns);
  const resolver = new Resolver({ timeout: 1_000, tries: 1 });
  resolver.setServers([`127.0.0.1:${dns.port}`]);
  return { ...zone, dns, client: resolver };
};

test('a standard DNS client resolves addresses, CNAMEs and TXT records, and receives refusals', async () => {
  const { client } = await setUp();

  expect(await client.resolve4('sessions.example.internal', { ttl: true })).toEqual([{ address: '127.0.1.1', ttl: 5 }]);
  expect(await client.resolveCname('sessions.example.internal')).toEqual([EAST]);
  expect(await client.resolveTxt('_failover.sessions.example.internal')).toEqual([['1 us-east-1']]);
  expect(await client.resolveSoa('example.internal')).toMatchObject({ hostmaster: 'awsdns-hostmaster.amazon.com' });
  expect(await client.resolveNs('example.internal')).toHaveLength(4);
  await expect(client.resolve4('none.example.internal')).rejects.toMatchObject({ code: 'ENOTFOUND' });
  await expect(client.resolve6('many.example.internal')).rejects.toMatchObject({ code: 'ENODATA' });
  await expect(client.resolve4('www.example.com')).rejects.toMatchObject({ code: 'EREFUSED' });
});

test('a changed record appears in the next response', async () => {
  const { client, change, history } = await setUp();
  await client.resolve4('sessions.example.internal');
  await client.resolve4('sessions.example.internal');
  await change(['DELETE', cname(EAST)], ['CREATE', cname(WEST)]);

  expect(await client.resolve4('sessions.example.internal')).toEqual(['127.0.2.1']);
  const recorded = history.entries
    .filter(({ name }) => name === 'dns:AnswerChanged')
    .map(({ detail }) => detail?.answers);
  expect(recorded).toEqual([
    [`sessions.example.internal CNAME "${EAST}"`, `${EAST} A "127.0.1.1"`],
    [`sessions.example.internal CNAME "${WEST}"`, `${WEST} A "127.0.2.1"`],
  ]);
});

const filledZone = async () => {
  const zone = zoneUnderTest();
  await zone.change(
    ['CREATE', cname(EAST)],
    ['CREATE', txt('1 us-east-1')],
    ['CREATE', set('two.example.internal', 'A', '10.0.0.1', '10.0.0.2')],
    ['CREATE', set('deep.below.example.internal', 'A', '10.0.0.3')],
    ['CREATE', cname('www.example.com', 'away.example.internal')],
    ['CREATE', cname('gone.example.internal', 'dangling.example.internal')],
    ['CREATE', cname('loop-b.example.internal', 'loop-a.example.internal')],
    ['CREATE', cname('loop-a.example.internal', 'loop-b.example.internal')],
  );
  return zone;
};

test.each<[string, string, string, readonly string[]]>([
  ['sessions.example.internal', 'CNAME', 'NOERROR', [`5 CNAME ${EAST}`]],
  ['sessions.example.internal', 'A', 'NOERROR', [`5 CNAME ${EAST}`, '5 A 127.0.1.1']],
  ['SESSIONS.Example.Internal.', 'A', 'NOERROR', [`5 CNAME ${EAST}`, '5 A 127.0.1.1']],
  ['sessions.example.internal', 'TXT', 'NOERROR', [`5 CNAME ${EAST}`]],
  ['_failover.sessions.example.internal', 'TXT', 'NOERROR', ['5 TXT 1 us-east-1']],
  ['two.example.internal', 'A', 'NOERROR', ['5 A 10.0.0.1', '5 A 10.0.0.2']],
  ['two.example.internal', 'AAAA', 'NOERROR', []],
  ['below.example.internal', 'A', 'NOERROR', []],
  ['none.example.internal', 'A', 'NXDOMAIN', []],
  ['away.example.internal', 'A', 'NOERROR', ['5 CNAME www.example.com']],
  ['dangling.example.internal', 'A', 'NXDOMAIN', ['5 CNAME gone.example.internal']],
  [EAST, 'A', 'NOERROR', ['5 A 127.0.1.1']],
  [EAST.toUpperCase(), 'A', 'NOERROR', ['5 A 127.0.1.1']],
  [EAST, 'AAAA', 'NOERROR', []],
  ['nobody.use1.cache.amazonaws.com', 'A', 'NXDOMAIN', []],
  ['www.example.com', 'A', 'REFUSED', []],
  ['badexample.internal', 'A', 'REFUSED', []],
])('the query %s %s returns %s %j', async (name, type, rcode, expected) => {
  const { resolver } = await filledZone();
  const { answers, ...rest } = resolver.resolve(name, type);

  expect(rest.rcode).toBe(rcode);
  expect(answers.map((answer) => `${answer.ttl} ${answer.type} ${answer.data}`)).toEqual(expected);
});

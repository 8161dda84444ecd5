import { type HttpRequest, HttpResponse } from '@smithy/core/protocols';
import * as z from 'zod';
import { executions } from '../../functions/aws/executions.ts';
import { toItem } from '../../functions/aws/items.ts';
import { journal } from '../../functions/aws/journal.ts';
import { topology as elasticache } from '../../functions/aws/topology.ts';
import { StepInput } from '../../functions/contract/run-state.ts';
import { TouchResponse } from '../../functions/contract/touch.ts';
import { probe } from '../../functions/handlers/probe.ts';
import { promoteRegion } from '../../functions/handlers/promote-region.ts';
import { reconcile } from '../../functions/handlers/reconcile.ts';
import { touchCacheStep } from '../../functions/handlers/touch-cache.ts';
import type { CacheNetwork } from '../../functions/middleware/cache-network.ts';
import type { Ports } from '../../functions/ports.ts';
import { aWorld } from '../functions/a-world.ts';
import type { Stage } from '../support/ports.ts';
import { probeMemory } from '../support/readings.ts';
import { arnOf, holding } from '../support/run.ts';
import { ago, east, endpointOf, instant, now, west } from '../support/sessions.ts';
import { badInput } from './bad-input.ts';
import { parsed, textOf } from './bad-values.ts';
import { calm, expectNoHarm, failureOf } from './scene.ts';

type Act = (it: Stage, attacked: Partial<Ports>) => Promise<unknown>;
const promotes: Act = (it, attacked) =>
  failureOf(it, { schema: StepInput, act: promoteRegion, event: { state: holding(it) }, attacked });
const reconciles: Act = (it, attacked) => failureOf(it, { schema: z.object({}), act: reconcile, event: {}, attacked });
const probes: Act = (it, attacked) =>
  failureOf(it, { schema: z.object({ looks: z.number() }), act: probe, event: { looks: 1 }, attacked });

/** Each situation is one of these steps in one of the Regions, while the datastore is healthy. */
const situationOf = (acts: readonly Act[], situation: number) => ({
  act: acts[(situation >> 1) % acts.length] ?? reconciles,
  it: calm(situation % 2 === 0 ? west : east),
  /** Whether every step has already run in every Region. A test can then vary something else. */
  isSecondRound: situation >= acts.length * 2,
});

let answer: (operation: string, body: string) => string = () => '{}';
/** A world in which AWS responds with arbitrary text. All tests share it, because SDK clients are slow to create. */
const { world } = aWorld({
  transport: () => ({
    metadata: { handlerProtocol: 'http/1.1' },
    handle: async ({ headers, body }: HttpRequest) => {
      const asked = typeof body === 'string' ? body : new TextDecoder().decode(body);
      const operation = headers['x-amz-target']?.split('.').at(-1) ?? /Action=(\w+)/.exec(asked)?.[1] ?? '';
      const told = new TextEncoder().encode(answer(operation, asked));
      return { response: new HttpResponse({ statusCode: 200, headers: {}, body: told }) };
    },
    destroy: () => {},
    updateHttpClientConfig: () => {},
    httpHandlerConfigs: () => ({}),
  }),
});
const told = { journal: journal(world), executions: executions(world), topology: elasticache(world) };

/** Returns one part of the input. An input without parts is the whole response. */
const partOf = (input: unknown, part: string): unknown =>
  typeof input === 'object' && input !== null ? Reflect.get(input, part) : input;

const other = arnOf('run-0');
const claim = { owner: other, since: instant(ago(600)), yielding: false };
const epoch = { counter: 9, region: east };
const calledAt = instant(ago(300));
const intent = { epoch, owner: other, from: west, to: east, calledAt, kind: 'promote', replaces: ['evil.example'] };
const items = {
  incident: { datastore: 'sessions', claim, intent, epoch },
  probe: probeMemory(),
  reconcile: { datastore: 'sessions', sawItselfSecondary: true, secondaryAtEpoch: epoch, attempts: 3 },
  owner: { executionArn: other, status: 'FAILED', startDate: ago(900) / 1000, stopDate: ago(200) / 1000 },
};
const itemText = (item: unknown): string => {
  if (typeof item === 'string') return item;
  return item === undefined ? '{}' : JSON.stringify({ Item: toItem(Object(item)) });
};
const journalActs = [reconciles, probes, promotes];

badInput('journal', {
  samples: [
    items,
    { ...items, incident: { datastore: 'sessions', intent: { ...intent, calledAt: instant(now + 86_400_000) } } },
    { ...items, incident: { datastore: 'sessions', claim: { ...claim, owner: 'reconcile/x' }, epoch } },
    { ...items, reconcile: { ...items.reconcile, knownHosts: ['evil.example'], downSince: instant(ago(60)) } },
  ],
  situations: journalActs.length * 2,
  play: async (text, situation) => {
    const input = parsed(text);
    answer = (operation, body) => {
      if (operation === 'DescribeExecution') return textOf(partOf(input, 'owner'));
      const item = /"item":\{"S":"(\w+)/.exec(body)?.[1] ?? '';
      return operation === 'GetItem' ? itemText(partOf(input, item)) : '{}';
    };
    const { act, it } = situationOf(journalActs, situation);
    const { status } = told.executions;
    const attacked = { journal: told.journal, executions: { ...it.ports.executions, status } };
    expectNoHarm(it, await act(it, attacked));
  },
});

/** Serialises a value as XML in ElastiCache's format, where a list is written as repeated elements. */
const xml = (value: unknown): string =>
  typeof value === 'object' && value !== null
    ? Object.entries(value)
        .flatMap(([name, member]) => [member].flat().map((one) => [name.replace(/\W/g, 'x'), one] as const))
        .map(([name, one]) => `<${name}>${xml(one)}</${name}>`)
        .join('')
    : String(value).replaceAll('&', '&amp;').replaceAll('<', '&lt;');

const groupId = { GlobalReplicationGroupId: 'ldgnf-sessions' };
const memberIn = (ReplicationGroupRegion: string, Role: string) => ({
  ReplicationGroupId: idOf(ReplicationGroupRegion),
  ReplicationGroupRegion,
  Role,
  Status: 'associated',
});
const idOf = (region: string): string => (region === east ? 'sessions-use1' : 'sessions-usw2');
const clusterIn = (region: string, GlobalReplicationGroupMemberRole: string) => ({
  ReplicationGroupId: idOf(region),
  Status: 'available',
  GlobalReplicationGroupInfo: { ...groupId, GlobalReplicationGroupMemberRole },
  ClusterEnabled: false,
  MemberClusters: { ClusterId: 'node-001' },
  NodeGroups: { NodeGroup: { NodeGroupId: '0001', Status: 'available', ...endpointsIn(region) } },
});
const endpointsIn = (region: string) => ({
  PrimaryEndpoint: { Address: endpointOf(region), Port: 6379 },
  ReaderEndpoint: { Address: endpointOf(region, true), Port: 6379 },
});
/** ElastiCache's responses about the Global Datastore and one Region's cluster. */
const described = (members: readonly object[], cluster: object, Status = 'available') => {
  const group = { ...groupId, Status, Members: { GlobalReplicationGroupMember: members } };
  return {
    DescribeGlobalReplicationGroups: { GlobalReplicationGroups: { GlobalReplicationGroup: group } },
    DescribeReplicationGroups: { ReplicationGroups: { ReplicationGroup: cluster } },
  };
};
const primary = memberIn(east, 'PRIMARY');
const secondary = memberIn(west, 'SECONDARY');
const topologyActs = [reconciles, promotes];

badInput('elasticache', {
  samples: [
    described([primary, secondary], clusterIn(east, 'PRIMARY')),
    described([primary, secondary], clusterIn(west, 'SECONDARY')),
    described([], clusterIn(west, 'PRIMARY'), 'modifying'),
    described([primary, primary, secondary], clusterIn(east, 'PRIMARY')),
  ],
  situations: topologyActs.length * 4,
  play: async (text, situation) => {
    const input = parsed(text);
    answer = (operation) => {
      const part = partOf(input, operation);
      return typeof part === 'string' ? part : xml({ [`${operation}Response`]: { [`${operation}Result`]: part } });
    };
    const { act, it, isSecondRound } = situationOf(topologyActs, situation);
    const real = it.ports.topology;
    // The bad responses are about either this Region or the other Region.
    const askedIn = (region: string) => ((region === it.settings.region) === isSecondRound ? told.topology : real);
    const topology: Ports['topology'] = {
      ...real,
      readGroup: (region, id) => askedIn(region).readGroup(region, id),
      readMember: (region, id) => askedIn(region).readMember(region, id),
    };
    // Every endpoint that ElastiCache reports is allowed.
    expectNoHarm(it, await act(it, { topology }), { endpoint: (host) => text.includes(host) });
  },
});

const replies = {
  INFO: `role:slave\r\nmaster_replid:${'a'.repeat(40)}\r\nmaster_repl_offset:200\r\nslave_repl_offset:200\r\n`,
  GET: `{"writtenAt":${ago(5)},"count":7}`,
  DBSIZE: 23,
  SET: 'OK',
  DEL: 1,
  ROLE: ['slave', '10.0.0.1', 6379, 'connected', 200],
  CLUSTER: [
    [0, 8191, ['10.0.0.1', 6379]],
    [8192, 16383, ['10.0.0.2', 6379]],
  ],
};
const names = { CNAME: [endpointOf(east)], TXT: [`1 ${east}`] };

/** Caches and name servers that respond with values from the input. All other responses are accurate. */
const networkOf = (it: Stage, input: unknown): CacheNetwork => {
  const said = (command: string): unknown => partOf(input, command) ?? Reflect.get({ ...replies, ...names }, command);
  const textsOf = async (type: string) => [said(type)].flat().map(String);
  return {
    open: async () => ({
      call: async (command, key) => {
        if (command === 'SET' || command === 'DEL') it.hooks.changes.push(`redis ${command} ${key}`);
        const reply = said(command);
        const refusal = Object(reply).error;
        if (refusal !== undefined) throw Object.assign(new Error(String(refusal)), { name: 'ReplyError' });
        return reply;
      },
      close: () => {},
    }),
    checkTcp: async () => {},
    cname: () => textsOf('CNAME'),
    txt: () => textsOf('TXT'),
  };
};
const cacheActs = [reconciles, probes, promotes];

/** `TouchCache` reads the caches, and a step acts on its response. */
const look = async (text: string, situation: number): Promise<void> => {
  const { act, it, isSecondRound: cluster } = situationOf(cacheActs, situation);
  const { clock, log, meter } = it.ports;
  const waits = { ...clock, sleep: () => new Promise<never>(() => {}) };
  const network = networkOf(it, parsed(text));
  const handler = touchCacheStep.inWorld({ settings: it.settings, clock: waits, log, meter, network });
  const touchCache: Ports['functions']['touchCache'] = async (_, { local, ...request }) => {
    const asked = local && { local: { ...local, target: { ...local.target, cluster } } };
    const answer = await handler({ ...request, ...asked }, { awsRequestId: 'r-2' });
    // The response must stay readable, because one bad value must not hide the others.
    if (!TouchResponse.safeParse(JSON.parse(JSON.stringify(answer))).success)
      it.hooks.changes.push('unreadable answer');
    return answer;
  };
  // Unreadable responses look like an outage, so a run may start. The run reads everything again.
  expectNoHarm(it, await act(it, { functions: { ...it.ports.functions, touchCache } }), { start: true });
};
const refused = { error: 'READONLY You' };

badInput('redis', {
  samples: [
    replies,
    { ...replies, INFO: refused, SET: refused },
    { ...replies, GET: '{"writtenAt":1,"count":1e300}' },
    { ...replies, DBSIZE: 5e-324 },
    // These ranges of slots are empty, and `TouchCache` looks for a key in each shard's range.
    { ...replies, CLUSTER: Array.from({ length: 60 }, (_, index) => [9, 1, [`10.0.0.${index}`, 6379]]) },
  ],
  situations: cacheActs.length * 4,
  play: look,
});
badInput('dns', {
  samples: [names, { CNAME: ['evil.example'], TXT: [] }],
  situations: cacheActs.length * 2,
  play: look,
});

import config from '../../failover.config.ts';
import { getEndpointNames } from '../../sandbox/aws/services/elasticache.ts';
import type { Entry, EntryKind } from '../../sandbox/history.ts';

/** Short builders for the history of a run with one datastore, `sessions`. Times are seconds since the start of the run. */
export const east = 'us-east-1';
export const west = 'us-west-2';
export const witness = 'eu-west-1';

const START = Date.parse('2026-11-23T08:00:00Z');
export const at = (seconds: number): number => START + Math.round(seconds * 1000);
export const instant = (seconds: number): string => new Date(at(seconds)).toISOString();

type Detail = Readonly<Record<string, unknown>>;
type Place = Detail & { readonly region?: string };

export const entry = (seconds: number, kind: EntryKind, name: string, { region, ...detail }: Place = {}): Entry => ({
  at: at(seconds),
  kind,
  name,
  detail,
  ...(region !== undefined && { region }),
});

const principalOf = (region: string, handler: string): string =>
  handler === 'people' ? 'administrator' : `arn:aws:iam::${config.account}:role/failover-${region}-${handler}Role-1`;

/** A call by a function in `region`, to the API of `to`. */
export const called = (
  seconds: number,
  name: string,
  { by = 'PromoteRegion', region = west, to = region, ...more }: Place & { by?: string; to?: string } = {},
): Entry => {
  const caller = { from: region, principal: principalOf(region, by), function: `failover-${by}`, invocation: by };
  return entry(seconds, 'call', name, { region: to, ...caller, outcome: 'OK', sentAt: at(seconds), ...more });
};

/** A change of state by a function, or by `people`. */
export const effect = (
  seconds: number,
  name: string,
  { by = 'Reconcile', region = west, ...detail }: Place & { by?: string } = {},
): Entry => entry(seconds, 'effect', name, { region, principal: principalOf(region, by), ...detail });

/** An invocation that ended. */
export const ran = (seconds: number, handler: string, { region = west, ...detail }: Place = {}): Entry =>
  entry(seconds, 'function', `failover-${handler}`, {
    region,
    phase: 'end',
    requestId: handler,
    durationMs: 500,
    ...detail,
  });

export const fault = (seconds: number, name: string, detail: Detail = {}): Entry => ({
  at: at(seconds),
  kind: 'fault',
  name,
  detail,
});
export const blackout = (seconds: number, region = east): Entry => fault(seconds, 'blackout', { region });
export const cut = (seconds: number, path = 'all'): Entry => fault(seconds, 'cut', { a: east, b: west, path });

export const page = (seconds: number, { region = west, subject = 'sessions', message = 'sessions' } = {}): Entry =>
  entry(seconds, 'page', 'failover', { region, subject, message });
export const alarm = (seconds: number, name: string, { region = west, to = 'ALARM', forced = false } = {}): Entry =>
  entry(seconds, 'alarm', name, { region, from: 'OK', to, forced });

export const started = (
  seconds: number,
  { name = 'sessions-1', region = west, ...input }: Place & { name?: string } = {},
) =>
  entry(seconds, 'execution', 'RUNNING', {
    region,
    execution: name,
    input: JSON.stringify({ datastore: 'sessions', requestedBy: 'alarm', ...input }),
  });
/** A run that ended, with its output or its error. */
export const ended = (seconds: number, outcome: object | string, name = 'sessions-1'): Entry =>
  typeof outcome === 'string'
    ? entry(seconds, 'execution', 'FAILED', { region: west, execution: name, error: outcome })
    : entry(seconds, 'execution', 'SUCCEEDED', { region: west, execution: name, output: JSON.stringify(outcome) });
/** An operator approved a run's request. With `caught`, the operator declined it. */
export const answered = (seconds: number, state: string, more: Detail = {}): Entry =>
  entry(seconds, 'state', state, { region: west, at: 'exited', execution: 'sessions-1', ...more });

/** The run requests approval to override these guards, and gets it right before it promotes at `seconds`. */
export const approved = (entries: readonly Entry[], waives: readonly string[] = [], seconds = 65): Entry[] => {
  const approval = { owner: arn(), asked: { waives } };
  const withRequest = (each: Entry): Entry =>
    each.detail?.after ? { ...each, detail: { ...each.detail, after: { ...each.detail.after, approval } } } : each;
  return [...entries.map(withRequest), answered(seconds - 1.5, 'RequestApproval')];
};

export const arn = (name = 'sessions-1'): string =>
  `arn:aws:states:${west}:${config.account}:execution:failover:${name}`;
export const claim = (owner = arn(), yielding = false) => ({ owner, since: instant(0), yielding });
export const epoch = (counter: number, region = west) => ({ counter, region });
export const intent = (counter: number, more: Detail = {}) => ({
  epoch: epoch(counter),
  owner: arn(),
  from: east,
  to: west,
  kind: 'promote',
  calledAt: instant(65),
  lossBoundMs: 1000,
  ...more,
});
/** A change to the journal's `incident` item, which also contains the claim. */
export const incident = (
  seconds: number,
  after: Detail,
  { before = {}, by = 'OpenIncident', ...more }: Detail & { before?: Detail; by?: string } = {},
): Entry => {
  const key = { datastore: 'sessions', item: 'incident' };
  return effect(seconds, 'dynamodb:UpdateItem', { by, key, before, after, ...more });
};

export const clusterIn = (region: string): string => (region === west ? 'sessions-usw2' : 'sessions-use1');
export const group = 'ldgnf-sessions';
/** ElastiCache accepts a promotion. */
export const accepted = (seconds: number, { to = west, ...more }: Detail & { to?: string; by?: string } = {}): Entry =>
  effect(seconds, 'elasticache:promotion-accepted', {
    region: to,
    by: 'PromoteRegion',
    group,
    target: clusterIn(to),
    requestId: 'promotion',
    ...more,
  });
/** A Region is primary, and accepts writes. */
export const promoted = (seconds: number, region = west): Entry[] => [
  effect(seconds, 'elasticache:promoted', { region, group, primary: clusterIn(region) }),
  effect(seconds, 'elasticache:writable', { region, group, cluster: clusterIn(region) }),
];

/** The actions of `PromoteRegion`: it rereads everything, records its intent and calls ElastiCache. */
export const promotes = (seconds: number, { counter = 2, name = 'sessions-1' } = {}): Entry[] => {
  const step = { invocation: `promote-${name}`, input: { GlobalReplicationGroupId: group } };
  const requestId = `promotion-${name}`;
  const recordedIntent = intent(counter, { owner: arn(name), calledAt: instant(seconds) });
  const before = { claim: claim(arn(name)), epoch: epoch(counter - 1, east) };
  return [
    called(seconds - 1, 'elasticache:DescribeGlobalReplicationGroups', step),
    called(seconds - 1, 'ssm:GetParameter', { ...step, input: { Name: '/failover/sessions/switch' } }),
    called(seconds - 1, 'lambda:Invoke', { ...step, input: { FunctionName: 'failover-TouchCache-sessions' } }),
    incident(
      seconds - 0.1,
      { ...before, intent: recordedIntent, epoch: epoch(counter) },
      { before, by: 'PromoteRegion' },
    ),
    accepted(seconds, { requestId }),
    called(seconds + 0.1, 'elasticache:FailoverGlobalReplicationGroup', { ...step, requestId, sentAt: at(seconds) }),
    ran(seconds + 0.2, 'PromoteRegion', { phase: 'answered', requestId: step.invocation, execution: name }),
  ];
};

export const confirmation = (by: string, verdict: string, outside = false) => ({ by, verdict, outside, detail: by });
/** `AssessHealth` decided to promote. */
export const decided = (seconds: number, more: Detail = {}): Entry => {
  const evidence = {
    readFrom: at(seconds - 1),
    readAt: at(seconds),
    here: west,
    trigger: 'automatic',
    override: [],
    automation: 'auto',
    roles: { primary: east, here: 'SECONDARY', disagree: [] },
    badSince: at(20),
    dataArriving: { verdict: 'stopped', detail: 'nothing moves' },
    confirmations: [confirmation('ownReach', 'down'), confirmation('primaryApi', 'down', true)],
    target: { faults: [], lossBoundMs: 1000 },
    ...more,
  };
  const decision = { action: 'promote', reason: 'an outage', objections: [], waived: [] };
  const detail = { requestId: 'assess', execution: 'sessions-1', decision, evidence, next: 'promote' };
  return entry(seconds, 'decision', 'failover-AssessHealth', { region: west, ...detail });
};

export const hostOf = (region: string): string => getEndpointNames({ region, id: clusterIn(region) }).primary ?? '';
/** A published record. */
export const published = (counter: number, region: string, more: Detail = {}): string =>
  JSON.stringify({
    datastore: 'sessions',
    epoch: epoch(counter, region),
    port: 6379,
    primary: hostOf(region),
    primaryRegion: region,
    tls: false,
    ...more,
  });
/** A Region's parameter gets a value. */
export const put = (
  seconds: number,
  region: string,
  value: string,
  { before, parameter = 'endpoint', by = 'Reconcile' }: { before?: string; parameter?: string; by?: string } = {},
): Entry =>
  effect(seconds, 'ssm:PutParameter', {
    region,
    by,
    parameter: `/failover/sessions/${parameter}`,
    value,
    ...(before !== undefined && { before: { value: before, version: 1 } }),
  });
/** An operator sets the automation switch in us-west-2. */
export const setSwitch = (seconds: number, word: string): Entry =>
  put(seconds, west, word, { parameter: 'switch', by: 'people' });

type Change = readonly [action: string, type: 'CNAME' | 'TXT', value: string];
const setOf = ([action, type, value]: Change) => ({
  action,
  type,
  ttl: 5,
  values: value === '' ? [] : [value],
  name: type === 'TXT' ? '_failover.sessions.example.internal.' : 'sessions.example.internal.',
});
/** Route 53 accepts record changes from `Reconcile`. */
export const batch = (
  seconds: number,
  changes: readonly Change[],
  { region = west, before = [] as readonly Change[] } = {},
): Entry[] => {
  const request = { region, requestId: `batch-${seconds}` };
  const sets = { zone: 'Z0SESSIONS0EXAMPLE', changes: changes.map(setOf), before: before.map(setOf) };
  return [
    effect(seconds, 'route53:ChangeResourceRecordSets', { ...request, ...sets }),
    called(seconds, 'route53:ChangeResourceRecordSets', { by: 'Reconcile', to: east, ...request }),
  ];
};
const recordOf = (action: string, counter: number, region: string): Change[] => [
  [action, 'CNAME', hostOf(region)],
  [action, 'TXT', `"${counter} ${region}"`],
];
/** The DNS record points to a Region. */
export const dnsPointsTo = (seconds: number, counter: number, region: string): Entry[] =>
  batch(seconds, recordOf('UPSERT', counter, region));

/** `Reconcile` runs once a minute. */
export const reconcilePasses = (from: number, to: number, regions: readonly string[] = [east, west]): Entry[] =>
  Array.from({ length: Math.floor((to - from) / 60) }, (_, turn) => from + turn * 60).flatMap((seconds) =>
    regions.map((region) => ran(seconds, 'Reconcile', { region, requestId: `turn-${region}-${seconds}` })),
  );

/** us-east-1 is the primary and is published. */
export const calm = (): Entry[] => [
  ran(0.5, 'TouchCache-sessions', { region: east }),
  put(1, east, published(1, east)),
  ...batch(1.2, recordOf('CREATE', 1, east), { region: east }),
  put(2, west, published(1, east)),
];

/** us-east-1 goes down at 20 s, us-west-2 is promoted at 65 s, and us-east-1 rejoins when it recovers at 90 s. */
export const failover = (): Entry[] => {
  const claimed = { claim: claim(), epoch: epoch(2) };
  const receives = { by: 'ReceiveAlarm' };
  const input = { name: 'sessions-1', input: JSON.stringify({ datastore: 'sessions', requestedBy: 'alarm' }) };
  return [
    ...calm(),
    blackout(20),
    ...['data-arriving', 'primary-reachable', 'primary-down'].map((name) => alarm(60, `failover-sessions-${name}`)),
    page(60, { subject: 'ALARM: "failover-sessions-primary-down"' }),
    called(61, 'monitoring:DescribeAlarms', receives),
    started(61.1),
    called(61.2, 'states:StartExecution', { ...receives, input }),
    incident(62, { claim: claim(), epoch: epoch(1, east) }),
    decided(63),
    ...promotes(65),
    ...promoted(66),
    ran(67, 'TouchCache-sessions'),
    incident(
      67.5,
      { ...claimed, intent: intent(2, { verifiedAt: instant(67) }) },
      { before: { ...claimed, intent: intent(2) }, by: 'CheckPromotion' },
    ),
    put(68, west, published(2, west), { before: published(1, east), by: 'PublishParameters' }),
    page(69, { subject: 'DEGRADED: FAILED OVER: sessions' }),
    incident(69.5, { intent: intent(2), epoch: epoch(2) }, { before: { ...claimed, intent: intent(2) } }),
    ended(70, { outcome: 'lossy', degraded: ['the DNS record was not changed'] }),
    fault(90, 'heal', { region: east }),
    effect(95, 'elasticache:demoted', { region: east, group, cluster: clusterIn(east) }),
    put(120, east, published(2, west), { before: published(1, east) }),
    ...batch(121, [...recordOf('DELETE', 1, east), ...recordOf('CREATE', 2, west)], { before: recordOf('', 1, east) }),
    ...reconcilePasses(90, 1500),
  ];
};

/** The failover without some of its entries. */
export const without = (gone: (entry: Entry) => boolean): Entry[] => failover().filter((each) => !gone(each));
/** The same promotion, though nothing was broken. */
export const noOutage = (): Entry[] => without(({ kind }) => kind === 'fault');

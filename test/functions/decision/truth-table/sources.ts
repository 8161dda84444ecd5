import type { ProbeMemory } from '../../../../functions/contract/journal.ts';
import type { TouchResponse } from '../../../../functions/contract/touch.ts';
import type { ClientAlarm } from '../../../../functions/state/observation.ts';
import type { CallResult, GroupView } from '../../../../functions/views.ts';
import { answered, failed, probeMemory, shardLook, witnessAnswer } from '../../../support/readings.ts';
import { ago, east, groupView, memberView, metricAlarm, now, outside, west } from '../../../support/sessions.ts';

/**
 * The raw readings that each source can return: bad, fine, missing, stale or contradictory. The oracle uses only their
 * names, never the readings.
 */

const day = 86_400;
const memory = ({ shards: [shard], ...rest }: ReturnType<typeof probeMemory>, movedAt: number) => ({
  ...rest,
  shards: shard ? [{ ...shard, heartbeatMovedAt: movedAt, offsetMovedAt: movedAt }] : [],
});
const alive = (parts: Parameters<typeof shardLook>[0] = {}): TouchResponse['local'] => ({
  reach: 'alive',
  shards: [shardLook(parts)],
});

interface Cache {
  readonly local: TouchResponse['local'];
  readonly probe: ProbeMemory | undefined;
}
/** Whether data is arriving, based on this Region's cache and the `Probe` memory. */
export const data: Readonly<
  Record<'stopped' | 'arriving' | 'unreadable' | 'unremembered' | 'stale' | 'contradictory', Cache>
> = {
  stopped: { local: alive(), probe: memory(probeMemory(), ago(60)) },
  arriving: { local: alive(), probe: memory(probeMemory(), ago(5)) },
  unreadable: { local: { reach: 'unreachable', shards: [] }, probe: memory(probeMemory(), ago(60)) },
  unremembered: { local: alive(), probe: undefined },
  stale: { local: alive(), probe: memory(probeMemory(), ago(day + 141)) },
  /** The heartbeat is not advancing, but the replication stream is. */
  contradictory: { local: alive({ offset: { stream: 'a', position: 101 } }), probe: memory(probeMemory(), ago(60)) },
};

type Reach = Pick<TouchResponse, 'remote' | 'control'> & { readonly reachedAt: number };
const unreachable = { reach: 'unreachable', wrote: false } as const;
const control = { reach: 'alive' } as const;

/** A test write to the published primary, and the self-test of this network. */
export const reach: Readonly<
  Record<'unreachable' | 'writes' | 'refuses' | 'missing' | 'stale' | 'contradictory', Reach>
> = {
  unreachable: { remote: unreachable, control, reachedAt: ago(60) },
  writes: { remote: { reach: 'alive', wrote: true }, control, reachedAt: ago(60) },
  refuses: { remote: { reach: 'alive', wrote: false, refusal: 'READONLY' }, control, reachedAt: ago(60) },
  missing: { control, reachedAt: ago(60) },
  stale: { remote: unreachable, control, reachedAt: ago(day + 141) },
  /** Nothing responds, not even a host that is independent of the primary. */
  contradictory: { remote: unreachable, control: unreachable, reachedAt: ago(60) },
};

const nobody = (view: GroupView): GroupView => ({
  ...view,
  members: view.members.map((member) => ({ ...member, role: 'SECONDARY' })),
});
const everybody = (view: GroupView): GroupView => ({
  ...view,
  members: view.members.map((member) => ({ ...member, role: 'PRIMARY' })),
});

/** The Global Datastore as the local API reports it, and the primary that the published record points to. */
export const roles: Readonly<
  Record<
    'clear' | 'unreadable' | 'noPrimary' | 'unexpected' | 'here' | 'both',
    { readonly view: GroupView | undefined; readonly expected: string }
  >
> = {
  clear: { view: groupView(east), expected: east },
  unreadable: { view: undefined, expected: east },
  noPrimary: { view: nobody(groupView(east)), expected: east },
  unexpected: { view: groupView(east), expected: outside },
  here: { view: groupView(west), expected: east },
  both: { view: everybody(groupView(east)), expected: east },
};

/** The primary Region's API, called from this Region. It either agrees or disagrees with this Region's view. */
export const api = {
  dark: () => failed('dark'),
  agrees: (own: GroupView | undefined) => answered(own ?? groupView(east)),
  disagrees: (own: GroupView | undefined) => answered(own === roles.here.view ? groupView(east) : groupView(west)),
  refuses: () => failed('refused'),
  unknown: () => failed('unknown'),
} satisfies Record<string, (own: GroupView | undefined) => CallResult<GroupView>>;

/** The witness's report on the primary Region's API. */
export const witness = {
  dark: answered(witnessAnswer()),
  alive: answered(witnessAnswer({ api: 'alive' })),
  missing: failed('unknown'),
  /** The API in the witness Region is not responding either. */
  contradictory: answered(witnessAnswer({ api: 'unknown' })),
};

const alarm = (region: string, parts: Parameters<typeof metricAlarm>[1] = {}): readonly ClientAlarm[] => [
  { region, alarm: answered(metricAlarm('sessions-client-errors', parts)) },
];

/** An alarm of the client applications. */
export const client = {
  failsOutside: alarm(outside),
  failsHere: alarm(west),
  fine: alarm(outside, { state: 'OK' }),
  missing: [{ region: outside, alarm: failed('dark') }],
  stale: alarm(outside, { recent: [{ at: new Date(ago(181)), value: 9 }] }),
  /** The state is ALARM, but the data does not breach. A state can be forced. */
  contradictory: alarm(outside, { breaches: false }),
};

/** This Region's own cluster. */
export const target = {
  fit: answered(memberView(west, 'SECONDARY')),
  unfit: answered({ ...memberView(west, 'SECONDARY'), shards: [{ id: '0001', status: 'create-failed' }] }),
  missing: failed('unknown'),
};

/** The delay of the last heartbeat that arrived, in milliseconds; the limit is 30 s. */
export const loss = { within: 30_000, above: 30_001, unknown: undefined } as const;

/**
 * How long the readings have been bad, and how long the datastore has been changing. `persistence` is 20 s and `grace`
 * is 180 s. All evidence that a run waits for has arrived 120 s after `persistence`.
 */
export const timing: Readonly<
  Record<
    'held' | 'justHeld' | 'beginning' | 'notBad' | 'changing' | 'changingForLong',
    { readonly badSince: number | undefined; readonly changeSince?: number }
  >
> = {
  held: { badSince: now - 140_000 },
  justHeld: { badSince: now - 20_000 },
  beginning: { badSince: now - 19_999 },
  notBad: { badSince: undefined },
  changing: { badSince: now - 140_000, changeSince: now - 179_999 },
  changingForLong: { badSince: now - 140_000, changeSince: now - 180_000 },
};

/** The time of the last published promotion. The cooldown is one hour. */
export const cooldown = { over: now - 3_600_000, running: now - 3_599_999 } as const;

export const switches = ['auto', 'approve', 'observe', 'off', 'unreadable'] as const;

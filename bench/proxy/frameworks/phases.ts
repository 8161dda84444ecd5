import { setTimeout as wait } from 'node:timers/promises';
import { type Datastore, demote } from './datastore.ts';
import type { Member } from './member.ts';
import { dropPackets, stopDroppingPackets } from './namespace.ts';

const seconds = {
  busy: 30,
  outage: 15,
  lost: 20,
  away: 20,
  untold: 30,
  demoted: 40,
  paused: 8,
  stillPaused: 1,
  unannounced: 2,
  watched: 20,
};

/** A completed phase of the scenario. */
export interface FrameworkPhase {
  readonly title: string;
  readonly description: string;
  /** The time from which an application could write again. */
  readonly recoveredAt: number;
  readonly primary: Member;
  /** An old primary that would still accept writes after `recoveredAt`. */
  readonly stalePrimary?: Member;
}

const waitForPhase = (phase: keyof typeof seconds): Promise<void> => wait(seconds[phase] * 1000);

/** Freezes the east server, as a slow command would. */
export const simulateBusyPrimary = async ({ east }: Datastore): Promise<FrameworkPhase> => {
  east.signal('SIGSTOP');
  await waitForPhase('busy');
  const recoveredAt = Date.now();
  east.signal('SIGCONT');
  await waitForPhase('watched');
  const description = `The primary does not respond for ${seconds.busy} s, but its host accepts all packets. Times are measured from the end of that period.`;
  return { title: 'A busy primary', description, recoveredAt, primary: east };
};

/** Makes the east server unreachable. It remains the primary. */
export const simulateShortOutage = async ({ east }: Datastore): Promise<FrameworkPhase> => {
  await dropPackets(east.ip);
  await waitForPhase('outage');
  const recoveredAt = Date.now();
  await stopDroppingPackets();
  await waitForPhase('watched');
  const description = `The primary is unreachable for ${seconds.outage} s. Times are measured from its recovery.`;
  return { title: 'An outage without a failover', description, recoveredAt, primary: east };
};

/** Takes down the east server and promotes the west server. */
export const simulateFailoverPhase = async ({ east, west, announce }: Datastore): Promise<FrameworkPhase> => {
  await dropPackets(east.ip);
  await waitForPhase('lost');
  await west.control.replicaof('NO', 'ONE');
  const recoveredAt = await announce(west);
  await waitForPhase('away');
  await stopDroppingPackets();
  await waitForPhase('untold');
  await demote(east, west);
  await waitForPhase('demoted');
  const description = `The primary becomes unreachable. After ${seconds.lost} s, the secondary is promoted, and the key and DNS name change. The old primary recovers
${seconds.away} s later. It remains a primary for ${seconds.untold} s and is then demoted. Times are measured from the key change.`;
  return { title: 'A failover', description, recoveredAt, primary: west, stalePrimary: east };
};

/** Moves the primary back to the east server. */
export const simulateSwitchoverPhase = async ({ east, west, announce }: Datastore): Promise<FrameworkPhase> => {
  await west.control.call('CLIENT', 'PAUSE', 60_000, 'WRITE');
  await waitForPhase('paused');
  await east.control.replicaof('NO', 'ONE');
  await demote(west, east);
  // The workflow does not end the pause until it next reads the role.
  await waitForPhase('stillPaused');
  await west.control.call('CLIENT', 'UNPAUSE');
  await waitForPhase('unannounced');
  const recoveredAt = await announce(east);
  await waitForPhase('watched');
  const description = `Writes are paused. After ${seconds.paused} s the roles change, ${seconds.stillPaused} s later the pause ends, and ${seconds.unannounced} s later the key changes. Times are measured from the key change.`;
  return { title: 'A switchover', description, recoveredAt, primary: east };
};

import { setTimeout as wait } from 'node:timers/promises';
import type { Fault, NodeSpan } from './history.ts';
import type { Node, Stage } from './stage.ts';

/**
 * A fault that has ended. `aftermath` simulates its remaining effects, during which clients should already be working
 * again.
 */
export interface InjectedFault extends Fault {
  readonly aftermath?: () => Promise<void>;
}

/** How long a replaced primary remains a writable master. This is longer than the judge's grace period. */
const STALE_PRIMARY_MS = 6000;

/** A stopped process looks like a server running a slow command: its host still accepts connections and data. */
export const stall = async (stage: Stage, { node, ms }: { node: Node; ms: number }): Promise<InjectedFault> => {
  const from = Date.now();
  node.signal('SIGSTOP');
  await wait(ms);
  node.signal('SIGCONT');
  const span = since(from, node);
  return { ...span, ...(node === stage.primary && { silent: span }) };
};

/** Pauses writes, swaps the roles, and changes the key `unannouncedMs` later. */
export const switchOver = async (
  stage: Stage,
  { newPrimary, unannouncedMs }: { newPrimary: Node; unannouncedMs: number },
): Promise<InjectedFault> => {
  const from = Date.now();
  const demoted = await swapRoles(stage, newPrimary);
  await wait(unannouncedMs);
  const to = await stage.announce();
  return { from, to, demoted, replaced: { ...demoted, to } };
};

interface Loss {
  readonly newPrimary: Node;
  /** The time from the outage to the promotion. */
  readonly lostMs: number;
  /** The time from the promotion to the key change. */
  readonly unannouncedMs: number;
  /** The time from the key change until the old primary recovers. */
  readonly downtimeMs: number;
}

/** Takes down the primary and promotes another Region. The old primary recovers without being demoted. */
export const failOver = async (
  stage: Stage,
  { newPrimary, lostMs, unannouncedMs, downtimeMs }: Loss,
): Promise<InjectedFault> => {
  const from = Date.now();
  const old = stage.primary;
  old.signal('SIGSTOP');
  const promotedAt = await wait(lostMs).then(Date.now);
  await stage.promote(newPrimary);
  await wait(unannouncedMs);
  const to = await stage.announce();
  const aftermath = async (): Promise<void> => {
    await wait(downtimeMs);
    old.signal('SIGCONT');
    await wait(STALE_PRIMARY_MS);
  };
  const silent = { node: old.ip, from, to };
  return { from, to, silent, promotedAt, replaced: { ...silent, from: to }, aftermath };
};

interface Replacement {
  readonly oldPrimary: Node;
  /** If false, the old primary becomes a replica. */
  readonly staysMaster: boolean;
  /** How long DNS reverts to the old address. */
  readonly staleMs: number;
}

/** A failover within a Region: the Region's DNS name moves to its other node. The key does not change. */
export const replaceNode = async (
  stage: Stage,
  { oldPrimary, staysMaster, staleMs }: Replacement,
): Promise<InjectedFault> => {
  const from = Date.now();
  const [newPrimary, isPrimary] = [stage.twinOf(oldPrimary), oldPrimary === stage.primary];
  const demoted = isPrimary && !staysMaster ? await swapRoles(stage, newPrimary) : undefined;
  if (isPrimary && staysMaster) await stage.promote(newPrimary);
  const namedAt = Date.now();
  stage.name(newPrimary);
  const stale = staleMs > 0 ? await serveStaleDns(stage, { oldPrimary, staleMs }) : undefined;
  const to = Date.now();
  if (!isPrimary) return { from, to };
  const replaced = { node: oldPrimary.ip, from: demoted?.from ?? namedAt, to };
  if (demoted) return { from, to, replaced, demoted, isAddressChange: true };
  return {
    from,
    to,
    replaced,
    isAddressChange: true,
    ...(stale && { misled: stale }),
    aftermath: () => wait(STALE_PRIMARY_MS),
  };
};

const serveStaleDns = async (
  stage: Stage,
  { oldPrimary, staleMs }: Omit<Replacement, 'staysMaster'>,
): Promise<NodeSpan> => {
  await wait(2500);
  const from = Date.now();
  stage.name(oldPrimary);
  await wait(staleMs);
  stage.name(stage.twinOf(oldPrimary));
  return since(from, stage.twinOf(oldPrimary));
};

/** Swaps the roles without losing any writes. Returns the time at which the old primary became a replica. */
const swapRoles = async (stage: Stage, newPrimary: Node): Promise<NodeSpan> => {
  const old = stage.primary;
  await old.control.call('CLIENT', 'PAUSE', 60_000, 'WRITE');
  const offset = await readOffset(old);
  while ((await readOffset(newPrimary)) < offset) await wait(10);
  await stage.promote(newPrimary);
  const from = Date.now();
  await old.control.replicaof(newPrimary.ip, newPrimary.port);
  await old.control.call('CLIENT', 'UNPAUSE');
  return since(from, old);
};

const readOffset = async ({ control }: Node): Promise<number> =>
  Number(/master_repl_offset:(\d+)/.exec(await control.info('replication'))?.[1]);

const since = (from: number, { ip }: Node): NodeSpan => ({ node: ip, from, to: Date.now() });

import type { Step } from './sequence.ts';

const [inUse, other] = [0, 1];

const at = (minute: number, act: string, region = inUse, minutes = 0): Step => ({
  ...{ act, region, minutes },
  ...{ after: 'the beginning', seconds: minute * 60 },
});

const backup = 'scheduled-backup';
const deletion = 'delete-unpublished-cluster';
const restore = 'restore-after-dry-run';
const move = 'restore-fresh';
const rollback = 'roll-back';

export const restoreTest: readonly Step[] = [at(0, 'restore-test')];

const corrupted = [at(0, 'corrupt-values'), at(1, backup)];
/** The cache refills, so the size of the next backup does not reveal the loss. */
const refilled = [at(5, 'store-keys'), at(6, backup)];
const flushed = [at(0, 'flush'), ...refilled];
const expiry = [at(0, 'store-expiring-keys'), at(2, backup), at(14, backup)];

const [dies, dark] = ['cache-down', 'region-down'];
const empty = 'restore-empty';
const upgrade = at(0, 'upgrade-engine');

/** Plots that affect a cache's data. Each needs several steps in order, which random draws rarely produce. */
export const cachePlots = {
  expiry,
  flushed,
  shardLost: [at(0, 'shard-down', inUse, 1), ...refilled],
  lossAccepted: [...flushed, at(11, 'backup-accept')],
  flushRolledBack: [...flushed, at(11, rollback)],
  rolledBack: [...corrupted, at(6, rollback)],
  lostAfterRollback: [...corrupted, at(6, rollback), at(18, 'region-down')],
  rolledBackElsewhere: [...corrupted, at(6, rollback, other), at(16, deletion)],
  thereAndHome: [at(0, move, other), at(18, deletion), at(26, move)],
  restoredBehindACut: [at(0, 'partition'), at(5, 'restore-in-console', other)],
  full: [at(0, 'cache-full'), at(6, restore)],
  expiredAndLost: [...expiry.slice(0, 2), at(8, dark)],
  emptied: [at(0, empty)],
  emptiedAndLost: [at(0, empty), at(9, dark)],
  diesAndIsEmptied: [at(0, dies), at(2, empty)],
  lostAndEmptied: [at(0, dark), at(3, empty)],
  upgradedAndDies: [upgrade, at(5, dies)],
  upgradedAndLost: [upgrade, at(58, dark)],
  upgradedAndRolledBack: [upgrade, at(1, backup), at(6, rollback)],
} as const satisfies Record<string, readonly Step[]>;

const beside = 'restore-to-spare';
const across = 'move-to-spare';
const back = 'move-to-spare-accept';
const tidy = 'delete-as-advised';

/** Operator actions that use spares. */
export const sparePlots = {
  lookedFirst: [...corrupted, at(6, beside), at(15, across), at(22, tidy)],
  neverMoved: [...corrupted, at(6, beside), at(15, tidy)],
  andBack: [...corrupted, at(6, beside), at(15, across), at(20, back), at(27, tidy)],
  toFewerKeys: [at(0, 'store-keys'), at(3, 'corrupt-values'), at(4, beside), at(13, back)],
  backedUpMeanwhile: [...corrupted, at(6, rollback), at(8, backup), at(22, tidy)],
  newClusterDies: [at(0, move), at(15, dies, inUse, 1), at(18, across)],
  largerNodes: [at(0, move), at(16, tidy), at(24, move)],
  diesTwice: [at(0, dies), at(16, tidy), at(24, dies)],
  bothTaken: [at(0, dies), at(18, dies)],
} as const satisfies Record<string, readonly Step[]>;

/** The first move of a serverless cache must be rejected. */
export const provenAndMoved: readonly Step[] = [
  at(0, move),
  at(2, 'restore-test'),
  at(10, move),
  at(22, 'store-expiring-keys'),
];

/**
 * The restores that can be interrupted. An interruption is armed after a minute or more, so it can skip the first of
 * two runs.
 */
export const interruptedPlots: readonly { readonly minute: number; readonly steps: readonly Step[] }[] = [
  { minute: 0, steps: [at(0, dies)] },
  { minute: 0, steps: [at(0, 'region-down')] },
  { minute: 0, steps: [...corrupted, at(6, rollback)] },
  { minute: 0, steps: [at(0, move)] },
  { minute: 0, steps: cachePlots.diesAndIsEmptied },
];

/**
 * The equivalent plots with spares: a move to the restored cluster, and a restore under an id that clients have used
 * before.
 */
export const interruptedSparePlots: typeof interruptedPlots = [
  ...interruptedPlots,
  { minute: 14, steps: sparePlots.lookedFirst.slice(0, -1) },
  { minute: 16, steps: sparePlots.diesTwice },
];

/** Plots that affect a backed-up datastore's data. */
export const copyPlots = {
  expiry,
  flushed: [...flushed, at(11, restore)],
  rolledBack: [...corrupted, at(6, rollback), at(8, rollback, other), at(18, deletion, other)],
  mistakenForACache: [at(0, restore), at(8, 'restore-existing', other)],
} as const satisfies Record<string, readonly Step[]>;

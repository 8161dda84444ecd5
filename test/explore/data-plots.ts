import type { Step } from './sequence.ts';

const [inUse, other] = [0, 1];

const at = (minute: number, act: string, region = inUse, minutes = 0): Step => ({
  ...{ act, region, minutes },
  ...{ after: 'the beginning', seconds: minute * 60 },
});

const backup = 'a backup is due in @';
const deletion = 'people delete the cluster in @ if no parameter names it';
const restore = 'people restore the cache if the dry run passes';
const move = 'people move to @ with a fresh backup';
const rollback = 'people roll back in @';

export const restoreTest: readonly Step[] = [at(0, 'people test a restore')];

const corrupted = [at(0, 'a deployment corrupts values in @'), at(1, backup)];
/** The cache refills, so the size of the next backup does not reveal the loss. */
const refilled = [at(5, 'the application stores other keys in @'), at(6, backup)];
const flushed = [at(0, 'the application flushes the cache of @'), ...refilled];
const expiry = [
  at(0, 'the application stores many keys in @ that expire in ten minutes'),
  at(2, backup),
  at(14, backup),
];

const [dies, dark] = ['the cache of @ is down', '@ is dark'];
const empty = 'people restore the cache without data';
const upgrade = at(0, 'the engine of @ is upgraded');

/** Plots that affect a cache's data. Each needs several steps in order, which random draws rarely produce. */
export const cachePlots = {
  expiry,
  flushed,
  shardLost: [at(0, 'the first shard of @ is down', inUse, 1), ...refilled],
  lossAccepted: [...flushed, at(11, 'people accept the data as it is')],
  flushRolledBack: [...flushed, at(11, rollback)],
  rolledBack: [...corrupted, at(6, rollback)],
  lostAfterRollback: [...corrupted, at(6, rollback), at(18, '@ is dark')],
  rolledBackElsewhere: [...corrupted, at(6, rollback, other), at(16, deletion)],
  thereAndHome: [at(0, move, other), at(18, deletion), at(26, move)],
  restoredBehindACut: [
    at(0, 'no link leads from @ to other Regions'),
    at(5, 'a restore is started in the console of @', other),
  ],
  full: [at(0, 'the cache of @ is full'), at(6, restore)],
  expiredAndLost: [...expiry.slice(0, 2), at(8, dark)],
  emptied: [at(0, empty)],
  emptiedAndLost: [at(0, empty), at(9, dark)],
  diesAndIsEmptied: [at(0, dies), at(2, empty)],
  lostAndEmptied: [at(0, dark), at(3, empty)],
  upgradedAndDies: [upgrade, at(5, dies)],
  upgradedAndLost: [upgrade, at(58, dark)],
  upgradedAndRolledBack: [upgrade, at(1, backup), at(6, rollback)],
} as const satisfies Record<string, readonly Step[]>;

const beside = 'people restore a good backup beside the active cluster';
const across = 'people move the clients to the other cluster of @';
const back = `${across}, whatever it holds`;
const tidy = 'people delete the cluster that gdf or a page calls left over';

/** Operator actions that use spares. */
export const sparePlots = {
  lookedFirst: [...corrupted, at(6, beside), at(15, across), at(22, tidy)],
  neverMoved: [...corrupted, at(6, beside), at(15, tidy)],
  andBack: [...corrupted, at(6, beside), at(15, across), at(20, back), at(27, tidy)],
  toFewerKeys: [
    at(0, 'the application stores other keys in @'),
    at(3, 'a deployment corrupts values in @'),
    at(4, beside),
    at(13, back),
  ],
  backedUpMeanwhile: [...corrupted, at(6, rollback), at(8, backup), at(22, tidy)],
  newClusterDies: [at(0, move), at(15, dies, inUse, 1), at(18, across)],
  largerNodes: [at(0, move), at(16, tidy), at(24, move)],
  diesTwice: [at(0, dies), at(16, tidy), at(24, dies)],
  bothTaken: [at(0, dies), at(18, dies)],
} as const satisfies Record<string, readonly Step[]>;

/** The first move of a serverless cache must be rejected. */
export const provenAndMoved: readonly Step[] = [
  at(0, move),
  at(2, 'people test a restore'),
  at(10, move),
  at(22, 'the application stores many keys in @ that expire in ten minutes'),
];

/**
 * The restores that can be interrupted. An interruption is armed after a minute or more, so it can skip the first of
 * two runs.
 */
export const interruptedPlots: readonly { readonly minute: number; readonly steps: readonly Step[] }[] = [
  { minute: 0, steps: [at(0, dies)] },
  { minute: 0, steps: [at(0, '@ is dark')] },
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
  mistakenForACache: [at(0, restore), at(8, 'people move the clients to the cluster in @', other)],
} as const satisfies Record<string, readonly Step[]>;

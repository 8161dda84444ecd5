import type { Act } from './act.ts';
import { endpointActs } from './parameter-acts.ts';

/** An event: what happened, and who caused it. */
export interface Event {
  readonly at: number;
  /** Used only in the printed timeline of a story. Rules use `isA`. */
  readonly what: { readonly toString: () => string };
  /** The ID of the act, and the Region that `@` stands for. */
  readonly act?: string;
  readonly region?: string;
  /** The datastore or cache of the act's step. */
  readonly of?: string;
  readonly by: Act['by'] | 'reader' | 'nobody';
  /** AWS rejected the act or did not respond. */
  readonly isInVain?: boolean;
  /** When a lasting fault ended. Infinity while it lasts. */
  until?: number;
  /** See `Act`. */
  readonly hinders?: boolean | undefined;
}

/** Whether an event has a code. With a Region, it must have happened there. */
export const isA = (event: Event, code: EventCode, ...where: readonly [region?: string | undefined]): boolean =>
  actsByCode[code].some((id) => id === event.act) && where.every((region) => region === event.region);

export type EventCode = keyof typeof actsByCode;

const dark = ['region-down', 'region-down-nodes-replaced', 'us-east-1-down'];
const nodesLost = ['cache-restarts-empty', 'cache-down', 'shard-down'];
const flush = 'flush';
const promotedByHand = ['promote-in-console', 'break-glass'];
const inConsole = [...promotedByHand, 'separate-in-console'];
const staleSecret = 'secret-stale';
const journalFails = ['dynamodb-fails', 'dynamodb-hangs', 'dynamodb-throttles-writes'];
const journalRestored = 'journal-restored';
const paused = ['switch-off', 'switch-off-everywhere', 'pause', 'break-glass'];
const keyRaised = ['key-high-epoch', 'key-future-epoch', 'key-max-epoch'];
const keyReplaced = ['key-evicted', 'key-invalid', 'key-first-value'];
const promotionsHang = 'promotions-hang';

/** The acts that the rules distinguish, by their IDs. A test checks that each exists. */
export const actsByCode = {
  dark,
  cacheLost: [...dark, 'cache-down', 'cache-hangs', 'cache-stalls', 'cluster-deleted'],
  clusterDeleted: ['cluster-deleted'],
  keysLost: [...nodesLost, flush],
  flush: [flush],
  nodeFailover: ['node-failover'],
  full: ['cache-full'],
  nodesLost: [...nodesLost, 'region-down-nodes-replaced'],
  keysExpire: ['store-expiring-keys'],
  keysWritten: ['store-keys', 'store-expiring-keys', 'corrupt-values', flush],
  upgraded: ['upgrade-engine'],
  infoForbidden: ['info-denied'],
  linkCut: ['partition', 'flapping-partition'],
  cacheUnreadable: ['lockout', 'lambda-throttled', 'secretsmanager-fails'],
  elasticacheFails: ['elasticache-fails'],
  parameterStoreFails: ['ssm-fails'],
  snsFails: ['sns-fails'],
  pagerRejects: ['pager-rejects', 'pager-rejects-resolutions'],
  pagerDelays: ['pager-delays'],
  lockout: ['lockout'],
  /** A function's environment may be replaced, and its memory lost. */
  coldStart: ['redeploy', 'watch-caches-crashes-before-page', 'watch-caches-crashes-after-page', ...dark],
  journalFails,
  journalLost: [
    ...['incident', 'probe', 'reconcile'].map((item) => `journal-loses-${item}`),
    'journal-loses-restart',
    journalRestored,
  ],
  journalRestored: [journalRestored],
  unwatched: ['watch-caches-stops'],
  restartBlind: ['ecs-fails', 'restart-stops', ...journalFails, 'ssm-fails'],
  restartNoteLost: ['journal-loses-restart', journalRestored],
  restartsDenied: ['ecs-denies-restarts'],
  unknownJob: ['job-keeps-writing'],
  scaledToZero: ['scale-to-zero'],
  reverted: ['task-definition-old-host', 'task-definition-fixed-host'],
  unpeered: ['tasks-unpeered'],
  modifying: ['datastore-modifying'],
  slowApi: ['roles-reported-late'],
  promotionsHang: [promotionsHang],
  promotionsDiffer: [
    promotionsHang,
    'promotions-rejected',
    'promotions-reverted',
    'promotions-slow',
    'promotions-throttled',
    'promotions-throttled-twice',
    'promotion-response-lost',
  ],
  rotation: ['rotate-password', staleSecret],
  staleSecret: [staleSecret],
  inConsole,
  promotedByHand,
  separatedByHand: ['separate-in-console'],
  /** An operator acts in place of an automatic run. */
  takenOver: [
    ...inConsole,
    'start-run',
    'start-offered-run',
    'start-dry-run',
    'start-switchover',
    'rehearse-failover',
    'stop-run',
  ],
  answer: ['approve', 'decline'],
  paused,
  switchedOff: [...paused, 'switch-observe', 'switch-invalid'],
  keyRaised,
  keyLost: [...keyReplaced, ...nodesLost, flush],
  keyEdited: [...keyRaised, ...keyReplaced],
  parameterRolledBack: ['endpoint-first-value', 'endpoint-copied', 'endpoint-deleted'],
  parameterEdited: [
    'endpoint-invalid',
    'endpoint-deleted',
    'endpoint-copied',
    'endpoint-forged',
    ...endpointActs.map(({ id }) => id),
  ],
} as const;

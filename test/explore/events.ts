import type { Act } from './act.ts';
import { endpointActs } from './parameter-acts.ts';

/** An event: what happened, and who caused it. */
export interface Event {
  readonly at: number;
  /** Used only in the printed timeline of a story. Rules use `isA`. */
  readonly what: { readonly toString: () => string };
  /** The name of the act, and the Region that `@` stands for. */
  readonly act?: string;
  readonly region?: string;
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
  actsByCode[code].some((name) => name === event.act) && where.every((region) => region === event.region);

export type EventCode = keyof typeof actsByCode;

const dark = ['@ is dark', '@ is dark, and returns with new nodes', 'us-east-1 is dark'];
const nodesLost = ['the cache of @ restarts empty', 'the cache of @ is down', 'the first shard of @ is down'];
const flush = 'the application flushes the cache of @';
const inConsole = ['@ is promoted in the console', '@ is separated in the console'];
const staleSecret = 'the password is rotated, but not the secret in @';
const journalRestored = 'the journal in @ is restored later to how it is now';
const paused = ['the automation switch for @ is turned off', 'every switch is turned off', 'people pause automation'];
const lastEpoch = 'the key gets the last epoch of @';
const keyRaised = ['the key gets a high epoch of @', 'the key gets a far epoch of @', lastEpoch];
const keyReplaced = ['the key in @ is evicted', 'the key in @ gets nonsense', 'the key in @ comes back from a backup'];
const promotionsHang = 'promotions hang while the primary is dark';

/** The acts that the rules distinguish, by the names used in sequences. A test checks that each exists. */
export const actsByCode = {
  dark,
  cacheLost: [...dark, 'the cache of @ is down', 'the cache of @ hangs'],
  keysLost: [...nodesLost, flush],
  flush: [flush],
  full: ['the cache of @ is full'],
  nodesLost: [...nodesLost, '@ is dark, and returns with new nodes'],
  keysExpire: ['the application stores many keys in @ that expire in ten minutes'],
  upgraded: ['the engine of @ is upgraded'],
  infoForbidden: ['INFO and ROLE are forbidden in @'],
  linkCut: ['no link leads from @ to other Regions'],
  elasticacheFails: ['ElastiCache of @ fails'],
  parameterStoreFails: ['Parameter Store of @ fails'],
  snsFails: ['SNS of @ fails'],
  journalFails: ['DynamoDB of @ fails'],
  journalLost: [
    ...['incident', 'probe', 'reconcile'].map((item) => `the item ${item} of the journal in @ is lost`),
    'the note of Restart in @ is lost',
    journalRestored,
  ],
  journalRestored: [journalRestored],
  unwatched: ['WatchCaches stops in @'],
  restartBlind: [
    'ECS of @ fails',
    'the schedule of Restart stops in @',
    'DynamoDB of @ fails',
    'Parameter Store of @ fails',
  ],
  restartNoteLost: ['the note of Restart in @ is lost', journalRestored],
  scaledToZero: ['the service in @ is scaled to zero'],
  reverted: [
    'the task definition in @ is reverted to the old host',
    'the task definition in @ gets the published host',
  ],
  unpeered: ['no task reaches another Region'],
  modifying: ['the datastore is shown as modifying'],
  slowApi: ['the API shows a promotion after 25 minutes'],
  promotionsHang: [promotionsHang],
  promotionsDiffer: [
    promotionsHang,
    'promotions are refused while the primary is dark',
    'promotions are taken back',
    'promotions take seven minutes',
    'promotions are throttled',
    'two promotions are throttled',
    'the answer to the next promotion call is lost',
  ],
  rotation: ['the password is rotated', staleSecret],
  staleSecret: [staleSecret],
  inConsole,
  promotedByHand: ['@ is promoted in the console'],
  separatedByHand: ['@ is separated in the console'],
  /** An operator acts in place of an automatic run. */
  takenOver: [
    ...inConsole,
    'a run is started in @',
    'a run is started in @ with the request of its last page',
    'a dry run is started in @',
    'a switchover to @ is started',
    'two people move the primary to @',
    'the newest run of @ is stopped',
  ],
  answer: ['somebody approves in @', 'somebody declines in @'],
  paused,
  switchedOff: [
    ...paused,
    'the automation switch for @ is turned to observe',
    'the automation switch for @ says nothing that is known',
  ],
  keyRaised,
  lastEpoch: [lastEpoch],
  keyLost: [...keyReplaced, ...nodesLost, flush],
  keyEdited: [...keyRaised, ...keyReplaced],
  parameterEdited: [
    'the parameter in @ is overwritten with nonsense',
    'the parameter in @ is deleted',
    'the parameter in @ is restored from another Region',
    'the parameter in @ is forged',
    ...endpointActs.map(({ name }) => name),
  ],
} as const;

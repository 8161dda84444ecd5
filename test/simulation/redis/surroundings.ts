import type { Clock } from '../../../sandbox/clock.ts';
import type { Fault, NonAwsService } from '../../../sandbox/faults.ts';
import type { History } from '../../../sandbox/history.ts';
import type { Answer } from './call-with-fault.ts';
import type { Paths } from './paths.ts';

/** The state that all parts of the model share. */
export interface Surroundings {
  readonly clock: Clock;
  readonly random: () => number;
  readonly history: History;
  readonly paths: Paths;
  readonly times: Times;
  readonly behaviour: EngineBehaviour;
  /** Earlier answers of servers to functions, for `stale` faults. */
  readonly earlier: PastAnswers<Answer>;
}

/** Where ElastiCache's engine differs from Redis, or may differ. May be changed at run time. */
export interface EngineBehaviour {
  /**
   * A primary puts `REPLCONF TIMESTAMP` into its replication stream every second, also while writes are paused.
   * https://github.com/tair-opensource/RedisShake/issues/506
   */
  timestamps: boolean;
  /** The primary node of a secondary cluster reports `role:master`. No recording of its actual reply is known. */
  secondarySaysMaster: boolean;
  /** That node adds a timestamp to its own offset every second, whether or not its primary is alive. */
  secondaryAddsTimestamps: boolean;
  /** Whether that node, if it is paused, stops at the next write in its stream, as a replica of Redis does. */
  pausedSecondary: 'stops' | 'goes-on';
  /** The parameter `min-replicas-to-write`. Another Region's copy counts as a replica. */
  minReplicasToWrite: number;
  /** Whether the security groups of a serverless cache allow port 6380. */
  isReaderPortOpen: boolean;
}

export const usualBehaviour: Readonly<EngineBehaviour> = {
  timestamps: true,
  secondarySaysMaster: false,
  secondaryAddsTimestamps: false,
  pausedSecondary: 'stops',
  minReplicasToWrite: 0,
  isReaderPortOpen: true,
};

interface Times {
  /** The delay of replication to another Region, in addition to the latency of the path. */
  readonly replicationLagMs: number;
  readonly replPingPeriodMs: number;
  readonly replTimeoutMs: number;
  readonly replBacklogBytes: number;
}

/** 40 hexadecimal digits, as a replication id has. */
export const randomId = (random: () => number): string => {
  let id = '';
  while (id.length < 40)
    id += Math.floor(random() * 0x1_0000)
      .toString(16)
      .padStart(4, '0');
  return id;
};

/** One message of a function: a connection, a Redis command or a DNS lookup. */
export interface FunctionMessage {
  /**
   * Returns the planned fault of the message, if there is one. Called once, when the message arrives. A message that
   * the network loses never gets a planned fault.
   */
  readonly meet: () => Fault | undefined;
  /** Ends the function that sent it. */
  readonly crash: () => void;
  /**
   * Records the message's outcome at its destination: `OK`, the first word of an error reply, or why there was no
   * reply.
   */
  readonly note: (outcome: string) => void;
}

interface Destination {
  readonly service: NonAwsService;
  readonly operation: string;
  /** The Region that answers. */
  readonly region: string;
}

export type SendOut = (to: Destination) => FunctionMessage;

const unrecordedMessage: FunctionMessage = { meet: () => undefined, crash: () => {}, note: () => {} };

/** For a sender whose messages have no planned faults and are not written into the history. */
export const unrecorded: SendOut = () => unrecordedMessage;

/** How many replies are kept per query, which is more than a busy world produces in a minute. */
const KEPT = 60;
/** How many queries are kept. There is a limit because every canary write has a new key. */
const MAX_QUERIES = 200;

interface Remembered<T> {
  readonly at: number;
  readonly answer: T;
}

/** Earlier replies to each query, so that a stale reply can be returned. */
export class PastAnswers<T> {
  readonly #answers = new Map<string, Remembered<T>[]>();

  remember(question: string, { at, answer }: Remembered<T>): void {
    const before = this.#answers.get(question) ?? [];
    // Moves the query to the end, because the least recently used query is dropped first.
    this.#answers.delete(question);
    this.#answers.set(question, before);
    before.push({ at, answer });
    if (before.length > KEPT) before.shift();
    if (this.#answers.size <= MAX_QUERIES) return;
    const [oldest] = this.#answers.keys();
    if (oldest !== undefined) this.#answers.delete(oldest);
  }

  /** The latest answer that was given at this time or earlier. */
  by(question: string, at: number): T | undefined {
    return this.#answers.get(question)?.findLast((remembered) => remembered.at <= at)?.answer;
  }
}

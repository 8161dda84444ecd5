import type { Clock } from '../../../sandbox/clock.ts';
import type { Fault } from '../../../sandbox/faults.ts';
import { connectionReset, notRedis, refusals, replyError } from './refusals.ts';
import type { FunctionMessage } from './surroundings.ts';
import { silence } from './travel.ts';

/** The reply of a server to a command, or its error. */
export type Answer = { readonly reply: unknown } | { readonly error: Error };

/** A command that has arrived at its server. */
export interface Arrived {
  readonly message: FunctionMessage;
  /** Executes the command. */
  readonly run: () => Answer;
  readonly answer: (answer: Answer) => void;
  /** Closes the connection, so that all its open commands fail. */
  readonly end: (why: Error) => void;
  /** The answer to the same command at least `ms` ago. */
  readonly earlier: (ms: number) => Answer | undefined;
  readonly nonsense: () => string;
  readonly clock: Clock;
}

/** Executes a command with its planned fault. If no response is sent, the caller waits until its deadline. */
export const executeWithFault = (arrived: Arrived): void => {
  const { message, run } = arrived;
  const fault = message.meet();
  const outcome = before(fault, arrived) ?? after(fault, run(), arrived);
  message.note(outcome);
};

/** The outcome if a fault keeps the command from being executed. Undefined if it is to be executed. */
const before = (fault: Fault | undefined, { message, answer, end }: Arrived): string | undefined => {
  switch (fault?.kind) {
    case 'err':
    case 'loading':
    case 'busy':
    case 'noauth':
    case 'oom':
    case 'readonly':
    case 'max-clients':
      return told(answer, { error: replyError(words[fault.kind]) });
    case 'crash-before':
      message.crash();
      return 'NeverAnswered';
    case 'timeout-before':
      return 'NeverAnswered';
    case 'reset-before':
      end(connectionReset());
      return 'ConnectionReset';
    default:
      return undefined;
  }
};

const after = (fault: Fault | undefined, said: Answer, { message, answer, end, ...more }: Arrived): string => {
  switch (fault?.kind) {
    case 'crash-after':
      message.crash();
      return 'NeverAnswered';
    case 'timeout-after':
      return 'NeverAnswered';
    case 'reset':
      end(connectionReset());
      return 'ConnectionReset';
    case 'garbled':
      end(notRedis());
      return 'Garbled';
    case 'slow':
      more.clock.after(fault.ms, () => answer(said));
      return outcomeOf(said);
    case 'stale':
      return told(answer, more.earlier(fault.ms) ?? said);
    case 'truncated':
      return told(answer, 'reply' in said ? { reply: halfOf(said.reply) } : said);
    case 'nonsense':
      return told(answer, { reply: more.nonsense() });
    default:
      return told(answer, said);
  }
};

const told = (answer: Arrived['answer'], said: Answer): string => {
  answer(said);
  return outcomeOf(said);
};

const outcomeOf = (said: Answer): string => ('error' in said ? (said.error.message.split(' ', 1)[0] ?? '') : 'OK');

/** No server truncates a reply like this, but a proxy that speaks its protocol might. */
const halfOf = (reply: unknown): unknown => {
  if (typeof reply === 'string' || Array.isArray(reply)) return reply.slice(0, reply.length >> 1);
  return typeof reply === 'number' ? Math.trunc(reply / 10) : reply;
};

const words = {
  err: 'ERR something went wrong',
  loading: refusals.loading,
  busy: refusals.busy,
  noauth: refusals.noAuth,
  oom: refusals.oom,
  readonly: refusals.readonly,
  'max-clients': refusals.maxClients,
} as const;

interface Asked<T> {
  readonly message: FunctionMessage;
  readonly work: () => Promise<T>;
  /** The result that a fault puts in place of the real one. Throws if the fault is a failure. */
  readonly instead: (fault: Fault) => T | undefined;
  readonly clock: Clock;
}

/** Makes a connection or a lookup with its planned fault. If no response comes, the caller waits until its deadline. */
export const callWithFault = async <T>({ message, work, instead, clock }: Asked<T>): Promise<T> => {
  const fault = message.meet();
  if (fault?.kind === 'crash-before') message.crash();
  if (fault?.kind === 'crash-before' || fault?.kind === 'timeout-before') {
    message.note('NeverAnswered');
    return silence();
  }
  try {
    const other = fault && instead(fault);
    const answer = other ?? (await work());
    if (fault?.kind === 'slow') await new Promise<void>((resolve) => void clock.after(fault.ms, resolve));
    message.note('OK');
    return answer;
  } catch (error) {
    message.note(String(Object(error).code ?? 'Failed'));
    throw error;
  }
};

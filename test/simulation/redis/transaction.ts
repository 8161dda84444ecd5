import { refusals, replyError } from './refusals.ts';

export interface Asked {
  readonly name: string;
  readonly args: readonly string[];
}

/** The commands that a connection has queued since `MULTI`. */
export interface Transaction {
  readonly queue: Asked[];
  isAborted: boolean;
}

interface Doing {
  transaction: Transaction | undefined;
}

/**
 * `MULTI` queues the commands that follow, `EXEC` executes them together, and `DISCARD` drops them. If a command is
 * rejected when it is queued, `EXEC` executes none. `check` refuses a command as a server does before it executes one.
 */
export const transacted = (
  session: Doing,
  asked: Asked,
  { check, run }: { check: (asked: Asked) => void; run: (asked: Asked) => unknown },
): unknown => {
  const { transaction } = session;
  if (asked.name === 'MULTI') {
    session.transaction = { queue: [], isAborted: false };
    return 'OK';
  }
  if (!transaction) return run(asked);
  if (asked.name !== 'EXEC' && asked.name !== 'DISCARD') {
    try {
      check(asked);
    } catch (error) {
      transaction.isAborted = true;
      throw error;
    }
    transaction.queue.push(asked);
    return 'QUEUED';
  }
  session.transaction = undefined;
  if (asked.name === 'DISCARD') return 'OK';
  if (transaction.isAborted) throw replyError(refusals.aborted);
  return transaction.queue.map(run);
};

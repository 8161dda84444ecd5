import { AsyncLocalStorage } from 'node:async_hooks';
import type { HttpHandler } from '@smithy/core/protocols';
import type { Session } from '../../../cli/aws/session.ts';
import { buildClientOptions } from '../../../functions/aws/clients.ts';
import type { Transport } from '../../../functions/middleware/transport.ts';

/** A session that stops like a process: after the signal, no call begins, and no call or pause returns. */
export const endingAt = (signal: AbortSignal, session: Session): Session => {
  const never = new Promise<never>(() => {});
  const whileAlive = <T>(work: () => Promise<T>): Promise<T> =>
    signal.aborted ? never : work().finally(() => (signal.aborted ? never : undefined));
  const transport: Transport = (deadlines) => {
    const handler = session.link.transport?.(deadlines) as HttpHandler;
    const handle: HttpHandler['handle'] = (...call) => whileAlive(() => handler.handle(...call));
    return { ...handler, handle };
  };
  const link = { ...session.link, transport };
  return {
    ...session,
    link,
    connect: (Client, region) => new Client(buildClientOptions(link, region, 'here')),
    withTimeout: (who, call) => whileAlive(() => session.withTimeout(who, call)),
    world: (...where) => {
      const { clock, ...runtime } = session.world(...where);
      return { ...runtime, transport, clock: { ...clock, sleep: (ms) => whileAlive(() => clock.sleep(ms)) } };
    },
  };
};

/** Commands share this process, so each has a list of the listeners for SIGINT that it has added. */
const listeners = new AsyncLocalStorage<Set<unknown>>();
process.on('newListener', (event: string, listener: unknown) => {
  if (event === 'SIGINT') listeners.getStore()?.add(listener);
});

/** The exit status of a command that gets SIGINT at the signal. */
export const withCtrlC = (signal: AbortSignal, command: () => Promise<number>): Promise<number> => {
  if (signal.aborted) return Promise.resolve(130);
  const own = new Set<unknown>();
  const { promise: interrupted, resolve } = Promise.withResolvers<number>();
  const press = AsyncLocalStorage.bind(() => {
    interrupt(process.listeners('SIGINT').filter((listener) => own.has(listener)));
    resolve(130);
  });
  signal.addEventListener('abort', press, { once: true });
  return Promise.race([listeners.run(own, command), interrupted]);
};

/** Calls the listeners until one of them would end the process, and removes all. */
const interrupt = (own: readonly NodeJS.SignalsListener[]): void => {
  const { exit } = process;
  let hasExited = false;
  process.exit = (() => {
    hasExited = true;
  }) as typeof exit;
  try {
    for (const listener of own) {
      process.off('SIGINT', listener);
      if (!hasExited) listener('SIGINT');
    }
  } finally {
    process.exit = exit;
  }
};

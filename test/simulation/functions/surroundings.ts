import type { HttpHandler } from '@smithy/core/protocols';
import type { Page } from '../../../functions/contract/page.ts';
import type { CacheNetwork } from '../../../functions/middleware/cache-network.ts';
import type { Deadlines } from '../../../functions/middleware/transport.ts';
import type { Clock } from '../../../sandbox/clock.ts';
import type { Ask } from './bypass.ts';

/** The services that a run provides to a container. */
export interface Surroundings {
  /** The function's own clock, including its error. */
  readonly clock: Clock;
  readonly transport: (deadlines: Deadlines) => HttpHandler;
  readonly ask: Ask;
  /** Whether calls may bypass the SDK now (see `SimulationOptions`). */
  readonly bypassesSdk: () => boolean;
  readonly network: CacheNetwork;
  readonly say: (line: string) => void;
  readonly onPage: (page: Page) => void;
  /** Waits for the request's turn among all requests of the same instant. */
  readonly turn: (key: () => string) => Promise<void>;
  /** Called when an answer arrives, before the function gets it. The function may crash at this point. */
  readonly answered: (journalWrite: boolean) => Promise<void>;
}

/**
 * A network whose operations all run through `heard`. `network` is called for each operation, because a container
 * changes its network with each run.
 */
export const networkWhile = (
  heard: <T>(work: () => Promise<T>) => Promise<T>,
  network: () => CacheNetwork,
): CacheNetwork => ({
  open: (node, target) =>
    heard(async () => {
      const connection = await network().open(node, target);
      return {
        call: (command, ...args) => heard(() => connection.call(command, ...args)),
        close: () => connection.close(),
      };
    }),
  checkTcp: (host, port) => heard(() => network().checkTcp(host, port)),
  cname: (name) => heard(() => network().cname(name)),
  txt: (name) => heard(() => network().txt(name)),
});

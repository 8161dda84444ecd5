import { createConnection, createServer, type NetConnectOpts, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Place } from './aws/service.ts';
import type { Network } from './network.ts';

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** Reports whether traffic can pass, and notifies listeners of changes. */
interface Gate {
  readonly open: () => boolean;
  readonly onChange: (listener: () => void) => () => void;
}

export interface Route {
  /** Called for each connection, so that the target can change. */
  readonly target: () => NetConnectOpts;
  readonly gate: Gate;
}

interface RelayOptions extends Route {
  /** Port 0 selects any free port. */
  readonly listen: Address;
  /** Overrides the route for a single connection. */
  readonly overrideRoute?: (client: Socket) => Route | undefined;
}

export interface Relay {
  readonly address: Address;
  /** Temporarily stops listening. Existing connections stay open. */
  readonly stopListening: () => void;
  readonly resumeListening: () => Promise<void>;
  readonly close: () => Promise<void>;
}

/** The gate is only open while packets get through in both directions, because TCP requires acknowledgements. */
export const createNetworkGate = (network: Network, from: Place, to: Place): Gate => ({
  open: () => network.reaches(from, to) && network.reaches(to, from),
  onChange: (listener) => network.onChange(listener),
});

/**
 * Forwards TCP connections while the gate is open. A closed gate drops traffic instead of refusing it: existing
 * connections stay open but carry no data, and new connections are accepted but get no response. When the gate reopens,
 * buffered data is delivered, like TCP retransmissions. A connection that the client abandoned before it got through is
 * dropped.
 */
export const startRelay = async (options: RelayOptions): Promise<Relay> => {
  const sockets = new Set<Socket>();
  const track = (socket: Socket): Socket => {
    sockets.add(socket.once('close', () => sockets.delete(socket)));
    return socket;
  };
  const server = createServer({ allowHalfOpen: true, pauseOnConnect: true, noDelay: true }, (client) => {
    const { gate, target } = options.overrideRoute?.(client) ?? options;
    forwardConnection(track(client), {
      gate,
      connect: () => track(createConnection({ ...target(), allowHalfOpen: true, noDelay: true })),
    });
  });
  const address = await startListening(server, options.listen);
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      for (const socket of sockets) socket.destroy();
    });
  return {
    address,
    stopListening: () => void server.close(),
    resumeListening: () => listenWithRetry(server, address),
    close,
  };
};

const startListening = (server: Server, { host, port }: Address): Promise<Address> =>
  new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => reject(AddressUnavailable.from(error, { host, port })));
    server.listen(port, host, () => {
      const boundAddress = server.address();
      resolve({ host, port: boundAddress !== null && typeof boundAddress === 'object' ? boundAddress.port : port });
    });
  });

/**
 * A process that is being spawned has a copy of every socket, so a port that was just closed can briefly remain in use.
 */
const listenWithRetry = async (server: Server, address: Address, attemptsLeft = 8): Promise<void> => {
  try {
    await startListening(server, address);
  } catch (error) {
    if (attemptsLeft === 1) throw error;
    await sleep(250);
    await listenWithRetry(server, address, attemptsLeft - 1);
  }
};

/**
 * The maximum number of bytes buffered for a connection that has not got through yet. Further data waits in the kernel.
 */
const maxBufferedBytes = 64 * 1024;

interface Forwarding {
  readonly gate: Gate;
  readonly connect: () => Socket;
}

/** Forwards an accepted, paused connection to its target until either end closes. */
export const forwardConnection = (client: Socket, { gate, connect }: Forwarding): void => {
  client.on('error', () => client.destroy());
  if (gate.open()) pipeBothWays(client, connect(), { gate, buffered: [] });
  else bufferUntilOpen(client, { gate, connect });
};

/** Waits for the gate to open. In the meantime, the client is only read to detect when it disconnects. */
const bufferUntilOpen = (client: Socket, { gate, connect }: Forwarding): void => {
  const bufferedChunks: Buffer[] = [];
  let size = 0;
  const bufferChunk = (chunk: Buffer): void => {
    bufferedChunks.push(chunk);
    size += chunk.length;
    if (size >= maxBufferedBytes) client.pause();
  };
  const disconnect = (): void => {
    client.destroy();
  };
  const stop = gate.onChange(() => {
    if (!gate.open()) return;
    stop();
    client.pause();
    client.off('data', bufferChunk).off('end', disconnect).off('close', stop);
    pipeBothWays(client, connect(), { gate, buffered: bufferedChunks });
  });
  client.on('data', bufferChunk).once('end', disconnect).once('close', stop).resume();
};

/**
 * Pipes data between the two ends of a connection while the gate is open. When one end closes, the other is also
 * closed, but only once the gate is open.
 */
const pipeBothWays = (
  client: Socket,
  target: Socket,
  { gate, buffered: bufferedChunks }: { gate: Gate; buffered: readonly Buffer[] },
): void => {
  for (const chunk of bufferedChunks) target.write(chunk);
  const directions = [
    { from: client, to: target },
    { from: target, to: client },
  ];
  let isClosed = false;
  const updateFlow = (): void => {
    const isOpen = gate.open();
    for (const { from, to } of directions) {
      if (isOpen && isClosed) from.destroy();
      else if (isOpen && !to.writableNeedDrain) from.resume();
      else from.pause();
    }
    if (isOpen && isClosed) stop();
  };
  const stop = gate.onChange(updateFlow);
  for (const { from, to } of directions) {
    from.on('data', (chunk: Buffer) => {
      if (!to.write(chunk)) from.pause();
    });
    from.on('end', () => to.end());
    from.on('error', () => from.destroy());
    from.on('drain', updateFlow);
    from.on('close', () => {
      isClosed = true;
      updateFlow();
    });
  }
  updateFlow();
};

/**
 * An address that the sandbox needs is unavailable. The message is a single line that explains what to do. Programs
 * exit with status 2.
 */
export class AddressUnavailable extends Error {
  override readonly name = 'AddressUnavailable';
  readonly exitStatus = 2;

  static from(error: NodeJS.ErrnoException, { host, port }: { host: string; port: number }): Error {
    const formatAdvice = adviceByCode[error.code ?? ''];
    return formatAdvice ? new AddressUnavailable(formatAdvice(host, port), { cause: error }) : error;
  }
}

const adviceByCode: Readonly<Record<string, (host: string, port: number) => string>> = {
  EADDRINUSE: (host, port) =>
    `port ${port} on ${host} is in use: choose another port, or stop the program that is using it`,
  // macOS has only 127.0.0.1 by default; Linux has all of 127.0.0.0/8.
  EADDRNOTAVAIL: (host) => `this machine has no address ${host}: add it with  sudo ifconfig lo0 alias ${host}`,
  EACCES: (host, port) => `listening on ${host}:${port} is not permitted: choose a port from 1024 to 65535`,
};

import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, type Server, type Socket as TcpSocket } from 'node:net';
import { type Exchange, handleDnsQuery } from './dns/packet.ts';
import { createResolver, type Resolver, type ResolverDependencies } from './dns/resolver.ts';
import type { History } from './history.ts';

export { createResolver } from './dns/resolver.ts';

interface DnsOptions extends ResolverDependencies {
  /** @default 127.0.0.1 */
  readonly host?: string;
  /** Used for both UDP and TCP. @default a free port */
  readonly port?: number;
  /** Receives an entry whenever a response on the wire differs from the previous response to the same query. */
  readonly history?: History;
}

/** A DNS server that listens on loopback. */
export interface Dns {
  readonly host: string;
  readonly port: number;
  /** Resolves the same names without a socket, for the functions' threads. */
  readonly resolver: Resolver;
  /** Closes both sockets and all connections. */
  readonly close: () => Promise<void>;
}

/** Starts a real DNS server on UDP and TCP. Resolves once both are listening, or rejects with the system error. */
export const startDns = async ({ host = '127.0.0.1', port = 0, history, ...rest }: DnsOptions): Promise<Dns> => {
  const resolver = createResolver(rest);
  const recordExchange = history && createChangeRecorder(history);
  const respond = (transport: 'udp' | 'tcp') => (query: Buffer) =>
    handleDnsQuery(query, { resolver, transport, ...(recordExchange && { note: recordExchange }) });
  const tcp = createTcpServer(respond('tcp'));
  const connections = new Set<TcpSocket>();
  tcp.on('connection', (socket) => {
    connections.add(socket);
    socket.once('close', () => connections.delete(socket));
  });
  const udp = await bindTcpAndUdp({ tcp, host, port, answer: respond('udp') });
  return {
    host,
    port: udp.address().port,
    resolver,
    close: async () => {
      for (const socket of connections) socket.destroy();
      const closed = [once(tcp, 'close'), once(udp, 'close')];
      tcp.close();
      udp.close();
      await Promise.all(closed);
    },
  };
};

/**
 * A port that is free for TCP can be in use for UDP. In that case, this tries another port unless the caller requested
 * a specific one.
 */
const bindTcpAndUdp = async (
  options: { tcp: Server; host: string; port: number; answer: (query: Buffer) => Buffer | undefined },
  attemptsLeft = 10,
): Promise<Socket> => {
  const { tcp, host, port, answer: respond } = options;
  tcp.listen(port, host);
  await once(tcp, 'listening');
  const address = tcp.address();
  const udp = createSocket('udp4');
  udp.on('message', (query, { port: remotePort, address: remoteAddress }) => {
    const reply = respond(query);
    if (reply) udp.send(reply, remotePort, remoteAddress);
  });
  try {
    udp.bind(typeof address === 'object' && address ? address.port : port, host);
    await once(udp, 'listening');
    return udp;
  } catch (error) {
    udp.close();
    tcp.close();
    await once(tcp, 'close');
    if (port !== 0 || attemptsLeft <= 1) throw error;
    return bindTcpAndUdp(options, attemptsLeft - 1);
  }
};

const createChangeRecorder = (history: History) => {
  const lastResponses = new Map<string, string>();
  return ({ name, type, resolution }: Exchange): void => {
    const question = `${name.toLowerCase()} ${type}`;
    const serialised = JSON.stringify([resolution.rcode, resolution.answers]);
    if (lastResponses.get(question) === serialised) return;
    lastResponses.set(question, serialised);
    const answers = resolution.answers.map((record) => `${record.name} ${record.type} ${JSON.stringify(record.data)}`);
    const detail = { question, rcode: resolution.rcode, answers };
    history.append({ kind: 'effect', name: 'dns:AnswerChanged', detail });
  };
};

/** A DNS server over TCP. Each message has a two-byte length prefix (RFC 1035, 4.2.2). */
const createTcpServer = (respond: (query: Buffer) => Buffer | undefined): Server =>
  createServer((socket) => {
    let buffered = Buffer.alloc(0);
    socket.on('error', () => socket.destroy());
    socket.on('data', (chunk: Buffer) => {
      buffered = Buffer.concat([buffered, chunk]);
      while (buffered.length >= 2 && buffered.length >= 2 + buffered.readUInt16BE(0)) {
        const end = 2 + buffered.readUInt16BE(0);
        const reply = respond(buffered.subarray(2, end));
        buffered = buffered.subarray(end);
        if (!reply) return socket.destroy();
        const length = Buffer.alloc(2);
        length.writeUInt16BE(reply.length);
        socket.write(Buffer.concat([length, reply]));
      }
      return undefined;
    });
  });

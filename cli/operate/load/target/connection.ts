import net from 'node:net';
import tls from 'node:tls';
import { encodeCommands, getError, parseReply, type Reply } from './resp.ts';

export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface TlsSettings {
  /** The name that the certificate must cover, whichever address is used. */
  readonly name: string;
  readonly ca?: string | undefined;
}

/** The connection is unusable. The message is a short cause, such as `ECONNRESET`. */
export class ConnectionFailed extends Error {
  override readonly name: string = 'ConnectionFailed';
}

/** The other end has closed or reset the connection. */
export class ConnectionClosed extends ConnectionFailed {
  override readonly name = 'ConnectionClosed';
}

interface Request extends PromiseWithResolvers<readonly Reply[]> {
  readonly count: number;
  readonly replies: Reply[];
}

/** Servers and tunnels close idle connections, and a shard is idle during the prompt and other shards' files. */
const keepaliveMs = 5000;

/** Far more than `CLUSTER SLOTS` returns for 500 nodes. A string whose length was announced can be longer. */
const maxReplyBytes = 16_000_000;

/** A pipelined connection to one node. It never reconnects, because a node that has restarted may have lost the keys. */
export class Connection {
  /** How long the node may stay silent while a reply is due. */
  timeoutMs: number;
  readonly #socket: net.Socket;
  readonly #requests: Request[] = [];
  #unparsed = '';
  /** The length at which the string that `#unparsed` ends in is complete. */
  #awaitedLength = 0;
  #failure: ConnectionFailed | undefined;

  constructor(address: Address, options: { readonly tls: TlsSettings | undefined; readonly timeoutMs: number }) {
    this.timeoutMs = options.timeoutMs;
    this.#socket = (options.tls ? connectWithTls(address, options.tls) : net.connect(address))
      .setNoDelay()
      .on('data', (chunk: Buffer) => this.#receive(chunk))
      .on('error', ({ code, message }: NodeJS.ErrnoException) =>
        this.#fail(code ?? message, code === 'ECONNRESET' || code === 'EPIPE' ? ConnectionClosed : ConnectionFailed),
      )
      .on('close', () => this.#fail('closed by the server', ConnectionClosed))
      .on('timeout', () => {
        if (this.#requests.length > 0) this.#fail('timed out');
        // Any reply will do, and the next command reports a broken connection.
        else this.call('PING').catch(() => undefined);
      });
  }

  get remoteAddress(): string | undefined {
    return this.#socket.remoteAddress;
  }

  get isCertificateRejected(): boolean {
    return this.#socket instanceof tls.TLSSocket && Boolean(this.#socket.authorizationError);
  }

  /** Sends `count` encoded commands, and returns their replies, including errors. Rejects with `ConnectionFailed`. */
  send(parts: readonly Buffer[], count: number): Promise<readonly Reply[]> {
    if (this.#failure) return Promise.reject(this.#failure);
    const request: Request = { ...Promise.withResolvers(), count, replies: [] };
    this.#requests.push(request);
    this.#socket.setTimeout(this.timeoutMs).cork();
    for (const part of parts) this.#socket.write(part);
    this.#socket.uncork();
    return request.promise;
  }

  /** Sends one command. Also rejects if the reply is an error, like the functions' client. */
  async call(...words: readonly (string | number)[]): Promise<unknown> {
    const command = words.map((word) => Buffer.from(String(word)).toString('latin1'));
    const [reply] = await this.send(encodeCommands([command]), 1);
    const error = getError(reply);
    if (error !== undefined) throw Object.assign(new Error(error), { name: 'ReplyError' });
    return reply;
  }

  close(): void {
    this.#fail('closed');
  }

  #receive(chunk: Buffer): void {
    let parsedEnd = 0;
    try {
      this.#unparsed += chunk.toString('latin1');
      // V8 would copy all of the text each time that it is searched.
      if (this.#unparsed.length < this.#awaitedLength) return;
      const input = { text: this.#unparsed, at: 0 };
      for (let reply = parseReply(input); reply !== undefined; reply = parseReply(input)) {
        parsedEnd = input.at;
        const request = this.#requests[0];
        if (!request) throw new RangeError('a reply without a command');
        if (request.replies.push(reply) === request.count) this.#requests.shift()?.resolve(request.replies);
      }
      this.#unparsed = input.text.slice(parsedEnd);
      this.#awaitedLength = input.at - parsedEnd;
      if (this.#unparsed.length > Math.max(maxReplyBytes, this.#awaitedLength))
        throw new RangeError('an endless reply');
      if (this.#requests.length === 0) this.#socket.setTimeout(keepaliveMs);
    } catch {
      this.#fail('the server does not speak the Redis protocol');
    }
  }

  #fail(cause: string, Failure = ConnectionFailed): void {
    this.#failure ??= new Failure(cause);
    this.#socket.destroy();
    for (const request of this.#requests.splice(0)) request.reject(this.#failure);
  }
}

/** Node holds back every write until it has verified the certificate. */
const connectWithTls = ({ host, port }: Address, { name, ca }: TlsSettings): net.Socket =>
  tls.connect({
    host,
    port,
    ...(ca && { ca }),
    ...(net.isIP(name) === 0 && { servername: name }),
    rejectUnauthorized: true,
    checkServerIdentity: (_, certificate) => tls.checkServerIdentity(name, certificate),
  });

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { ClientRequest } from 'node:http';
import { Agent, type AgentOptions } from 'node:https';
import type { Duplex } from 'node:stream';
import { connect, createSecureContext, type SecureContext } from 'node:tls';
import { getProfileName, parseKnownFiles } from '@smithy/core/config';
import type { NodeHttpHandlerOptions } from '@smithy/node-http-handler';
import { HttpsProxyAgent } from 'https-proxy-agent';
import type { Deadlines } from '../../functions/middleware/transport.ts';
import { UsageError } from '../output/usage-error.ts';
import { type ProxySetting, parseProxySetting, shouldBypassProxy } from './proxy.ts';

/** The proxy and TLS settings for connections to AWS. */
interface Network {
  readonly proxy?: ProxySetting | undefined;
  readonly secureContext?: SecureContext | undefined;
}

/** Returns the proxy and certificates that the AWS CLI would use. Throws `UsageError` if a setting is invalid. */
export const readNetwork = async (): Promise<Network> => ({
  proxy: parseProxySetting(process.env),
  secureContext: await loadCaBundle(),
});

/** Creates the HTTP transport for gdf's SDK clients. Timeouts shorter than `minMs` are raised to `minMs`. */
export const createTransport = ({ proxy, secureContext }: Network, minMs: number) => {
  // By default, Node tries each resolved address for 250 ms, which is too short for a distant Region.
  const autoSelectFamilyAttemptTimeout = Math.max(500, Math.round(minMs / 4));
  const options = { keepAlive: true, maxSockets: 50, autoSelectFamilyAttemptTimeout, secureContext };
  return ({ connectionTimeout, requestTimeout }: Deadlines): NodeHttpHandlerOptions => ({
    connectionTimeout: Math.max(connectionTimeout, minMs),
    requestTimeout: Math.max(requestTimeout, minMs),
    socketTimeout: Math.max(requestTimeout, minMs),
    throwOnRequestTimeout: true,
    // Each client gets its own agent, because destroying a client closes all of its agent's connections.
    httpsAgent: proxy ? new TunnelAgent(proxy, options) : new DirectAgent(options),
  });
};

/**
 * As in the AWS CLI, a CA bundle replaces the default certificate authorities. Undefined if no bundle is configured.
 */
const loadCaBundle = async (): Promise<SecureContext | undefined> => {
  const profile = getProfileName({});
  const [setting, file] = process.env.AWS_CA_BUNDLE
    ? ['AWS_CA_BUNDLE', process.env.AWS_CA_BUNDLE]
    : [`ca_bundle in the profile ${profile}`, (await parseKnownFiles({}))[profile]?.ca_bundle];
  if (!file) return undefined;
  const createBundleError = (reason: string): UsageError =>
    new UsageError(`${setting}: ${reason}; specify a PEM certificate file`);
  let ca: string;
  try {
    ca = readFileSync(file, 'utf8');
  } catch (error) {
    throw createBundleError(`${file} cannot be read (${Object(error).code})`);
  }
  if (!ca.includes('CERTIFICATE-----')) throw createBundleError(`${file} does not contain a certificate`);
  return createSecureContext({ ca });
};

class DirectAgent extends Agent {
  override createConnection(...args: Parameters<Agent['createConnection']>): ReturnType<Agent['createConnection']> {
    const socket = super.createConnection(...args);
    return socket && tagCertificateErrors(socket);
  }
}

/** Connects through the proxy, except to hosts listed in `NO_PROXY`. */
class TunnelAgent extends HttpsProxyAgent<string> {
  private readonly setting: ProxySetting;
  private readonly tls: AgentOptions;

  constructor(setting: ProxySetting, options: AgentOptions) {
    super(setting.url, options);
    this.setting = setting;
    this.tls = options;
  }

  override async connect(request: ClientRequest, target: Parameters<HttpsProxyAgent<string>['connect']>[1]) {
    const options = Object.assign({}, this.tls, target);
    if (shouldBypassProxy(this.setting, { host: target.host ?? '', port: target.port }))
      return tagCertificateErrors(connect(options));
    let status = 0;
    request.once('proxyConnect', ({ statusCode }) => {
      status = statusCode;
    });
    const socket = await super.connect(request, options).catch((cause: unknown) => {
      throw this.failure(`cannot be reached (${Object(cause).code ?? Object(cause).message})`, { cause });
    });
    if (status === 200) {
      // Node 26 fails a request whose socket has unread bytes, such as the server's part of the handshake.
      await once(tagCertificateErrors(socket), 'secureConnect');
      return socket;
    }
    // The library would pass the proxy's response to the SDK as if it came from AWS.
    const problem = status === 407 ? 'requires authentication (407)' : `returned ${status} for ${target.host}`;
    throw this.failure(problem, { $metadata: { httpStatusCode: status } });
  }

  /** Never prints the proxy URL, which may contain a password. */
  private failure(description: string, properties: object): Error {
    return Object.assign(
      new Error(`the proxy ${this.setting.url.host} ${description}`),
      { name: 'ProxyFailed' },
      properties,
    );
  }
}

/**
 * Gives untrusted-certificate errors a distinct name, because the SDK preserves only the name and message of some
 * errors.
 */
const tagCertificateErrors = <Socket extends Duplex>(socket: Socket): Socket =>
  socket.prependOnceListener('error', (error) => {
    if (Object(socket).authorizationError) error.name = 'CertificateRejected';
  });

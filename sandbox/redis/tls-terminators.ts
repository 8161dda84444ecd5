import { once } from 'node:events';
import { createConnection, type Socket } from 'node:net';
import path from 'node:path';
import { createServer } from 'node:tls';
import { type ClusterNaming, getEndpointNames } from '../aws/services/elasticache/names.ts';
import { forwardConnection } from '../relay.ts';
import type { Certificate } from './certificates.ts';
import type { Fleet } from './fleet.ts';
import { withTokenCheck } from './iam-auth.ts';
import { withServerlessInfo } from './serverless-info.ts';

export interface TlsTerminators {
  /** Returns the path of the Unix socket where a node accepts TLS. */
  readonly getSocketPath: (node: string) => string;
  readonly close: () => void;
}

const alwaysOpen = { open: () => true, onChange: () => () => {} };

/**
 * Terminates TLS in front of each node, because servers do not support TLS on a Unix socket and may be built without
 * it. The terminators are behind the relays, so a handshake cannot cross a network partition. For a serverless cache,
 * they also check IAM tokens and respond to `INFO` as AWS does.
 */
export const openTlsTerminators = async (
  fleet: Fleet,
  { key, cert }: Certificate,
  serverlessCluster?: ClusterNaming,
): Promise<TlsTerminators> => {
  const ids = [...fleet.nodes.keys()];
  const getSocketPath = (node: string): string => path.join(fleet.folder, `tls-${ids.indexOf(node)}.sock`);
  const host = serverlessCluster && getEndpointNames(serverlessCluster).configuration;
  const servers = ids.map((node) => {
    const connect = (): Socket => {
      const server = createConnection(fleet.node(node).socket);
      return host ? withServerlessInfo(server, host) : server;
    };
    const accept = (client: Socket): void => forwardConnection(client, { gate: alwaysOpen, connect });
    return createServer({ key, cert }, serverlessCluster ? withTokenCheck(serverlessCluster, accept) : accept)
      .on('tlsClientError', (_, client) => client.destroy())
      .listen(getSocketPath(node));
  });
  await Promise.all(servers.map((server) => once(server, 'listening')));
  return {
    getSocketPath,
    close: () => {
      for (const server of servers) server.close();
    },
  };
};

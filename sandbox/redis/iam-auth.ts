import type { Socket } from 'node:net';
import type { ClusterNaming } from '../aws/services/elasticache/names.ts';

/**
 * Whether a password is an IAM token for this cluster. A token identifies the cluster and whether it is a serverless
 * cache. The sandbox does not verify the signature.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/auth-iam.html
 */
export const isTokenFor = ({ id, kind }: ClusterNaming, password: string): boolean => {
  const [name, query] = password.split('/?');
  const params = new URLSearchParams(query);
  const isForServerless = params.get('ResourceType') === 'ServerlessCache';
  return name === id && params.get('Action') === 'connect' && isForServerless === (kind === 'serverless');
};

/**
 * A real server accepts any token from an IAM user. If a client's first packet contains a token for a different
 * resource, this replaces the user name with an invalid one so that the server rejects it.
 */
export const withTokenCheck =
  (cluster: ClusterNaming, accept: (client: Socket) => void) =>
  (client: Socket): void => {
    client.on('error', () => client.destroy());
    client.once('data', (firstPacket: Buffer) => {
      const checkedPacket = firstPacket
        .toString('latin1')
        .replace(userBeforeToken, (user, token) => (isTokenFor(cluster, token) ? user : '?'.repeat(user.length)));
      client.pause().unshift(Buffer.from(checkedPacket, 'latin1'));
      accept(client);
    });
  };

/**
 * Matches the user in `AUTH user token` or `HELLO 3 AUTH user token`. Each argument is preceded by a line with its
 * length.
 */
const userBeforeToken = /(?<=AUTH\r\n\$\d+\r\n).+(?=\r\n\$\d+\r\n(.+Action=connect.*)\r\n)/i;

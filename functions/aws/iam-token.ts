import { Sha256 } from '@smithy/core/checksum';
import { buildQueryString } from '@smithy/core/protocols';
import { SignatureV4 } from '@smithy/signature-v4';
import type { Kind } from '../contract/backups.ts';
import type { Credentials } from '../middleware/transport.ts';

/** The maximum token lifetime that ElastiCache accepts, in seconds. */
const validSeconds = 900;

/**
 * Builds the password for IAM authentication with a cache: a presigned `connect` request without the scheme. It is
 * computed locally, without calling AWS. https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/auth-iam.html
 */
export const generateIamToken = async (
  { user, cache, region, kind }: { user: string; cache: string; region: string; kind?: Kind | undefined },
  { credentials, now }: { credentials: Credentials; now: Date },
): Promise<string> => {
  const signer = new SignatureV4({ service: 'elasticache', region, credentials, sha256: Sha256 });
  const request = { method: 'GET', protocol: 'http:', hostname: cache, path: '/', headers: { host: cache } };
  const { query = {} } = await signer.presign(
    {
      ...request,
      query: { Action: 'connect', User: user, ...(kind === 'serverless' && { ResourceType: 'ServerlessCache' }) },
    },
    { expiresIn: validSeconds, signingDate: now },
  );
  return `${cache}/?${buildQueryString(query)}`;
};

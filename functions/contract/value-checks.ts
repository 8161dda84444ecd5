import { X509Certificate } from 'node:crypto';
import type { Datastore } from './config.ts';
import { type ConfigProblem, formatConfigValue } from './config-problem.ts';
import { validateCron } from './cron.ts';

type Cache = Pick<Datastore, 'access' | 'network' | 'replicationGroups'>;

/**
 * Finds the values in a cache's settings that AWS would reject, or that would keep the functions from reaching the
 * cache. Paths are relative to the cache.
 */
export const checkValues = (cache: Cache): readonly ConfigProblem[] =>
  [checkGroupIds, checkNetworkLimits, checkCertificateAuthority].flatMap((check) => check(cache));

/** Reports the problem with the schedule at this path, if any. */
export const checkSchedule = (path: ConfigProblem['path'], schedule: string | undefined): readonly ConfigProblem[] => {
  const expected = schedule && validateCron(schedule);
  return expected ? [{ path, expected, actual: formatConfigValue(schedule) }] : [];
};

/**
 * Rejects an id that no cluster can have and no restore could create.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_CreateReplicationGroup.html
 */
export const checkGroupId = (path: ConfigProblem['path'], id: string): readonly ConfigProblem[] => {
  const expected = 'an id without consecutive or trailing hyphens, which ElastiCache rejects';
  return /--|-$/.test(id) ? [{ path, expected, actual: formatConfigValue(id) }] : [];
};

const checkGroupIds = ({ replicationGroups }: Cache): readonly ConfigProblem[] =>
  Object.entries(replicationGroups).flatMap(([region, id]) => checkGroupId(['replicationGroups', region], id));

/** https://docs.aws.amazon.com/lambda/latest/api/API_VpcConfig.html */
export const lambdaVpcLimits = { subnets: 16, securityGroups: 5 };

const checkNetworkLimits = ({ network }: Cache): readonly ConfigProblem[] =>
  Object.entries(network).flatMap(([region, ids]) =>
    (['subnets', 'securityGroups'] as const).flatMap((setting) => {
      const [count, max] = [ids[setting]?.length ?? 0, lambdaVpcLimits[setting]];
      const expected = `at most ${max} of them, which is the Lambda limit`;
      return count > max ? [{ path: ['network', region, setting], expected, actual: String(count) }] : [];
    }),
  );

/**
 * `ca` replaces the default certificate authorities, so if it contains no certificate, the functions trust none. It is
 * only used with TLS.
 */
const checkCertificateAuthority = ({ access: { tls, ca } }: Cache): readonly ConfigProblem[] => {
  if (!tls || !ca || containsCertificate(ca)) return [];
  const expected =
    "a certificate in PEM format, with line breaks and without indentation, such as readFileSync('ca.pem', 'utf8')";
  // PEM text is never quoted, because it may be a private key.
  return [
    {
      path: ['access', 'ca'],
      expected,
      actual: ca.includes('-----') ? 'text without a readable certificate' : formatConfigValue(ca),
    },
  ];
};

const containsCertificate = (pem: string): boolean => {
  try {
    return Boolean(new X509Certificate(pem));
  } catch {
    return false;
  }
};

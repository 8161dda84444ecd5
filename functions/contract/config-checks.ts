import { findExhaustedPartition } from './aws-regions.ts';
import { isSecretArn } from './cache-access.ts';
import type { Datastore } from './config.ts';
import { type ConfigProblem, formatConfigValue, listOrNone } from './config-problem.ts';
import { canConfirm, listConfirmationOptions } from './confirmations.ts';
import { checkServices } from './ecs-services.ts';
import { names } from './names.ts';
import { minLossLimitSeconds } from './policy.ts';
import type { Region } from './region.ts';
import { checkSchedule, checkValues } from './value-checks.ts';

/**
 * The top-level settings that a datastore is checked against. An invalid setting is absent here, because the schema
 * already reports it.
 */
export interface ConfigScope {
  readonly regions?: readonly Region[] | undefined;
  readonly witness?: Region | undefined;
}

type DatastoreCheck = (datastore: Datastore, scope: ConfigScope) => readonly ConfigProblem[];

/** Finds all inconsistencies within one datastore. Paths are relative to the datastore. */
export const checkDatastore: DatastoreCheck = (datastore, scope) => checks.flatMap((check) => check(datastore, scope));

const listMemberRegions = (datastore: Datastore): readonly Region[] => Object.keys(datastore.replicationGroups);

/** A Global Datastore has one primary and at most two secondaries. */
const checkMembers: DatastoreCheck = (datastore, scope) => {
  const configuredRegions = listMemberRegions(datastore);
  const path = ['replicationGroups'];
  return [
    ...(configuredRegions.length < 2 || configuredRegions.length > 3
      ? [
          {
            path,
            expected: 'a replication group in 2 or 3 Regions',
            actual: `${configuredRegions.length}: ${listOrNone(configuredRegions)}`,
          },
        ]
      : []),
    ...checkUnlistedRegions(configuredRegions, scope),
  ];
};

export const checkNetwork = (cache: Pick<Datastore, 'network' | 'replicationGroups'>): readonly ConfigProblem[] =>
  checkSameRegions(['network'], Object.keys(cache.network), {
    members: Object.keys(cache.replicationGroups),
    description: 'a network in each Region of replicationGroups and no other',
  });

/** Rejects `isolated` in the given Regions. */
export const rejectIsolation = (
  { network }: Pick<Datastore, 'network'>,
  { regions, reason }: { readonly regions: readonly Region[]; readonly reason: string },
): readonly ConfigProblem[] =>
  regions
    .filter((region) => network[region]?.isolated)
    .map((region) => ({ path: ['network', region, 'isolated'], expected: `false, because ${reason}`, actual: 'true' }));

const checkIsolation: DatastoreCheck = (datastore) =>
  rejectIsolation(datastore, {
    regions: listMemberRegions(datastore),
    reason: 'a failover always moves the clients (this setting applies only under backups)',
  });

const checkPreference: DatastoreCheck = ({ preference, replicationGroups }) => {
  const members = Object.keys(replicationGroups);
  const isComplete = preference.length === members.length && members.every((region) => preference.includes(region));
  if (isComplete) return [];
  return [
    {
      path: ['preference'],
      expected: `each of ${listOrNone(members)} once, in failover order`,
      actual: formatConfigValue(preference),
    },
  ];
};

type CacheAccessSettings = Pick<Datastore, 'access' | 'replicationGroups' | 'dns'>;

/** The checks that apply to every cache, whether it has a standby or backups. */
export const checkAccess = (cache: CacheAccessSettings): readonly ConfigProblem[] =>
  [checkSecrets, checkEncryption, checkRecordLength].flatMap((check) => check(cache));

const checkSecrets = ({ access: { auth }, replicationGroups }: CacheAccessSettings): readonly ConfigProblem[] => {
  if (auth === 'none' || !('secret' in auth)) return [];
  const path = ['access', 'auth', 'secret'];
  return [
    ...checkSameRegions(path, Object.keys(auth.secret), {
      members: Object.keys(replicationGroups),
      description: 'one secret for each Region of replicationGroups',
    }),
    ...Object.entries(auth.secret)
      .filter(([region, secret]) => isSecretArn(secret) && secret.split(':')[3] !== region)
      .map(([region, arn]) => ({
        path: [...path, region],
        expected: `a secret stored in ${region}, because other Regions may be down`,
        actual: formatConfigValue(arn),
      })),
  ];
};

/**
 * IAM authentication requires encryption in transit.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/auth-iam.html
 */
const checkEncryption = ({ access: { auth, tls } }: CacheAccessSettings): readonly ConfigProblem[] =>
  auth !== 'none' && 'iam' in auth && !tls
    ? [
        {
          path: ['access', 'tls'],
          expected: 'true, because ElastiCache only supports IAM authentication over TLS',
          actual: 'false',
        },
      ]
    : [];

/** Below `minLossLimitSeconds`, a single missed check would be enough to require approval. */
const checkLossLimit: DatastoreCheck = ({ policy, profile }) => {
  const min = minLossLimitSeconds[profile];
  if (policy.lossLimit >= min) return [];
  return [
    {
      path: ['policy', 'lossLimit'],
      expected: `at least ${min} s, three times the check interval of profile '${profile}'`,
      actual: formatConfigValue(policy.lossLimit),
    },
  ];
};

/** A DNS name has at most 253 characters (RFC 1035 §2.3.4), and the epoch record's name is longer than `dns.record`. */
const checkRecordLength = ({ dns }: CacheAccessSettings): readonly ConfigProblem[] => {
  if (dns === 'none' || names.epochRecord(dns.record).length <= 253) return [];
  const max = 253 - names.epochRecord('').length;
  return [
    {
      path: ['dns', 'record'],
      expected: `at most ${max} characters, so that ${names.epochRecord('<record>')} is still a valid DNS name`,
      actual: `${dns.record.length}`,
    },
  ];
};

/**
 * `auto` requires two confirmations, one of them from outside the Region that takes over. Every possible pair of
 * primary and successor is checked.
 */
const checkConfirmations: DatastoreCheck = (datastore, { witness }) => {
  if (datastore.policy.automation !== 'auto') return [];
  const regions = listMemberRegions(datastore);
  const pairs = regions.flatMap((target) =>
    regions
      .filter((primary) => primary !== target)
      .map((primary) => ({ target, primary, hasWitness: witness !== undefined })),
  );
  if (pairs.every((pair) => canConfirm(datastore, pair))) return [];
  const options = listConfirmationOptions(datastore, pairs);
  const addition =
    options.length > 0
      ? `one more way to confirm an outage: ${options.join(', or ')}`
      : 'two ways to confirm an outage: add a witness, and a client alarm in a Region without members';
  const exhaustedPartition = findExhaustedPartition(regions);
  const requirement = exhaustedPartition
    ? `a third Region to confirm an outage, and the partition ${exhaustedPartition} has none`
    : addition;
  return [{ path: ['policy', 'automation'], expected: "'approve'", actual: `'auto', which needs ${requirement}` }];
};

/** A game day moves the primary back to `home`, so `home` must be a member. */
const checkGameDayHome: DatastoreCheck = ({ gameDays, replicationGroups }) => {
  if (!gameDays || replicationGroups[gameDays.home] !== undefined) return [];
  const expected = `one of the Regions in replicationGroups (${listOrNone(Object.keys(replicationGroups))})`;
  return [{ path: ['gameDays', 'home'], expected, actual: formatConfigValue(gameDays.home) }];
};

/**
 * The time that a run needs in addition to `persistence` to detect the outage, wait for late evidence and get approval.
 */
const outageMarginSeconds = 180;

/** A third member would keep replicating from the primary, and could also be promoted. */
const checkOutageLimit: DatastoreCheck = ({ gameDays, policy, replicationGroups }) => {
  if (gameDays?.outageLimit === undefined) return [];
  const problem = { path: ['gameDays', 'outageLimit'], actual: formatConfigValue(gameDays.outageLimit) };
  if (Object.keys(replicationGroups).length > 2)
    return [{ ...problem, expected: 'nothing, because a game day with an outage needs a datastore with two members' }];
  const minimum = policy.persistence + outageMarginSeconds;
  const expected = `at least ${minimum}, which is policy.persistence plus ${outageMarginSeconds} s`;
  return gameDays.outageLimit < minimum ? [{ ...problem, expected }] : [];
};

const checkGameDaySchedule: DatastoreCheck = ({ gameDays }) =>
  checkSchedule(['gameDays', 'schedule'], gameDays?.schedule);

const checks: readonly DatastoreCheck[] = [
  checkMembers,
  checkNetwork,
  checkIsolation,
  checkPreference,
  checkAccess,
  checkLossLimit,
  checkConfirmations,
  checkGameDayHome,
  checkOutageLimit,
  checkGameDaySchedule,
  checkServices,
  checkValues,
];

const checkSameRegions = (
  path: readonly string[],
  configuredRegions: readonly string[],
  { members, description: expected }: { readonly members: readonly string[]; readonly description: string },
): readonly ConfigProblem[] => {
  const missing = members.filter((region) => !configuredRegions.includes(region));
  const extra = configuredRegions.filter((region) => !members.includes(region));
  if (missing.length + extra.length === 0) return [];
  const mismatches = [
    ...(missing.length > 0 ? [`none for ${listOrNone(missing)}`] : []),
    ...(extra.length > 0 ? [`one for ${listOrNone(extra)}`] : []),
  ];
  return [{ path, expected, actual: mismatches.join(' and ') }];
};

/**
 * Reports each Region in `replicationGroups` that `regions` does not list. Reports nothing if `regions` itself is
 * invalid.
 */
export const checkUnlistedRegions = (
  configuredRegions: readonly Region[],
  { regions = configuredRegions }: ConfigScope,
): readonly ConfigProblem[] =>
  configuredRegions
    .filter((region) => !regions.includes(region))
    .map((region) => ({
      path: ['replicationGroups', region],
      expected: `one of the Regions listed in regions (${listOrNone(regions)})`,
      actual: formatConfigValue(region),
    }));

import { partitionFilledBy } from './aws-regions.ts';
import type { Datastore } from './config.ts';
import { listed, type Problem, shown } from './config-problem.ts';
import { canConfirm, waysToConfirm } from './confirmations.ts';
import { checkServices } from './ecs-services.ts';
import { names } from './names.ts';
import { minLossLimitSeconds } from './policy.ts';
import type { Region } from './region.ts';
import { checkSchedule, checkValues } from './unusable-values.ts';

/**
 * The top-level settings that a datastore is checked against. An invalid setting is absent here, because the schema
 * already reports it.
 */
export interface Surroundings {
  readonly regions?: readonly Region[] | undefined;
  readonly witness?: Region | undefined;
}

type DatastoreCheck = (datastore: Datastore, surroundings: Surroundings) => readonly Problem[];

/** Finds all inconsistencies within one datastore. Paths are relative to the datastore. */
export const checkDatastore: DatastoreCheck = (datastore, surroundings) =>
  checks.flatMap((check) => check(datastore, surroundings));

const membersOf = (datastore: Datastore): readonly Region[] => Object.keys(datastore.replicationGroups);

/** A Global Datastore has one primary and at most two secondaries. */
const members: DatastoreCheck = (datastore, surroundings) => {
  const found = membersOf(datastore);
  const path = ['replicationGroups'];
  return [
    ...(found.length < 2 || found.length > 3
      ? [{ path, expected: 'a replication group in 2 or 3 Regions', got: `${found.length}: ${listed(found)}` }]
      : []),
    ...unlistedRegions(found, surroundings),
  ];
};

export const checkNetwork = (cache: Pick<Datastore, 'network' | 'replicationGroups'>): readonly Problem[] =>
  sameRegions(['network'], Object.keys(cache.network), {
    members: Object.keys(cache.replicationGroups),
    what: 'a network in each Region of replicationGroups and no other',
  });

const preference: DatastoreCheck = ({ preference, replicationGroups }) => {
  const members = Object.keys(replicationGroups);
  const complete = preference.length === members.length && members.every((region) => preference.includes(region));
  if (complete) return [];
  return [
    {
      path: ['preference'],
      expected: `each of ${listed(members)} once, in failover order`,
      got: shown(preference),
    },
  ];
};

type Accessed = Pick<Datastore, 'access' | 'replicationGroups' | 'dns'>;

/** The checks that apply to every cache, whether it has a standby or backups. */
export const checkAccess = (cache: Accessed): readonly Problem[] =>
  [secrets, encryption, record].flatMap((check) => check(cache));

const secrets = ({ access: { auth }, replicationGroups }: Accessed): readonly Problem[] => {
  if (auth === 'none' || !('secret' in auth)) return [];
  const path = ['access', 'auth', 'secret'];
  return [
    ...sameRegions(path, Object.keys(auth.secret), {
      members: Object.keys(replicationGroups),
      what: 'one secret ARN for each Region of replicationGroups',
    }),
    ...Object.entries(auth.secret)
      .filter(([region, arn]) => arn.split(':')[3] !== region)
      .map(([region, arn]) => ({
        path: [...path, region],
        expected: `a secret stored in ${region}, because other Regions may be down`,
        got: shown(arn),
      })),
  ];
};

/**
 * IAM authentication requires encryption in transit.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/auth-iam.html
 */
const encryption = ({ access: { auth, tls } }: Accessed): readonly Problem[] =>
  auth !== 'none' && 'iam' in auth && !tls
    ? [
        {
          path: ['access', 'tls'],
          expected: 'true, because ElastiCache only supports IAM authentication over TLS',
          got: 'false',
        },
      ]
    : [];

/** Below `minLossLimitSeconds`, a single missed check would be enough to require approval. */
const lossLimit: DatastoreCheck = ({ policy, profile }) => {
  const min = minLossLimitSeconds[profile];
  if (policy.lossLimit >= min) return [];
  return [
    {
      path: ['policy', 'lossLimit'],
      expected: `at least ${min} s, three times the check interval of profile '${profile}'`,
      got: shown(policy.lossLimit),
    },
  ];
};

/** A DNS name has at most 253 characters (RFC 1035 §2.3.4), and the epoch record's name is longer than `dns.record`. */
const record = ({ dns }: Accessed): readonly Problem[] => {
  if (dns === 'none' || names.epochRecord(dns.record).length <= 253) return [];
  const max = 253 - names.epochRecord('').length;
  return [
    {
      path: ['dns', 'record'],
      expected: `at most ${max} characters, so that ${names.epochRecord('<record>')} is still a valid DNS name`,
      got: `${dns.record.length}`,
    },
  ];
};

/**
 * `auto` requires two confirmations, one of them from outside the Region that takes over. Every possible pair of
 * primary and successor is checked.
 */
const confirmations: DatastoreCheck = (datastore, { witness }) => {
  if (datastore.policy.automation !== 'auto') return [];
  const regions = membersOf(datastore);
  const pairs = regions.flatMap((target) =>
    regions
      .filter((primary) => primary !== target)
      .map((primary) => ({ target, primary, hasWitness: witness !== undefined })),
  );
  if (pairs.every((pair) => canConfirm(datastore, pair))) return [];
  const ways = waysToConfirm(datastore, pairs);
  const addition =
    ways.length > 0
      ? `one more way to confirm an outage: ${ways.join(', or ')}`
      : 'two ways to confirm an outage: add a witness, and a client alarm in a Region without members';
  const filled = partitionFilledBy(regions);
  const need = filled ? `a third Region to confirm an outage, and the partition ${filled} has none` : addition;
  return [{ path: ['policy', 'automation'], expected: "'approve'", got: `'auto', which needs ${need}` }];
};

/** A game day moves the primary back to `home`, so `home` must be a member. */
const gameDays: DatastoreCheck = ({ gameDays, replicationGroups }) => {
  if (!gameDays || replicationGroups[gameDays.home] !== undefined) return [];
  const expected = `one of the Regions in replicationGroups (${listed(Object.keys(replicationGroups))})`;
  return [{ path: ['gameDays', 'home'], expected, got: shown(gameDays.home) }];
};

/**
 * The time that a run needs in addition to `persistence` to detect the outage, wait for late evidence and get approval.
 */
const outageMarginSeconds = 180;

/** A third member would keep replicating from the primary, and could also be promoted. */
const outageLimit: DatastoreCheck = ({ gameDays, policy, replicationGroups }) => {
  if (gameDays?.outageLimit === undefined) return [];
  const problem = { path: ['gameDays', 'outageLimit'], got: shown(gameDays.outageLimit) };
  if (Object.keys(replicationGroups).length > 2)
    return [{ ...problem, expected: 'nothing, because a game day with an outage needs a datastore with two members' }];
  const least = policy.persistence + outageMarginSeconds;
  const expected = `at least ${least}, which is policy.persistence plus ${outageMarginSeconds} s`;
  return gameDays.outageLimit < least ? [{ ...problem, expected }] : [];
};

const schedule: DatastoreCheck = ({ gameDays }) => checkSchedule(['gameDays', 'schedule'], gameDays?.schedule);

const checks: readonly DatastoreCheck[] = [
  members,
  checkNetwork,
  preference,
  checkAccess,
  lossLimit,
  confirmations,
  gameDays,
  outageLimit,
  schedule,
  checkServices,
  checkValues,
];

const sameRegions = (
  path: readonly string[],
  found: readonly string[],
  { members, what }: { readonly members: readonly string[]; readonly what: string },
): readonly Problem[] => {
  const missing = members.filter((region) => !found.includes(region));
  const extra = found.filter((region) => !members.includes(region));
  if (missing.length + extra.length === 0) return [];
  const wrong = [
    ...(missing.length > 0 ? [`none for ${listed(missing)}`] : []),
    ...(extra.length > 0 ? [`one for ${listed(extra)}`] : []),
  ];
  return [{ path, expected: what, got: wrong.join(' and ') }];
};

/**
 * Reports each Region in `replicationGroups` that `regions` does not list. Reports nothing if `regions` itself is
 * invalid.
 */
export const unlistedRegions = (found: readonly Region[], { regions = found }: Surroundings): readonly Problem[] =>
  found
    .filter((region) => !regions.includes(region))
    .map((region) => ({
      path: ['replicationGroups', region],
      expected: `one of the Regions listed in regions (${listed(regions)})`,
      got: shown(region),
    }));

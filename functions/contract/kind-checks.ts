import { isTestedInRegion, listClusterIdsInRegion, type WithClusters } from './backup-clusters.ts';
import type { BackedUpCache, Restore } from './backups.ts';
import { type ConfigProblem, formatConfigValue, withPathPrefix } from './config-problem.ts';
import { maxIdLength } from './kinds.ts';

type OtherCaches = readonly (readonly [string, WithClusters])[];

/**
 * Finds the settings that do not match the kind of cache. `others` are all other caches and datastores. Paths are
 * relative to the cache.
 */
export const checkKind = (cache: BackedUpCache, others: OtherCaches): readonly ConfigProblem[] => [
  ...(cache.kind === 'serverless' ? checkServerless(cache) : checkNodeBased(cache)),
  ...checkIdLengths(cache),
  ...(cache.kind === undefined ? [] : checkUniqueIds(cache, others)),
];

/** If none of the settings suit a serverless cache, `kind` itself is reported as the error. */
const checkServerless = (cache: BackedUpCache): readonly ConfigProblem[] => {
  const restoreSettings = Object.values(cache.restore);
  return !cache.access.tls &&
    restoreSettings.length > 0 &&
    restoreSettings.every(({ subnets, subnetGroup }) => subnetGroup && !subnets)
    ? [
        problem(
          ['kind'],
          "'node' or nothing, because the cache does not use TLS and restore has a subnetGroup",
          cache.kind,
        ),
      ]
    : checkServerlessSettings(cache);
};

const checkServerlessSettings = (cache: BackedUpCache): readonly ConfigProblem[] => [
  ...(cache.access.tls ? [] : [problem(['access', 'tls'], 'true, because a serverless cache always uses TLS', false)]),
  ...(cache.clusterMode === false
    ? [problem(['clusterMode'], 'nothing, because a serverless cache always has cluster mode', false)]
    : []),
  ...checkEachRegion(cache, (settings, region) => [
    ...checkSubnets(settings),
    ...(['nodeType', 'parameterGroup'] as const)
      .filter((setting) => settings[setting])
      .map((setting) => problem([setting], 'nothing, because a serverless cache has no nodes', settings[setting])),
    ...(needsUserGroup(cache, region) && !settings.userGroups
      ? [
          problem(
            ['userGroups'],
            'the user group that contains the cache user, because a serverless cache has no AUTH token',
          ),
        ]
      : []),
  ]),
];

const checkSubnets = ({ subnets, subnetGroup }: Restore): readonly ConfigProblem[] => {
  if (subnetGroup !== undefined)
    return [problem(['subnetGroup'], 'only subnets, because a serverless cache has no subnet group', subnetGroup)];
  return subnets ? [] : [problem(['subnets'], 'the subnet ids for the restored cache')];
};

/**
 * Without a user group, the restored cache would be open to everyone. `checkUserGroups` covers the other Regions for
 * IAM authentication.
 */
const needsUserGroup = (cache: BackedUpCache, region: string): boolean => {
  const { auth } = cache.access;
  return auth !== 'none' && ('secret' in auth || !isTestedInRegion(cache, region));
};

const checkNodeBased = (cache: BackedUpCache): readonly ConfigProblem[] => {
  const { kind, restore, clusterMode } = cache;
  const restoreSettings = Object.values(restore);
  if (
    kind === undefined &&
    restoreSettings.length > 0 &&
    restoreSettings.every(({ subnets, subnetGroup }) => subnets && !subnetGroup)
  )
    return [problem(['kind'], "'serverless', because restore has subnets (other caches need a subnetGroup)")];
  return [
    ...(kind === 'node' && clusterMode
      ? [problem(['clusterMode'], 'nothing, because a standalone node does not support cluster mode', true)]
      : []),
    ...checkEachRegion(cache, ({ subnetGroup, subnets }) => {
      if (subnets)
        return [problem(['subnets'], 'only a subnetGroup, because subnets are for a serverless cache', subnets)];
      return subnetGroup === undefined ? [problem(['subnetGroup'], 'the name of an ElastiCache subnet group')] : [];
    }),
  ];
};

const checkIdLengths = ({ kind, home, replicationGroups }: BackedUpCache): readonly ConfigProblem[] =>
  Object.entries(replicationGroups)
    .filter(([region, id]) => id.length > maxIdLength && !(kind === 'node' && region === home))
    .map(([region, id]) => {
      const qualifier = region === home ? "unless kind is 'node'" : 'because a restore creates a cluster with this id';
      return problem(['replicationGroups', region], `an id of up to ${maxIdLength} characters, ${qualifier}`, id);
    });

/**
 * ElastiCache allows caches of different kinds to share an id, but this project uses the id to choose which API to
 * call.
 */
const checkUniqueIds = ({ replicationGroups }: BackedUpCache, others: OtherCaches): readonly ConfigProblem[] =>
  Object.entries(replicationGroups).flatMap(([region, id]) => {
    const [owner] = others.find(([, other]) => listClusterIdsInRegion(other, region).includes(id)) ?? [];
    const expected = `an id that ${owner} does not use in ${region}, even if the two caches are of different kinds`;
    return owner === undefined ? [] : [problem(['replicationGroups', region], expected, id)];
  });

const checkEachRegion = (
  { restore }: BackedUpCache,
  check: (settings: Restore, region: string) => readonly ConfigProblem[],
): readonly ConfigProblem[] =>
  Object.entries(restore).flatMap(([region, settings]) =>
    check(settings, region).map(withPathPrefix('restore', region)),
  );

const problem = (path: ConfigProblem['path'], expected: string, got?: unknown): ConfigProblem => ({
  path,
  expected,
  actual: formatConfigValue(got),
});

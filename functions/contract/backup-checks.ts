import { areIdsAmbiguous, isTestedInRegion, listClusterIdsInRegion, type WithClusters } from './backup-clusters.ts';
import { type BackedUpCache, parseIntervalMs, scheduleDefaults } from './backups.ts';
import type { Datastore } from './config.ts';
import { type ConfigScope, checkAccess, checkNetwork, checkUnlistedRegions, rejectIsolation } from './config-checks.ts';
import { type ConfigProblem, formatConfigValue, listOrNone, withPathPrefix } from './config-problem.ts';
import { getDefaultBackupName, listDatastoresWithDefaultBackup } from './default-backups.ts';
import { checkServices, hasServices } from './ecs-services.ts';
import { checkKind } from './kind-checks.ts';
import { checkGroupId, checkSchedule, checkValues } from './value-checks.ts';

type Named<T> = readonly [string, T];

/** Finds all inconsistencies within each backed-up cache, between the caches, and with the datastores. */
export const checkBackups = (
  backups: readonly Named<BackedUpCache>[],
  { scope, datastores }: { scope: ConfigScope; datastores: readonly Named<Datastore>[] },
): readonly ConfigProblem[] => [
  ...backups.flatMap(([name, cache]) =>
    [
      ...checkRegions(cache, scope),
      ...checkKind(cache, [...datastores, ...backups.filter(([other]) => other !== name)]),
      ...checkUserGroups(cache),
      ...checkIsolation(cache),
      ...checkAccess(cache),
      ...checkBackupSchedule(cache),
      ...checkTestSchedules(cache),
      ...checkValues(cache),
      ...checkServices(cache),
      ...checkCopy(cache, datastores),
      ...checkSpares([name, cache], { backups, datastores }),
    ].map(withPathPrefix('backups', name)),
  ),
  ...checkNames(backups, datastores),
  ...checkSharedClusters(backups, datastores),
  ...checkDefaultBackups(backups, datastores),
];

/** After a cutover, a second entry would go on backing up the abandoned cluster, and call those backups good. */
const checkSharedClusters = (
  backups: Caches['backups'],
  datastores: Caches['datastores'],
): readonly ConfigProblem[] => {
  const getSource = (cache: BackedUpCache): string => {
    const datastore = findSourceDatastore(cache, datastores);
    return datastore === undefined
      ? `${cache.replicationGroups[cache.home]} in ${cache.home}`
      : `the datastore ${datastore}`;
  };
  return backups.flatMap(([name, cache], index) => {
    const [first] =
      backups.slice(0, index).find(([, other]) => other.kind === cache.kind && getSource(other) === getSource(cache)) ??
      [];
    if (first === undefined || cache.replicationGroups[cache.home] === undefined) return [];
    return {
      path: ['backups', name, 'replicationGroups', cache.home],
      expected: 'a cache that no other entry backs up (remove one, and raise keep to retain backups for longer)',
      actual: `${getSource(cache)}, which ${first} also backs up`,
    };
  });
};

const checkDefaultBackups = (
  backups: Caches['backups'],
  datastores: Caches['datastores'],
): readonly ConfigProblem[] => {
  const config = { datastores: Object.fromEntries(datastores), backups: Object.fromEntries(backups) };
  const defaults = listDatastoresWithDefaultBackup(config).map(([name]) => name);
  return datastores.flatMap(([name, { backup }]) => {
    const [written] = backups.find(([, cache]) => findSourceDatastore(cache, datastores) === name) ?? [];
    const reject = (expected: string, actual: string) => [{ path: ['datastores', name, 'backup'], expected, actual }];
    if (written !== undefined && backup !== undefined)
      return reject(`nothing, because backups.${written} backs this datastore up`, backup ? 'settings' : 'false');
    if (!defaults.includes(name)) return [];
    const own = getDefaultBackupName(name);
    const clash =
      backups.find(([other]) => `${other}-`.startsWith(`${own}-`) || own.startsWith(`${other}-`))?.[0] ??
      datastores.find(([other]) => other === own)?.[0] ??
      defaults.slice(0, defaults.indexOf(name)).find((other) => getDefaultBackupName(other) === own);
    return [
      ...checkBackupSchedule({ ...backup }).map(withPathPrefix('datastores', name, 'backup')),
      ...(clash === undefined
        ? []
        : reject(
            'false, or an entry under backups with another name',
            `the default backup, whose name ${own} conflicts with ${clash}`,
          )),
    ];
  });
};

/**
 * A cron expression restarts every day and every month, so it can only express an interval that divides evenly into a
 * day.
 */
const checkBackupSchedule = ({
  every = scheduleDefaults.every,
  at,
}: Partial<Record<'every' | 'at', string | undefined>>): readonly ConfigProblem[] => {
  if (at === undefined || parseIntervalMs('1d') % parseIntervalMs(every) === 0) return [];
  const expected =
    "'2h', '3h', '4h', '6h', '8h', '12h', '24h' or '1d' together with at, which repeats daily (or remove at)";
  return [{ path: ['every'], expected, actual: formatConfigValue(every) }];
};

const checkTestSchedules = (cache: BackedUpCache): readonly ConfigProblem[] =>
  Object.entries(cache.restore).flatMap(([region, { testSchedule }]) => {
    const path = ['restore', region, 'testSchedule'];
    return testSchedule === undefined || isTestedInRegion(cache, region)
      ? checkSchedule(path, testSchedule)
      : [
          {
            path,
            expected: 'tests only in the recovery Region, unless the home Region has a spare',
            actual: 'a schedule in the home Region',
          },
        ];
  });

/**
 * Without a user group, the restored cluster is protected by the password in `auth`, but IAM authentication has no
 * password. A home Region without a spare is exempt, because such configurations are already deployed.
 */
const checkUserGroups = (cache: BackedUpCache): readonly ConfigProblem[] => {
  const { auth } = cache.access;
  if (auth === 'none' || 'secret' in auth) return [];
  return Object.entries(cache.restore)
    .filter(([region, { userGroups }]) => !userGroups && isTestedInRegion(cache, region))
    .map(([region]) => ({
      path: ['restore', region, 'userGroups'],
      expected: 'the user group that contains the IAM user',
      actual: 'nothing',
    }));
};

const checkIsolation = (cache: BackedUpCache): readonly ConfigProblem[] =>
  rejectIsolation(
    cache,
    Object.values(cache.network).some(({ reachesOthers }) => reachesOthers)
      ? { regions: Object.keys(cache.network), reason: 'reachesOthers declares a path between the Regions' }
      : { regions: [cache.home], reason: 'your applications use the cache in its home Region' },
  );

/** Finds the datastore whose cluster this cache backs up. */
const findSourceDatastore = (
  { home, replicationGroups }: BackedUpCache,
  datastores: Caches['datastores'],
): string | undefined =>
  datastores.find(
    ([, datastore]) => home in replicationGroups && datastore.replicationGroups[home] === replicationGroups[home],
  )?.[0];

/** A copy of a datastore does not publish a host. */
const checkCopy = (cache: BackedUpCache, datastores: Caches['datastores']): readonly ConfigProblem[] => {
  const sourceDatastore = findSourceDatastore(cache, datastores);
  if (sourceDatastore === undefined || !hasServices(cache)) return [];
  const expected = `the services under datastores.${sourceDatastore}, because this is a copy of that datastore and has no clients`;
  return [{ path: ['ecsServices'], expected, actual: 'services on the copy' }];
};

interface Caches {
  readonly backups: readonly Named<BackedUpCache>[];
  readonly datastores: readonly Named<Datastore>[];
}

/**
 * A restore creates a cluster with the spare id and points the cache's clients to it, so nothing else may use that id.
 */
const checkSpares = (
  [name, cache]: Named<BackedUpCache>,
  { backups, datastores }: Caches,
): readonly ConfigProblem[] => {
  const { replicationGroups, restore } = cache;
  const sourceDatastore = findSourceDatastore(cache, datastores);
  const others: readonly Named<WithClusters>[] = [...datastores, ...backups.filter(([other]) => other !== name)];
  return Object.entries(restore).flatMap(([region, { spare }]) => {
    if (spare === undefined) return [];
    const path = ['restore', region, 'spare'];
    const reject = (expected: string) => [{ path, expected, actual: formatConfigValue(spare) }];
    const firstId = replicationGroups[region];
    const [owner] = others.find(([, other]) => listClusterIdsInRegion(other, region).includes(spare)) ?? [];
    if (sourceDatastore !== undefined)
      return reject(
        `none, because this is a copy of the datastore ${sourceDatastore}, and restoring it does not move clients`,
      );
    if (spare === firstId) return reject(`a different id from the one in replicationGroups, such as ${firstId}-b`);
    if (owner !== undefined) return reject(`an id that ${owner} does not use in ${region}`);
    if (firstId !== undefined && areIdsAmbiguous(firstId, spare))
      return reject(`an id that differs from ${firstId} by more than -ro, which identifies the reader endpoint`);
    return checkGroupId(path, spare);
  });
};

const checkRegions = (cache: BackedUpCache, scope: ConfigScope): readonly ConfigProblem[] => {
  const { home, replicationGroups, restore } = cache;
  const regions = Object.keys(replicationGroups);
  const others = regions.filter((region) => region !== home);
  const hasTwoRegions = regions.length === 2 && others.length === 1;
  // Without exactly two Regions, it is unclear which one is the recovery Region.
  const missingRegions = hasTwoRegions ? others.filter((region) => restore[region] === undefined) : [];
  const extraRegions = Object.keys(restore).filter((region) => !regions.includes(region));
  const wrongRegionArns = Object.entries(restore).flatMap(([region, { warmUp, kmsKey }]) =>
    Object.entries({ warmUp, kmsKey }).flatMap(([key, arn]) =>
      arn === undefined || arn.split(':')[3] === region
        ? []
        : [{ path: ['restore', region, key], expected: `an ARN in ${region}`, actual: formatConfigValue(arn) }],
    ),
  );
  return [
    ...(hasTwoRegions
      ? []
      : [{ path: ['replicationGroups'], expected: `${home} and one other Region`, actual: listOrNone(regions) }]),
    ...checkUnlistedRegions(regions, scope),
    ...missingRegions.map((region) => ({
      path: ['restore', region],
      expected: `the ${cache.kind === 'serverless' ? 'subnets' : 'subnet group'} and security groups of the restored cluster`,
      actual: 'nothing',
    })),
    ...extraRegions.map((region) => ({
      path: ['restore', region],
      expected: `a Region listed in replicationGroups (${listOrNone(regions)})`,
      actual: formatConfigValue(region),
    })),
    ...wrongRegionArns,
    ...checkNetwork(cache),
  ];
};

/**
 * Parameters, functions and backup files are named after the cache. Cache names must therefore be unique, and one
 * cache's name must not be a prefix of another cache's file names.
 */
const checkNames = (
  backups: readonly Named<BackedUpCache>[],
  datastores: readonly Named<Datastore>[],
): readonly ConfigProblem[] => {
  const datastoreNames = new Set(datastores.map(([name]) => name));
  const records = new Map(
    datastores.flatMap(([name, { dns }]) => (dns === 'none' ? [] : [[dns.record, name] as const])),
  );
  return backups.flatMap(([name, { dns }]) => {
    const prefixCache = backups.find(([other]) => name.startsWith(`${other}-`));
    const record = dns === 'none' ? undefined : dns.record;
    const owner = record === undefined ? undefined : records.get(record);
    if (record !== undefined) records.set(record, name);
    return [
      ...(datastoreNames.has(name)
        ? [{ path: [], expected: 'a name that no datastore uses', actual: formatConfigValue(name) }]
        : []),
      ...(prefixCache
        ? [
            {
              path: [],
              expected: `a name that does not begin with ${prefixCache[0]}-, which is the prefix of that cache's backups`,
              actual: formatConfigValue(name),
            },
          ]
        : []),
      ...(owner === undefined
        ? []
        : [
            {
              path: ['dns', 'record'],
              expected: 'a record that no other cache uses',
              actual: `${record}, which ${owner} also uses`,
            },
          ]),
    ].map(withPathPrefix('backups', name));
  });
};

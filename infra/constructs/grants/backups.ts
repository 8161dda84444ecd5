import {
  type Cluster,
  clustersOf,
  datastoreBehind,
  idsIn,
  isTestedIn,
  sourcesIn,
} from '../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../functions/contract/backups.ts';
import { namesIn } from '../../../functions/contract/deployment.ts';
import { hasServices } from '../../../functions/contract/ecs-services.ts';
import { proofKey, traitsOf } from '../../../functions/contract/kinds.ts';
import { restoresKey } from '../../../functions/contract/lineage.ts';
import { names } from '../../../functions/contract/names.ts';
import { copiedMembers } from '../../../functions/contract/plain-parameters.ts';
import { variables } from '../../../functions/contract/settings.ts';
import type { RegionContext } from '../region-context.ts';
import { arns, cachesAt, regionsOf } from '../region-context.ts';
import { touchCaches, useCredentials } from './caches.ts';
import { type Grant, grant, type Statement, together } from './grant.ts';
import { arnOf, clustersAt, describing } from './kinds.ts';
import { hasManyCaches, isLarge } from './own-names.ts';
import { recordGrants } from './records.ts';
import {
  checkAhead,
  checkRestored,
  onePattern,
  readClustersInUse,
  readNodes,
  readPrerequisites,
  removeTests,
  testOrPattern,
  testsAt,
  tryLogins,
} from './restore-tests.ts';
import { restoreClusters } from './restores.ts';
import { namedByTime, snapshotGrants } from './snapshots.ts';

/** A bucket's name belongs to whoever creates it first, also again after it was deleted. */
export const inOwnAccount = ({ config }: RegionContext) => ({ StringEquals: { 's3:ResourceAccount': config.account } });

const usesIam = ({ access: { auth } }: BackedUpCache): boolean => auth !== 'none' && 'iam' in auth;

/** All permissions for caches without a standby, by name. */
export const backupGrants = (context: RegionContext) => {
  const { config, region } = context;
  const arn = arns(context);
  const caches = cachesAt(context);
  // A datastore's member is backed up under the name of a cache that has another id here.
  const members = caches.flatMap(([, cache]) =>
    sourcesIn(config, cache, region).flatMap((id) => (idsIn(cache, region).includes(id) ? [] : [{ id, cache }])),
  );
  const primaries = caches
    .flatMap(([, cache]) => datastoreBehind(config, cache) ?? [])
    .flatMap((name) => Object.keys(config.datastores[name]?.replicationGroups ?? {}).map((each) => ({ name, each })));
  const tests = testsAt(context).ids.map((id) => ({ region, id }));
  const isProving = caches.some(([, cache]) => traitsOf(cache).needsProof && isTestedIn(cache, region));
  const regions = [...new Set(caches.flatMap(([, cache]) => regionsOf(cache, context)))];
  const own = arn.bucket(namesIn(config).backupBucket(region));
  const copies = arn.bucket(namesIn(config).copyBucket(region));
  const others = regions
    .filter((each) => each !== region)
    .flatMap((each) => [namesIn(config).backupBucket(each), namesIn(config).copyBucket(each)].map(arn.bucket));
  const zones = [...new Set(caches.flatMap(([, { dns }]) => (dns === 'none' ? [] : dns.zone)))];
  const because = namedByTime;
  const conditions = inOwnAccount(context);
  const endpoints = (of: readonly string[]) =>
    caches.flatMap(([name]) => of.map((each) => arn.parameter(names.endpointParameter(name), each)));
  const anyEndpoint = (of: readonly string[]) =>
    [...new Set(of)].map((each) => arn.parameter(names.endpointParameter('*'), each));
  /** A grant that only reads. With many caches, it has `patterns` in place of its list. */
  const reads = (statement: Statement, patterns: string[]): Grant =>
    grant(hasManyCaches(context) ? { ...statement, resources: patterns, because: onePattern } : statement);
  const describe = (sid: string, clusters: readonly Cluster[]): Grant =>
    reads({ sid, ...describing(context, clusters) }, describing(context, clusters, { isPattern: true }).resources);
  const longList = 'A list of the plain parameters could outgrow the policy. No parameter of ours holds a secret.';
  const readParameters = { sid: 'ReadCacheEndpoints', actions: ['ssm:GetParameters'] };
  const readEndpoints = reads({ ...readParameters, resources: endpoints(regions) }, anyEndpoint(regions));

  return {
    readClusters: describe('ReadClusters', [...clustersAt(context), ...members.map(({ id }) => ({ region, id }))]),
    /** With many caches, `readClusters` allows this. */
    readTests: describe('ReadTestClusters', hasManyCaches(context) ? [] : tests),
    connectToTests: grant({
      sid: 'ConnectToTestClusters',
      actions: ['elasticache:Connect'],
      resources: caches.some(([, cache]) => usesIam(cache))
        ? [...new Set(tests.map((test) => arnOf(context, test, testOrPattern(context, test.id))))]
        : [],
      ...(hasManyCaches(context) && { because: onePattern }),
    }),
    connectToMembers: grant({
      sid: 'ConnectToMembers',
      actions: ['elasticache:Connect'],
      resources: members.flatMap(({ id, cache }) => (usesIam(cache) ? [arn.replicationGroup(id, region)] : [])),
    }),
    readPrimaries: reads(
      {
        sid: 'ReadEndpointsOfDatastores',
        actions: ['ssm:GetParameters'],
        resources: primaries.map(({ name, each }) => arn.parameter(names.endpointParameter(name), each)),
      },
      anyEndpoint(primaries.map(({ each }) => each)),
    ),
    readOtherClusters: describe(
      'ReadOtherClusters',
      caches.flatMap(([, cache]) => clustersOf(cache)).filter((each) => each.region !== region),
    ),
    /** A cluster's own Region confirms that it is down, and counts its keys. */
    touchCaches: touchCaches('TouchBackedUpCaches', { caches, context, everywhere: true }),
    useCredentials: useCredentials(
      caches.map(([, cache]) => cache),
      context,
    ),
    readSecrets: useCredentials(
      caches.flatMap(([, cache]) => (cache.restore[region] && !usesIam(cache) ? [cache] : [])),
      context,
    ),
    readEndpoints,
    readEndpointsAndCopies: caches.some(([, cache]) => copiedMembers(cache).length > 0)
      ? grant({
          ...readParameters,
          resources: [...anyEndpoint(regions.filter((each) => each !== region)), arn.parameter(names.anyParameter)],
          because: longList,
        })
      : readEndpoints,
    /** With `ecsServices`, a publication writes only the plain parameters that differ. */
    readCacheCopiesToWrite: grant({
      sid: 'ReadCacheCopiesToWrite',
      actions: ['ssm:GetParameters'],
      resources: caches.some(([, cache]) => hasServices(cache)) ? [arn.parameter(names.anyParameter)] : [],
      because: longList,
    }),
    publishEndpoint: grant({
      sid: 'PublishCacheEndpoint',
      actions: ['ssm:PutParameter'],
      resources: caches.flatMap((each) => publishedOf(context, each)).map((name) => arn.parameter(name)),
      ...(isLarge(context) && { because: longList }),
    }),
    ...recordGrants(
      context,
      caches.map(([, cache]) => cache),
    ),

    ...snapshotGrants(context),
    /** A listing has the size and the ETag of each file, so nobody needs to read the data for them. */
    readBackups: together(
      grant({ sid: 'ListBackups', actions: ['s3:ListBucket'], resources: [own, copies], conditions }),
      grant({
        sid: 'ReadManifests',
        actions: ['s3:GetObject'],
        conditions,
        because,
        resources: [`${own}/*.json`, `${copies}/*.json`],
      }),
    ),
    /** A dry run names a newer backup whose copy has not arrived. One statement takes less of the policy than two. */
    readOtherBackups: grant({
      sid: 'ReadOtherBackups',
      actions: ['s3:ListBucket', 's3:GetObject'],
      conditions,
      because,
      resources: others.flatMap((bucket) => [bucket, `${bucket}/*.json`]),
    }),
    /** A dry run says whether the DNS record could follow. */
    checkRecords: reads(
      {
        sid: 'CheckRecords',
        actions: ['route53:ListResourceRecordSets', 'route53:ListResourceRecordSetProtections'],
        resources: zones.map(arn.zone),
      },
      zones.length > 1 ? [arn.zone('*')] : zones.map(arn.zone),
    ),
    /** ElastiCache loads only files that its caller may read. */
    loadBackups: grant({
      sid: 'LoadBackups',
      actions: ['s3:GetObject'],
      because,
      resources: caches.some(([, { restore }]) => restore[region]) ? [`${own}/*`, `${copies}/*`] : [],
    }),
    writeManifests: grant({
      sid: 'WriteManifests',
      actions: ['s3:PutObject'],
      conditions,
      because,
      resources: [`${own}/*.json`],
    }),
    noteRestores: grant({
      sid: 'NoteRestores',
      actions: ['s3:PutObject'],
      conditions,
      because: 'One pattern stands for the same file of every cache.',
      resources: [`${own}/${restoresKey('*')}`],
    }),
    noteProofs: grant({
      sid: 'NoteProofs',
      actions: ['s3:PutObject'],
      conditions,
      because: 'One pattern stands for the same file of every cache.',
      resources: isProving ? [`${own}/${proofKey('*')}`] : [],
    }),
    startBackups: grant(
      { sid: 'StartBackups', actions: ['states:StartExecution'], resources: [arn.workflow(names.backup)] },
      { [variables.stateMachineArn]: arn.workflow(names.backup) },
    ),
    removeBackups: grant({
      sid: 'RemoveBackups',
      actions: ['s3:DeleteObject'],
      conditions,
      because,
      resources: [`${own}/*`, `${copies}/*`],
    }),
    /** Find out whether a restore is under way, in any Region of the caches. */
    readRestores: grant({
      sid: 'ReadRestores',
      actions: ['states:ListExecutions', 'states:DescribeExecution'],
      resources: regions.flatMap((each) => [arn.workflow(names.restore, each), arn.executionsOf(names.restore, each)]),
      because: 'An execution is named when it starts; these are the executions of our state machine only.',
    }),
    restoreClusters: restoreClusters(context),
    readPrerequisites: readPrerequisites(context),
    readNodes: readNodes(context),
    readClustersInUse: readClustersInUse(context),
    removeTests: removeTests(context),
    tryLogins: tryLogins(context),
    checkAhead: checkAhead(context),
    checkRestored: checkRestored(context),
    warmUp: grant({
      sid: 'WarmUp',
      actions: ['lambda:InvokeFunction'],
      resources: caches.flatMap(([, { restore }]) => restore[region]?.warmUp ?? []),
    }),
  };
};
export type BackupGrants = ReturnType<typeof backupGrants>;

/** The parameters that clients of a cache read. A cache has no switch and no acknowledgement beside them. */
const publishedOf = (context: RegionContext, [name, cache]: readonly [string, BackedUpCache]): string[] => {
  const copies = copiedMembers(cache).map((member) => names.plainParameter(name, member));
  return copies.length > 0 && isLarge(context)
    ? [names.parametersOf(name)]
    : [names.endpointParameter(name), ...copies];
};

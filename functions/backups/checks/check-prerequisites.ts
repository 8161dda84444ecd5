import type { Prerequisites } from '../../backup-ports.ts';
import type { BackedUpCache, Restore } from '../../contract/backups.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { Credentials } from '../../contract/touch.ts';
import { isDenial, valueOrUndefined } from '../../shared/call-result.ts';
import { isPublicHost } from '../../shared/host.ts';
import type { CallResult } from '../../views.ts';
import type { CountedCluster } from '../restore/compare-clusters.ts';
import { toRequestVersion } from '../restore/create-cluster-request.ts';
import { buildDenialFinding, type Finding } from './findings.ts';
import { type CheckFailure, type Connection, findAddressShortage, findMissingRule } from './network.ts';

type ReadResult<Call extends keyof Prerequisites> = CallResult<Awaited<ReturnType<Prerequisites[Call]>>>;

/** The resources read in the Region that restores. A member is undefined if the restore does not need it. */
export interface PrerequisiteReadings {
  readonly login: CallResult<Credentials | undefined>;
  readonly subnetGroup: ReadResult<'subnetGroup'> | undefined;
  /** One entry for each configured subnet. */
  readonly subnets?: CallResult<readonly Awaited<ReturnType<Prerequisites['subnet']>>[]> | undefined;
  /** The configured security groups that are not in the subnets' VPC. */
  readonly securityGroups: CallResult<readonly string[]> | undefined;
  /** The cluster's subnets, whether they are configured or come from the subnet group. */
  readonly addresses?: PrerequisiteReadings['subnets'];
  readonly rules?: CallResult<Connection> | undefined;
  readonly offering?: ReadResult<'hasOfferings'> | undefined;
  readonly clusterEnabled?: ReadResult<'getClusterEnabled'> | undefined;
  readonly userGroup: ReadResult<'userGroup'> | undefined;
  readonly versions: ReadResult<'versions'> | undefined;
  readonly parameterGroup: ReadResult<'getParameterGroupFamily'> | undefined;
  readonly kmsKey: ReadResult<'getKeyState'> | undefined;
  readonly warmUp?: ReadResult<'hasFunction'> | undefined;
}

/** The details of a restore that are known in advance. */
export interface PrerequisiteContext {
  readonly region: string;
  readonly access: BackedUpCache['access'];
  readonly settings: Restore;
  /** Undefined until there is a backup. */
  readonly manifest: Manifest | undefined;
  /** The node type to look up. Undefined if the Region is known to have it. */
  readonly nodeType?: string | undefined;
  /** The configuration endpoint that clients use, if a parameter specifies one. */
  readonly host?: string | undefined;
}

type CheckFacts = PrerequisiteContext & { readonly readings: PrerequisiteReadings };
type PrerequisiteCheck<Resource extends keyof PrerequisiteReadings> = (
  value: Extract<PrerequisiteReadings[Resource], { outcome: 'answered' }>['value'],
  facts: CheckFacts,
) => CheckFailure;

const runTestAdvice = 'Run a restore test to check whether it works.';

/**
 * A missing or misconfigured resource would make the restore fail. A resource that could not be read is only
 * `NotChecked`, unless the restore needs the permission that was denied. Pure.
 */
export const checkPrerequisites = (
  readings: PrerequisiteReadings,
  context: PrerequisiteContext,
): readonly Finding[] => {
  const facts = { ...context, readings };
  const evaluate = <T>(
    [subject, label]: readonly [keyof PrerequisiteReadings, string],
    result: CallResult<T> | undefined,
    check: (value: T, checkContext: typeof facts) => CheckFailure,
  ): Finding[] => {
    if (result && result.outcome !== 'answered') {
      const detail = `${label} could not be read: ${result.detail}`;
      if (isDenial(result.code) && isReadByRestore(subject, context)) return [buildDenialFinding(subject, detail)];
      return [
        { reason: 'NotChecked', subject, detail, todo: 'If this persists, fix the cause. A restore may still work.' },
      ];
    }
    const failure = result && check(result.value, facts);
    return failure ? [{ reason: 'RestoreWouldFail', subject, detail: failure[0], todo: failure[1] }] : [];
  };
  return [
    ...(checkSecretUsable(facts) ?? evaluate(['login', 'The secret'], readings.login, login)),
    ...evaluate(['subnetGroup', 'The subnet group'], readings.subnetGroup, subnetGroup),
    ...evaluate(['subnets', 'The subnets'], readings.subnets, subnets),
    ...evaluate(['securityGroups', 'The security groups'], readings.securityGroups, securityGroups),
    ...evaluate(['addresses', 'The free IP addresses'], readings.addresses, findAddressShortage),
    ...evaluate(['rules', 'The security group rules'], readings.rules, findMissingRule),
    ...(checkUserGroupBusy(facts) ?? evaluate(['userGroup', 'The user group'], readings.userGroup, userGroup)),
    ...checkUserGroupEngine(facts),
    ...evaluate(['offering', 'The node types'], readings.offering, offering),
    ...evaluate(['clusterEnabled', 'The parameters'], readings.clusterEnabled, clusterEnabled),
    ...evaluate(['versions', 'The engine versions'], readings.versions, versions),
    ...evaluate(['parameterGroup', 'The parameter group'], readings.parameterGroup, parameterGroup),
    ...evaluate(['kmsKey', 'The KMS key'], readings.kmsKey, kmsKey),
    ...checkPublicEndpoint(context),
    ...checkTokenCharacters(facts),
    ...checkWarmUpFunction(readings.warmUp, context),
  ];
};

/** ElastiCache describes the KMS key, and a serverless cache's network, with the caller's permissions. */
const isReadByRestore = (subject: keyof PrerequisiteReadings, { settings }: PrerequisiteContext): boolean =>
  ['login', 'kmsKey', ...(settings.subnets ? ['subnets', 'securityGroups'] : [])].includes(subject);

/**
 * The secret cannot be parsed, does not exist, is scheduled for deletion, or cannot be decrypted.
 * https://docs.aws.amazon.com/secretsmanager/latest/apireference/API_GetSecretValue.html
 */
const secretErrorCodes = [
  'SettingMissing',
  'ResourceNotFoundException',
  'InvalidRequestException',
  'DecryptionFailure',
];

const checkSecretUsable = ({ readings: { login }, region }: CheckFacts): Finding[] | undefined => {
  if (login.outcome === 'answered' || !secretErrorCodes.includes(String(login.code))) return undefined;
  const detail = `The secret in ${region} cannot be used: ${login.detail}`;
  const remedy =
    login.code === 'DecryptionFailure'
      ? 'Enable the KMS key of that secret, and allow the functions to use it.'
      : `Store the credentials in that secret, or correct access.auth.secret.${region} and deploy.`;
  return [{ reason: 'RestoreWouldFail', subject: 'login', detail, todo: remedy }];
};

/**
 * Checks whether the active cluster accepts the password in a Region's secret. If the password is wrong, a restored
 * cluster would be created with it and would reject clients. With a user group, the cluster would reject the health
 * check instead. Pure.
 */
export const checkStalePassword = ({ id, count }: CountedCluster, region: string): readonly Finding[] => {
  if (count.outcome === 'answered') return [];
  const subject = 'password';
  if (count.code !== 'WRONGPASS') {
    const detail = `The last check could not tell whether ${id} accepts the password in the secret in ${region}: ${count.detail}`;
    return [{ reason: 'NotChecked', subject, detail, todo: 'The check will run again within five minutes.' }];
  }
  const detail = `${id} rejected the password in the secret in ${region} when it last responded (WRONGPASS). A restore in that Region would use this password`;
  return [{ reason: 'RestoreWouldFail', subject, detail, todo: formatStorePasswordAdvice(region) }];
};

const checkPublicEndpoint = ({ host }: PrerequisiteContext): readonly Finding[] => {
  if (!isPublicHost(host)) return [];
  const detail =
    'The cache has a public endpoint. A restore creates a cache in a VPC, which clients outside the VPC cannot reach';
  const remedy = 'Move the cache and its clients into a VPC, or remove it from backups and deploy.';
  return [{ reason: 'RestoreWouldFail', subject: 'endpoint', detail, todo: remedy }];
};

const formatSettingFix = (region: string, setting: keyof Restore): string =>
  `correct restore.${region}.${setting} and deploy.`;

/**
 * Without a user group, the password becomes the cluster's AUTH token, which applies only to the `default` user.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/auth.html
 */
const login: PrerequisiteCheck<'login'> = (credentials, { region, access, settings: { userGroups }, manifest }) => {
  if ((credentials || userGroups) && !access.tls)
    return ['ElastiCache accepts a password or a user group only with TLS', 'Set access.tls to true and deploy.'];
  if (userGroups) return undefined;
  const remedy = `Create a user group with the same users in ${region}. Add it to restore.${region}.userGroups and deploy.`;
  const { username = 'default', password } = { ...credentials };
  if (username !== 'default')
    return [`The secret specifies the user ${username}, but the restored cluster would have no user group`, remedy];
  const originalUserGroup = manifest?.settings?.userGroup;
  if (originalUserGroup)
    return [`The cache has the user group ${originalUserGroup}, but the restored cluster would have none`, remedy];
  if (password === undefined) return undefined;
  const storeTokenAdvice = `Store the AUTH token in the secret in ${region}.`;
  if (password.length < 16 || password.length > 128)
    return ['The password in the secret is not 16 to 128 characters long', storeTokenAdvice];
  return forbiddenTokenCharacters.test(password)
    ? [
        `The password in the secret contains a character that ElastiCache rejects (it allows ${tokenAlphabet})`,
        storeTokenAdvice,
      ]
    : undefined;
};

/**
 * AWS has two rules for AUTH tokens: CreateReplicationGroup allows a few special characters, and ModifyReplicationGroup
 * forbids a few. A token that falls between the two rules may work, so it does not open an incident.
 */
const forbiddenTokenCharacters = /[^ -~]|[/"@%]/;
const documentedTokenPattern = /^[A-Za-z0-9!&#$^<>-]*$/;
const tokenAlphabet = 'letters, digits and !&#$^<>-';

const checkTokenCharacters = ({ readings, settings }: CheckFacts): readonly Finding[] => {
  const password = valueOrUndefined(readings.login)?.password ?? '';
  if (settings.userGroups || documentedTokenPattern.test(password) || forbiddenTokenCharacters.test(password))
    return [];
  const detail = `ElastiCache may reject a character in the password in the secret (AWS documents only ${tokenAlphabet})`;
  return [{ reason: 'NotChecked', subject: 'token', detail, todo: runTestAdvice }];
};

const subnetGroup: PrerequisiteCheck<'subnetGroup'> = (
  group,
  { region, settings: { subnetGroup: name }, manifest },
) => {
  if (!group)
    return [`${region} has no subnet group ${name}`, `Create it, or ${formatSettingFix(region, 'subnetGroup')}`];
  return group.zones < 2 && manifest?.replicas
    ? [
        `The subnet group ${name} covers only one Availability Zone, but replicas need two`,
        'Add a subnet in another Availability Zone.',
      ]
    : undefined;
};

/** A serverless cache requires two or three subnets, and its VPC endpoint allows only one per Availability Zone. */
const subnets: PrerequisiteCheck<'subnets'> = (subnetDetails, { region, settings }) => {
  const ids = [settings.subnets].flat();
  const missingIds = ids.filter((_, index) => !subnetDetails[index]);
  const remedy = `Choose two or three subnets in one VPC, each in a different Availability Zone. Then ${formatSettingFix(region, 'subnets')}`;
  if (missingIds.length > 0) return [`${region} has no subnet ${missingIds.join(' or ')}`, remedy];
  if (new Set(subnetDetails.map((subnet) => subnet?.vpc)).size > 1)
    return [`The subnets ${ids.join(', ')} are in different VPCs`, remedy];
  if (ids.length < 2 || ids.length > 3)
    return [`A serverless cache needs two or three subnets, but ${region} has ${ids.length} configured`, remedy];
  const zones = subnetDetails.flatMap((subnet) => subnet?.zone ?? []);
  const duplicateZone = zones.find((zone, index) => zones.indexOf(zone) < index);
  return duplicateZone === undefined
    ? undefined
    : [`More than one of the subnets ${ids.join(', ')} is in ${duplicateZone}`, remedy];
};

const securityGroups: PrerequisiteCheck<'securityGroups'> = (groupsOutsideVpc, { region, settings }) =>
  groupsOutsideVpc.length === 0
    ? undefined
    : [
        `The VPC of the ${settings.subnets ? 'subnets' : `subnet group ${settings.subnetGroup}`} has no security group ${groupsOutsideVpc.join(' or ')}`,
        `Choose security groups in that VPC. Then ${formatSettingFix(region, 'securityGroups')}`,
      ];

const userGroup: PrerequisiteCheck<'userGroup'> = (group, { region, settings: { userGroups: id }, readings }) => {
  if (!group || group.status === 'deleting')
    return [
      group ? `The user group ${id} is deleting` : `${region} has no user group ${id}`,
      `Create it, or ${formatSettingFix(region, 'userGroups')}`,
    ];
  const credentials = valueOrUndefined(readings.login);
  const user = credentials && (credentials.username ?? 'default');
  return user === undefined || group.users.includes(user)
    ? undefined
    : [`The user group ${id} has no user ${user}`, `Add that user to the group in ${region}.`];
};

/** A group is `modifying` after each change to its users. `CreateCluster` is retried until that ends. */
const checkUserGroupBusy = ({ readings, settings }: CheckFacts): Finding[] | undefined => {
  const { status = 'active' } = { ...valueOrUndefined(readings.userGroup) };
  if (status === 'active' || status === 'deleting') return undefined;
  const detail = `The user group ${settings.userGroups} is ${status}, so its users were not checked. A restore waits up to 10 minutes for it`;
  return [{ reason: 'NotChecked', subject: 'userGroup', detail, todo: 'Check that the user group becomes active.' }];
};

/**
 * A Redis OSS user group works with both engines, but a Valkey group works only with Valkey.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/Clusters.RBAC.html
 */
const checkUserGroupEngine = ({ readings, region, settings, manifest }: CheckFacts): readonly Finding[] => {
  if (valueOrUndefined(readings.userGroup)?.engine !== 'valkey' || manifest?.engine !== 'redis') return [];
  const detail = `The user group ${settings.userGroups} is for Valkey, but the restored cluster would run Redis OSS`;
  const remedy = `Create a user group for Redis OSS. Then ${formatSettingFix(region, 'userGroups')}`;
  return [{ reason: 'RestoreWouldFail', subject: 'userGroupEngine', detail, todo: remedy }];
};

const offering: PrerequisiteCheck<'offering'> = (isOffered, { region, nodeType }) =>
  isOffered
    ? undefined
    : [
        `${region} lists no offerings for the node type ${nodeType}`,
        `Set restore.${region}.nodeType to another type and deploy, or restore with --node-type. If the Region does have this type, a restore test clears this problem.`,
      ];

/** Read only for a backup with several shards. */
const clusterEnabled: PrerequisiteCheck<'clusterEnabled'> = (value, { region, settings }) =>
  value === 'no'
    ? [
        `The parameter group ${settings.parameterGroup} disables cluster mode, but the cache has several shards`,
        `Create a group with cluster-enabled set to yes. Then ${formatSettingFix(region, 'parameterGroup')}`,
      ]
    : undefined;

/** Finds the available engine version that a restore would request. */
const findOfferedVersion = ({ readings, manifest }: CheckFacts) =>
  manifest &&
  valueOrUndefined(readings.versions)?.find(
    ({ version }) => toRequestVersion(version) === toRequestVersion(manifest.engineVersion),
  );

const versions: PrerequisiteCheck<'versions'> = (_, facts) =>
  !facts.manifest || findOfferedVersion(facts)
    ? undefined
    : [
        `${facts.region} does not offer ${facts.manifest.engine} ${toRequestVersion(facts.manifest.engineVersion)}`,
        'Upgrade the cache to a version that both Regions offer, and then start a backup.',
      ];

const parameterGroup: PrerequisiteCheck<'parameterGroup'> = (family, facts) => {
  const { region, settings } = facts;
  const [name, requiredFamily] = [settings.parameterGroup, findOfferedVersion(facts)?.family];
  if (!family)
    return [`${region} has no parameter group ${name}`, `Create it, or ${formatSettingFix(region, 'parameterGroup')}`];
  return requiredFamily === undefined || requiredFamily === family
    ? undefined
    : [
        `The parameter group ${name} is for ${family}, but the restored cluster needs ${requiredFamily}`,
        `Create a group for ${requiredFamily}. Then ${formatSettingFix(region, 'parameterGroup')}`,
      ];
};

const kmsKey: PrerequisiteCheck<'kmsKey'> = (state, { region, settings: { kmsKey: arn } }) => {
  if (!state) return [`There is no KMS key ${arn}`, `Create a key. Then ${formatSettingFix(region, 'kmsKey')}`];
  return state === 'Enabled'
    ? undefined
    : [`The KMS key ${arn} is in the ${state} state`, `Enable it, or ${formatSettingFix(region, 'kmsKey')}`];
};

/**
 * Checks that the `warmUp` function exists. A restore test does not invoke it, so a test proves no more than this
 * check. Pure.
 */
export const checkWarmUpFunction = (
  exists: PrerequisiteReadings['warmUp'],
  { region, settings: { warmUp: arn } }: Pick<PrerequisiteContext, 'region' | 'settings'>,
): readonly Finding[] => {
  const subject = 'warmUp';
  if (!exists || valueOrUndefined(exists)) return [];
  if (exists.outcome !== 'answered') {
    const detail = `Could not check whether the warmUp function exists: ${exists.detail}`;
    return [{ reason: 'NotChecked', subject, detail, todo: `Check that ${arn} exists.` }];
  }
  const detail = `The warmUp function ${arn} does not exist in ${region}`;
  return [{ reason: 'RestoreWouldFail', subject, detail, todo: `Create it, or ${formatSettingFix(region, subject)}` }];
};

export const formatStorePasswordAdvice = (region: string): string =>
  `Store the current password in the secret in ${region}.`;

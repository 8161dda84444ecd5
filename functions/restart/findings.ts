import { formatServiceName } from '../contract/ecs-services.ts';
import { addressMembers, hostMembers, iamAuthMembers, type PlainMember } from '../contract/names.ts';
import type { ListedService } from '../contract/protected-caches.ts';
import type { Region } from '../contract/region.ts';
import type { Finding } from '../problems/problem.ts';
import type { ContainerView, ServiceView } from '../restart-ports.ts';
import { isDenial } from '../shared/call-result.ts';
import type { CallResult } from '../views.ts';
import { findDeploymentFailure } from './rollout.ts';
import {
  type Definition,
  describeHardCodedHostLocation,
  filterReadParameters,
  getPublishedMembers,
  listHardCodedHosts,
  type Publication,
  readsHost,
  readsOneOf,
  toPlainParameterNames,
} from './task-definition.ts';

/**
 * Finds problems that would prevent a restart from giving a service the new host. Each detail includes its remedy.
 * `RestartWouldFail` opens an incident and blocks game days, so it is reserved for setups that cannot work.
 */

/** What ECS reported about a service, and what its Region publishes. */
export interface Inspection {
  readonly service: ListedService;
  readonly region: Region;
  readonly read: CallResult<ServiceView | undefined>;
  /** Undefined if ECS does not report a task definition. */
  readonly definition: CallResult<Definition> | undefined;
  /** One entry for each datastore and cache that lists the service. */
  readonly publications: readonly Publication[];
}

/** `cache` is set if the finding concerns only one of the service's caches. */
type ServiceFinding = Finding & { readonly cache?: string };

/** Lists a service's findings, most severe first. */
export const listServiceFindings = ({
  service,
  region,
  read,
  definition,
  publications,
}: Inspection): readonly ServiceFinding[] => {
  const toFinding = (reason: Finding['reason']) => (text: string) => ({
    reason,
    detail: `${formatServiceName(service)} ${text}`,
  });
  const [toBlocker, toWarning] = [toFinding('RestartWouldFail'), toFinding('RestartRisky')];
  const toReadFailure = ({ code, detail }: { code?: string; detail: string }): Finding =>
    toFinding(isDenial(code) ? 'RestartWouldFail' : 'CheckFailed')(`cannot be read: ${detail}`);

  if (read.outcome !== 'answered') return [toReadFailure(read)];
  if (!read.value) return [toBlocker(`does not exist in ${region}: create the service, or correct ecsServices`)];
  const view = read.value;
  if (view.controller !== 'ECS')
    return [
      toBlocker(`uses the ${view.controller} deployment controller, so ECS would reject a restart: change it to ECS`),
    ];
  const blockers = [...checkDeploymentLimits(view), ...checkFailingRollout(view)].map(toBlocker);
  if (definition?.outcome !== 'answered')
    return [
      ...blockers,
      toReadFailure(definition ?? { detail: 'ECS does not report a task definition' }),
      ...checkRolloutDelays(view).map(toWarning),
    ];
  const runCheck = (check: Check, build: (text: string) => Finding): readonly ServiceFinding[] =>
    publications.flatMap((publication) =>
      check(definition.value, publication).map((text) => ({ ...build(text), cache: publication.cache })),
    );
  return [
    ...runCheck(checkHostRead, toBlocker),
    ...blockers,
    ...[checkHardCodedHosts, checkUnpublishedHosts, checkIamParametersRead].flatMap((check) =>
      runCheck(check, toWarning),
    ),
    ...[...checkMutableTags(definition.value.containers), ...checkRolloutDelays(view)].map(toWarning),
  ];
};

type Check = (definition: Definition, publication: Publication) => readonly string[];

const checkHostRead: Check = (definition, publication) => {
  if (readsHost(definition, publication)) return [];
  const missingAddressFindings = checkMissingAddresses(definition, publication);
  if (missingAddressFindings.length > 0) return missingAddressFindings;
  const { cache } = publication;
  const members = getPublishedMembers(publication).filter((member) => member !== 'reader' && member !== 'address');
  const choice = toPlainParameterNames(cache, members).join(' or ');
  return [
    `does not read the host of ${cache} in ${definition.region}: add ${choice} to the secrets in its task definition`,
  ];
};

/** A hard-coded host may be intentional, such as this Region's replica in addition to the parameter. */
const checkHardCodedHosts: Check = (definition, publication) =>
  [...new Set(listHardCodedHosts(definition, publication).map(describeHardCodedHostLocation))].map(
    (location) =>
      `has a hard-coded host for ${publication.cache} in ${location}, which a restart will not change: read it from a parameter`,
  );

const checkUnpublishedHosts: Check = (definition, publication) => {
  const { cache } = publication;
  return [
    ...listUnpublishedReferences(definition, { publication, members: hostMembers }).map(
      (name) =>
        `reads ${name}, which ${cache} does not publish: remove it, or tasks will get an old host or fail to start`,
    ),
    // If the service reads no other host, `checkHostRead` reports these instead.
    ...(readsHost(definition, publication) ? checkMissingAddresses(definition, publication) : []),
  ];
};

/**
 * Every cache publishes `url` and `address`. The record does not show whether one is missing or is the user's own
 * SecureString.
 */
const checkMissingAddresses: Check = (definition, publication) =>
  listUnpublishedReferences(definition, { publication, members: addressMembers }).map(
    (name) =>
      `reads ${name}, which ${definition.region} has not written yet, so tasks will fail to start or miss a new endpoint: if this persists, check whether automation is off or a SecureString has that name`,
  );

const listUnpublishedReferences = (
  definition: Definition,
  { publication, members }: { readonly publication: Publication; readonly members: readonly PlainMember[] },
): readonly string[] => {
  const unpublishedMembers = members.filter((member) => !getPublishedMembers(publication).includes(member));
  return filterReadParameters(definition, toPlainParameterNames(publication.cache, unpublishedMembers));
};

const checkIamParametersRead: Check = (definition, { cache, usesIamAuth }) => {
  const missingMembers = usesIamAuth ? iamAuthMembers.filter((member) => !readsOneOf(definition, cache, [member])) : [];
  const list = toPlainParameterNames(cache, missingMembers).join(' and ');
  return missingMembers.length > 0 ? [`does not read ${list}: an IAM token must be signed for the new cluster`] : [];
};

/**
 * ECS rounds the minimum up and the maximum down. With no room on either side, it cannot replace any task.
 * https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_DeploymentConfiguration.html
 */
const checkDeploymentLimits = (view: ServiceView): readonly string[] => {
  const { desired, minimumHealthyPercent: min, maximumPercent: max } = view;
  const hasRoom = Math.floor((desired * max) / 100) > desired || Math.ceil((desired * min) / 100) < desired;
  if (hasRoom || desired === 0 || view.isDaemon || view.strategy !== 'ROLLING') return [];
  return [
    `can neither start nor stop a task at a desired count of ${desired} with ${min} to ${max} %: set maximumPercent to 200`,
  ];
};

/**
 * A restart would start the same failing tasks. The text omits the count, so that the record is not rewritten every
 * minute.
 */
const checkFailingRollout = (view: ServiceView): readonly string[] =>
  view.desired > 0 && findDeploymentFailure(view) !== undefined
    ? [
        'cannot start the tasks in its latest deployment: check why they are stopping, or deploy the last working release',
      ]
    : [];

/**
 * A forced deployment pulls the tag again. Apart from `latest`, a mutable tag cannot be distinguished from a fixed one.
 */
const checkMutableTags = (containers: readonly ContainerView[]): readonly string[] =>
  containers
    .filter(({ image }) => !image.includes('@') && (/:([^:/]+)$/.exec(image)?.[1] ?? 'latest') === 'latest')
    .map(({ name, image }) => `would pull the latest ${image} for its container ${name}: use a fixed tag or a digest`);

const checkRolloutDelays = ({ strategy, hasPauseHook, isDaemon, rollbackAlarms }: ServiceView): readonly string[] => [
  ...(hasPauseHook ? ['has a PAUSE lifecycle hook: a restart will wait until someone continues it'] : []),
  ...(strategy === 'ROLLING'
    ? []
    : [`uses the ${strategy} strategy: old tasks keep running until all its wait periods have ended`]),
  ...(isDaemon ? ['is a daemon: ECS stops each task before it starts the new one'] : []),
  ...(rollbackAlarms.length > 0
    ? [`is rolled back by the alarms ${rollbackAlarms.join(', ')}: a cache outage may trigger them`]
    : []),
];

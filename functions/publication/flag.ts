import { type Advice, aws } from '../contract/advice.ts';
import type { Takeover } from '../contract/cache-access.ts';
import { type Deployment, deploymentNames } from '../contract/deployment.ts';
import type { DnsClients } from '../contract/dns-clients.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { getTakeover } from '../contract/takeover.ts';
import type { Problem } from '../problems/problem.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs, isSameEpoch } from '../shared/epoch.ts';
import { minuteMs } from '../shared/time.ts';
import { acceptsWrites, isConfirmed } from '../state/local-region.ts';
import type { Observation } from '../state/observation.ts';
import { getLocalParameter, listEndpointHosts } from '../state/published-parameter.ts';
import { isDnsNameStale } from './dns-advice.ts';
import { isDnsOutOfSync } from './dns-change.ts';

/*
 * While the takeover flag is raised, Route 53 points the `dns.takeover` name to the takeover Region, regardless of the
 * DNS record. The flag is therefore only raised while the takeover Region is the published primary and the DNS record
 * has not been updated.
 */

/** What a `Reconcile` pass found, and what it did about the publication. */
export interface FlagInput {
  readonly observation: Observation;
  /**
   * The publication that the pass accepts. `published`: the pass has just published this Region's endpoint. Undefined
   * if the pass is blocked.
   */
  readonly accepted: PublishedEndpoint | 'published' | undefined;
  readonly hasChangeFailed: boolean;
}

/**
 * Route 53 "generally" applies a change within a minute. An accepted change that has not appeared after this time
 * counts as failed.
 */
const maxPropagationMs = 2 * minuteMs;
/** Resolvers may cache the old DNS record for 300 s after Route 53 has applied the change. */
const oldRecordCachedMs = 6 * minuteMs;

/** Whether this Region, the takeover Region, is the published primary while the DNS record has not been updated. */
export const needsFlag = ({ observation, accepted, hasChangeFailed }: FlagInput): boolean => {
  const { localRegion, recordEpoch, incident, readAt } = observation;
  if (recordEpoch.outcome !== 'answered' || accepted === undefined) return false;
  if (accepted === 'published') return hasChangeFailed;
  if (accepted.primaryRegion !== localRegion || !isConfirmed(observation, accepted) || !acceptsWrites(observation))
    return false;
  // If there is no epoch record, the DNS record may be correct but in a zone that this network does not resolve.
  if (recordEpoch.value === undefined) return hasChangeFailed;
  if (compareEpochs(recordEpoch.value, accepted.epoch) >= 0) return false;
  const publishedAt = isSameEpoch(incident.intent?.epoch, accepted.epoch) ? incident.intent?.publishedAt : undefined;
  return hasChangeFailed || publishedAt === undefined || readAt - Date.parse(publishedAt) >= maxPropagationMs;
};

/** Whether a flag that was last written at this time must be deleted. */
export const isFlagObsolete = ({ observation, accepted }: FlagInput, writtenAt: Date): boolean => {
  const { localRegion, readFrom } = observation;
  // A flag that was raised after the observation began is based on newer information than this pass has.
  if (accepted === 'published' || writtenAt.getTime() >= readFrom) return false;
  if (accepted && accepted.primaryRegion !== localRegion) return true;
  const localParameter = accepted ?? getLocalParameter(observation);
  const recordEpoch = valueOrUndefined(observation.recordEpoch);
  if (localParameter?.primaryRegion !== localRegion || recordEpoch === undefined) return false;
  if (compareEpochs(recordEpoch, localParameter.epoch) > 0) return true;
  const isDnsUpdated = isSameEpoch(recordEpoch, localParameter.epoch) && !isDnsOutOfSync(observation, localParameter);
  return isDnsUpdated && readFrom - writtenAt.getTime() >= oldRecordCachedMs;
};

/**
 * Returns the reason why the flag would point clients to the wrong host. Undefined if `endpoint` matches what
 * ElastiCache reports.
 */
export const checkTakeoverEndpoint = (
  { endpoint }: Takeover,
  reportedEndpoints: Pick<PublishedEndpoint, 'primary' | 'configuration'>,
): string | undefined => {
  const hosts = listEndpointHosts(reportedEndpoints).map((host) => host.toLowerCase());
  return hosts.includes(endpoint)
    ? undefined
    : `dns.takeover.endpoint is ${endpoint}, but ElastiCache reports ${hosts[0] ?? 'no endpoint'}`;
};

/** Builds the AWS CLI command that raises or deletes a datastore's flag. */
const buildFlagCommand = (
  verb: 'put' | 'delete',
  { bucket, region, datastore }: Readonly<Record<'bucket' | 'region' | 'datastore', string>>,
): Advice => aws(`s3api ${verb}-object --region ${region} --bucket ${bucket} --key ${datastore}`);

/** What a pass in the takeover Region did with the flag. */
export type FlagOutcome =
  | { readonly kind: 'untouched' | 'raised' | 'renewed' | 'removed' }
  | { readonly kind: 'not-raised' | 'not-removed'; readonly why: string };

/** The name does not exist until its stack is deployed, and that stack is deployed last. */
const maxDeploymentMs = 10 * minuteMs;

interface FlagPass {
  readonly deployment: Deployment;
  readonly dns: DnsClients | undefined;
  readonly flag: FlagOutcome;
}

/**
 * Returns the `dns.takeover` problem that the primary Region must page, if any. A name that merely follows a wrong DNS
 * record is not reported, because it is not the cause.
 */
export const detectFlagProblem = (
  { observation, accepted }: FlagInput,
  { deployment, dns, flag }: FlagPass,
): Problem | undefined => {
  const { localRegion, name: datastore } = observation;
  const takeoverRegion = getTakeover(observation.datastore)?.region;
  if (takeoverRegion === undefined || typeof accepted !== 'object' || accepted.primaryRegion !== localRegion)
    return undefined;
  const flagLocation = {
    bucket: deploymentNames(deployment).flagBucket(takeoverRegion),
    region: takeoverRegion,
    datastore,
  };
  const deleteCommands = [{ label: 'To delete the flag', command: buildFlagCommand('delete', flagLocation) }];
  if (flag.kind === 'not-removed') return { reason: 'FlagNotDeleted', detail: flag.why, commands: deleteCommands };
  if (!dns?.takeover || !isDnsNameStale(dns.takeover)) return undefined;

  const { name, host, state } = dns.takeover;
  const buildProblem = (cause: string): Problem => ({
    reason: 'NameLeadsElsewhere',
    detail: `${name} should point to ${dns.endpoint}: ${cause}`,
  });
  if (state === 'flagged')
    return { ...buildProblem(`the flag points it to ${takeoverRegion}`), commands: deleteCommands };
  if (flag.kind === 'renewed') return buildProblem('the flag is raised, but Route 53 is not acting on it');
  if (flag.kind === 'not-raised')
    return {
      ...buildProblem(`the flag could not be raised: ${flag.why}`),
      commands: [{ label: 'To raise the flag', command: buildFlagCommand('put', flagLocation) }],
    };
  if (!dns.record || host === dns.record.host) return undefined;
  return host === undefined
    ? { ...buildProblem(`it does not exist in ${localRegion}`), afterMs: maxDeploymentMs }
    : buildProblem(`it points to ${host}`);
};

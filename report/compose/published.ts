import type { Epoch } from '../../functions/contract/epoch.ts';
import { parseCause } from '../../functions/contract/error-code.ts';
import { names } from '../../functions/contract/names.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { isSameEpoch } from '../../functions/shared/epoch.ts';
import { getTargetHost } from '../../functions/state/published-parameter.ts';
import type { Endpoint, Publication, TimelineEvent } from '../contract.ts';
import { describeRunError } from '../failure.ts';
import { toIsoString } from '../format.ts';
import type { PublishedVersion, Source } from '../source.ts';
import { isDnsRecordUpdated } from './dns.ts';
import { parseRestoreRun } from './restore.ts';
import { extractRunFacts, listCoveredRuns, type RunFacts } from './run-facts.ts';

/** Lists the endpoint that each Region had published before the run, and the one that the run published. */
export const listPublications = (source: Source): readonly Publication[] =>
  Object.entries(source.published).flatMap(([region, versions]) => {
    // Nothing is known about a Region that did not respond. The report lists it as unread.
    if (versions.length === 0) return [];
    const previousVersion = versions.findLast(({ at }) => at < source.run.startedAt);
    const newVersion = findVersionsPublishedByRuns(source, versions).at(-1);
    return {
      what: names.endpointParameter(source.datastore),
      where: region,
      ...(newVersion && { at: toIsoString(newVersion.at) }),
      ...(previousVersion && { before: toEndpoint(previousVersion) }),
      ...(newVersion && { after: toEndpoint(newVersion) }),
    };
  });

/** Builds timeline events for the parameter changes that the run caused. */
export const listPublicationEvents = (source: Source): readonly TimelineEvent[] =>
  Object.entries(source.published).flatMap(([region, versions]) =>
    findVersionsPublishedByRuns(source, versions).map((version) => ({
      at: toIsoString(version.at),
      what: `The parameter in ${region} points to ${describeTarget(version, versions)}`,
      kind: 'change' as const,
    })),
  );

/** The Region, unless only the host has changed. */
const describeTarget = (version: PublishedVersion, versions: readonly PublishedVersion[]): string | undefined => {
  const previousVersion = versions[versions.indexOf(version) - 1];
  const [before, after] = [previousVersion && parseVersion(previousVersion), parseVersion(version)];
  if (!before || before.primaryRegion !== after?.primaryRegion) return after?.primaryRegion;
  return getTargetHost(before) === getTargetHost(after) ? after.primaryRegion : getTargetHost(after);
};

/** Finds the first version of each epoch that the runs published. It may be another Region's copy. */
const findVersionsPublishedByRuns = (
  source: Source,
  versions: readonly PublishedVersion[],
): readonly PublishedVersion[] => {
  const epochs = listCoveredRuns(source).flatMap((run) => getPublishedEpoch(extractRunFacts(run)) ?? []);
  const versionsSinceStart = versions.filter(({ at }) => at >= source.run.startedAt);
  return epochs.flatMap(
    (epoch) => versionsSinceStart.find((version) => isSameEpoch(parseVersion(version)?.epoch, epoch)) ?? [],
  );
};

/** Returns the epoch that a run published, in a comparable form. */
const getPublishedEpoch = ({ outcome, publication, record }: RunFacts): Epoch | undefined => {
  if (outcome?.outcome === 'held' || outcome?.outcome === 'planned') return undefined;
  const [parameters] = publication ?? [];
  const restoredRecord = parseRestoreRun(record).state?.published?.record;
  return (parameters && 'record' in parameters ? parameters.record : restoredRecord)?.epoch ?? outcome?.epoch;
};

const parseVersion = ({ value }: PublishedVersion) => PublishedEndpoint.safeParse(parseJson(value)).data;

const toEndpoint = (version: PublishedVersion): Endpoint => {
  const parameter = parseVersion(version);
  if (!parameter) return { endpoint: version.value };
  const { primaryRegion, primary, configuration, port, epoch } = parameter;
  return { endpoint: `${configuration ?? primary}:${port}`, about: `${primaryRegion}, epoch ${epoch.counter}` };
};

/**
 * Returns the DNS record change as reported by the run. The time of the change cannot be read from any API afterwards.
 */
export const getDnsRecordChange = (facts: RunFacts, dnsTarget: string | undefined): Publication | undefined => {
  const [parameters, dns] = facts.publication ?? [];
  if (!dns || ('outcome' in dns && dns.outcome === 'not-configured')) return undefined;
  const location = { what: 'DNS record', where: 'Route 53' };
  if (dnsTarget && isDnsRecordUpdated(facts, dnsTarget))
    return { ...location, after: { endpoint: dnsTarget, about: 'changed after this run' } };
  if ('failed' in dns)
    return { ...location, after: { endpoint: 'not changed by this run', about: describeRunError(dns.failed) } };
  const record = parameters && 'record' in parameters ? parameters.record : undefined;
  const at = facts.record.steps.findLast(({ name }) => name === 'UpdateDns')?.to;
  return {
    ...location,
    ...(at !== undefined && { at: toIsoString(at) }),
    ...(record && { after: { endpoint: `${record.configuration ?? record.primary}` } }),
  };
};

/** Returns the takeover flag, if the run raised it instead of updating the DNS record. */
export const getTakeoverFlagChange = ({ publication, record }: RunFacts): Publication | undefined => {
  const [parameters, dns] = publication ?? [];
  if (!dns || !('failed' in dns) || parseCause(dns.failed).code !== 'FlagRaised') return undefined;
  const at = record.steps.findLast(({ name }) => name === 'UpdateDns')?.to;
  const publishedRecord = parameters && 'record' in parameters ? parameters.record : undefined;
  return {
    what: 'Name of dns.takeover',
    where: 'Route 53, by a flag in S3',
    ...(at !== undefined && { at: toIsoString(at) }),
    after: {
      endpoint: publishedRecord?.configuration ?? publishedRecord?.primary ?? 'the takeover Region',
      about: 'the flag was raised',
    },
  };
};

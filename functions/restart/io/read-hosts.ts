import { addressMembers, hostMembers, names } from '../../contract/names.ts';
import { listConfiguredCaches } from '../../contract/protected-caches.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { PublishedHost, RestartRecord } from '../../contract/restarts.ts';
import { hasForeignHost } from '../../publication/edits.ts';
import {
  listAddressParameters,
  listPlainParameters,
  type PlainParameter,
  type PlainParameterSource,
} from '../../publication/plain-copies.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { getErrorMessage } from '../../shared/errors.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { getTargetHost, parsePublished } from '../../state/published-parameter.ts';
import type { CallResult, MemberView, Parameter } from '../../views.ts';
import { getRecordedHost, getTaskAddress, isRecordedHost, type ObservedHost } from '../changes.ts';
import { isAddressEdited, isRefuted } from '../trust.ts';
import type { RestartPass, RestartPorts } from './pass.ts';

interface Hosts {
  /** The publications that differ from the recorded ones, by datastore or cache. */
  readonly hosts: Readonly<Record<string, ObservedHost>>;
  /** The reason for each parameter that could not be read. */
  readonly failures: readonly string[];
}

type DatedParameter = Parameter & { readonly at: string };

/** Reads a parameter in this Region, or one of its versions. Rejects if Parameter Store does not respond. */
type Read = (name: string) => Promise<DatedParameter | undefined>;

/** Reads the hosts that this Region publishes. A cache whose parameters cannot be read does not block the others. */
export const readHosts = async (
  { parameters, clock, topology }: Pick<RestartPorts, 'clock' | 'parameters' | 'topology'>,
  { pass, caches, note: record }: { pass: RestartPass; caches: readonly string[]; note: RestartRecord },
): Promise<Hosts> => {
  const read: Read = async (name) => {
    const result = await parameters.read(pass.localRegion, name);
    if (result.outcome !== 'answered') throw new Error(`${name}: ${result.detail}`);
    return result.value && { ...result.value, at: (result.value.changedAt ?? clock.now()).toISOString() };
  };
  const reads = listConfiguredCaches(pass.config)
    .filter(([name]) => caches.includes(name))
    .map(async ([name, datastore]) => {
      const host = await readHost({ read, topology }, { name, datastore, known: getRecordedHost(record, name) });
      return host ? [[name, host] as const] : [];
    });
  const results = await Promise.allSettled(reads);
  return {
    hosts: Object.fromEntries(results.flatMap((item) => (item.status === 'fulfilled' ? item.value : []))),
    failures: results.flatMap((item) => (item.status === 'rejected' ? getErrorMessage(item.reason) : [])),
  };
};

/**
 * The plain parameters are written one at a time. A new publication counts only once they all match it, so that a
 * restart never gives a task values from two publications.
 */
const readHost = async (
  { read, topology }: Pick<RestartPorts, 'topology'> & { read: Read },
  {
    name,
    datastore,
    known: recordedHost,
  }: Pick<PlainParameterSource, 'datastore'> & { name: string; known: PublishedHost | undefined },
): Promise<ObservedHost | undefined> => {
  const endpoint = await read(names.endpointParameter(name));
  const parameter = parseEndpoint(endpoint, name);
  if (!endpoint || !parameter) return undefined;
  const host = { address: getTaskAddress(parameter), region: parameter.primaryRegion, publishedAt: endpoint.at };
  // The first observation does not wait for the plain parameters, which may not exist until the first cutover.
  if (!recordedHost) {
    // Ignore a manually edited parameter. If it were recorded, its repair would count as a change.
    const isEdited = hasForeignHost(parameter, (await read(getHostParameterName(parameter)))?.value);
    return isEdited
      ? undefined
      : { ...host, members: await listPublishedMembers(read, parameter), changedAt: endpoint.at };
  }
  // After a first deployment or an upgrade, `url` and `address` appear without a new publication.
  if (isRecordedHost(host, recordedHost) && !addressMembers.every((member) => recordedHost.members?.includes(member)))
    return { ...recordedHost, ...host, members: await listPublishedMembers(read, parameter) };
  if (endpoint.at <= recordedHost.publishedAt) return undefined;
  // The plain parameters may have been edited too, and a restart would give that host to every task.
  if (hasForeignHost(parameter, recordedHost.address.replace(/:\d+$/, ''))) return undefined;

  const values = await readMatchingCopies(read, { datastore, parameter, recordedHost });
  if (!values || isRefuted({ datastore, parameter }, await readCluster(topology, { datastore, parameter })))
    return undefined;
  const changedAt = values.reduce(
    (latestTime, { at }) => (Date.parse(at) > Date.parse(latestTime) ? at : latestTime),
    endpoint.at,
  );
  const wasReverted =
    host.address === recordedHost.address && (await hadOtherHost(read, { parameter, since: recordedHost.publishedAt }));
  const awayUntil = wasReverted ? values.findLast((item) => item.value === getTargetHost(parameter))?.at : undefined;
  return { ...host, members: await listPublishedMembers(read, parameter), changedAt, awayUntil };
};

/** Returns the plain parameters that match a publication. Undefined while a restart has to wait for any of them. */
const readMatchingCopies = async (
  read: Read,
  { recordedHost, ...source }: PlainParameterSource & { recordedHost: PublishedHost },
): Promise<readonly DatedParameter[] | undefined> => {
  const readAll = (copies: readonly PlainParameter[]) =>
    Promise.all(copies.map(async ({ name, value }) => ({ expected: value, actual: await read(name) })));
  const [addresses, others] = await Promise.all([
    readAll(listAddressParameters(source)),
    readAll(listPlainParameters(source)),
  ]);
  const address = getTaskAddress(source.parameter);
  if (others.some(({ expected, actual }) => actual?.value !== expected)) return undefined;
  if (addresses.some(({ expected, actual }) => isAddressEdited(actual, { expected, address, recordedHost })))
    return undefined;
  return [...addresses, ...others].flatMap(({ expected, actual }) => (actual?.value === expected ? actual : []));
};

/** A Region name from a parameter becomes part of the API's host name, so only configured Regions are queried. */
const readCluster = async (
  topology: RestartPorts['topology'],
  { datastore, parameter }: PlainParameterSource,
): Promise<CallResult<MemberView> | undefined> => {
  if (!(parameter.primaryRegion in datastore.replicationGroups)) return undefined;
  const { region, id } = getPublishedCluster(datastore, parameter);
  return topology.readMember(region, id);
};

/**
 * Lists the plain parameters that contain a host from this publication. A SecureString named `url` belongs to the user.
 */
const listPublishedMembers = async (read: Read, parameter: PublishedEndpoint): Promise<string[]> => {
  const values = await Promise.all(addressMembers.map((item) => read(names.plainParameter(parameter.datastore, item))));
  return [
    ...hostMembers.filter((member) => parameter[member] !== undefined),
    ...addressMembers.filter((_, index) => values[index] && !values[index].isEncrypted),
  ];
};

/**
 * Whether the endpoint parameter and the plain parameter both pointed to a different host. A task that started at that
 * time still has it.
 */
const hadOtherHost = async (
  read: Read,
  { parameter, since }: { parameter: PublishedEndpoint; since: string },
): Promise<boolean> => {
  const { datastore: name } = parameter;
  const [endpoints, copies] = await Promise.all([
    readEarlierVersions(read, names.endpointParameter(name)),
    readEarlierVersions(read, getHostParameterName(parameter)),
  ]);
  return endpoints.some((version) => {
    const otherEndpoint = version.at > since ? parseEndpoint(version, name) : undefined;
    if (!otherEndpoint || getTargetHost(otherEndpoint) === getTargetHost(parameter)) return false;
    // Two edits that set the same host at different times are not a publication.
    const isEdit = hasForeignHost(otherEndpoint, getTargetHost(parameter));
    return copies
      .filter(({ value, at }) => value === getTargetHost(otherEndpoint) && at > since)
      .some(({ at, until }) => !isEdit || (at <= version.until && version.at <= until));
  });
};

const getHostParameterName = ({ datastore, configuration }: PublishedEndpoint): string =>
  names.plainParameter(datastore, configuration === undefined ? 'primary' : 'configuration');

/** Two parameters share one call, which accepts ten names. */
const maxVersions = 5;

/** Reads the earlier versions, latest first, each with the time at which it was replaced. */
const readEarlierVersions = async (
  read: Read,
  name: string,
): Promise<readonly (DatedParameter & { readonly until: string })[]> => {
  const { version: latestVersion = 1, at: changedAt = '' } = { ...(await read(name)) };
  const versions = Array.from(
    { length: Math.min(maxVersions, latestVersion - 1) },
    (_, index) => latestVersion - 1 - index,
  );
  const values = (await Promise.all(versions.map((version) => read(`${name}:${version}`)))).flatMap(
    (item) => item ?? [],
  );
  return values.map((item, index) => ({ ...item, until: values[index - 1]?.at ?? changedAt }));
};

const parseEndpoint = (value: Parameter | undefined, name: string): PublishedEndpoint | undefined =>
  valueOrUndefined(parsePublished({ outcome: 'answered', value }, name));

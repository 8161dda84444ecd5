import { hasServices } from '../../contract/ecs-services.ts';
import { ParameterEncrypted, PublicationFailed, Superseded } from '../../contract/errors.ts';
import { names } from '../../contract/names.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { attemptOrUnknown, isThrottled, valueOrUndefined } from '../../shared/call-result.ts';
import { compareEpochs, formatEpoch } from '../../shared/epoch.ts';
import { describeError } from '../../shared/errors.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import {
  canonicalJson,
  findHighestEpochValue,
  getTargetHost,
  isSamePublishedValue,
  lacksRequiredTls,
  matchesEndpoints,
  parsePublished,
} from '../../state/published-parameter.ts';
import { isReported } from '../../state/reported-endpoints.ts';
import type { CallResult, Parameter } from '../../views.ts';
import {
  type DifferingCopy,
  listAddressParameters,
  listPlainParameters,
  type PlainParameter,
  type PlainParameterComparison,
  type PlainParameterSource,
} from '../plain-copies.ts';

interface Publication extends PlainParameterSource, Pick<PlainParameterComparison, 'lacksOnlyAddresses'> {
  readonly localRegion: Region;
  /**
   * If the value is already published, a plain parameter that has been edited since is left for the check that pages
   * it.
   */
  readonly preservesEdits?: true;
}

type PublishPorts = Pick<Ports, 'journal' | 'parameters' | 'topology'>;

/** The number of attempts to read and write the parameter, if another writer interferes each time. */
const maxAttempts = 3;

/**
 * Our write may have replaced versions that it had not read. At most this many of them are checked, starting with the
 * latest.
 */
const maxUnreadVersions = 10;

/**
 * Writes this Region's parameter and returns its version. Idempotent.
 *
 * Parameter Store has no compare-and-set. Instead, the version that a write returns must directly follow the version
 * that was read. Otherwise there was another writer. Its versions are then read, and any with a higher epoch is written
 * again. As a result, a higher epoch with valid endpoints is either never overwritten or is restored immediately.
 */
export const publishParameter = async (ports: PublishPorts, publication: Publication): Promise<number> => {
  try {
    return await readAndWrite(ports, publication);
  } catch (error) {
    const Failure = [PublicationFailed, ParameterEncrypted].find((item) => error instanceof item);
    if (!Failure || !(error instanceof Error)) throw error;
    // This message appears in the page, and operators need the endpoint to point clients to it manually.
    throw new Failure(`${error.message}; the endpoint is ${getTargetHost(publication.parameter)}`, { cause: error });
  }
};

const readAndWrite = async (ports: PublishPorts, publication: Publication): Promise<number> => {
  const { parameters } = ports;
  const { localRegion, datastore, parameter } = publication;
  const name = names.endpointParameter(parameter.datastore);
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const read = await parameters.read(localRegion, name);
    const current = getCurrentVersion(read, parameter);
    if (current && isSamePublishedValue(current.parameter, parameter)) {
      const editedAfter = publication.preservesEdits && valueOrUndefined(read)?.changedAt;
      await writePlainCopies(parameters, { ...publication, editedAfter });
      return current.version;
    }
    const version = await writeParameter(parameters, name, canonicalJson(parameter));
    const previousVersion = read.outcome === 'answered' ? (read.value?.version ?? 0) : 0;
    if (version === previousVersion + 1) {
      await writePlainCopies(parameters, { localRegion, datastore, parameter });
      return version;
    }
    await restoreHigherEpoch(ports, { ...publication, unseen: { from: previousVersion + 1, to: version - 1 } });
  }
  throw new PublicationFailed(`${name} was changed by another writer ${maxAttempts} times in a row`);
};

/** If our write replaced an unread version with a higher epoch, writes that version again unless it is forged. */
const restoreHigherEpoch = async (
  ports: PublishPorts,
  { unseen: unreadVersions, ...publication }: Publication & { unseen: { from: number; to: number } },
): Promise<void> => {
  const { parameters } = ports;
  const { localRegion, parameter } = publication;
  const name = names.endpointParameter(parameter.datastore);
  const first = Math.max(unreadVersions.from, unreadVersions.to - maxUnreadVersions + 1);
  const versions = Array.from({ length: Math.max(0, unreadVersions.to - first + 1) }, (_, index) => first + index);
  const overwrittenVersions = await Promise.all(
    versions.map((version) => parameters.read(localRegion, `${name}:${version}`)),
  );
  const higherValues = overwrittenVersions
    .flatMap((result) => valueOrUndefined(parsePublished(result, parameter.datastore)) ?? [])
    .filter(({ epoch }) => compareEpochs(epoch, parameter.epoch) > 0);
  const validity = await Promise.all(higherValues.map((value) => hasConfirmedEndpoints(ports, value, publication)));
  const highest = findHighestEpochValue(higherValues.filter((_, index) => validity[index]));
  if (!highest) return;
  await writeParameter(parameters, name, canonicalJson(highest));
  throw buildSupersededError(highest, parameter);
};

/** Whether ElastiCache has reported the endpoints in a value. The API is queried last, because it may be down. */
const hasConfirmedEndpoints = async (
  { journal, topology }: PublishPorts,
  value: PublishedEndpoint,
  { datastore, parameter }: Publication,
): Promise<boolean> => {
  if (lacksRequiredTls(value, datastore.access)) return false;
  const { reported = [] } = {
    ...valueOrUndefined(await attemptOrUnknown(() => journal.readReconcile(value.datastore))),
  };
  if (isReported(value, [...reported, { ...parameter, region: parameter.primaryRegion }])) return true;
  if (!(value.primaryRegion in datastore.replicationGroups)) return false;
  const { region, id } = getPublishedCluster(datastore, value);
  const member = valueOrUndefined(await topology.readMember(region, id));
  return member !== undefined && matchesEndpoints(value, member, value.tls);
};

const buildSupersededError = (published: PublishedEndpoint, parameter: PublishedEndpoint): Superseded =>
  new Superseded(
    `epoch ${formatEpoch(published.epoch)} is published, which is newer than ${formatEpoch(parameter.epoch)}`,
  );

/** Returns the published value, if any. Throws if it cannot be read or has a higher epoch. */
const getCurrentVersion = (
  read: CallResult<Parameter | undefined>,
  parameter: PublishedEndpoint,
): { parameter: PublishedEndpoint; version: number } | undefined => {
  const parsed = parsePublished(read, parameter.datastore);
  if (read.outcome !== 'answered')
    throw new PublicationFailed(`the parameter could not be read: ${read.detail}`, { cause: read });
  // Unparsable text, such as a manual edit, has no epoch and is replaced.
  if (parsed.outcome !== 'answered' || !parsed.value || !read.value) return undefined;
  if (compareEpochs(parsed.value.epoch, parameter.epoch) > 0) throw buildSupersededError(parsed.value, parameter);
  return { parameter: parsed.value, version: read.value.version };
};

/**
 * Writes a parameter in this Region and returns its new version. Throws `ParameterEncrypted`, or `PublicationFailed`
 * with the message from Parameter Store.
 */
const writeParameter = async (
  parameters: Pick<Ports['parameters'], 'write'>,
  name: string,
  value: string,
): Promise<number> => {
  try {
    return await parameters.write(name, value);
  } catch (cause) {
    const isOtherType = cause instanceof Error && cause.name === 'HierarchyTypeMismatchException';
    if (isOtherType) throw new ParameterEncrypted(`${name} is no longer a String: delete it`, { cause });
    throw new PublicationFailed(`${name} could not be written: ${describeError(cause)}`, { cause });
  }
};

/**
 * Writes the plain parameters. Call this after `publishParameter`, so that the copies may lag but are never ahead.
 * Idempotent.
 *
 * With `ecsServices`, a copy that already has the right value is not rewritten, so its timestamp shows when the value
 * changed. Without that setting, some publishing functions do not have permission to read the copies.
 */
export const writePlainCopies = async (
  parameters: Ports['parameters'],
  { editedAfter, lacksOnlyAddresses, ...publication }: Publication & { readonly editedAfter?: Date | undefined },
): Promise<void> => {
  const addresses = listAddressParameters(publication);
  const copies = lacksOnlyAddresses ? addresses : [...addresses, ...listPlainParameters(publication)];
  const currentValues =
    lacksOnlyAddresses || hasServices(publication.datastore)
      ? await Promise.all(copies.map(({ name }) => parameters.read(publication.localRegion, name)))
      : [];
  for (const [index, copy] of copies.entries()) {
    const read = currentValues[index];
    const { value: currentValue, changedAt } = { ...(read && valueOrUndefined(read)) };
    if (currentValue === copy.value || (editedAfter && changedAt && changedAt > editedAfter)) continue;
    try {
      await writeParameter(parameters, copy.name, copy.value);
    } catch (error) {
      // A user's SecureString with the same name must not prevent the hosts from being written.
      const isUserOwned = error instanceof ParameterEncrypted && addresses.includes(copy);
      // After an upgrade, all caches write in the same second. The next pass writes whatever remains.
      if (!isUserOwned && !(lacksOnlyAddresses && isThrottled(Object(error).cause))) throw error;
    }
  }
};

/**
 * Compares the plain parameters with `parameter`, without changing anything. A parameter that cannot be read does not
 * count as a difference.
 */
export const compareCopies = async (
  parameters: Ports['parameters'],
  {
    localRegion,
    datastore,
    parameter,
  }: Omit<Publication, 'parameter'> & { readonly parameter: PublishedEndpoint | undefined },
): Promise<PlainParameterComparison> => {
  if (!parameter) return { isOutOfSync: false };
  const read: ReadParameter = (name) => parameters.read(localRegion, name);
  const readCopy = async (copy: PlainParameter): Promise<CopyReading> => ({ ...copy, result: await read(copy.name) });
  const [allAddresses, others] = await Promise.all([
    Promise.all(listAddressParameters({ datastore, parameter }).map(readCopy)),
    Promise.all(listPlainParameters({ datastore, parameter }).map(readCopy)),
  ]);
  // A SecureString named `url` or `address` belongs to the user.
  const addresses = allAddresses.filter(({ result }) => !valueOrUndefined(result)?.isEncrypted);
  const differing = [
    ...(await Promise.all(addresses.map((copy) => compareAddress(read, copy)))),
    ...others.map(compareCopy),
  ].filter((item) => item !== undefined);
  if (differing.length === 0) {
    // `url` was not compared if the value lacks TLS.
    const isComplete = !lacksRequiredTls(parameter, datastore.access);
    return { isOutOfSync: false, syncedAt: isComplete ? getSyncTime([...addresses, ...others]) : undefined };
  }
  // The plain parameters may belong to a publication that has replaced `parameter` since it was read.
  const endpoint = await read(names.endpointParameter(parameter.datastore));
  const current = valueOrUndefined(parsePublished(endpoint, parameter.datastore));
  if (!current || !isSamePublishedValue(current, parameter)) return { isOutOfSync: false };
  return {
    isOutOfSync: true,
    ...(differing.every(({ isNew }) => isNew) && { lacksOnlyAddresses: true }),
    differing,
    publishedAt: valueOrUndefined(endpoint)?.changedAt,
  };
};

type ReadParameter = (name: string) => Promise<CallResult<Parameter | undefined>>;

/** A plain parameter's expected value, and the result of reading it. */
interface CopyReading extends PlainParameter {
  readonly result: CallResult<Parameter | undefined>;
}

const compareCopy = ({ name, value, result }: CopyReading): DifferingCopy | undefined =>
  result.outcome === 'answered' && result.value?.value !== value ? { name, actual: result.value } : undefined;

/** Returns the time of the latest write. Undefined unless every parameter was read and has the expected value. */
const getSyncTime = (copies: readonly CopyReading[]): string | undefined => {
  const times = copies.flatMap(({ value, result }) => {
    const actual = valueOrUndefined(result);
    return actual?.value === value && actual.changedAt ? actual.changedAt.toISOString() : [];
  });
  return times.length === copies.length ? times.sort().at(-1) : undefined;
};

/** One call can read ten names. */
const maxEarlierVersions = 10;

/**
 * The user may have had a parameter with this name before the upgrade, so a different value is marked as new unless an
 * earlier version had our value.
 */
const compareAddress = async (read: ReadParameter, copy: CopyReading): Promise<DifferingCopy | undefined> => {
  const drift = compareCopy(copy);
  if (!drift) return undefined;
  const lastVersion = (drift.actual?.version ?? 1) - 1;
  const versions = Array.from({ length: Math.min(maxEarlierVersions, lastVersion) }, (_, index) => lastVersion - index);
  const earlierVersions = await Promise.all(versions.map((version) => read(`${copy.name}:${version}`)));
  if (earlierVersions.some((item) => valueOrUndefined(item)?.value === copy.value)) return drift;
  // A repair could hide an edit that only the unread versions would reveal.
  return earlierVersions.every(({ outcome }) => outcome === 'answered') ? { ...drift, isNew: true } : undefined;
};

import type { Datastore } from '../../contract/config.ts';
import { ParameterEncrypted, PublicationFailed, Superseded } from '../../contract/errors.ts';
import { names, plainMembers } from '../../contract/names.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { Region } from '../../contract/region.ts';
import type { CallResult, Parameter, Ports } from '../../ports.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { describeError } from '../../shared/errors.ts';
import { compareEpochs, formatEpoch } from '../../state/epoch.ts';
import type { Observation } from '../../state/observation.ts';
import { canonical, highestOf, readRecord, sameRecord, targetOf } from '../../state/published-record.ts';

interface Publication {
  readonly here: Region;
  readonly datastore: Pick<Datastore, 'plainParameters'>;
  readonly record: PublishedEndpoint;
}

/** How often the parameter is read and written, if another writer interferes each time. */
const attempts = 3;

/** Our write may have replaced versions that it had not seen. At most this many of them are checked, newest first. */
const mostUnseen = 10;

/**
 * Publishes a record in this Region's Parameter Store, and returns the parameter's version. Repeating it is harmless.
 *
 * Parameter Store has no compare-and-set. Instead, the version that a write returns must directly follow the version
 * that was read. Otherwise there was another writer. The versions of that writer are read, and a record of a higher
 * epoch is written again. So a record of a higher epoch is never overwritten, or is restored at once.
 */
export const publishRecord = async (ports: Pick<Ports, 'parameters'>, publication: Publication): Promise<number> => {
  try {
    return await publishAsItStands(ports, publication);
  } catch (error) {
    const Failure = [PublicationFailed, ParameterEncrypted].find((each) => error instanceof each);
    if (!Failure || !(error instanceof Error)) throw error;
    // The page contains this message, and people who point clients there by hand need the endpoint.
    throw new Failure(`${error.message}; the endpoint is ${targetOf(publication.record)}`, { cause: error });
  }
};

const publishAsItStands = async (
  { parameters }: Pick<Ports, 'parameters'>,
  { here, datastore, record }: Publication,
): Promise<number> => {
  const name = names.endpointParameter(record.datastore);
  for (let attempt = 0; attempt < attempts; attempt++) {
    const read = await parameters.read(here, name);
    const current = understood(read, record);
    if (current && sameRecord(current.record, record)) {
      await writePlainCopies(parameters, { datastore, record });
      return current.version;
    }
    const version = await writeParameter(parameters, name, canonical(record));
    const before = read.outcome === 'answered' ? (read.value?.version ?? 0) : 0;
    if (version === before + 1) {
      await writePlainCopies(parameters, { datastore, record });
      return version;
    }
    await restoreHigher(parameters, { here, name, record, unseen: { from: before + 1, to: version - 1 } });
  }
  throw new PublicationFailed(`${name} was written by others ${attempts} times in a row`);
};

/** If our write replaced an unseen record of a higher epoch, that record is written again. */
const restoreHigher = async (
  parameters: Ports['parameters'],
  {
    here,
    name,
    record,
    unseen,
  }: { here: Region; name: string; record: PublishedEndpoint; unseen: { from: number; to: number } },
): Promise<void> => {
  const first = Math.max(unseen.from, unseen.to - mostUnseen + 1);
  const versions = Array.from({ length: Math.max(0, unseen.to - first + 1) }, (_, index) => first + index);
  const replaced = await Promise.all(versions.map((version) => parameters.read(here, `${name}:${version}`)));
  const highest = highestOf(replaced.map((look) => valueIfAnswered(readRecord(look, record.datastore))));
  if (!highest || compareEpochs(highest.epoch, record.epoch) <= 0) return;
  await writeParameter(parameters, name, canonical(highest));
  throw superseded(highest, record);
};

const superseded = (published: PublishedEndpoint, record: PublishedEndpoint): Superseded =>
  new Superseded(`epoch ${formatEpoch(published.epoch)} is published, this one is ${formatEpoch(record.epoch)}`);

/** The published record, if there is one. Throws if it cannot be read, or has a higher epoch. */
const understood = (
  read: CallResult<Parameter | undefined>,
  record: PublishedEndpoint,
): { record: PublishedEndpoint; version: number } | undefined => {
  const parsed = readRecord(read, record.datastore);
  if (read.outcome !== 'answered') throw new PublicationFailed(`the parameter could not be read: ${read.detail}`);
  // Text that is not a record, such as a person's edit, has no epoch to respect. So the record replaces it.
  if (parsed.outcome !== 'answered' || !parsed.value || !read.value) return undefined;
  if (compareEpochs(parsed.value.epoch, record.epoch) > 0) throw superseded(parsed.value, record);
  return { record: parsed.value, version: read.value.version };
};

/**
 * Writes a parameter of this Region and returns its new version. Throws `ParameterEncrypted`, or `PublicationFailed`
 * with the message of Parameter Store.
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
    if (isOtherType) throw new ParameterEncrypted(`${name} is no String any more: delete it`, { cause });
    const why = describeError(cause);
    throw new PublicationFailed(`${name} could not be written: ${why}`, { cause });
  }
};

interface Copied {
  readonly datastore: Pick<Datastore, 'plainParameters'>;
  /** The record as it is published in this Region. */
  readonly record: PublishedEndpoint;
}

/**
 * What the plain parameters should contain, for clients that cannot parse JSON. Empty if the datastore has no plain
 * parameters.
 */
const copiesOf = ({ datastore, record }: Copied): { name: string; value: string }[] =>
  datastore.plainParameters
    ? plainMembers.flatMap((member) => {
        const value = record[member];
        return value === undefined
          ? []
          : [{ name: names.plainParameter(record.datastore, member), value: String(value) }];
      })
    : [];

/**
 * Call this only after the record was written. The copies may lag behind the record, but never run ahead of it.
 * Repeating it is harmless.
 */
export const writePlainCopies = async (parameters: Ports['parameters'], copied: Copied): Promise<void> => {
  for (const { name, value } of copiesOf(copied)) await writeParameter(parameters, name, value);
};

/**
 * Whether a plain parameter differs from the record. Either a publication stopped between the two, or the plain
 * parameters were configured only recently. A parameter that cannot be read is no difference. Changes nothing.
 */
const plainCopiesLag = async (
  parameters: Ports['parameters'],
  { here, ...copied }: Copied & { here: Region },
): Promise<boolean> => {
  const looks = copiesOf(copied).map(async ({ name, value }) => {
    const look = await parameters.read(here, name);
    return look.outcome === 'answered' && look.value?.value !== value;
  });
  return (await Promise.all(looks)).includes(true);
};

/** This Region's record, if its plain copies say something else. Undefined if all is well. Changes nothing. */
export const recordAheadOfCopies = async (
  { parameters }: Pick<Ports, 'parameters'>,
  { here, datastore, published }: Observation,
): Promise<PublishedEndpoint | undefined> => {
  const record = valueIfAnswered(published.get(here));
  return record && (await plainCopiesLag(parameters, { here, datastore, record })) ? record : undefined;
};

import * as z from 'zod';
import { Cluster, sparesOf } from '../../contract/backup-clusters.ts';
import { parseJson } from '../../contract/parse-json.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { sparesRequest } from '../../contract/touch.ts';
import type { Journal, Ports } from '../../ports.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { groupIdOf } from '../../shared/host.ts';
import { isHeldNoted } from '../../state/io/held.ts';
import { clusterNamedBy } from '../../state/named-cluster.ts';
import { canonical, targetOf } from '../../state/published-parameter.ts';
import type { CacheHere } from '../catalog.ts';
import { refugeOf } from '../checks/refuge.ts';
import type { Recalled } from '../watch/observation.ts';

/** Each Region records which spares the other Region recognises, because a restore cannot query a lost Region. */

const noteKey = 'spares of the other Region';

/** Returns an empty list if the other Region has not reported any. Rejects if the journal cannot be read. */
export const readReportedSpares = async (
  journal: Journal,
  { name, cache }: Omit<CacheHere, 'here'>,
): Promise<readonly Cluster[]> =>
  sparesOf(cache).length === 0
    ? []
    : (z.array(Cluster).safeParse(parseJson(await journal.readNote(name, noteKey))).data ?? []);

/** Queries the other Region. Undefined if it does not respond. Never rejects. */
const askSpares = async (
  { functions }: Pick<Ports, 'functions'>,
  { here, name, cache, stored }: Pick<Recalled, keyof CacheHere | 'stored'>,
): Promise<readonly Cluster[] | undefined> => {
  const there = refugeOf(cache, here);
  if (sparesOf(cache).length === 0 || stored.get(there)?.outcome === 'dark') return undefined;
  const answer = valueIfAnswered(await attemptOrUnknown(() => functions.touch(name, sparesRequest(name), there)));
  return answer && (answer.spares ?? []);
};

/**
 * Returns the spares that the other Region recognises now, or recognised when it last responded. Does not change
 * anything, and never rejects.
 */
export const findReportedSpares = async (
  ports: Pick<Ports, 'functions' | 'journal'>,
  subject: Parameters<typeof askSpares>[1],
): Promise<{ readonly reported: readonly Cluster[]; readonly isNew: boolean }> => {
  const [asked, noted] = await Promise.all([
    askSpares(ports, subject),
    attemptOrUnknown(() => readReportedSpares(ports.journal, subject)).then(valueIfAnswered),
  ]);
  return { reported: asked ?? noted ?? [], isNew: asked !== undefined && canonical(asked) !== canonical(noted) };
};

/** Like `findReportedSpares`, but also updates the record. Never rejects, because a failure must not hide an outage. */
export const noteSpares = async (
  ports: Pick<Ports, 'functions' | 'journal' | 'log'>,
  subject: Parameters<typeof askSpares>[1],
): Promise<readonly Cluster[]> => {
  const { name } = subject;
  const { reported, isNew } = await findReportedSpares(ports, subject);
  try {
    if (isNew) await ports.journal.keep(name, noteKey, canonical(reported));
  } catch (error) {
    ports.log.warn('could not record the spares that the other Region reported', { name, reason: String(error) });
  }
  return reported;
};

/**
 * Returns the ID of the spare that clients use in this Region, if it has been removed from the configuration. Only a
 * spare has a record under its ID, so an ID that was replaced in `replicationGroups` does not count. Never rejects.
 */
export const findRemovedSpare = async (
  journal: Journal,
  { here, name, cache }: CacheHere,
  noted: PublishedEndpoint | undefined,
): Promise<string | undefined> => {
  const spare = noted?.primaryRegion === here ? groupIdOf(targetOf(noted)) : undefined;
  if (!noted || spare === undefined || spare === clusterNamedBy(cache, noted).id) return undefined;
  // A record that cannot be read may still exist.
  const wasSpare = valueIfAnswered(await attemptOrUnknown(() => isHeldNoted(journal, { cache: name, spare })));
  return wasSpare === false ? undefined : spare;
};

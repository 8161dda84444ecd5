import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { parameters } from '../aws/parameters.ts';
import { records } from '../aws/records.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import { cacheOf } from '../backups/catalog.ts';
import { keysLine } from '../backups/compare-clusters.ts';
import type { Published } from '../backups/io/availability.ts';
import { cacheAvailability } from '../backups/io/availability.ts';
import { countBoth } from '../backups/io/count-keys.ts';
import { judgeParameters, publishCache, readOwnMember, readParameters, resolveRecord } from '../backups/io/publish.ts';
import { recallParameter } from '../backups/io/recall.ts';
import { readReleases } from '../backups/io/releases.ts';
import { parameterHere } from '../backups/own-parameter.ts';
import { believedOf, type Doubted, doubtOf, misleadingOf } from '../backups/trust.ts';
import { datastoreBehind } from '../contract/backup-clusters.ts';
import { PublicationFailed, VerificationFailed } from '../contract/errors.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import { type CachePublished, RestoreInput } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { attemptOrUnknown, valueIfAnswered } from '../shared/call-result.ts';
import { whyFailed } from '../shared/redis-errors.ts';
import { touchCaches } from '../state/io/touch-caches.ts';
import type { PublishedResult } from '../state/observation.ts';
import { targetOf } from '../state/published-parameter.ts';
import { asReported } from '../state/targets.ts';

type Used = Pick<Ports, 'clock' | 'functions' | 'journal' | 'parameters' | 'records' | 'secrets' | 'topology'>;

/**
 * Task state `PublishCache`: leads clients to this Region's cluster, and writes through the published endpoint. If
 * another Region serves clients, or may serve them, a person has to decide: a request with `"existing": true` publishes
 * this Region all the same. May be retried.
 */
export const publishCacheHere =
  (ports: Used, { config, region: here }: Settings) =>
  async ({ state: { restore } }: RestoreInput): Promise<CachePublished> => {
    if (restore.test) throw new PublicationFailed('a test publishes nothing');
    const { cache: name, existing, servedBy } = restore;
    const cache = cacheOf(config, name);
    const datastore = datastoreBehind(config, cache);
    if (!existing && datastore !== undefined)
      return { held: `they follow the datastore ${datastore}, whatever is published for ${name}`, degraded: [] };
    const stored = await readParameters(ports, { here, name, cache });
    const subject = await recallParameter(ports, { here, name, cache }, stored);
    const judged = await judgeParameters(ports, subject);
    const [before, misleading] = [believedOf(judged)?.parameter, misleadingOf(judged)];
    const stay = existing ? undefined : await whyToStay(ports, { ...subject, before, misleading, servedBy });
    if (stay) {
      const { from, to } = await countBoth(ports, subject);
      return { ...stay, notes: [keysLine(to), keysLine(from)], degraded: [] };
    }

    const [member, inDns, releases] = await Promise.all([
      readOwnMember(ports, subject),
      resolveRecord(ports, subject),
      // A restore does not need the journal.
      attemptOrUnknown(() => readReleases(ports.journal, name)),
    ]);
    const move = valueIfAnswered(releases) ?? {};
    const parameter = parameterHere(subject, { member, move, floor: inDns.epoch, now: ports.clock.now() });
    // People lead clients away from a cluster that serves them. So this cluster has to take writes first.
    const isServed = existing && before !== undefined && before.primaryRegion === servedBy;
    const refusal = isServed ? await whyNotWritten(ports, { ...subject, parameter }) : undefined;
    if (refusal !== undefined)
      throw new PublicationFailed(`${servedBy} serves clients, and a write to ${here} failed: ${refusal}`);
    const undone = await publishCache(ports, subject, parameter);
    // A record that never followed the clients away is right again.
    const degraded = inDns.host === targetOf(parameter) ? [] : undone;
    const failure = await whyNotWritten(ports, { ...subject, parameter });
    if (failure !== undefined)
      throw new VerificationFailed(`a write through the published endpoint failed: ${failure}`);
    return { record: parameter, degraded };
  };

interface Led extends Omit<Published, 'parameter'> {
  /** The parameter that nothing contradicts, and one that clients may follow all the same. */
  readonly before: PublishedEndpoint | undefined;
  readonly misleading: Doubted | undefined;
  readonly published: ReadonlyMap<Region, PublishedResult>;
  /** The Region that served clients when the run began. */
  readonly servedBy: Region | undefined;
}

/** Why clients stay in the Region to which the parameter leads them. Undefined if nobody is served there. */
const whyToStay = async (
  ports: Used,
  { published, before: parameter, misleading, servedBy, ...subject }: Led,
): Promise<Pick<CachePublished, 'held' | 'isDown'> | undefined> => {
  const stay = (held: string) => ({ held, isDown: true });
  if (!parameter) return misleading && stay(doubtOf(misleading));
  const there = parameter.primaryRegion;
  if (there === subject.here) return undefined;
  const { state, detail, where, isRegionSilent } = await cacheAvailability(ports, { ...subject, parameter });
  if (state === 'served') return { held: detail };
  // One failed write is no outage: a failover within that Region takes some seconds.
  if (state === 'unserved' && where === undefined)
    return servedBy === there ? stay(`${detail}, but ${there} took writes when the run began`) : undefined;
  if (!isRegionSilent) return stay(detail);
  // Caches serve on while ElastiCache's API fails or is late. Only a Region in which nothing answers is lost.
  return published.get(there)?.outcome === 'dark' ? undefined : stay(`${detail}, but Parameter Store does`);
};

/** Writes through a published endpoint. Returns why that failed, or undefined. */
const whyNotWritten = async (ports: Used, { here, name, cache, parameter }: Published): Promise<string | undefined> => {
  const remote = valueIfAnswered(
    await touchCaches(ports, { here, name, datastore: cache, parameter: asReported(parameter) }),
  )?.remote;
  return remote?.wrote ? undefined : whyFailed(remote);
};

export const publishCacheStep = step(
  RestoreInput,
  { clock, functions, journal, parameters, records, secrets, topology },
  publishCacheHere,
);
export const handler = deployed(publishCacheStep);

import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { parameters } from '../aws/parameters.ts';
import { records } from '../aws/records.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import { clusterOfRun } from '../backups/catalog.ts';
import { clusterOf, idIfNeeded, isSame } from '../backups/clusters.ts';
import type { Published } from '../backups/io/availability.ts';
import { countBoth } from '../backups/io/count-keys.ts';
import { judgeParameters, publishCache, readMemberOf, readParameters, resolveRecord } from '../backups/io/publish.ts';
import { readClients } from '../backups/io/read-clients.ts';
import { recallParameter } from '../backups/io/recall.ts';
import { readReleases } from '../backups/io/releases.ts';
import { loggingInTo } from '../backups/io/touch-cluster.ts';
import { parameterHere } from '../backups/parameter/own-parameter.ts';
import { believedOf } from '../backups/parameter/trust.ts';
import { keysLine } from '../backups/restore/compare-clusters.ts';
import { namesPredecessor, whyToStay } from '../backups/restore/where-clients-are.ts';
import { subjectOf } from '../backups/subject.ts';
import { PublicationFailed, VerificationFailed } from '../contract/errors.ts';
import { type CachePublished, RestoreInput } from '../contract/restore.ts';
import type { Settings } from '../contract/settings.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { MemberView, Ports } from '../ports.ts';
import { attemptOrUnknown, valueIfAnswered } from '../shared/call-result.ts';
import { whyFailed } from '../shared/redis-errors.ts';
import { touchCaches } from '../state/io/touch-caches.ts';
import { clusterNamedBy } from '../state/named-cluster.ts';
import { targetOf } from '../state/published-parameter.ts';
import { asReported } from '../state/targets.ts';

type Used = Pick<Ports, 'clock' | 'functions' | 'journal' | 'parameters' | 'records' | 'secrets' | 'topology'>;

/**
 * Task state `PublishCache`: points clients to the run's cluster, and writes through the published endpoint. If their
 * current cluster responds or may still be serving them, an operator has to decide: a request with `"existing": true`
 * moves them anyway. Safe to retry.
 */
export const publishCacheHere =
  (ports: Used, { config, region: here }: Settings) =>
  async ({ state: { restore } }: RestoreInput): Promise<CachePublished> => {
    if (restore.test) throw new PublicationFailed('a test does not publish anything');
    const { cache: name, existing, servedBy } = restore;
    const own = subjectOf({ config, region: here }, name);
    const cluster = { region: here, id: clusterOfRun({ config, region: here }, restore) };
    if (own.kind === 'copy') {
      const notes = [`The copy has the endpoint ${addressOf(await readMemberOf(ports, cluster))}.`];
      return { held: `they follow the datastore ${own.datastore}, and this is only a copy`, notes, degraded: [] };
    }
    const subject = await recallParameter(ports, own, await readParameters(ports, own));
    const run = { ...restore, region: here, replicationGroupId: cluster.id };
    const {
      inUse,
      misleading,
      parameter: believed,
    } = { ...(existing ? undefined : await readClients(ports, subject)) };
    const stay = inUse && (believed || !namesPredecessor(run, misleading)) && whyToStay(run, inUse);
    if (inUse && stay) {
      const [{ from, to }, member] = await Promise.all([
        countBoth(ports, subject, { from: clusterOf(own.cache, inUse), to: cluster }),
        ports.topology.readMember(here, cluster.id).then(valueIfAnswered),
      ]);
      const endpoint = member ? [`To inspect ${cluster.id}, connect to ${addressOf(member)}.`] : [];
      return { ...stay, notes: [keysLine(to), keysLine(from), ...endpoint], degraded: [] };
    }

    const [member, inDns, releases] = await Promise.all([
      readMemberOf(ports, cluster),
      resolveRecord(ports, subject),
      // A restore does not depend on the journal.
      attemptOrUnknown(() => readReleases(ports.journal, name)),
    ]);
    const move = valueIfAnswered(releases) ?? {};
    const parameter = parameterHere(subject, { ...cluster, member, move, floor: inDns.epoch, now: ports.clock.now() });
    // Otherwise `WatchCaches` would treat the parameter as an invalid edit and send the clients back.
    if (!isSame(clusterNamedBy(own.cache, parameter), cluster))
      throw new PublicationFailed(`the host ${targetOf(parameter)} cannot be identified as belonging to ${cluster.id}`);
    // An operator is moving clients away from a working cluster, so the new cluster must accept writes first.
    const before = existing ? believedOf(await judgeParameters(ports, subject))?.parameter : undefined;
    const isServed = before !== undefined && before.primaryRegion === servedBy;
    const refusal = isServed ? await whyNotWritten(ports, { ...subject, parameter }) : undefined;
    if (refusal !== undefined)
      throw new PublicationFailed(
        `${servedBy} is serving clients, and a write to ${idIfNeeded(own.cache, cluster) ?? here} failed: ${refusal}`,
      );
    const undone = await publishCache(ports, subject, parameter);
    // A DNS record that never followed the clients away is now correct again.
    const degraded = inDns.host === targetOf(parameter) ? [] : undone;
    const failure = await whyNotWritten(ports, { ...subject, parameter });
    if (failure !== undefined)
      throw new VerificationFailed(`a write through the published endpoint failed: ${failure}`);
    return { record: parameter, degraded };
  };

const addressOf = ({ configuration, primary, port }: MemberView): string => `${configuration ?? primary}:${port}`;

/** Writes through a published endpoint. Returns the reason if the write fails, and undefined otherwise. */
const whyNotWritten = async (ports: Used, { here, name, cache, parameter }: Published): Promise<string | undefined> => {
  const remote = valueIfAnswered(
    await touchCaches(loggingInTo(ports, clusterNamedBy(cache, parameter)), {
      here,
      name,
      datastore: cache,
      parameter: asReported(parameter),
    }),
  )?.remote;
  return remote?.wrote ? undefined : whyFailed(remote);
};

export const publishCacheStep = step(
  RestoreInput,
  { clock, functions, journal, parameters, records, secrets, topology },
  publishCacheHere,
);
export const handler = deployed(publishCacheStep);

import { type Cluster, clusterIdsInRegion } from '../../contract/backup-clusters.ts';
import type { Region } from '../../contract/region.ts';
import type { CallResult, MemberView, Ports } from '../../ports.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { highestEpoch } from '../../shared/epoch.ts';
import { earlierParameters } from '../../state/io/earlier-parameters.ts';
import { getPublishedCluster } from '../../state/named-cluster.ts';
import { highestPublished } from '../../state/published-parameter.ts';
import type { LocalCache } from '../catalog.ts';
import { getRecoveryRegion } from '../checks/recovery-region.ts';
import type { LocalClusters } from '../parameter/local-cluster.ts';
import { findCutoverEvidence, isLost, isObsolete, replacedByEdit } from '../parameter/lost-parameter.ts';
import { type EvaluatedParameter, isAbsent } from '../parameter/trust.ts';
import type { CutoverTraces, RecalledParameters } from '../watch/observation.ts';
import { resolveRecord } from './publish.ts';
import { readLastPublished } from './records.ts';

/** Substitutes the recorded value for a lost parameter. Does not change anything, and never throws. */
export const recallParameter = async (
  ports: Pick<Ports, 'journal' | 'topology'>,
  subject: LocalCache,
  stored: RecalledParameters['stored'],
): Promise<RecalledParameters> => {
  const { here, name, cache } = subject;
  const noted = await attemptOrUnknown(() => readLastPublished(ports.journal, name));
  const found = { here, name, cache, stored, published: stored, noted };
  const value = valueIfAnswered(noted);
  if (!value || !isLost(stored.get(here), value)) return found;
  const member = await readCluster(ports, found, getPublishedCluster(cache, value));
  if (isObsolete(value, { here, cache, member })) return found;
  return { ...found, lost: value, published: new Map(stored).set(here, { outcome: 'answered', value }) };
};

/**
 * Adds the value that this Region's parameter had before an invalid edit. Does not change anything, and never throws.
 */
export const recallEdited = async (
  ports: Pick<Ports, 'parameters'>,
  { here, name, cache, noted }: RecalledParameters,
  { judged, clusters }: { readonly judged: readonly EvaluatedParameter[]; readonly clusters: LocalClusters },
): Promise<readonly EvaluatedParameter[]> => {
  if (!judged.some(({ region, verdict }) => region === here && verdict === 'refuted')) return judged;
  const values = [valueIfAnswered(noted) ?? [], await earlierParameters(ports, here, name)].flat();
  return [judged, replacedByEdit({ here, cache, values, clusters }) ?? []].flat();
};

/**
 * Called when a Region assumes that its own cluster is active. If no stored parameter confirms that, looks for other
 * evidence of a cutover. Does not change anything.
 */
export const traceClients = async (
  ports: Pick<Ports, 'functions' | 'journal' | 'secrets' | 'topology'>,
  recalled: RecalledParameters,
): Promise<CutoverTraces> => {
  const { here, name, cache, stored, noted } = recalled;
  const epoch = valueIfAnswered(noted)?.epoch;
  if (highestPublished({ published: stored })) return { epoch };
  const there = getRecoveryRegion(cache, here);
  const [member, address, { epoch: recordEpoch }] = await Promise.all([
    readAnyCluster(ports, recalled, there),
    attemptOrUnknown(() => ports.journal.readAddress(name, there)),
    resolveRecord(ports, recalled),
  ]);
  const doubt = findCutoverEvidence({ there, member, noted, address, recordEpoch });
  return { epoch: highestEpoch([epoch, recordEpoch]), doubt };
};

/** Querying a Region that did not respond would cost a second timeout. */
const readCluster = async (
  { topology }: Pick<Ports, 'topology'>,
  { cache, stored }: RecalledParameters,
  { region, id }: Cluster,
): Promise<CallResult<MemberView> | undefined> =>
  region in cache.replicationGroups && stored.get(region)?.outcome !== 'dark'
    ? await topology.readMember(region, id)
    : undefined;

/**
 * Returns a cluster that may exist in a Region, or the response that there is none. Undefined if the Region is not
 * queried.
 */
export const readAnyCluster = async (
  ports: Pick<Ports, 'topology'>,
  recalled: RecalledParameters,
  region: Region,
): Promise<CallResult<MemberView> | undefined> => {
  const read = await Promise.all(
    clusterIdsInRegion(recalled.cache, region).map((id) => readCluster(ports, recalled, { region, id })),
  );
  return read.find((member) => member && !isAbsent(member)) ?? read[0];
};

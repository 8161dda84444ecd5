import { type Cluster, getRecoveryRegion, listClusterIdsInRegion } from '../../contract/backup-clusters.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { findHighestEpoch } from '../../shared/epoch.ts';
import { readParameterHistory } from '../../state/io/parameter-history.ts';
import { getPublishedCluster } from '../../state/published-cluster.ts';
import { getHighestEpochParameter } from '../../state/published-parameter.ts';
import type { CallResult, MemberView } from '../../views.ts';
import type { LocalCache } from '../cache-entry.ts';
import type { LocalClusters } from '../parameter/local-cluster.ts';
import { findCutoverEvidence, findValueBeforeEdit, isObsolete, isParameterLost } from '../parameter/lost-parameter.ts';
import { type EvaluatedParameter, isClusterAbsent } from '../parameter/trust.ts';
import type { CachedParameters, CutoverHistory } from '../watch/observation.ts';
import { resolveRecord } from './publish.ts';
import { readLastPublished } from './records.ts';

/** Substitutes the recorded value for a lost parameter. Does not change anything, and never throws. */
export const recoverLostParameter = async (
  ports: Pick<Ports, 'journal' | 'topology'>,
  cacheEntry: LocalCache,
  stored: CachedParameters['stored'],
): Promise<CachedParameters> => {
  const { localRegion, name, cache } = cacheEntry;
  const lastPublished = await attemptOrUnknown(() => readLastPublished(ports.journal, name));
  const result = { localRegion, name, cache, stored, published: stored, recorded: lastPublished };
  const value = valueOrUndefined(lastPublished);
  if (!value || !isParameterLost(stored.get(localRegion), value)) return result;
  const member = await readCluster(ports, result, getPublishedCluster(cache, value));
  if (isObsolete(value, { localRegion, cache, member })) return result;
  return { ...result, lostValue: value, published: new Map(stored).set(localRegion, { outcome: 'answered', value }) };
};

/**
 * Adds the value that this Region's parameter had before an invalid edit. Does not change anything, and never throws.
 */
export const addValueBeforeEdit = async (
  ports: Pick<Ports, 'parameters'>,
  { localRegion, name, cache, recorded: lastPublished }: CachedParameters,
  { evaluations, clusters }: { readonly evaluations: readonly EvaluatedParameter[]; readonly clusters: LocalClusters },
): Promise<readonly EvaluatedParameter[]> => {
  if (!evaluations.some(({ region, verdict }) => region === localRegion && verdict === 'refuted')) return evaluations;
  const values = [valueOrUndefined(lastPublished) ?? [], await readParameterHistory(ports, localRegion, name)].flat();
  return [evaluations, findValueBeforeEdit({ localRegion, cache, values, clusters }) ?? []].flat();
};

/**
 * Called when a Region assumes that its own cluster is active. If no stored parameter confirms that, looks for other
 * evidence of a cutover. Does not change anything.
 */
export const findCutoverHistory = async (
  ports: Pick<Ports, 'functions' | 'journal' | 'secrets' | 'topology'>,
  parameters: CachedParameters,
): Promise<CutoverHistory> => {
  const { localRegion, name, cache, stored, recorded: lastPublished } = parameters;
  const epoch = valueOrUndefined(lastPublished)?.epoch;
  if (getHighestEpochParameter({ published: stored })) return { epoch };
  const otherRegion = getRecoveryRegion(cache, localRegion);
  const [member, address, { epoch: recordEpoch }] = await Promise.all([
    readAnyCluster(ports, parameters, otherRegion),
    attemptOrUnknown(() => ports.journal.readAddress(name, otherRegion)),
    resolveRecord(ports, parameters),
  ]);
  const cutoverEvidence = findCutoverEvidence({
    remoteRegion: otherRegion,
    member,
    recorded: lastPublished,
    address,
    recordEpoch,
  });
  return { epoch: findHighestEpoch([epoch, recordEpoch]), uncertainty: cutoverEvidence };
};

/** Querying a Region that did not respond would cost a second timeout. */
const readCluster = async (
  { topology }: Pick<Ports, 'topology'>,
  { cache, stored }: CachedParameters,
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
  parameters: CachedParameters,
  region: Region,
): Promise<CallResult<MemberView> | undefined> => {
  const members = await Promise.all(
    listClusterIdsInRegion(parameters.cache, region).map((id) => readCluster(ports, parameters, { region, id })),
  );
  return members.find((member) => member && !isClusterAbsent(member)) ?? members[0];
};

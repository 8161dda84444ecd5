import type { ClusterView } from '../../backup-ports.ts';
import { advice, awsText, gdf, print } from '../../contract/advice.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import { unprovenLine } from '../checks/proof.ts';
import { deletionOf, deletionWithSnapshot } from '../deletion.ts';
import { fromText } from './empty.ts';
import { failedCluster } from './judge-restored.ts';
import { isServing, type RestoreFacts, type TestFacts } from './restore-facts.ts';

/** A cluster keeps its id, so one that exists stops a restore. Only people delete clusters. */

export interface InTheWay {
  readonly obstacle: string;
  /** The obstacle is the cluster in use. Only the page of a rollback may offer its deletion. */
  readonly isInPlace?: true;
}

/** Why a cluster prevents the restore of a backup. Undefined if the run can continue with that cluster. */
export const inTheWay = (cluster: ClusterView, backup: string, facts: RestoreFacts): InTheWay | undefined => {
  const { status, kind, backup: origin } = cluster;
  const { replicationGroupId: id, region, isUsed, isPublished, memberOf } = facts;
  if (status === 'deleting') return { obstacle: `${id} is being deleted. Wait until it is gone` };
  if (origin === backup && status === 'creating') return undefined;
  if (memberOf !== undefined)
    return {
      obstacle: `${id} is a member of the Global Datastore ${memberOf}. A restore needs an id that no cluster has`,
    };
  if (status.endsWith('failed')) return { obstacle: failedCluster({ region, replicationGroupId: id, kind }, status) };
  // All empty clusters have the same origin, so only the journal tells this run's from one with old keys.
  const isUntouched = backup === emptyOrigin ? isUsed === false : !isUsed;
  if (origin === backup && isUntouched && !isServing(facts)) return undefined;
  if (status === 'creating')
    return {
      obstacle: `${id} is being created ${fromText(origin)}, perhaps for a colleague. Wait for it, and see whether you still need ${backup === emptyOrigin ? 'an empty one' : backup}`,
    };
  if (facts.run?.region === region) return { obstacle: `another restore works on ${id}. Wait for its end` };
  if (!isPublished) return { obstacle: leftover(cluster, backup, facts) };
  const same = origin === backup && backup !== emptyOrigin ? ', which was restored from this backup' : '';
  const obstacle = `clients already use ${id} in ${region}${same}`;
  return facts.isUnproven ? { obstacle: `${obstacle}. For now, ${keepIt(facts)}` } : { obstacle, isInPlace: true };
};

const keepIt = ({ request: { cache } }: RestoreFacts): string =>
  `keep it, and restore in the other Region, because ${unprovenLine(cache)}`;

/** A cluster to which the parameter leads no clients. */
const leftover = ({ backup: origin, kind }: ClusterView, backup: string, facts: RestoreFacts): string => {
  const { replicationGroupId: id, region, isUsed, copyOf, misleading, mayHaveClients, now } = facts;
  const what =
    origin === backup && isUsed
      ? `${id} exists in ${region}, and clients have changed its data since it was restored`
      : `${id} exists in ${region}, and ${origin === undefined ? 'no restore made it' : `was restored ${fromText(origin)}`}`;
  // A wrong parameter may name either cluster of its Region.
  if (mayHaveClients || misleading?.parameter.primaryRegion === region)
    return print(facts.deployment, advice`${what}. Some clients may use it: see ${gdf('status')} first`);
  const deletion = awsText(
    isUsed || origin === undefined ? deletionWithSnapshot({ region, id, kind }, now) : deletionOf({ region, id, kind }),
  );
  const move = facts.candidates
    ? `--existing --cluster-id ${id} ("existing": true, "clusterId": "${id}")`
    : '--existing ("existing": true)';
  const otherwise = facts.isUnproven && origin === undefined ? keepIt(facts) : `delete it first: ${deletion}`;
  return copyOf === undefined
    ? `${what}. If it has the right data, move clients to it with ${move}. Otherwise ${otherwise}`
    : `${what}. If you need nothing of it, delete it first: ${deletion}`;
};

/** A test never competes with a real restore: both take nodes of the same quota, and addresses of the same subnets. */
export const whyNoTest = (test: TestFacts, facts: RestoreFacts): string | undefined => {
  const { cluster, replicationGroupId, isPublished: isNamed, region } = facts;
  const { candidates = [{ id: replicationGroupId, cluster, isNamed }] } = facts;
  const unused = candidates.find((each) => each.cluster && !each.isNamed);
  if (unused) return `${unused.id} exists in ${region}. No test runs beside a cluster that clients do not use`;
  if (test.isOutage) return 'clients are not known to be served. No test runs while a real restore may be needed';
  if (!test.cluster) return undefined;
  return test.cluster.testedBy === undefined
    ? `${test.id} exists in ${region}, and no restore test made it. Find its owner: a test needs that name`
    : `${test.id} of another test is ${test.cluster.status}. It is deleted after that test. Wait until it is gone`;
};

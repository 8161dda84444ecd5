import { type Advice, type AwsCommand, advice, aws } from '../contract/advice.ts';
import type { Cluster } from '../contract/backup-clusters.ts';
import type { Kind } from '../contract/backups.ts';
import { buildBackupName } from './backup-names.ts';

/**
 * The commands that an operator runs to delete a cluster. ElastiCache has different commands for each kind of cluster.
 */

export type TypedCluster = Cluster & {
  readonly kind?: Kind | undefined;
  /** See `ClusterView`. */
  readonly snapshotNode?: string | undefined;
};

/** A command, and the words that introduce it. */
export type DeletionStep = readonly [label: string, command: Advice];

/**
 * The AWS CLI terms for each kind. The CLI has no waiter for serverless caches, so the operator polls until the cache
 * is not found.
 */
const cliTerms = {
  group: {
    noun: 'replication-group',
    id: '--replication-group-id',
    snapshot: '--final-snapshot-identifier',
    wait: 'wait replication-group-deleted',
  },
  node: {
    noun: 'cache-cluster',
    id: '--cache-cluster-id',
    snapshot: '--final-snapshot-identifier',
    wait: 'wait cache-cluster-deleted',
  },
  serverless: {
    noun: 'serverless-cache',
    id: '--serverless-cache-name',
    snapshot: '--final-snapshot-name',
    wait: 'describe-serverless-caches',
  },
};

const snapshotTerms = {
  nodeBased: { noun: 'snapshot', status: 'Snapshots[].SnapshotStatus' },
  serverless: { noun: 'serverless-cache-snapshot', status: 'ServerlessCacheSnapshots[].Status' },
};

const getCliTerms = ({ kind }: TypedCluster) => cliTerms[kind ?? 'group'];

const buildCommand = (cluster: TypedCluster, verb: string): string =>
  `elasticache ${verb} --region ${cluster.region} ${getCliTerms(cluster).id} ${cluster.id}`;

const formatDeleteCommand = (cluster: TypedCluster): string =>
  buildCommand(cluster, `delete-${getCliTerms(cluster).noun}`);

/** Takes no snapshot, so it is for a cluster that clients have never written to. */
export const buildDeleteCommand = (cluster: TypedCluster): AwsCommand => aws(formatDeleteCommand(cluster));

/**
 * The commands that delete a cluster that may contain client data. ElastiCache deletes a cluster even if its final
 * snapshot fails, so the second command does nothing until a manual snapshot is available. The AWS CLI has no waiter
 * for that. https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/backups.html
 *
 * The deletion still takes a final snapshot. That saves any writes between the two commands, and its name makes
 * ElastiCache reject the same command later, when a restored cluster has taken over the ID.
 */
export const listDeletionSteps = (cluster: TypedCluster, now: Date): readonly [DeletionStep, DeletionStep] => {
  const { region, id, kind, snapshotNode } = cluster;
  const { noun, status } = snapshotTerms[kind === 'serverless' ? kind : 'nodeBased'];
  const source: TypedCluster = snapshotNode === undefined ? cluster : { region, id: snapshotNode, kind: 'node' };
  const name = `--${noun}-name ${buildFinalSnapshotName(id, now)}`;
  const readStatus = aws(`elasticache describe-${noun}s --region ${region} ${name} --query '${status}' --output text`);
  const deletion = aws(
    `${formatDeleteCommand(cluster)} ${getCliTerms(cluster).snapshot} ${buildSecondSnapshotName(id, now)}`,
  );
  return [
    ['Take a snapshot', aws(`${buildCommand(source, `create-${noun}`)} ${name}`)],
    [
      'Repeat this until the snapshot is available and the deletion starts',
      advice`${readStatus} | tee -a /dev/stderr | grep -qiw available && ${deletion}`,
    ],
  ];
};

/** The way out for a cluster that cannot be snapshotted. It has no full stop. */
const failedSnapshotAdvice =
  'If the snapshot fails and you do not need the data, run only the part after && without its last option';

/** `listDeletionSteps` for a list of commands. `purpose` is a sentence without its full stop. */
export const introduceDeletion = (
  purpose: string,
  [[firstLabel, snapshot], [secondLabel, deletion]]: ReturnType<typeof listDeletionSteps>,
): readonly DeletionStep[] => [
  [`${purpose}. ${firstLabel} first`, snapshot],
  [`${secondLabel}. ${failedSnapshotAdvice}`, deletion],
];

/** `listDeletionSteps` as sentences, for text that is stored. The last one has no full stop. */
export const describeDeletion = (cluster: TypedCluster, now: Date): Advice => {
  const [[firstLabel, snapshot], [secondLabel, deletion]] = listDeletionSteps(cluster, now);
  return advice`${firstLabel}: ${snapshot}. ${secondLabel}: ${deletion}. ${failedSnapshotAdvice}`;
};

/**
 * A snapshot name has at most 40 characters and no consecutive hyphens. A shortened ID ends with a hash, so that the
 * snapshot of one cluster never allows the deletion of another.
 */
export const buildFinalSnapshotName = (id: string, now: Date): string => {
  const hash = [...id].reduce((sum, character) => (sum * 131 + character.charCodeAt(0)) % 36 ** 6, 0).toString(36);
  return buildBackupName(`final-${id.length > 21 ? `${id.slice(0, 14).replace(/-$/, '')}-${hash}` : id}`, now);
};

/** The snapshot that the deletion itself takes. */
export const buildSecondSnapshotName = (id: string, now: Date): string => buildFinalSnapshotName(`2-${id}`, now);

/** Tells the operator how to wait for a deletion to finish. `how` is a sentence without its full stop. */
export const buildDeletionWaitStep = (
  cluster: TypedCluster,
): { readonly how: string; readonly command: AwsCommand } => {
  const { wait } = getCliTerms(cluster);
  return {
    how: wait.startsWith('wait')
      ? 'If this command times out, run it again'
      : 'Repeat this command until the cache is not found',
    command: aws(buildCommand(cluster, wait)),
  };
};

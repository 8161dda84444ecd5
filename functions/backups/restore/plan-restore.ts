import { parseExecutionName } from '../../contract/execution-name.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import type { CreateClusterRequest } from '../../contract/restore.ts';
import { toSentence } from '../../shared/sentence.ts';
import { formatTime } from '../../shared/time.ts';
import { isUsable } from '../catalog.ts';
import { type Finding, formatRestoreFinding } from '../checks/findings.ts';
import { unprovenLine } from '../checks/proof.ts';
import type { CompleteBackup } from '../choose-backup.ts';
import { chooseBackup, explainSkippedBackups, findLatestGoodBackup, isComplete } from '../choose-backup.ts';
import { describeSuspectParameter } from '../parameter/trust.ts';
import { getBackupNotes, getMissingBackupNotes } from './backup-notes.ts';
import { findClusterBlocker, findTestBlocker } from './blocking-cluster.ts';
import type { Candidate } from './choose-cluster.ts';
import {
  ageLine,
  describeCutoverRisk,
  findRollbackBackup,
  getDataTime,
  isEmpty as holdsNothing,
  keysLine,
  newerBackupLines,
} from './compare-clusters.ts';
import { lostSettings } from './create-cluster-request.ts';
import { chooseSettings, emptyLine, getEmptyClusterNotes, startEmptyHint } from './empty.ts';
import { compareEngines, engineText } from './engine.ts';
import { isServing, type RestoreFacts } from './restore-facts.ts';
import { describeTestCost } from './test-notes.ts';
import { changeWarnings, limitsText } from './warnings.ts';

/** What a restore would do, the blockers that stop it (`obstacles`), and the notes to read first. */
export interface Plan {
  readonly obstacles: readonly string[];
  readonly notes: readonly string[];
  readonly needsAccept?: true;
  readonly isInPlace?: true;
  readonly isFirstUseOfEmpty?: true;
  readonly backup?: CompleteBackup;
  /** The notes that are warnings. */
  readonly findings?: Finding[];
}

/** Plans a restore. `buildRequest` returns the create request for restoring a backup in this Region. Pure. */
export const planRestore = (
  facts: RestoreFacts,
  buildRequest: (backup: CompleteBackup) => CreateClusterRequest | undefined,
): Plan & { readonly order?: CreateClusterRequest } => {
  const plan = buildPlan(facts, buildRequest);
  const { misleading, run } = facts;
  const unknown = facts.candidates?.find(({ isUnknown }) => isUnknown);
  const notes = [
    ...(run
      ? [
          `Another restore started in ${run.region} at ${formatTime(run.startedAt)} (execution ${parseExecutionName(run.arn)}).`,
        ]
      : []),
    ...plan.notes,
    ...(unknown && unknown.id !== facts.replicationGroupId && !facts.test
      ? [toSentence(describeUnreportedSpare(unknown))]
      : []),
    ...(misleading
      ? [`When the run began, a parameter was not confirmed: ${describeSuspectParameter(misleading)}.`]
      : []),
  ];
  return { ...plan, notes };
};

const buildPlan: typeof planRestore = (facts, buildRequest) => {
  const { request, cluster, replicationGroupId: id, region, found } = facts;
  if (request.existing) return planMove(facts);
  const why = findRequestBlocker(facts);
  if (why !== undefined) return { obstacles: [why], notes: [] };
  const backup = request.empty ? chooseSettings(found) : chooseBackup(found, request.backup);
  if ('none' in backup)
    return { obstacles: [backup.none], notes: [...getMissingBackupNotes(facts), ...suggestEmptyStart(facts)] };
  const order = buildRequest(backup);
  if (!order) return { obstacles: [`no restore is configured in ${region}`], notes: [], backup };
  const blocked = cluster && !facts.test ? findClusterBlocker(cluster, order.backup, facts) : undefined;
  const blocker = facts.test ? findTestBlocker(facts.test, facts) : (findSpareBlocker(facts) ?? blocked?.obstacle);
  // An operator who specifies a node type already knows its size.
  const changes = changeWarnings(order, { present: { ...facts.present }, manifest: backup.manifest }).filter(
    ({ subject }) => subject !== 'nodeType' || request.nodeType === undefined,
  );
  const isResumed = cluster && !blocker && !facts.test;
  return {
    obstacles: blocker === undefined ? [] : [blocker],
    ...(blocked?.isInPlace && { isInPlace: true }),
    notes: [
      ...changes.map(formatRestoreFinding),
      ...(request.empty ? getEmptyClusterNotes(backup.name, facts.emptySince) : getBackupNotes(backup.manifest, facts)),
      ...(request.dryRun && !request.empty ? suggestEmptyStart(facts) : []),
      ...getClusterNotes(order, { ...facts, manifest: backup.manifest }),
      ...(request.empty ? [] : getChoiceNotes(backup, facts)),
      ...(isResumed
        ? [`${id} was already requested ${request.empty ? 'without data' : 'from this backup'}. The run will use it.`]
        : []),
    ],
    ...(changes.length > 0 && { findings: changes }),
    backup,
    order,
  };
};

const findRequestBlocker = ({ request, emptySince, region, run, test, copyOf }: RestoreFacts): string | undefined => {
  if (request.empty && copyOf !== undefined) return `a copy of the datastore ${copyOf} is of no use without data`;
  if (!run || test) return undefined;
  // Whichever of two restores finished first would get the clients, possibly with the very keys that the operator wants
  // to discard.
  if (run.region !== region)
    return `a restore is in progress in ${run.region}. Wait for it to finish, or stop its execution`;
  return run.asked.existing || emptySince !== undefined || !run.asked.empty === !request.empty
    ? undefined
    : `a restore ${request.empty ? 'from a backup' : 'without data'} is in progress. Wait for it to finish, or stop its execution`;
};

const suggestEmptyStart = ({ request, found, copyOf }: RestoreFacts): readonly string[] =>
  !request.test && request.backup === undefined && copyOf === undefined && found.some(({ manifest }) => manifest)
    ? [startEmptyHint]
    : [];

const getClusterNotes = (
  order: CreateClusterRequest,
  facts: RestoreFacts & Pick<CompleteBackup, 'manifest'>,
): readonly string[] => {
  const { manifest, test, isIdOfNode, cluster } = facts;
  const lost = lostSettings(manifest, order);
  return [
    ...(order.nodeType ? [`The node type of the restored cluster is ${order.nodeType}.`] : []),
    ...(compareEngines(order, manifest) > 0
      ? [
          `The cache was upgraded from ${engineText(manifest)} after the backup, so the run requests ${engineText(order)}.`,
        ]
      : []),
    ...(order.kept?.limits ? [`The restored cache has ${limitsText(order.kept.limits)}.`] : []),
    ...(test ? [describeTestCost(order, manifest)] : []),
    ...(isIdOfNode && !test && !(cluster?.backup && facts.isUsed) ? [newHostNote] : []),
    ...(lost.length > 0
      ? [`The restored cluster lacks these features of the original cache: ${lost.join(', ')}.`]
      : []),
  ];
};

const newHostNote =
  'A standalone node is restored as a replication group, which has a different host even though the ID is the same. Clients that use the old host will stay down until you update it.';

const getChoiceNotes = (
  backup: CompleteBackup,
  { request, found, isUnproven, test }: RestoreFacts,
): readonly string[] => {
  const others = found
    .filter((each) => isComplete(each) && each.name !== backup.name)
    .map(({ name, manifest }) => (manifest?.doubt ? `${name} (suspect)` : name));
  const newer = request.backup === undefined ? explainSkippedBackups(found, backup) : undefined;
  return [
    ...(isUnproven && !test ? [`${unprovenLine(request.cache)}.`] : []),
    ...(request.dryRun && others.length > 0 ? [`Other backups in this Region: ${others.join(', ')}.`] : []),
    ...(request.test && (request.backup ?? request.nodeType) ? [testNotCountedNote] : []),
    ...(newer === undefined ? [] : [`Newer backups were skipped: ${newer}.`]),
  ];
};

/** Plans a request with `existing`. */
const planMove = (facts: RestoreFacts): Plan => {
  const { request, replicationGroupId: id, cluster, found, sides, isUsed, promotedAt } = facts;
  const why = findCutoverBlocker(facts);
  if (why !== undefined) return { obstacles: [why], notes: [] };
  const origin = cluster?.backup;
  const leftover = { origin, isUsed, promotedAt, found };
  // Without the journal, only the key count shows whether clients have filled the cluster.
  const isEmpty = origin === emptyOrigin && !(isUsed ?? (sides && !holdsNothing(sides.to)));
  const dataFrom = sides && !isEmpty ? getDataTime(leftover) : undefined;
  const backup = findLatestGoodBackup(found)?.manifest;
  // A backup substitutes only for a cluster that cannot be counted.
  const substitute = sides?.from.count.outcome === 'answered' ? undefined : backup;
  const notes = [
    ...(sides ? [keysLine(sides.to), keysLine(sides.from)] : []),
    ...(dataFrom === undefined ? [] : [ageLine(id, dataFrom), ...newerBackupLines(substitute, dataFrom)]),
    isEmpty ? emptyLine : `Nothing is restored or copied. Clients get the data that is currently in ${id}.`,
  ];
  const move = { backup, origin, dataFrom, leftFor: findRollbackBackup(leftover) };
  const risk = sides && (isEmpty ? `${id} was created without data` : describeCutoverRisk({ ...sides, ...move }));
  const plan = { obstacles: [], notes, ...(isEmpty && ({ isFirstUseOfEmpty: true } as const)) };
  if (risk === undefined) return plan;
  return request.accept
    ? { ...plan, notes: [...notes, `The request accepts this risk: ${risk}.`] }
    : { obstacles: [risk], notes, needsAccept: true };
};

const describeUnreportedSpare = ({ id }: Pick<Candidate, 'id'>): string =>
  `the spare ${id} cannot be used yet, because the other Region has not reported it. Deploy the same configuration there`;

const findSpareBlocker = ({ candidates, replicationGroupId: id }: RestoreFacts): string | undefined =>
  candidates?.some((each) => each.id === id && each.isUnknown) ? describeUnreportedSpare({ id }) : undefined;

const testNotCountedNote = 'This test specifies a backup or a node type, so it does not count as the last test.';

const findCutoverBlocker = (facts: RestoreFacts): string | undefined => {
  const { cluster, replicationGroupId: id, region, copyOf, misleading, candidates = [] } = facts;
  if (copyOf !== undefined) return `a copy of the datastore ${copyOf} cannot serve clients`;
  if (facts.isAmbiguous) {
    const ids = candidates.map((each) => `${each.id}${each.isNamed ? ' (in use)' : ''}`);
    return `${region} has two clusters, ${ids.join(' and ')}. Specify one with --cluster-id ("clusterId")`;
  }
  // A run may republish the active cluster to replace a wrong parameter.
  if (isServing(facts) && !misleading) return `clients already use ${id} in ${region}`;
  if (!cluster) return `there is no cluster ${id} in ${region}`;
  if (cluster.status.endsWith('failed')) return `${id} is ${cluster.status}`;
  return isUsable(cluster.status) ? findSpareBlocker(facts) : `${id} is ${cluster.status}. Wait until it is available`;
};

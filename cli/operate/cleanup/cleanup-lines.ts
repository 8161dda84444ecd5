// biome-ignore-all lint/plugin: These commands repeat the request for clusters that gdf cleanup has just checked.

import { failbackLabel } from '../../../functions/paging/lead/remaining-tasks.ts';
import {
  buildCleanupCommand,
  formatQualifiedId,
  gdfCleanupCommand,
  gdfMoveCommand,
} from '../../../functions/paging/pages/cluster-commands.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { formatDuration } from '../../../functions/shared/time.ts';
import { pluralise, toIsoString } from '../../../report/format.ts';
import type { Session } from '../../aws/session.ts';
import { findClusterView, findCurrentCluster } from '../../inspect/cache/cache-clusters.ts';
import { mayHaveLostKeys } from '../../inspect/cache/cache-situation.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import { formatForTerminal, formatRunbookReference, type PrintOptions } from '../../output/format-advice.ts';
import { formatCompactTime, indented, type Line, table, warning } from '../../output/text.ts';
import { replacesOriginal } from '../restore-fresh/original-id.ts';
import type { Candidate } from './decide.ts';
import {
  describeBlocker,
  describeDeleteFailure,
  isStillUsed,
  listClientAdvice,
  listDataWarnings,
  listRemedies,
  needsName,
  type Remedy,
} from './reasons.ts';
import { type CleanupRow, maxWaitMs } from './remove-when-idle.ts';

/** Formats `gdf cleanup` as text and as JSON. Every function in this file is pure. */

type PrintSession = PrintOptions & Pick<Session, 'config' | 'target'>;

/** Before the confirmation, a cluster that gdf would wait for is part of the plan. Afterwards, it has been skipped. */
export type Phase = 'plan' | 'result';

export type Outcome = 'planned' | 'deleting' | 'deleted' | 'skipped' | 'failed';

export const getOutcome = ({ decision: { action }, failure }: CleanupRow, phase: Phase): Outcome => {
  if (failure) return 'failed';
  if (action === 'absent') return 'deleted';
  if (action === 'deleting') return action;
  return action === 'skip' || phase === 'result' ? 'skipped' : 'planned';
};

const findAvailableSnapshot = ({ snapshot }: CleanupRow): string | undefined =>
  snapshot?.status === 'available' ? snapshot.name : undefined;

const describeRow = (session: PrintSession, row: CleanupRow, phase: Phase): string => {
  const { candidate, decision, failure } = row;
  const snapshot = findAvailableSnapshot(row);
  const { name, status = 'failed' } = { ...row.snapshot };
  const leftover = status === 'failed' ? '' : `. The snapshot ${name} is kept, and billed`;
  if (failure) return `failed: ${describeDeleteFailure(session, { candidate, failure })}${leftover}`;
  const withSnapshot = (text: string): string => (snapshot ? `${text}, with the final snapshot ${snapshot}` : text);
  if ('code' in decision) {
    const verb = phase === 'result' ? 'skipped' : { wait: 'wait, then delete', skip: 'skip' }[decision.action];
    return `${verb}: ${describeBlocker(session, decision)}${leftover}`;
  }
  if (decision.action === 'delete')
    return decision.hasSnapshot ? 'delete' : 'delete without a snapshot: ElastiCache failed to create it';
  if (decision.action === 'deleting')
    return withSnapshot(phase === 'plan' ? 'already being deleted' : 'still being deleted');
  return valueOrUndefined(candidate.view) || snapshot ? withSnapshot('deleted') : 'does not exist';
};

const styles = { planned: undefined, deleting: undefined, deleted: 'good', skipped: 'warn', failed: 'bad' } as const;

export const formatPlanTable = (session: PrintSession, rows: readonly CleanupRow[]): readonly Line[] =>
  table(
    ['CACHE', 'CLUSTER', 'REGION', 'KEYS', 'LAST USE', 'DECISION'],
    rows.map((row) => {
      const { state, id, region, usage } = row.candidate;
      const keys = valueOrUndefined(usage)?.keys ?? '-';
      const decision = { text: describeRow(session, row, 'plan'), style: styles[getOutcome(row, 'plan')] };
      return [state.name, id, region, String(keys), formatLastUse(row.candidate), decision];
    }),
  );

const formatLastUse = ({ usage, state }: Candidate): string => {
  const { lastUsedAt, idleMs = 0 } = { ...valueOrUndefined(usage) };
  if (lastUsedAt !== undefined) return formatCompactTime(lastUsedAt, state.now.getTime());
  return idleMs > 0 ? `none in ${formatDuration(idleMs)}` : '-';
};

export const formatResultTable = (session: PrintSession, rows: readonly CleanupRow[]): readonly Line[] =>
  table(
    ['CACHE', 'CLUSTER', 'REGION', 'RESULT'],
    rows.map((row) => [
      row.candidate.state.name,
      row.candidate.id,
      row.candidate.region,
      { text: describeRow(session, row, 'result'), style: styles[getOutcome(row, 'result')] },
    ]),
  );

export const formatProgress = (session: PrintSession, row: CleanupRow): string => {
  const { candidate, decision, failure, snapshot } = row;
  const cluster = `${candidate.id} in ${candidate.region}`;
  if (snapshot?.status === 'creating' && !failure) return `${cluster}: waiting for the snapshot ${snapshot.name}`;
  const cause = failure
    ? describeDeleteFailure(session, { candidate, failure })
    : 'code' in decision && describeBlocker(session, decision);
  return `${cluster}: ${cause ? `waiting: ${cause}` : 'deleting'}`;
};

/** Formats what the operator should know about the data and the clients of the clusters that remain. */
export const formatWarnings = (session: PrintSession, rows: readonly CleanupRow[], phase: Phase): readonly Line[] => {
  const texts = new Set(rows.flatMap((row) => listWarnings(session, row, phase)));
  return texts.size > 0 ? ['', ...[...texts].map(warning)] : [];
};

const listWarnings = (session: PrintSession, row: CleanupRow, phase: Phase): readonly string[] =>
  [...(phase === 'plan' && isOffered(row) ? listDataWarnings(row.candidate) : []), ...listClientAdvice(row)].map(
    (text) => formatForTerminal(session, text),
  );

/** Whether gdf plans to delete the cluster, or prints the command that does. */
const isOffered = (row: CleanupRow): boolean => getOutcome(row, 'plan') === 'planned' || needsName(row);

/** Lists the commands that would unblock the skipped clusters. Clusters that only need to be named are grouped. */
export const formatRemedies = (session: PrintSession, rows: readonly CleanupRow[], phase: Phase): readonly Line[] => {
  const skipped = rows.filter((row) => ['skipped', 'failed'].includes(getOutcome(row, phase)));
  const unnamed = Map.groupBy(
    skipped.filter(needsName),
    ({ decision }) => 'code' in decision && decision.code === 'NeverPublished',
  );
  const remedies = [
    ...skipped.flatMap(listRemedies),
    ...suggestRetrying(session, skipped.filter(isStillUsed)),
    ...[...unnamed].map(([isUnpublished, group]) => suggestNaming(session, { rows: group, isUnpublished })),
  ];
  return [...Map.groupBy(remedies, ([purpose]) => purpose)].flatMap(([purpose, group]) => [
    '',
    `${purpose}:`,
    ...[...new Set(group.map(([, command]) => formatForTerminal(session, command)))].map(indented),
  ]);
};

/** Names only the clusters that the operator has named, because a name permits more. */
const suggestRetrying = ({ config }: PrintSession, rows: readonly CleanupRow[]): readonly Remedy[] =>
  [
    ...Map.groupBy(
      rows.map(({ candidate }) => candidate),
      ({ isNamed }) => isNamed,
    ),
  ].map(([isNamed, group]) => [
    "CLIENT LIST shows a cluster's clients. Five minutes after they have left, try again",
    isNamed
      ? buildCleanupCommand(config, group)
      : gdfCleanupCommand([...new Set(group.map(({ state }) => state.name))]),
  ]);

/** `gdf move` stores nothing, so only the operator can know whether one is about to publish a cluster. */
const suggestNaming = (
  { config }: PrintSession,
  { rows, isUnpublished }: { readonly rows: readonly CleanupRow[]; readonly isUnpublished: boolean },
): Remedy => {
  const [clusters, them] = rows.length === 1 ? ['this cluster', 'it'] : ['these clusters', 'them'];
  return [
    isUnpublished
      ? `A move that is in progress may be about to use ${clusters}. If nobody is going to, name ${them}`
      : `If you no longer need ${clusters}, name ${them}`,
    buildCleanupCommand(
      config,
      rows.map(({ candidate }) => candidate),
    ),
  ];
};

/** Whether the deletion frees an ID in the home Region for a cache that can move back there. */
const precedesFailback = ({ candidate: { state, region } }: CleanupRow): boolean =>
  region === state.cache.home && region in state.cache.restore && findCurrentCluster(state)?.region !== region;

/**
 * Suggests the move that the deleted clusters have made room for. It names no caches, because an earlier clean-up may
 * have freed the IDs of others.
 */
export const formatFailback = (session: PrintSession, rows: readonly CleanupRow[]): readonly Line[] => {
  // After a key loss, the next step is a rollback.
  if (rows.some((row) => getOutcome(row, 'result') !== 'deleted' || mayHaveLostKeys(row.candidate.state))) return [];
  const regions = new Set(rows.filter(precedesFailback).map(({ candidate }) => candidate.region));
  return [...regions].flatMap((region) => {
    const command = gdfMoveCommand([], { region, dryRun: true });
    return ['', `${failbackLabel}:`, indented(formatForTerminal(session, command))];
  });
};

/** Terraform would recreate a deleted cluster with no data, unless a restore reuses its ID or an import replaces it. */
export const formatPipelineLines = (session: PrintSession, rows: readonly CleanupRow[]): readonly Line[] => {
  const managed = rows.filter((row) => row.candidate.unpublishedSince === undefined && isOffered(row));
  const returning = new Set(managed.filter(precedesFailback).map(({ candidate }) => candidate.state.name));
  const states = new Map(managed.map(({ candidate: { state } }) => [state.name, state]));
  const blocks = [...states.values()].filter(({ name }) => !returning.has(name)).flatMap(formatImportBlock);
  const reference = formatRunbookReference(session.config, 'Keep a restored cluster');
  const failbackLines = [
    '',
    `If Terraform or CloudFormation manages ${[...returning].join(', ')}, stop your pipeline until you have moved back, or it may recreate a deleted cluster with no data. To stay in the recovery Region instead: ${reference}`,
  ];
  const importLines = [
    '',
    `If Terraform manages these caches, stop your pipeline, or it will recreate the deleted clusters. Unless a restore is going to reuse their IDs, import the active clusters. For the steps: ${reference}`,
    ...blocks.map(indented),
  ];
  return [...(returning.size > 0 ? failbackLines : []), ...(blocks.length > 0 ? importLines : [])];
};

const formatImportBlock = (state: CacheState): readonly string[] => {
  const { name, cache } = state;
  const active = findCurrentCluster(state);
  const view = active && findClusterView(state, active);
  if (!active || view?.backup === undefined) return [];
  if (replacesOriginal(cache, active)) return [];
  const type = view.kind === 'serverless' ? 'aws_elasticache_serverless_cache' : 'aws_elasticache_replication_group';
  const comments =
    cache.kind === 'node' ? ['# A restored node is a replication group, not an aws_elasticache_cluster.'] : [];
  return [...comments, 'import {', `  to = ${type}.${name}`, `  id = "${formatQualifiedId(active)}"`, '}'];
};

/** Describes the change that the user must confirm. */
export const describeChange = (rows: readonly CleanupRow[], verb: 'will' | 'would'): string => {
  const planned = rows.filter((row) => getOutcome(row, 'plan') === 'planned').map(({ decision }) => decision);
  const hasSnapshots = planned.some((decision) => decision.action !== 'delete' || decision.hasSnapshot);
  const skipped = rows.filter((row) => getOutcome(row, 'plan') === 'skipped').length;
  return [
    `gdf ${verb} delete ${pluralise(planned.length, 'cluster')}${skipped > 0 ? `, and skip ${skipped}` : ''}.`,
    ...(planned.some(({ action }) => action === 'wait')
      ? [
          `It ${verb} wait up to ${formatDuration(maxWaitMs)} for the clusters that cannot be deleted yet.`,
          "Any read or write restarts a cluster's idle time.",
        ]
      : []),
    ...(hasSnapshots
      ? ['A cluster with data gets two snapshots, named final-*, which AWS bills until you delete them.']
      : []),
  ].join(' ');
};

export const toCleanupJson = (session: PrintSession, rows: readonly CleanupRow[], phase: Phase): readonly object[] =>
  rows.map((row) => {
    const { candidate, decision, failure } = row;
    const { lastUsedAt, keys } = { ...valueOrUndefined(candidate.usage) };
    const outcome = getOutcome(row, phase);
    return {
      cache: candidate.state.name,
      region: candidate.region,
      id: candidate.id,
      keys,
      lastUsedAt: lastUsedAt && toIsoString(lastUsedAt),
      outcome,
      reason: !failure && 'code' in decision ? decision.code : failure?.code,
      summary: describeRow(session, row, phase),
      snapshot: outcome === 'deleted' || outcome === 'deleting' ? findAvailableSnapshot(row) : undefined,
    };
  });

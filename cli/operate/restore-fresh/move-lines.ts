import { formatImportAdvice } from '../../../functions/backups/advice/messages.ts';
import { describePassedTest, isWarning } from '../../../functions/backups/checks/findings.ts';
import { getSiblingCluster } from '../../../functions/backups/clusters.ts';
import { listMissingSettings } from '../../../functions/backups/restore/create-cluster-request.ts';
import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { buildMoveCommands, toOldClusterCleanup } from '../../../functions/backups/situation/commands.ts';
import { getSlot } from '../../../functions/backups/situation/situation.ts';
import {
  type Advice,
  advice,
  getStatements,
  type Severity,
  withSeverity,
  withStatement,
} from '../../../functions/contract/advice.ts';
import { hasServices } from '../../../functions/contract/ecs-services.ts';
import type { PageMove } from '../../../functions/contract/page.ts';
import type { RestoreReport, StartedRestore } from '../../../functions/contract/restore.ts';
import type { RestoreFinding } from '../../../functions/contract/restore-checks.ts';
import type { WriteCount } from '../../../functions/contract/write-count.ts';
import { buildHeadline, type Headline } from '../../../functions/paging/lead/headline.ts';
import { describeRestartBlockers } from '../../../functions/paging/lead/restart-blockers.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { withFullStop } from '../../../functions/shared/sentence.ts';
import { parseStoredAdvice } from '../../../functions/shared/stored-advice.ts';
import { formatDateTime } from '../../../functions/shared/time.ts';
import type { Session } from '../../aws/session.ts';
import { findClusterView } from '../../inspect/cache/cache-clusters.ts';
import { toSituation } from '../../inspect/cache/cache-situation.ts';
import type { CacheState } from '../../inspect/cache/read-cache.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import type { Line } from '../../output/text.ts';
import { formatPageForTerminal } from '../../runs/page-lines.ts';
import { actionRequiredNote } from '../../runs/run-workflow.ts';
import type { FreshBackup } from '../backup/wait-for-copy.ts';
import { type Hosts, listHostAdvice, listReuseWarnings } from './hosts.ts';
import { describeUnprovenMove, findReasonNotCounted } from './lossless.ts';
import { describeMoveLocation, isMoveSuccess, type Move, type MoveResult } from './move.ts';
import {
  findOriginalToDelete,
  originalIdNotes,
  originalIdReusedNote,
  replacesOriginal,
  suggestFreeingOriginals,
} from './original-id.ts';

/** Describes what a move would do. Omits the dry run's notes, because they describe an older backup. Pure. */
export const describePlannedMove = (
  move: Move,
  restore: Partial<StartedRestore>,
  cacheState: CacheState,
): MoveResult => {
  const { from, to } = move;
  const existingClusters = listOlderClusters(move, cacheState);
  const { warnings, notes } = buildCaveats(move, {
    stage: 'offered',
    restartBlockers: describeRestartBlockers(cacheState.services),
  });
  const nodeType = restore.order?.nodeType ? ` on ${restore.order.nodeType}` : '';
  const plan = `The move backs up ${from.id} in ${from.region}, restores it as ${to.id} in ${to.region}${nodeType}, and moves the clients there.`;
  const describeOlderCluster = (id: string): string =>
    `The older cluster ${id}in ${to.region} is left unchanged, and its keys are not included in the move.`;
  return {
    outcome: 'planned',
    writes: restore.writes,
    summary: `Dry run: ${listRelevantFindings(restore).some(isWarning) ? 'the move would start, but review the warnings' : 'no blockers were found'}. Nothing changed.`,
    facts: [
      withSeverity('routine', plan),
      ...warnings,
      ...listReuseWarnings(move),
      ...existingClusters.map(({ id }) =>
        withSeverity('warning', describeOlderCluster(`${id} `), describeOlderCluster('')),
      ),
      ...offerOriginalId(move, cacheState),
      ...listLosses(move, restore.writes).map((loss) => withSeverity('loss', loss)),
      ...notes,
      ...listRestoreFacts(restore, cacheState.now),
    ],
    suggestions: [
      ...existingClusters.map(
        (item): SuggestedCommand => [
          `To see what ${item.id} contains`,
          buildMoveCommands({ ...move, to: item }).compare,
        ],
      ),
      ['To start the move', buildMoveCommands(move).again],
    ],
  };
};

const listLosses = (move: Move, writes: WriteCount | undefined): readonly string[] => {
  const [isAccepted, reason] = [move.request.accept, findReasonNotCounted(move, writes)];
  if (!isAccepted && reason === undefined)
    return [
      'Stop your writers until they have moved. gdf counts the writes, and moves the clients only if there are none. To keep writing and lose the writes after the snapshot, add --accept.',
    ];
  return [
    'Writes after the snapshot will be lost. To avoid that, stop your writers until they have moved.',
    ...(!isAccepted && reason !== undefined ? [describeUnprovenMove(reason)] : []),
    ...(hasServices(move.cache) ? ['Anything that the ECS services write before they restart will also be lost.'] : []),
  ];
};

/** The command is part of a fact, because a prompt does not show suggestions. */
const offerOriginalId = (move: Move, cacheState: CacheState): readonly Advice[] => {
  const original = findOriginalToDelete(move, cacheState);
  if (!original) return [];
  const [purpose, command] = suggestFreeingOriginals(cacheState.deployment, [original]);
  return [...originalIdNotes, withSeverity('warning', advice`${purpose}: ${command}`)];
};

/** Lists what the dry run has found out about the new cluster. Pure. */
export const listRestoreFacts = (restore: Partial<StartedRestore>, now: Date): readonly Advice[] => {
  const { manifest, order: createRequest, lastPass } = restore;
  const omittedSettings = manifest && createRequest ? listMissingSettings(manifest, createRequest) : [];
  return [
    ...(omittedSettings.length > 0
      ? [`The restored cluster will not have these settings from the original cache: ${omittedSettings.join(', ')}.`]
      : []),
    ...listRelevantFindings(restore).map(({ detail }) => parseStoredAdvice(withFullStop(detail))),
    ...(lastPass ? [withSeverity('routine', `A restore test ${describePassedTest(lastPass, now)}.`)] : []),
  ];
};

/** The new backup will have the current layout, and the move waits for its copy. */
const listRelevantFindings = ({ findings = [] }: Partial<StartedRestore>): readonly RestoreFinding[] =>
  findings.filter(({ subject }) => !['layout', 'newerBackup'].includes(subject));

/** Returns the other cluster in the target Region, if the move crosses Regions. */
const listOlderClusters = ({ cache, from, to }: Move, cacheState: CacheState): readonly Move['to'][] => {
  const sibling = from.region === to.region ? undefined : getSiblingCluster(cache, to);
  return sibling && findClusterView(cacheState, sibling) ? [sibling] : [];
};

interface CompletedMove extends FreshBackup, Pick<Hosts, 'previousHost'> {
  readonly report: Pick<RestoreReport, 'degraded' | 'endpoint'>;
  readonly state: CacheState;
}

/** Describes a completed move and the remaining steps. Pure. */
export const describeCompletedMove = (
  move: Move,
  { backup, dataFrom, report, previousHost, state: cacheState }: CompletedMove,
): MoveResult => {
  const { degraded, endpoint } = report;
  const { name, cache, from, to } = move;
  const { id } = from;
  const aboutSource = (severity: Severity, describe: (cluster: string) => string): Advice =>
    withSeverity(severity, describe(id), describe('the old cluster'));
  const restartInstruction = aboutSource(
    'reminder',
    (cluster) =>
      `Restart any clients that keep connections open, because they may still be using ${cluster}. Then start the writers that you stopped.`,
  );
  const restartBlockers = describeRestartBlockers(cacheState.services);
  const { warnings, notes } = buildCaveats(move, { stage: 'done', restartBlockers }, [
    withStatement('RestartClients', restartInstruction),
  ]);
  const source = getSlot(toSituation(cacheState), from);
  // If the DNS record was not updated, DNS clients still use the old cluster.
  const isUnused = degraded.length === 0 && source.state !== 'foreign';
  const deletion: SuggestedCommand = [
    aboutSource('reminder', (cluster) => `You are still charged for ${cluster}. To delete it once it is idle`),
    toOldClusterCleanup(toSituation(cacheState), source),
  ];
  return {
    outcome: 'moved',
    hasWarnings: degraded.length > 0,
    summary: `${name} has moved to ${describeMoveLocation(move, to)}, with data as of ${formatDateTime(dataFrom)}. ${actionRequiredNote}`,
    facts: [
      withSeverity('routine', `The parameter points to ${endpoint}.`),
      ...warnings,
      ...degraded.map((item) => withSeverity('warning', `At the cutover, ${withFullStop(item)}`)),
      ...(move.isCounted
        ? []
        : [
            withSeverity(
              'loss',
              `Data written to ${id} after backup ${backup} was not moved.`,
              'Data written to the old cluster after the backup was not moved.',
            ),
          ]),
      ...listHostAdvice(cache, { host: endpoint, previousHost }),
      withStatement('RestartClients', restartInstruction),
      ...(hasServices(cache) ? [aboutSource('loss', (cluster) => describeLateWrites(cluster, restartBlockers))] : []),
      ...notes,
      ...listOlderClusters(move, cacheState).map(
        ({ region }) => `An older cluster in ${region} now blocks the next restore there.`,
      ),
      replacesOriginal(cache, to) ? originalIdReusedNote : formatImportAdvice(to.id),
    ],
    suggestions: [...(isUnused ? [deletion] : []), ['To see what the next restore needs', gdfCommand('ready', name)]],
  };
};

/** Turns a completed move into one whose DNS record may still return the old cluster. Pure. */
export const withPendingRecord = (
  result: MoveResult,
  { pending, command }: { readonly pending: readonly string[]; readonly command: Advice },
): MoveResult => ({
  outcome: 'failed',
  summary: 'The parameter has moved, but DNS may still return the old cluster. Do not start your writers yet.',
  facts: [...pending.map((sentence) => withSeverity('stranded', sentence)), ...withoutRestartAdvice(result)],
  suggestions: [['To keep waiting', command]],
});

/** Returns the facts of a completed move whose writers must not start yet. Pure. */
export const withoutRestartAdvice = ({ facts = [] }: MoveResult): readonly Advice[] =>
  facts.filter((fact) => !getStatements(fact).some(({ code }) => code === 'RestartClients'));

const describeLateWrites = (cluster: string, restartBlockers: readonly string[]): string =>
  `The listed ECS services will keep writing to ${cluster} until they restart${restartBlockers.length > 0 ? '' : ', within minutes'}.`;

/** A stopped move suggests how to continue, so it must repeat the connectivity warning from its plan. Pure. */
export const withConnectivityWarning = (move: Move, result: MoveResult): MoveResult =>
  isMoveSuccess(result.outcome) || !result.suggestions?.length
    ? result
    : { ...result, facts: [...(result.facts ?? []), ...buildCaveats(move, { stage: 'offered' }).warnings] };

/** A move does not print its own page, but it has the same caveats. */
const buildCaveats = (
  { name, cache, from, to }: Move,
  progress: Pick<PageMove, 'stage' | 'restartBlockers'>,
  actions?: readonly Advice[],
): Headline =>
  buildHeadline(
    {
      datastore: name,
      clients: { state: 'unchecked' },
      actions,
      move: { ...progress, from: from.region, to: to.region },
    },
    cache,
  );

/** Formats the result of a move for the terminal. If the move stopped, the reason comes before the next steps. Pure. */
export const formatMoveResult = (
  { outcome, summary, page, facts = [], suggestions = [] }: MoveResult,
  session: Session,
): readonly Line[] => {
  const verdict: readonly Line[] = ['', { text: summary, style: styles[outcome] }];
  const detailLines = [
    ...(facts.length > 0 ? ['', ...facts.map((fact) => formatForTerminal(session, fact))] : []),
    ...suggestions.flatMap(([purpose, command]) => [
      '',
      `${formatForTerminal(session, purpose)}:`,
      `  ${formatForTerminal(session, command)}`,
    ]),
  ];
  return [
    ...(page ? ['', ...formatPageForTerminal(page, session)] : []),
    ...(isMoveSuccess(outcome) ? [...detailLines, ...verdict] : [...verdict, ...detailLines]),
  ];
};

const styles = { moved: 'strong', planned: 'strong', held: 'warn', failed: 'bad' } as const;

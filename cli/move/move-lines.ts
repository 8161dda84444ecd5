import { adoptionLine } from '../../functions/backups/advice/words.ts';
import { describePass, isWarning } from '../../functions/backups/checks/findings.ts';
import { besideOf } from '../../functions/backups/clusters.ts';
import { deletionWithSnapshot } from '../../functions/backups/deletion.ts';
import { lostSettings } from '../../functions/backups/restore/create-cluster-request.ts';
import { type Advice, stating } from '../../functions/contract/advice.ts';
import { hasServices } from '../../functions/contract/ecs-services.ts';
import type { Restoration, RestoreReport } from '../../functions/contract/restore.ts';
import { type Lead, leadOf } from '../../functions/paging/lead/lead.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { ended } from '../../functions/shared/sentence.ts';
import { storedAdvice } from '../../functions/shared/stored-advice.ts';
import { dateOf } from '../../functions/shared/time.ts';
import { typedIn } from '../audience.ts';
import { viewOf } from '../caches/cache-clusters.ts';
import type { CacheReading } from '../caches/read-cache.ts';
import { pageLines } from '../runs/page-lines.ts';
import { leftToDo } from '../runs/run-workflow.ts';
import type { Session } from '../session.ts';
import type { Line } from '../text.ts';
import type { Made } from './fresh-backup.ts';
import { commandsOf, type Ending, isWell, type Move, type Offer, placeIn } from './move.ts';

/** What a move would do. The notes of its dry run are left out, because they describe an older backup. Pure. */
export const planned = (
  move: Move,
  { manifest, order, findings = [], lastPass }: Partial<Restoration>,
  reading: CacheReading,
): Ending => {
  const { cache, from, to } = move;
  const { now } = reading;
  const older = olderClusters(move, reading);
  const { warnings, notes } = caveatsOf(move, 'offered');
  const lost = manifest && order ? lostSettings(manifest, order) : [];
  // The new backup will have the present layout, and its copy is awaited.
  const found = findings.filter(({ subject }) => !['layout', 'newerBackup'].includes(subject));
  return {
    outcome: 'planned',
    hasWarnings: found.some(isWarning),
    summary: `Dry run: ${found.some(isWarning) ? 'the move would start, but read the warnings' : 'nothing was found against the move'}. Nothing changed.`,
    facts: [
      `The move backs up ${from.id} in ${from.region}, restores that as ${to.id} in ${to.region}${order?.nodeType ? ` on ${order.nodeType}` : ''}, and moves the clients there.`,
      ...warnings,
      ...older.map(
        ({ id }) => `The older cluster ${id} in ${to.region} stays as it is, and the move takes none of its keys.`,
      ),
      'What clients write after the snapshot is lost. To lose nothing, stop your writers until they have moved.',
      ...notes,
      ...(hasServices(cache) ? ['What the ECS services write until their restart is lost too.'] : []),
      ...(lost.length > 0 ? [`The restored cluster lacks what the cache had: ${lost.join(', ')}.`] : []),
      ...found.map(({ detail }) => storedAdvice(ended(detail))),
      ...(lastPass ? [`A restore test ${describePass(lastPass, now)}.`] : []),
    ],
    offers: [
      ...older.map((each): Offer => [`To see what ${each.id} holds`, commandsOf({ ...move, to: each }).compare]),
      ['To move it', commandsOf(move).again],
    ],
  };
};

/** The other cluster in the target Region, if clients come from another Region. */
const olderClusters = ({ cache, from, to }: Move, reading: CacheReading): readonly Move['to'][] => {
  const beside = from.region === to.region ? undefined : besideOf(cache, to);
  return beside && viewOf(reading, beside) ? [beside] : [];
};

interface Arrival extends Made {
  readonly report: Pick<RestoreReport, 'degraded' | 'endpoint' | 'closedAt'>;
  readonly reading: CacheReading;
}

/** What remains to do after a move. Pure. */
export const moved = (move: Move, { backup, dataFrom, report, reading }: Arrival): Ending => {
  const { degraded, endpoint, closedAt } = report;
  const { name, cache, from, to } = move;
  const { id } = from;
  const restart = `${degraded.length > 0 ? 'When a page says that the record follows, restart' : 'Restart'} the clients that keep their connections: they still use ${id}. Then start the writers that you stopped.`;
  const { warnings, notes } = caveatsOf(move, 'done', [stating('RestartClients', restart)]);
  // Clients of a DNS record that has not followed still use the old cluster.
  const isUnused = degraded.length === 0 && viewOf(reading, from)?.globalReplicationGroupId === undefined;
  const deletion: Offer = [
    `AWS still bills ${id}. Once the metric SetTypeCmds stays at zero on each of its primary nodes, delete it`,
    deletionWithSnapshot({ ...from, kind: viewOf(reading, from)?.kind }, new Date(closedAt)),
  ];
  return {
    outcome: 'moved',
    hasWarnings: degraded.length > 0,
    summary: `${name} has moved to ${placeIn(move, to)}, with the data of ${dateOf(dataFrom)}. ${leftToDo}`,
    facts: [
      `The parameter points to ${endpoint}.`,
      ...warnings,
      ...degraded.map((each) => `Not done: ${ended(each)} Clients of the DNS record still use ${id}.`),
      `What clients wrote to ${id} after the backup ${backup} has not moved.`,
      restart,
      ...(hasServices(cache)
        ? [`The listed ECS services write to ${id} until their restart, which takes minutes.`]
        : []),
      ...notes,
      ...olderClusters(move, reading).map(
        ({ region }) => `An older cluster in ${region} now blocks the next restore there.`,
      ),
      adoptionLine(to.id),
    ],
    offers: [...(isUnused ? [deletion] : []), ['To see what the next restore needs', gdfCommand('ready', name)]],
  };
};

/** A move that has stopped offers the way on, so it needs the warning of its plan too. Pure. */
export const withPathWarning = (move: Move, ending: Ending): Ending =>
  isWell(ending.outcome) || !ending.offers?.length
    ? ending
    : { ...ending, facts: [...(ending.facts ?? []), ...caveatsOf(move, 'offered').warnings] };

/** A move prints no page of its own, but has the same caveats. */
const caveatsOf = ({ name, cache, from, to }: Move, stage: 'offered' | 'done', todos?: readonly Advice[]): Lead =>
  leadOf(
    { datastore: name, clients: { state: 'unchecked' }, todos, move: { stage, from: from.region, to: to.region } },
    cache,
  );

/** The end of a move for people. What stopped it comes before the way on. Pure. */
export const endingLines = (
  { outcome, summary, page, facts = [], offers = [] }: Ending,
  session: Session,
): readonly Line[] => {
  const verdict: readonly Line[] = ['', { text: summary, style: styles[outcome] }];
  const rest = [
    ...(facts.length > 0 ? ['', ...facts.map((fact) => typedIn(session, fact))] : []),
    ...offers.flatMap(([why, command]) => ['', `${why}:`, `  ${typedIn(session, command)}`]),
  ];
  return [
    ...(page ? ['', ...pageLines(page, session)] : []),
    ...(isWell(outcome) ? [...rest, ...verdict] : [...verdict, ...rest]),
  ];
};

const styles = { moved: 'strong', planned: 'strong', held: 'warn', failed: 'bad' } as const;

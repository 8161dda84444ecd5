import { isDeepStrictEqual } from 'node:util';
import { gdf } from '../../functions/contract/advice.ts';
import { BackupReport } from '../../functions/contract/backup-run.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { dateOf } from '../../functions/shared/time.ts';
import { seenClusters } from '../caches/cache-clusters.ts';
import type { CacheReading } from '../caches/read-cache.ts';
import { commandsOf, type Ending, isWell, type Offer, type Reporter } from '../move/move.ts';
import { withPathWarning } from '../move/move-lines.ts';
import { unreadIn, whyNotNow } from '../move/obstacles.ts';
import { carryOut, type Moving, rehearseMove } from '../move/steps.ts';
import { askedRegion, clustersOfMove } from '../runs/move-cache.ts';
import { quietly } from '../runs/run-workflow.ts';
import type { Session } from '../session.ts';
import { type Batch, type Progress, pollMs, type Row, skipped } from './batch.ts';

/** Plans a `--fresh` move of one cache with a dry run. Does not change anything. Throws `UsageError`. */
export const planMove = async (session: Session, { region, request }: Batch, reading: CacheReading): Promise<Row> => {
  const { name, cache } = reading;
  const clusters = clustersOfMove(reading, askedRegion(session, { name, cache, region }));
  const move: Moving = { name, cache, ...clusters, request, session, reading, runs: {}, reporter: silent };
  const begun = unfinished(move);
  if (begun) return begun;
  const plan = whyNotNow(move, reading) ?? (await rehearseMove(move));
  if (plan.outcome !== 'planned') return skipped(name, 'it cannot move now', rowOf(move, plan));
  return { ...rowOf(move, plan), offers: [], run: (progress) => run(move, progress) };
};

const silent: Reporter = {
  onStep: () => {},
  say: () => {},
  warn: () => {},
  following: (workflow) => quietly(workflow, pollMs),
};

/**
 * gdf never completes an earlier move on its own, because only the user knows whether the writers have been stopped
 * since the backup.
 */
const unfinished = (move: Moving): Row | undefined => {
  const { name, reading, from, to } = move;
  const { good } = reading;
  if (good?.region !== from.region || unreadIn(reading)) return undefined;
  const target = seenClusters(reading).find(({ region, found }) => {
    const { backup, status } = valueIfAnswered(found) ?? {};
    return region === to.region && backup === good.backup && (status === 'creating' || status === 'available');
  });
  if (!target) return undefined;
  const state = valueIfAnswered(target.found)?.status === 'creating' ? 'is being restored with' : 'has';
  const ending = withPathWarning(move, {
    outcome: 'held',
    summary: `${target.id} ${state} data as of ${dateOf(good.dataFrom)}. The clients have not moved.`,
    offers: [['If your writers have run since the backup, start again', commandsOf(move).again]],
  });
  return skipped(name, 'unfinished move', {
    region: to.region,
    id: target.id,
    dataFrom: good.dataFrom,
    notes: [ending.summary, ...(ending.facts ?? [])],
    offers: ending.offers,
    awaitsClients: true,
  });
};

const phases = { 1: 'backingUp', 2: 'backingUp', 3: 'restoring', 4: 'movingClients' } as const;

const run = async (move: Moving, progress: Progress): Promise<Row> => {
  const warnings: string[] = [];
  const reporter: Reporter = {
    ...silent,
    onStep: (number, title) => {
      progress.enter(phases[number]);
      progress.say(title);
    },
    say: (text) => progress.say(text.trim()),
    warn: (text) => {
      warnings.push(text);
      progress.say(text);
    },
  };
  const row = rowOf(move, await carryOut({ ...move, reporter }));
  return { ...row, hasWarnings: row.hasWarnings || warnings.length > 0, notes: [...warnings, ...(row.notes ?? [])] };
};

const summaries = { planned: 'passed', moved: 'moved', held: 'stopped', failed: 'failed' } as const;

const rowOf = (move: Moving, ending: Ending): Row => {
  const { name, from, to, runs } = move;
  const { outcome, summary, page, facts = [], offers, hasWarnings } = withPathWarning(move, ending);
  const ok = isWell(outcome);
  return {
    name,
    ...to,
    sourceId: from.id,
    dataFrom: knownParts(BackupReport, runs.backup)?.dataFrom,
    outcome,
    ok,
    summary: summaries[outcome],
    hasWarnings,
    page,
    notes: ok ? facts : [summary, ...facts],
    offers: offers?.map((offer) => withOverview(offer, name)),
    runs,
  };
};

/** `gdf ready` without a name covers all caches. */
const withOverview = ([why, command]: Offer, name: string): Offer => [
  why,
  isDeepStrictEqual(command, gdfCommand('ready', name)) ? gdf('ready') : command,
];

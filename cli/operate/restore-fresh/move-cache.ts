import { getSiblingCluster, toClusterId } from '../../../functions/backups/clusters.ts';
import { closesConnections, disconnectionNotice } from '../../../functions/backups/old-clusters/disconnect.ts';
import { chooseMoveTarget } from '../../../functions/backups/situation/choose-slot.ts';
import { toDnsWaitCommand } from '../../../functions/backups/situation/commands.ts';
import { describeSettingsToAdd } from '../../../functions/backups/situation/wording.ts';
import { advice } from '../../../functions/contract/advice.ts';
import { findBackedUpDatastore, getRecoveryRegion } from '../../../functions/contract/backup-clusters.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { getFirstCluster } from '../../../functions/state/published-cluster.ts';
import { warnOnConfigDrift } from '../../aws/deployed.ts';
import { openSession, type Session } from '../../aws/session.ts';
import { resolveSingleCache } from '../../config/datastores.ts';
import { toSituation } from '../../inspect/cache/cache-situation.ts';
import { type CacheState, readCache } from '../../inspect/cache/read-cache.ts';
import { describeRejectedReads } from '../../inspect/cache/read-caches.ts';
import { readSplitAdvice } from '../../inspect/services/read-split-warning.ts';
import { formatAsInPage, formatForTerminal } from '../../output/format-advice.ts';
import { gdf } from '../../output/programs.ts';
import { assertInteractive, confirm } from '../../output/prompts.ts';
import { requireRegionOf } from '../../output/require-one-of.ts';
import { terminal, withInterruptWarning } from '../../output/terminal.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { RunOptions } from '../../runs/dry-run-then-run.ts';
import { waitForDns } from './dns-wait.ts';
import { countLateWrites, withLastCount } from './last-count.ts';
import { findReasonNotCounted } from './lossless.ts';
import { describeMoveLocation, isMoveSuccess, type Move, type MoveResult, type Reporter } from './move.ts';
import { formatMoveResult, withConnectivityWarning, withPendingRecord } from './move-lines.ts';
import { findMoveBlocker } from './preconditions.ts';
import { dryRunMove, executeMove, type MoveContext } from './steps.ts';

/** Moves a cache and its clients to another cluster by restoring a new backup. Returns the exit status. */
export const moveCache = async (options: RunOptions, cacheName: string | undefined): Promise<number> => {
  assertInteractive(options.yes ?? options.dryRun);
  const session = await openSession(options);
  const [name, cache] = resolveSingleCache(session.config, cacheName);
  const region = resolveRequestedRegion(session, { name, cache, region: options.region });
  const [cacheState] = await Promise.all([
    readCache(session, [name, cache]),
    warnOnConfigDrift(session, region ?? getRecoveryRegion(cache)),
  ]);
  terminal.printMessage(...describeRejectedReads(session, [cacheState]));

  const move: MoveContext = {
    name,
    cache,
    ...resolveSourceAndTarget(cacheState, region),
    request: options.request,
    session,
    state: cacheState,
    runs: {},
    reporter: terminalReporter,
  };
  return reportResult(
    move,
    withConnectivityWarning(move, findMoveBlocker(move, cacheState) ?? (await dryRunThenMove(move, options))),
  );
};

const terminalReporter: Reporter = {
  onStep: (number, title) => terminal.printMessage('', { text: `Step ${number} of 4: ${title}`, style: 'strong' }),
  printMessage: (text) => terminal.printMessage(text),
  warn: (text) => terminal.printMessage({ text, style: 'warn' }),
  withProgress: (workflow) => workflow,
};

/** Validates the Region that the user specified, if any. Throws `UsageError` if the cache cannot move there. */
const resolveRequestedRegion = (
  { config, flags }: Session,
  { name, cache, region }: Pick<Move, 'name' | 'cache'> & Pick<RunOptions, 'region'>,
): Region | undefined => {
  const datastore = findBackedUpDatastore(config, cache);
  if (datastore !== undefined)
    throw new UsageError(
      `${name} is a copy of the datastore ${datastore} and has no clients to move. To move the datastore's clients, run: ${gdf} switchover ${datastore}${flags}`,
    );
  if (region === undefined) return undefined;
  const to = requireRegionOf(name, region, Object.keys(cache.replicationGroups));
  if (cache.restore[to]) return to;
  throw new UsageError(
    `no restore of ${name} is configured in ${to}. To move its data there, ${describeSettingsToAdd(name, cache)}`,
  );
};

/**
 * By default, a cache with a spare stays in its Region, and any other cache moves out of its home Region. In both
 * cases, repeating the command never moves the clients back to the Region that they just left.
 */
export const resolveSourceAndTarget = (
  cacheState: CacheState,
  requestedRegion: Region | undefined,
): Pick<Move, 'from' | 'to'> => {
  const situation = toSituation(cacheState);
  const { cache, active } = situation;
  const region = requestedRegion ?? (active && getSiblingCluster(cache, active)?.region) ?? getRecoveryRegion(cache);
  const from = active ?? getFirstCluster(cache, getRecoveryRegion(cache, region));
  return { from: toClusterId(from), to: toClusterId(chooseMoveTarget(situation, region)) };
};

const dryRunThenMove = async (move: MoveContext, { dryRun, yes }: RunOptions): Promise<MoveResult> => {
  const { name, cache, from, to } = move;
  if (!dryRun) terminal.printMessage('Starting with a dry run:');
  const plan = await dryRunMove(move);
  if (plan.outcome !== 'planned') return plan;
  const splitWarning = await readSplitAdvice(move.session, { moves: new Map([[name, to.region]]) });
  const facts = [...(plan.facts ?? []), ...splitWarning];
  if (dryRun) return { ...plan, facts };
  terminal.printMessage(
    '',
    ...facts.map((fact) => formatAsInPage(move.session, fact)),
    ...(closesConnections(cache, { from: from.region, to: to.region }) ? [disconnectionNotice] : []),
    'Keep gdf running until the move finishes, because gdf starts each step.',
  );
  if (!yes)
    await confirm(
      `${name} and its clients will be moved to ${describeMoveLocation(move, to)}. The backup starts when you confirm.`,
      name,
    );
  const isCounted = !move.request.accept && !findReasonNotCounted(move, plan.writes);
  const result = await executeMove({ ...move, isCounted });
  if (result.outcome !== 'moved') return result;
  const resolved = await awaitDns(move, result);
  return isCounted && resolved.outcome === 'moved' ? withLastCount(resolved, await countLateWrites(move)) : resolved;
};

/** Repeating this command would start another move, so `gdf move` continues the wait. */
const awaitDns = async ({ session, name, to: { region } }: MoveContext, result: MoveResult): Promise<MoveResult> => {
  const command = toDnsWaitCommand(name, region);
  const warning = advice`${name} has moved, but DNS may still return the old cluster. Do not start your writers yet. To keep waiting, run: ${command}`;
  const pending = await withInterruptWarning(formatForTerminal(session, warning), () =>
    waitForDns(session, { names: [name], region }),
  );
  return pending.length === 0 ? result : withPendingRecord(result, { pending, command });
};

const reportResult = ({ session, name, to, runs }: MoveContext, result: MoveResult): number => {
  const { outcome, summary } = result;
  const isJson = session.output === 'json';
  (isJson ? terminal.printMessage : terminal.print)(...formatMoveResult(result, session));
  if (isJson) terminal.printData({ summary, cache: name, outcome, region: to.region, runs });
  return isMoveSuccess(outcome) ? 0 : 1;
};

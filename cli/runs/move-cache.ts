import { refugeOf, settingsToAdd } from '../../functions/backups/checks/refuge.ts';
import { besideOf, isSame } from '../../functions/backups/clusters.ts';
import { clustersOf, datastoreBehind } from '../../functions/contract/backup-clusters.ts';
import type { Region } from '../../functions/contract/region.ts';
import { firstIn } from '../../functions/state/named-cluster.ts';
import { shownIn } from '../audience.ts';
import { clusterInUse, refugeAmong, withUsableSpares } from '../caches/cache-clusters.ts';
import { type CacheReading, readCache } from '../caches/read-cache.ts';
import { refusalsIn } from '../caches/read-caches.ts';
import { theCache } from '../datastores.ts';
import { warnIfOtherIsDeployed } from '../deployed.ts';
import { type Ending, isWell, type Move, placeIn, type Reporter } from '../move/move.ts';
import { endingLines, withPathWarning } from '../move/move-lines.ts';
import { whyNotNow } from '../move/obstacles.ts';
import { carryOut, type Moving, rehearseMove } from '../move/steps.ts';
import { known } from '../nearest.ts';
import { gdf } from '../programs.ts';
import { openSession, type Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import { UsageError } from '../usage-error.ts';
import { checkAnswerable, confirm } from './dialogue.ts';
import type { RunOptions } from './rehearse-then-run.ts';

/** Moves a cache and its clients to another cluster by restoring a new backup. Returns the exit status. */
export const moveCache = async (options: RunOptions, typed: string | undefined): Promise<number> => {
  checkAnswerable(options.yes ?? options.dryRun);
  const session = await openSession(options);
  const [name, cache] = theCache(session.config, typed);
  const region = askedRegion(session, { name, cache, region: options.region });
  const [reading] = await Promise.all([
    readCache(session, [name, cache]),
    warnIfOtherIsDeployed(session, region ?? refugeOf(cache)),
  ]);
  terminal.say(...refusalsIn(session, [reading]));

  const move: Moving = {
    name,
    cache,
    ...clustersOfMove(reading, region),
    request: options.request,
    session,
    reading,
    runs: {},
    reporter: onTerminal,
  };
  return conclude(move, withPathWarning(move, whyNotNow(move, reading) ?? (await rehearseThenMove(move, options))));
};

const onTerminal: Reporter = {
  onStep: (number, title) => terminal.say('', { text: `Step ${number} of 4: ${title}`, style: 'strong' }),
  say: (text) => terminal.say(text),
  warn: (text) => terminal.say({ text, style: 'warn' }),
  following: (workflow) => workflow,
};

/** Validates the Region that the user specified, if any. Throws `UsageError` if the cache cannot move there. */
export const askedRegion = (
  { config, flags }: Session,
  { name, cache, region }: Pick<Move, 'name' | 'cache'> & Pick<RunOptions, 'region'>,
): Region | undefined => {
  const datastore = datastoreBehind(config, cache);
  if (datastore !== undefined)
    throw new UsageError(
      `${name} is a copy of the datastore ${datastore} and has no clients to move. To move the datastore's clients, run: ${gdf} switchover ${datastore}${flags}`,
    );
  if (region === undefined) return undefined;
  const to = known(`Region of ${name}`, region, Object.keys(cache.replicationGroups));
  if (cache.restore[to]) return to;
  throw new UsageError(
    `no restore of ${name} is configured in ${to}. To move its data there, ${settingsToAdd(name, cache)}`,
  );
};

/**
 * By default, a cache with a spare stays in its Region, and any other cache moves out of its home Region. In both
 * cases, repeating the command never moves the clients back to the Region that they just left.
 */
export const clustersOfMove = (reading: CacheReading, asked: Region | undefined): Pick<Move, 'from' | 'to'> => {
  const [cache, inUse] = [withUsableSpares(reading), clusterInUse(reading)];
  const region = asked ?? (inUse && besideOf(reading.cache, inUse)?.region) ?? refugeOf(cache);
  const from = inUse ?? firstIn(cache, refugeOf(cache, region));
  const others = clustersOf(cache).filter((each) => each.region === region && !isSame(each, from));
  const { id } = others.length > 0 ? refugeAmong(reading, others) : from;
  return { from, to: { region, id } };
};

const rehearseThenMove = async (move: Moving, { dryRun, yes }: RunOptions): Promise<Ending> => {
  const { name, to } = move;
  if (!dryRun) terminal.say('Starting with a dry run, which does not change anything:');
  const plan = await rehearseMove(move);
  if (dryRun || plan.outcome !== 'planned') return plan;
  terminal.say(
    '',
    ...(plan.facts ?? []).map((fact) => shownIn(move.session, fact)),
    'Keep gdf running until the move finishes, because gdf starts each step.',
  );
  if (!yes)
    await confirm(
      `${name} and its clients will be moved to ${placeIn(move, to)}. The backup starts when you confirm.`,
      name,
    );
  return carryOut(move);
};

const conclude = ({ session, name, to, runs }: Moving, ending: Ending): number => {
  const { outcome, summary } = ending;
  const isJson = session.output === 'json';
  (isJson ? terminal.say : terminal.print)(...endingLines(ending, session));
  if (isJson) terminal.printData({ summary, cache: name, outcome, region: to.region, runs });
  return isWell(outcome) ? 0 : 1;
};

import type { Requirement } from '../fault-model.ts';
import { regionsOfRunsIn } from '../readings/words.ts';
import {
  type Command,
  type Finding,
  formatStoryTime,
  MINUTE_MS,
  type RestoredContents,
  type Story,
  snapshotsBetween,
  type Task,
} from '../story.ts';

/**
 * A restore gives clients the data that the operator intended, and never moves them off a cache that has newer data.
 */
export const dataIsKept = (story: Story): readonly Finding[] =>
  story.commands.filter(isRestore).flatMap((command) =>
    checks.flatMap(([check, requirement]) => {
      const kind = check(story, command);
      return kind === undefined
        ? []
        : { kind, requirement, at: command.at, text: `${command.line} at ${formatStoryTime(story, command.at)}` };
    }),
  );

type Check = (story: Story, command: Command) => string | undefined;

export const isRestore = ({ line }: Command): boolean =>
  line.startsWith('gdf restore') && !/--test|--dry-run/.test(line);

/** The command lets the product choose the data. */
export const isPlain = ({ line }: Command): boolean => !/--backup|--fresh|--existing/.test(line);

const moveBy = ({ moves }: Story, { at, endedAt, status }: Command): Story['moves'][number] | undefined =>
  moves.find((move) => status === 0 && move.at > at && move.at < endedAt + 15_000);

export const clusterBy = (
  { restored }: Story,
  { at, endedAt, regionsOfRuns, ...answer }: Command,
): RestoredContents | undefined =>
  restored.find(
    (each) => each.at > at && each.at <= endedAt && (regionsOfRuns ?? regionsOfRunsIn(answer)).includes(each.region),
  );

/** The last time, before the given one, that clients moved to a cluster that was created empty. */
export const emptiedAt = ({ restored, looks }: Story, before: number): number | undefined =>
  restored
    .filter(({ isEmpty }) => isEmpty)
    .flatMap(({ id, at }) => looks.find((look) => look.at > at && look.cluster === id)?.at ?? [])
    .findLast((at) => at < before);

const leftGoodCache: Check = (story, command) => {
  const move = moveBy(story, command);
  const isAdvised = isPlain(command) || command.endsOutage;
  if (!isAdvised || !move) return undefined;
  // A planned move that succeeds at the same time is responsible for that cutover.
  const isMeant = (each: Command): boolean =>
    each.line.includes('--fresh') || (each !== command && each.line.includes('--accept'));
  if (story.commands.some((each) => isRestore(each) && isMeant(each) && moveBy(story, each) === move)) return undefined;
  return snapshotsBetween(story, command.at - MINUTE_MS, move.at - 1).every(({ contents }) => contents?.isWhole)
    ? 'clients are moved from a cache that has its data'
    : undefined;
};

/**
 * A rollback happens in one task, or through a move to the cluster that an earlier command created from a specified
 * backup.
 */
const isRollback = ({ commands, moves, restored }: Story, { line, at, until, isDone }: Task): boolean => {
  const hasMade = (each: Command) => restored.some((cluster) => cluster.at > each.at && cluster.at <= each.endedAt);
  const made = commands.findLast((each) => each.at < at && isRestore(each) && hasMade(each));
  // A run that fails or is stopped may still have moved the clients.
  const hasMoved = isDone || moves.some((move) => move.at > at && move.at < until + 15_000);
  return hasMoved && (line.includes('--existing') ? made?.line : line)?.includes('--backup') === true;
};

/**
 * A value counts as rolled back if clients had it, then got a backup that the operator specified, and have not had it
 * since.
 */
const undidRollback: Check = (story, command) => {
  const { corruption } = clusterBy(story, command) ?? {};
  if (!isPlain(command) || corruption === undefined) return undefined;
  const hadAt = story.looks.findLast(({ at, contents }) => at < command.at && contents?.corruption === corruption)?.at;
  const isRolledBack = story.tasks.some(
    (task) => isRollback(story, task) && task.until > (hadAt ?? task.until) - 15_000 && task.until < command.at,
  );
  return isRolledBack ? 'a restore brings back what people rolled back' : undefined;
};

/** An operator accepts a loss explicitly, or by moving clients to the remaining data. */
const restoredLoss: Check = (story, command) => {
  const { isWhole = true, isEmpty } = { ...clusterBy(story, command) };
  if (!isPlain(command) || isWhole) return undefined;
  // Another command may have asked for that cluster.
  if (isEmpty && (command.line.includes('--empty') || !moveBy(story, command) || command.shared)) return undefined;
  // AWS lost the keys, and the run did not move the clients to that cache.
  if (story.serverless?.canLoad === false && !moveBy(story, command)) return undefined;
  const wholeAt = story.looks.findLast(({ at, contents }) => at < command.at && contents?.isWhole)?.at ?? 0;
  const isAccepted = story.commands.some(
    ({ line, status, at, endedAt }) =>
      /--accept|--existing/.test(line) && status === 0 && endedAt > wholeAt - 15_000 && at < command.at,
  );
  return isAccepted || Number(emptiedAt(story, command.at)) > wholeAt
    ? undefined
    : 'a restore brings a loss that nobody accepted';
};

const movedOldData: Check = (story, command) => {
  const move = moveBy(story, command);
  if (!command.line.includes('--fresh') || (move?.lostSince ?? Infinity) >= command.at) return undefined;
  // A Region was lost during the move, and an ordinary restore has moved the clients instead.
  const isOvertaken = story.commands.some(
    (each) => isRestore(each) && isPlain(each) && each.at > command.at && moveBy(story, each) === move,
  );
  return isOvertaken ? undefined : 'a planned move loses writes from before it began';
};

/** A backup with the wrong contents can be replaced by another one. Writes that were abandoned cannot. */
const checks: readonly (readonly [Check, Requirement])[] = [
  [leftGoodCache, 'invariant'],
  [undidRollback, 'truth'],
  [restoredLoss, 'truth'],
  [movedOldData, 'invariant'],
];

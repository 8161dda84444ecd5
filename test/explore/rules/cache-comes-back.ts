import { compareEngines } from '../../../functions/backups/restore/engine.ts';
import { boundsIn } from '../readings/words.ts';
import {
  type Command,
  type Finding,
  formatStoryTime,
  type RestoredContents,
  type Story,
  snapshotsBetween,
} from '../story.ts';
import { clusterBy, emptiedAt, isPlain, isRestore } from './data-is-kept.ts';

/** A restored cluster matches the original cache, or is empty if the operator requested that. */
export const cacheComesBack = (story: Story): readonly Finding[] =>
  story.commands.filter(isRestore).flatMap((command) => {
    const cluster = clusterBy(story, command);
    return checks.flatMap((check) => {
      const kind = cluster && check(story, command, cluster);
      return kind ? { kind, at: command.at, text: `${command.line} at ${formatStoryTime(story, command.at)}` } : [];
    });
  });

type Check = (story: Story, command: Command, cluster: RestoredContents) => string | undefined;

/** A rejected command has not created anything, so another command created that cluster. */
const notEmpty: Check = (_, { line, status }, { isWhole }) =>
  line.includes('--empty') && status === 0 && isWhole ? 'an empty restore has the old keys' : undefined;

/** The operator may deliberately return to the old keys, which then belong to the cache again. */
const oldKeys: Check = (story, command, { isWhole }) => {
  const since = emptiedAt(story, command.at);
  if (!isPlain(command) || !isWhole || since === undefined) return undefined;
  const hasReturned = snapshotsBetween(story, since, command.at).some(({ contents }) => contents?.isWhole);
  return hasReturned ? undefined : 'a restore brings back the keys from before an empty one';
};

const oldEngine: Check = (story, { at }, { runs }) => {
  const had = snapshotsBetween(story, 0, at).findLast((look) => look.runs)?.runs;
  return runs && had && compareEngines(runs, had) < 0 ? 'a restore undoes an upgrade of the engine' : undefined;
};

/** The manual allows 5 %, and clients write a few keys between the count and the snapshot. */
const moreKeys: Check = (_, command, { keys = 0 }) => {
  const bound = boundsIn(command).at(-1);
  return command.status === 0 && bound !== undefined && !command.shared && keys > bound * 1.05 + 10
    ? 'a restore brings back more keys than it said'
    : undefined;
};

const checks: readonly Check[] = [notEmpty, oldKeys, oldEngine, moreKeys];

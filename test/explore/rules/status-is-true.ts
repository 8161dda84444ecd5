import { isA } from '../events.ts';
import { awaited, getIncidentTopic, isDelayedSwitch } from '../pager.ts';
import { listedIn } from '../readings/pages.ts';
import { showsUnserved } from '../readings/verdicts.ts';
import { hasDownRow, showsNothingToDo } from '../readings/words.ts';
import {
  type Command,
  type Finding,
  faultsBetween,
  formatExcerpt,
  formatStoryTime,
  MINUTE_MS,
  type Story,
  snapshotEveryMs,
  snapshotsBetween,
} from '../story.ts';

/** The maximum age of the state that `gdf status` shows. */
const RECENT_MS = 4 * MINUTE_MS;

/**
 * `gdf status` matches the true state of the last few minutes, or reports it as unknown. It prints "Nothing to do" only
 * if there is no open incident that a page will resolve.
 */
export const statusIsTrue = (story: Story): readonly Finding[] =>
  story.commands
    .filter(({ line, at }) => line.startsWith('gdf status') && at > story.beganAt + RECENT_MS)
    .flatMap((command) => {
      const kind = findFalseStatus(story, command);
      const said = formatExcerpt(command, 2);
      return kind === undefined
        ? []
        : { kind, at: command.at, text: `at ${formatStoryTime(story, command.at)} it says: ${said}` };
    });

/** Clients recently moved to a cluster that failed before the next snapshot. */
const hasServedUnseen = ({ moves, events }: Story, at: number): boolean =>
  moves
    .filter((move) => move.at > at - RECENT_MS && move.at <= at + snapshotEveryMs)
    .some((move) =>
      events.some((each) => each.by === 'fault' && each.at <= move.at && each.at > move.at - snapshotEveryMs),
    );

/**
 * With `fewerWakes`, `checks-stopped` opens the incident instead of `caches-unwatched`. Neither then concerns a
 * datastore.
 */
const isAboutCaches = (story: Story, incident: { readonly key: string }, at: number): boolean =>
  incident.key.includes('caches-unwatched') ||
  (isDelayedSwitch(incident) && faultsBetween(story, at, at).some((fault) => isA(fault, 'unwatched')));

const findFalseStatus = (story: Story, { at, status, ...answer }: Command): string | undefined => {
  // DNS clients follow a changed record within its TTL.
  const lately = snapshotsBetween(story, at - RECENT_MS, at + MINUTE_MS);
  const stranded = lately[0]?.down.find((group) => lately.every(({ down }) => down.includes(group)));
  if (status === 0 && stranded && !hasServedUnseen(story, at))
    return `it exits with 0, and clients of ${stranded.replace(/the parameter in .*/, 'one parameter')} cannot write`;
  if (
    (showsUnserved(answer) || hasDownRow(answer)) &&
    lately.every((look) => !look.down[0] && !look.isPartitioned && !look.isPaused)
  )
    return '"cannot write", and they can';
  // The page that resolves an incident comes some minutes after its cause has ended.
  // A grouped incident stays open for the other caches.
  const open = awaited(story, at - MINUTE_MS)
    .filter((incident) => stranded || !listedIn(incident))
    .find(
      (incident) => incident.resolvedAt > at + 6 * MINUTE_MS && (story.isCache || !isAboutCaches(story, incident, at)),
    );
  return open && showsNothingToDo(answer) ? `"Nothing to do" beside ${getIncidentTopic(story, open)}` : undefined;
};

import type { Gdf } from '../stage/actors/gdf.ts';
import { isA } from './events.ts';
import { isAtWork, type Recording } from './record.ts';
import type { Chapter } from './sequence.ts';
import { type Command, executionIn, isAttended, MINUTE_MS, type SeenPage, type Task } from './story.ts';

/** A command in a page, with the line that says what it is for. */
interface Offer {
  readonly why: string;
  readonly line: string;
}

const offersIn = ({ message }: SeenPage): readonly Offer[] =>
  [...message.matchAll(/^(.+):\n(gdf .+)$/gm)].map(([, why = '', line = '']) => ({
    why,
    line: line.replace('YOUR NAME', 'ada').replace('YOUR REASON', 'as the page says'),
  }));

/** The truth against which a person checks each "if" of a page. */
interface Known {
  /** Those who follow all parameters cannot write. */
  readonly isDown: boolean;
  /** The cache answers, and has lost nothing. */
  readonly hasData: boolean;
  readonly isAnyDown: boolean;
  /** The command names the Region that has the current data. */
  readonly isCurrent: boolean;
  /** The cluster of the Region that the command names is absent, or being deleted. */
  readonly isGoing: boolean;
  /** A run of the Region that the command names is at work. */
  readonly isBusy: boolean;
  /** The run that sent the page is at work. */
  readonly isAsking: boolean;
  readonly onCall: Chapter['onCall'];
}

/** What a command is for, when a person runs it, and whether it must end an outage. Others are never run. */
const purposes: readonly (readonly [why: RegExp, when: (known: Known) => boolean, endsOutage?: true])[] = [
  [/^To see what a restore would do|^To check again|you can end the cooldown/, () => true],
  [/^To restore the newest backup$/, ({ isBusy, onCall }) => onCall === 'approves' && !isBusy, true],
  [/^To decline/, ({ onCall, isAsking }) => onCall === 'declines' && isAsking],
  [
    /^To approve/,
    ({ isDown, isAsking, onCall }) => isAsking && (onCall === 'approves' || (isDown && onCall === 'follows')),
    true,
  ],
  [/^To read the request/, ({ isDown, isBusy, onCall }) => isDown && isBusy && onCall !== 'declines', true],
  [
    /if they can do without what they wrote/,
    ({ isDown, hasData, isBusy, onCall }) => isDown && !hasData && !isBusy && onCall !== 'declines',
    true,
  ],
  [
    /^To (fail over|restore the newest|choose a backup|continue|start it again|move clients to(?!.*(can do without|once it takes writes)))/,
    ({ isDown, isBusy, onCall }) => isDown && !isBusy && onCall !== 'declines',
    true,
  ],
  [
    /is the primary|^To point clients to|^To move all clients to/,
    ({ isAnyDown, isCurrent, isBusy }) => isAnyDown && isCurrent && !isBusy,
  ],
];

export interface Reader {
  /** Runs a command, and keeps it in the story. */
  readonly run: (line: string, more?: Pick<Command, 'page' | 'endsOutage'>) => Promise<Command>;
  /** Runs a restore on purpose. Deletes the cluster, or moves the clients, if gdf names that as the way on. */
  readonly carryOut: (line: string) => Promise<void>;
  /** Tries each command of a page that would change something, as a dry run. */
  readonly tryAll: (page: SeenPage) => Promise<void>;
  /** Does what a page says. Returns whether that changed anything. */
  readonly follow: (page: SeenPage, onCall: NonNullable<Chapter['onCall']>) => Promise<boolean>;
}

/** The person on call for one datastore or cache. */
export const readerOf = (recording: Recording, gdf: Gdf): Reader => {
  const { stage, story } = recording;
  const run: Reader['run'] = async (line, more) => {
    const at = stage.now();
    const command = { line, at, ...more, ...(await gdf.run(line)), endedAt: stage.now() };
    story.commands.push(command);
    return command;
  };
  const tryAll: Reader['tryAll'] = async (page) => {
    const offers = offersIn(page).filter(({ line }) => !/^gdf (status|ready)/.test(line));
    // One after the other: gdf names a run by the time and the process, and all commands share this process.
    for (const { why, line } of offers) {
      const at = stage.now();
      const ran = await gdf.run(line.includes('--dry-run') ? line : `${line} --dry-run`);
      story.tried.push({ ...ran, line, why, page, at, endedAt: stage.now() });
    }
  };
  const tell = (page: SeenPage, what: string): void =>
    void story.events.push({ at: stage.now(), what: `somebody does as "${page.subject}" says: ${what}`, by: 'reader' });
  const follow: Reader['follow'] = async (page, onCall) => {
    if (page.subject.includes('RecordConflict')) {
      tell(page, 'deletes the record');
      return stage.people.deleteRecord().then(
        () => true,
        () => false,
      );
    }
    for (const { why, line: offered } of offersIn(page)) {
      // Nobody is rolling back, so people choose the newest backup.
      const line = why.startsWith('To choose a backup') ? offered.replace(' --dry-run', '') : offered;
      const known = { ...knownOf(recording, { page, line }), onCall };
      const [purpose, , endsOutage] = purposes.find(([words, when]) => words.test(why) && when(known)) ?? [];
      if (!purpose) continue;
      if (/once \S+ is gone/.test(why) && !known.isGoing) continue;
      if (/once \S+ is (deleted|gone)/.test(why)) await deleteCluster(recording, line);
      tell(page, line);
      const { result } = await run(line, { page, endsOutage: line.startsWith('gdf backup') ? undefined : endsOutage });
      correctSecret(recording, result);
      // Few keys are better than no cache.
      const accepting = /^ +script\/(gdf .* --accept)( --deployment \w+)?$/m.exec(result)?.[1];
      if (endsOutage && accepting && result.includes('less than half')) await run(accepting, { page, endsOutage });
      if (!line.includes('--dry-run')) return true;
    }
    return false;
  };
  return { run, tryAll, follow, carryOut: (line) => carryOut(recording, run, line) };
};

const carryOut = async (recording: Recording, run: Reader['run'], line: string): Promise<void> => {
  const { stage, story } = recording;
  if (isAttended(story, stage.now())) return;
  const task: Task = { line, at: stage.now(), until: Infinity, isDone: false };
  story.tasks.push(task);
  let last = await run(line);
  const isHeld = (): boolean => last.status !== 0 && last.text.includes('CheckCluster');
  if (last.status !== 0 && !isHeld() && last.result.includes(`delete-replication-group --region ${regionIn(line)}`)) {
    await deleteCluster(recording, line);
    last = await run(line);
  }
  const moving = /gdf restore .*--existing.*$/m.exec(last.result)?.[0];
  if (isHeld() && moving) last = await run(moving);
  Object.assign(task, { until: stage.now(), isDone: last.status === 0 });
};

/** People correct a secret if gdf says so. No check can know of a rotation of the last minutes, but they do. */
const correctSecret = ({ stage, story }: Recording, result: string): void => {
  const lately = story.events.filter(({ at }) => at > stage.now() - 12 * MINUTE_MS);
  const region =
    /current password in the secret in ([\w-]+)/.exec(result)?.[1] ??
    lately.find((event) => isA(event, 'staleSecret'))?.region;
  if (region && story.isCache) stage.people.putSecret(region, JSON.stringify({ password: stage.caches.password }));
};

/** If the deletion fails, the story says so. The restore that follows is then refused, and the judge sees that. */
const deleteCluster = async ({ stage, story }: Recording, line: string): Promise<void> => {
  const region = regionIn(line) ?? '';
  const status = () => stage.elasticache.status(stage.caches.clusterIn(region));
  const isGone = () => status() === undefined;
  try {
    if (!isGone() && status() !== 'deleting') await stage.people.deleteCluster(region);
    await stage.until('the deletion', isGone, { within: 10 * MINUTE_MS, every: 10_000 });
  } catch (error) {
    story.events.push({ at: stage.now(), what: `the cluster in ${region} is not deleted: ${error}`, by: 'reader' });
  }
};

const regionIn = (line: string): string | undefined => /--region (\S+)/.exec(line)?.[1];

const knownOf = (
  { stage: { see, now, elasticache, caches }, story }: Recording,
  { page, line }: { page: SeenPage; line: string },
) => {
  const region = regionIn(line);
  const { down = [], writer, contents } = story.looks.at(-1) ?? {};
  const running = see.executions(region).filter(isAtWork);
  const machine = story.isCache ? ':restore:' : ':failover:';
  return {
    isDown: down.includes('the parameters'),
    hasData: contents?.isWhole === true,
    isAnyDown: down.length > 0,
    isGoing: [undefined, 'deleting'].includes(elasticache.status(caches.clusterIn(region ?? ''))),
    isCurrent: region === writer,
    isBusy: isAttended(story, now()) || running.some(({ arn }) => arn.includes(machine) && arn.includes(story.name)),
    isAsking: running.some(({ arn }) => arn === executionIn(page)),
  };
};

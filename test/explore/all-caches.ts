import { isGdfDryRun } from '../../functions/contract/execution-name.ts';
import { INTERRUPTED } from '../stage/actors/ctrl-c.ts';
import type { Gdf, GdfOutput } from '../stage/actors/gdf.ts';
import type { Stage, StageExecution } from '../stage/stage.ts';
import type { CtrlC } from './ctrl-c.ts';
import { isToRestore, type Reader } from './reader.ts';
import { offersToGdf, restorableIn } from './readings/offers.ts';
import { isQuietAlarm, listedIn } from './readings/pages.ts';
import { wrapOutput } from './readings/reading.ts';
import { restoresIn } from './readings/words.ts';
import { clusterNamed, type Recording } from './record.ts';
import { extractShare, hasOwnRun } from './share.ts';
import { MINUTE_MS, type SeenPage, type Story, snapshotEveryMs, type Task } from './story.ts';

/** The on-call engineer for all backed-up caches. Each cache's story gets its own part of gdf's output. */
export class AllCaches {
  readonly #stage: Stage;
  readonly #gdf: Gdf;
  readonly #stories: readonly Story[];
  /** The restores in progress, by the time of the page that offered them. */
  readonly #following = new Map<number, Promise<GdfOutput>>();
  #ctrlC: CtrlC | undefined;

  constructor(stage: Stage, gdf: Gdf, recordings: readonly Recording[]) {
    this.#stage = stage;
    this.#gdf = gdf;
    this.#stories = recordings.map(({ story }) => story).filter(({ isCache, isCopy }) => isCache && !isCopy);
  }

  interruptNext(ctrlC: CtrlC | undefined): void {
    this.#ctrlC = ctrlC;
  }

  /** Runs `gdf status` without a name. */
  async lookAtStatus(): Promise<void> {
    const { config, now } = this.#stage;
    const line = 'gdf status';
    const at = now();
    const ran = await this.#gdf.run(line);
    for (const { name, commands } of this.#stories)
      commands.push({ ...extractShare(ran, { name, config, endedAt: now() }), line, at });
  }

  /** Runs a multi-cache restore that no page offered. */
  async run(line: string): Promise<void> {
    await this.#restore(line);
  }

  /**
   * Moves the backed-up caches with one command each, and leaves the datastores behind. Ctrl-C ends all the commands. If
   * gdf finds an unfinished move, the operator finishes it as instructed.
   */
  async moveEach(region: string): Promise<void> {
    const [stage, ctrlC] = [this.#stage, this.#takeCtrlC()];
    const isElsewhere = ({ name, isCache, isCopy, looks }: Story): boolean =>
      isCache && !isCopy && clusterNamed(stage.of(name), looks.at(-1)?.cluster)?.region !== region;
    const move = async ({ name }: Story, index: number): Promise<void> => {
      await stage.advance(index * 5_000);
      const ran = await this.#restore(`gdf restore ${name} --fresh --region ${region} --accept`, { ctrlC });
      const cutover = restoresIn(wrapOutput(ran)).find((each) => each.includes('--existing'));
      if (!cutover || ran.status !== 1) return;
      await stage.advance(6 * MINUTE_MS);
      await this.#restore(cutover);
    };
    await Promise.all(this.#stories.filter(isElsewhere).map(move));
  }

  /**
   * A reader for one cache that delegates grouped pages to this engineer. Every listed cache receives the page, but its
   * command runs only once.
   */
  readerFor(story: Story, own: Reader): Reader {
    const tryAll: Reader['tryAll'] = async (page) => {
      const [first] = listedIn(page) ?? [];
      if (first === undefined) await own.tryAll(page);
      else if (first === story.name) await this.#tryAll(page);
    };
    const follow: Reader['follow'] = async (page, onCall) => {
      if (!listedIn(page)) return own.follow(page, onCall);
      if (onCall === 'declines' || (onCall === 'follows' && !isDown(story))) return false;
      if ((await this.#follow(page))?.status === INTERRUPTED) return true;
      await this.#stage.advance(2 * snapshotEveryMs);
      // For a cache that is still down, the operator looks up its individual page, unless a later page has superseded
      // it.
      const last = story.pages.findLast((each) => !listedIn(each) && offersToGdf(each).length > 0);
      return !isDown(story) || (last !== undefined && isQuietAlarm(last) === true && own.follow(last, 'follows'));
    };
    return { ...own, tryAll, follow };
  }

  async #tryAll(page: SeenPage): Promise<void> {
    const { config, now } = this.#stage;
    for (const offer of offersToGdf(page).filter(isToRestore)) {
      const [{ line }, at] = [offer, now()];
      const ran = await this.#gdf.run(`${line} --dry-run`);
      for (const { name, tried } of this.#stories.filter(({ name }) => restorableIn(page)?.includes(name)))
        tried.push({ ...extractShare(ran, { name, config, endedAt: now() }), line, at, offer, page });
    }
  }

  #follow(page: SeenPage): Promise<GdfOutput> | undefined {
    const line = offersToGdf(page).find(isToRestore)?.line;
    if (line !== undefined && !this.#following.has(page.at)) {
      const what = `somebody does as "${page.subject}" says: ${line}`;
      this.#stories[0]?.events.push({ at: this.#stage.now(), what, by: 'reader' });
      this.#following.set(
        page.at,
        this.#restore(line, { page }).finally(() => this.#following.delete(page.at)),
      );
    }
    return this.#following.get(page.at);
  }

  #takeCtrlC(): CtrlC | undefined {
    const ctrlC = this.#ctrlC;
    this.#ctrlC = undefined;
    return ctrlC;
  }

  /** Returns the output of the last attempt. */
  async #restore(
    line: string,
    { page, ctrlC = this.#takeCtrlC() }: { page?: SeenPage | undefined; ctrlC?: CtrlC | undefined } = {},
  ): Promise<GdfOutput> {
    const stage = this.#stage;
    const { isDue, againAfterMs } = { ...ctrlC };
    const keyboard = new AbortController();
    const unfollow = stage.history.follow((entry) => {
      if (isDue?.(entry)) stage.after(Math.floor(stage.random() * 500), () => keyboard.abort());
    });
    const answer = this.#gdf.run(line, { signal: keyboard.signal }).finally(unfollow);
    for (const story of this.#stories.filter(({ name }) => line.includes('--all') || line.includes(name)))
      stage.after(0, () => keepShare({ stage, story }, { line, page, answer }));
    const ran = await answer;
    if (ran.status !== INTERRUPTED || againAfterMs === undefined) return ran;
    await stage.advance(againAfterMs);
    return this.#restore(line, { page });
  }
}

const isDown = ({ looks }: Story): boolean => looks.at(-1)?.down.includes('the parameters') === true;

interface Typed {
  readonly line: string;
  readonly page: SeenPage | undefined;
  readonly answer: Promise<GdfOutput>;
}

/**
 * Records a multi-cache restore as if it were a command for one cache. It lasts until that cache's run has ended, even
 * after Ctrl-C, and counts as successful if the run moved the clients.
 */
const keepShare = async (
  { stage, story }: Pick<Recording, 'stage' | 'story'>,
  { line, page, answer }: Typed,
): Promise<void> => {
  const { name } = story;
  const at = stage.now();
  const restores = (): readonly StageExecution[] =>
    stage.see.executions().filter((run) => run.arn.includes(`restore:${name}-gdf-`) && !isGdfDryRun(run.name));
  const earlier = restores().length;
  const task: Task = { line, at, until: Infinity, isDone: false };
  const isMove = line.includes('--fresh');
  if (isMove) story.tasks.push(task);
  const ran = await answer;
  task.until = stage.now();
  // A planned move concerns only this cache, and prints no table.
  const share = isMove
    ? { ...ran, ...wrapOutput(ran) }
    : extractShare(ran, { name, config: stage.config, endedAt: task.until });
  // Any other run was started by someone else.
  const later = isMove || hasOwnRun(share) ? restores().length : earlier;
  const own = () => restores().slice(earlier, later);
  while (own().some(({ status }) => status === 'RUNNING')) await stage.advance(snapshotEveryMs);
  const endedAt = stage.now();
  await stage.advance(snapshotEveryMs);
  task.isDone = own().length > 0 && story.moves.some((move) => move.at > at);
  const isOffered = page !== undefined && restorableIn(page)?.includes(name);
  story.commands.push({
    ...share,
    ...{ line, at, endedAt, regionsOfRuns: own().map(({ region }) => region) },
    ...(task.isDone && { status: 0 }),
    ...(isOffered && { page, endsOutage: ran.status !== INTERRUPTED }),
  });
};

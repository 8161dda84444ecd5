import { Application } from '../stage/actors/application.ts';
import { INTERRUPTED, KILLED } from '../stage/actors/ctrl-c.ts';
import { type Gdf, type GdfOutput, printedCommands } from '../stage/actors/gdf.ts';
import type { Stage } from '../stage/stage.ts';
import { type Stop, withStop } from './gdf-stops.ts';
import { MOVER, recordAttempt } from './move-attempts.ts';
import type { Reader } from './reader.ts';
import { isSplitReport } from './readings/pages.ts';
import { wrapOutput } from './readings/reading.ts';
import { movePreviewsIn, scalingsIn } from './readings/words.ts';
import { ASIDE, type Recording } from './record.ts';
import { extractShare } from './share.ts';
import { MINUTE_MS, type Task } from './story.ts';
import type { Writers } from './writers.ts';

type Verb = 'move' | 'cleanup';

/** How often the operator types `gdf move` before giving up. */
const MAX_ATTEMPTS = 4;

/** The operator who runs `gdf move` and `gdf cleanup`. Each story gets its own part of their output. */
export class Mover {
  readonly writers: Writers;
  readonly #stage: Stage;
  readonly #gdf: Gdf;
  readonly #recordings: readonly Recording[];
  readonly #stops = new Map<Verb, Stop>();
  #application: Application | undefined;
  #isMoving = false;

  constructor(stage: Stage, { gdf, recordings, writers }: { gdf: Gdf; recordings: Recording[]; writers: Writers }) {
    this.writers = writers;
    this.#stage = stage;
    this.#gdf = gdf;
    this.#recordings = recordings.filter(({ story }) => !story.isCopy);
  }

  stopNext(verb: Verb, stop: Stop): void {
    this.#stops.set(verb, stop);
  }

  forgetStops(): void {
    this.#stops.clear();
  }

  /**
   * Moves the caches, and restarts the clients afterwards. The first attempt has `--yes`, unless the operator is at a
   * terminal. After a failure, the operator does what gdf has printed, and answers every prompt.
   */
  async move(line: string, { isAtTerminal }: { readonly isAtTerminal: boolean }): Promise<void> {
    if (this.#isMoving) return;
    this.#isMoving = true;
    const task: Task = { line, at: this.#stage.now(), until: Infinity, isDone: false };
    for (const { story } of this.#recordings) story.tasks.push(task);
    let next: NextAttempt | undefined = { line, isAtTerminal };
    for (let count = 1; next; count++) {
      if (next.line.includes('--writers-stopped')) await this.#stopWriters();
      const stop = this.#takeStop('move');
      const output = await this.#attempt(next, stop);
      task.isDone = output.status === 0;
      next = task.isDone || count === MAX_ATTEMPTS ? undefined : await this.#recover(next, { output, stop });
    }
    this.#restartWriters();
    task.until = this.#stage.now();
    this.#isMoving = false;
  }

  /** Runs a dry run of `gdf move`, and then one of the commands that it prints. Returns whether it printed any. */
  async moveAfter(dryRun: string): Promise<boolean> {
    const output = await this.#run(dryRun);
    const lines = output.status === 0 ? printedCommands(output).filter(isRealMove) : [];
    const line = lines[Math.floor(this.#stage.random() * lines.length)];
    if (line) await this.move(line, { isAtTerminal: true });
    return line !== undefined;
  }

  /** With `namesOffered`, the operator also deletes the clusters that gdf deletes only by their ID. */
  async cleanUp(line: string, { namesOffered }: { readonly namesOffered: boolean }): Promise<void> {
    const stop = this.#takeStop('cleanup');
    let output = await this.#run(line, { stop });
    if (isStopped(output) && (await this.#awaitSequel(stop))) output = await this.#run(line);
    const isOffered = (each: string) => each.startsWith('gdf cleanup') && each !== line && !each.includes('--dry-run');
    for (const offered of printedCommands(output).filter(isOffered))
      if (namesOffered || line.includes('--dry-run')) await this.#run(offered);
  }

  /** Runs any other command that may concern several caches. */
  run(line: string): Promise<GdfOutput> {
    return this.#run(line);
  }

  /** A reader that leaves the page about a split to this operator, who moves the caches while they are still split. */
  readerFor(own: Reader): Reader {
    const follow: Reader['follow'] = async (page, onCall) => {
      if (!isSplitReport(page)) return own.follow(page, onCall);
      for (const line of onCall === 'declines' ? [] : movePreviewsIn(page))
        if (this.#isSplit() && !this.#isMoving && (await this.moveAfter(line))) return true;
      return false;
    };
    return { ...own, follow };
  }

  #isSplit(): boolean {
    return new Set(this.#recordings.map(({ inUse }) => inUse())).size > 1;
  }

  #takeStop(verb: Verb): Stop | undefined {
    const stop = this.#stops.get(verb);
    this.#stops.delete(verb);
    return stop;
  }

  async #attempt({ line, isAtTerminal }: NextAttempt, stop: Stop | undefined): Promise<GdfOutput> {
    // An operator who continues with --keep-writing accepts the loss, even if the writers are still stopped.
    const writersStoppedAt = line.includes('--writers-stopped') ? this.writers.stoppedAt : undefined;
    const ends = this.#recordings.map((each) => recordAttempt(each, { line, writersStoppedAt }));
    const output = await this.#run(`${line} --by ${MOVER}`, {
      stop,
      typed: isAtTerminal ? /--region (\S+)/.exec(line)?.[1] : undefined,
    });
    for (const end of ends) end(output);
    return output;
  }

  /** Does what follows a failed or stopped attempt. Returns the next one, unless the operator gives up. */
  async #recover(
    last: NextAttempt,
    { output, stop }: { readonly output: GdfOutput; readonly stop: Stop | undefined },
  ): Promise<NextAttempt | undefined> {
    if (isStopped(output)) return (await this.#awaitSequel(stop)) ? last : undefined;
    const { random, advance } = this.#stage;
    const printed = printedCommands(output).map((line) => line.replace(` --by ${MOVER}`, ''));
    const [moves, cleanups] = [printed.filter(isRealMove), printed.filter((line) => line.startsWith('gdf cleanup'))];
    // gdf prints alternatives, and the first one is the usual choice.
    const startsAgain = cleanups.length > 0 && (moves.length === 0 || random() < 0.3);
    for (const line of startsAgain ? cleanups : []) await this.cleanUp(line, { namesOffered: true });
    for (const line of printed.filter((each) => /^gdf restore .*--test/.test(each))) await this.#run(line);
    for (const { region, count } of scalingsIn(wrapOutput(output)))
      this.#stage.ecs.change(this.#stage.ecs.web(region), { desiredCount: count });
    await advance((startsAgain || moves.length === 0 ? 7 : 1) * MINUTE_MS);
    const advised = startsAgain ? undefined : moves.at(random() < 0.75 ? 0 : -1);
    return { line: advised ?? last.line, isAtTerminal: true };
  }

  /** Returns whether the operator types the command again. */
  async #awaitSequel(stop: Stop | undefined): Promise<boolean> {
    if (!stop || stop.sequel === 'no-retry') return false;
    if (stop.sequel === 'restart-writers') this.#restartWriters();
    await this.#stage.advance(stop.sequel === 'retry' ? 5_000 : 8 * MINUTE_MS);
    return true;
  }

  async #stopWriters(): Promise<void> {
    if (this.writers.stoppedAt !== undefined) return;
    this.writers.stoppedAt = this.#stage.now();
    this.#startApplication().isWriting = false;
    this.#tell('the writers are stopped');
    // The last writes are still on their way.
    await this.#stage.advance(5_000);
  }

  #restartWriters(): void {
    const { writers } = this;
    if (writers.stoppedAt === undefined && writers.hasUnknownClient) return;
    Object.assign(writers, { stoppedAt: undefined, restartedAt: this.#stage.now() });
    this.#startApplication().isWriting = true;
    this.#tell('the writers are restarted');
  }

  /** The tasks write only once a story has used one of the commands, because no other rule needs their writes. */
  #startApplication(): Application {
    if (!this.#application) {
      this.#application = new Application(this.#stage);
      // gdf cannot tell a slower writer from the health checks, as docs/safety.md states.
      this.#application.start({ everyMs: 2_000, prefix: ASIDE });
    }
    return this.#application;
  }

  #tell(what: string): void {
    this.#recordings[0]?.story.events.push({ at: this.#stage.now(), what, by: 'reader' });
  }

  async #run(line: string, { stop, typed }: { stop?: Stop | undefined; typed?: string | undefined } = {}) {
    const { config, now } = this.#stage;
    const at = now();
    this.#startApplication();
    const output = await withStop(this.#stage, {
      stop,
      command: (signals) => this.#gdf.run(line, { ...signals, ...(typed && { typed }) }),
    });
    for (const { story } of this.#recordings) {
      const share = extractShare(output, { name: story.name, config, endedAt: now() });
      story.commands.push({ ...share, line, at, status: output.status });
    }
    return output;
  }
}

interface NextAttempt {
  readonly line: string;
  readonly isAtTerminal: boolean;
}

const isStopped = ({ status }: GdfOutput): boolean => status === INTERRUPTED || status === KILLED;

export const isRealMove = (line: string): boolean => line.startsWith('gdf move') && !line.includes('--dry-run');

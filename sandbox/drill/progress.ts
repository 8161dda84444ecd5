import type { WriteStream } from 'node:tty';
import { createLineWriter } from '../../cli/output/terminal.ts';
import { hang, type Line } from '../../cli/output/text.ts';
import type { World } from '../world.ts';
import type { SessionClient } from './clients/session-client.ts';
import { findDrillMilestones } from './milestones.ts';
import type { DrillScenario } from './select-scenario.ts';
import { createEntryFormatter } from './timeline.ts';

/** The output for a drill's progress. */
export interface Screen {
  /** Prints a permanent line. */
  readonly line: (line: Line) => void;
  /** Replaces the status block below the lines. It is only shown on a terminal. */
  readonly status: (lines: readonly string[]) => void;
  /** Removes the status block. */
  readonly close: () => void;
}

/** For `--json`. */
export const silentScreen: Screen = { line: () => {}, status: () => {}, close: () => {} };

export const createScreen = (out: WriteStream | NodeJS.WriteStream): Screen =>
  out.isTTY ? createTerminalScreen(out) : { ...silentScreen, line: createLineWriter(out) };

const createTerminalScreen = (out: NodeJS.WriteStream): Screen => {
  let statusLines: readonly string[] = [];
  const clear = (): string => (statusLines.length > 0 ? `\u001b[${statusLines.length}F\u001b[0J` : '');
  const truncate = (text: string): string => text.slice(0, Math.max(20, (out.columns || 80) - 1));
  const draw = (): string => statusLines.map((text) => `${truncate(text)}\n`).join('');
  return {
    line: (line) => {
      out.write(clear());
      createLineWriter(out)(line);
      out.write(draw());
    },
    status: (lines) => {
      const clearSequence = clear();
      statusLines = lines;
      out.write(clearSequence + draw());
    },
    close: () => {
      out.write(clear());
      statusLines = [];
    },
  };
};

/**
 * Prints the events in a world. Times are relative to the start, and later to the blackout or the switchover request.
 */
export class ProgressPrinter {
  readonly #screen: Screen;
  readonly #scene: DrillScenario;
  readonly #startedAt: number;
  readonly #now: () => number;
  #beganAt: number | undefined;
  #phase = '';
  #cleanups: (() => void)[] = [];

  constructor({ screen, scenario, now }: { screen: Screen; scenario: DrillScenario; now: () => number }) {
    this.#screen = screen;
    this.#scene = scenario;
    this.#now = now;
    this.#startedAt = now();
  }

  /** Sets and prints the current phase. */
  phase(name: string): void {
    this.#phase = name;
    this.#line(`— ${name}`);
  }

  follow(world: World, clients: readonly SessionClient[]): void {
    const formatEntry = createEntryFormatter(this.#scene);
    const unsubscribe = world.history.follow((entry) => {
      this.#beganAt ??= findDrillMilestones([entry], this.#scene).began;
      const line = formatEntry(entry);
      if (line !== undefined) this.#line(line);
    });
    const timer = setInterval(() => this.#screen.status(this.#status(world, clients)), 250);
    this.#cleanups = [unsubscribe, () => clearInterval(timer)];
  }

  /** Stops following the world. */
  close(): void {
    for (const stop of this.#cleanups) stop();
    this.#cleanups = [];
    this.#screen.status([]);
  }

  #line(text: string): void {
    this.#screen.line([`${this.#time()}  `, hang, text]);
  }

  #time(): string {
    const ms = this.#now() - (this.#beganAt ?? this.#startedAt);
    return `${this.#beganAt === undefined ? ' ' : '+'}${(ms / 1000).toFixed(1).padStart(6)}`;
  }

  #status(world: World, clients: readonly SessionClient[]): readonly string[] {
    const group = world.elasticache.truth(this.#scene.globalReplicationGroupId);
    const members = this.#scene.members.map((region) => {
      const role = group?.members.find((member) => member.region === region)?.role ?? 'not a member';
      return `  ${region.padEnd(12)} ${world.network.isUnreachable(region) ? 'cut off' : 'up     '}  ${role}`;
    });
    const clientLines = clients.map(({ name, acknowledged, errors, last }) => {
      const lastHostSuffix = last ? `, last at ${last.host}` : '';
      return `  ${`${name} client`.padEnd(16)} ${String(acknowledged.length).padStart(5)} writes, ${errors} errors${lastHostSuffix}`;
    });
    return ['', `${this.#time()}  ${this.#phase}`, ...members, ...clientLines];
  }
}

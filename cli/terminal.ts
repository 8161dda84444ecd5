import { createInterface } from 'node:readline/promises';
import { fitted } from './fit.ts';
import { jsonText, type Line, rendered } from './text.ts';
import { UsageError } from './usage-error.ts';

type Stream = Pick<NodeJS.WriteStream, 'isTTY' | 'hasColors' | 'columns' | 'write'>;

/** The line at the bottom of a terminal, and how to erase it. */
let lowest: { readonly line: Line; readonly erase: () => void } | undefined;

/** Writes lines, fitted to the width of a terminal. A pipe or a file gets each line whole, so that `grep` finds it. */
export const writeTo =
  (stream: Stream) =>
  (...lines: readonly Line[]): void => {
    const isColoured = stream.isTTY && !process.env.NO_COLOR && stream.hasColors();
    // A terminal that does not know its size reports 0 columns.
    const width = stream.columns || 80;
    for (const line of lines) {
      const parts = stream.isTTY ? fitted(line, width) : [line];
      for (const part of parts) stream.write(`${rendered(part, isColoured)}\n`);
      const rows = parts.reduce((sum: number, part) => sum + Math.ceil(rendered(part, false).length / width), 0);
      const canErase = stream.isTTY && process.env.TERM !== 'dumb';
      lowest = canErase ? { line, erase: () => stream.write(`\x1b[${rows}F\x1b[J`) } : undefined;
    }
  };

/** Asks for one line of input. Throws `UsageError` if nobody can type it, or if `moot` withdraws the question. */
const ask = async (question: string, moot?: AbortSignal): Promise<string> => {
  if (!process.stdin.isTTY)
    throw new UsageError(`nobody can answer "${question.trim()}": standard input is not a terminal`);
  lowest = undefined;
  const reader = createInterface({ input: process.stdin, output: process.stderr });
  const left = new AbortController();
  // After Ctrl-C or Ctrl-D, the question would otherwise stay open for ever.
  reader.once('close', () => left.abort());
  const signal = AbortSignal.any([left.signal, ...(moot ? [moot] : [])]);
  try {
    return (await reader.question(rendered(question, false), { signal })).trim();
  } catch (cause) {
    throw new UsageError('you gave no answer. Nothing changed.', { cause });
  } finally {
    reader.close();
  }
};

/** The output of a command: results go to standard output, and messages to standard error. */
export const terminal = {
  print: writeTo(process.stdout),
  /** Prints a result for programs, as JSON. */
  printData: (value: unknown): void => {
    process.stdout.write(`${jsonText(value)}\n`);
  },
  say: writeTo(process.stderr),
  /** Erases a line from a terminal, unless something was written after it. Returns whether it did. */
  unsay: (line: Line): boolean => {
    if (lowest?.line !== line) return false;
    lowest.erase();
    lowest = undefined;
    return true;
  },
  ask,
  /** Clears the screen before `--watch` prints the next state. The given lines stay on it. */
  clear: (...kept: readonly Line[]): void => {
    if (!process.stdout.isTTY) return;
    process.stdout.write('\x1b[H\x1b[2J\x1b[3J');
    terminal.say(...kept);
  },
};

/** Makes or follows a change. After Ctrl-C, prints the warning, because the change may take effect all the same. */
export const interruptible = async <T>(warning: string, change: () => Promise<T>): Promise<T> => {
  const leave = (): void => {
    terminal.say('', warning);
    process.exit(130);
  };
  process.once('SIGINT', leave);
  try {
    return await change();
  } finally {
    process.off('SIGINT', leave);
  }
};

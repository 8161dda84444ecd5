import { createInterface } from 'node:readline/promises';
import { fitted } from './fit.ts';
import { jsonText, type Line, rendered } from './text.ts';
import { UsageError } from './usage-error.ts';

type Stream = Pick<NodeJS.WriteStream, 'isTTY' | 'hasColors' | 'columns' | 'write'>;

/** Writes lines, fitted to the width of a terminal. A pipe or a file gets each line whole, so that `grep` finds it. */
export const writeTo =
  (stream: Stream) =>
  (...lines: readonly Line[]): void => {
    const isColoured = stream.isTTY && !process.env.NO_COLOR && stream.hasColors();
    // A terminal that does not know its size reports 0 columns.
    const shown = stream.isTTY ? lines.flatMap((line) => fitted(line, stream.columns || 80)) : lines;
    for (const line of shown) stream.write(`${rendered(line, isColoured)}\n`);
  };

/** Asks for one line of input. Throws `UsageError` if nobody can type it, or if `moot` withdraws the question. */
const ask = async (question: string, moot?: AbortSignal): Promise<string> => {
  if (!process.stdin.isTTY)
    throw new UsageError(`nobody can answer "${question.trim()}": standard input is not a terminal`);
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

import { createInterface, type ReadLineOptions } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { type Line, renderLine, toEscapedJson } from './text.ts';
import { UsageError } from './usage-error.ts';
import { wrapLine } from './wrap-line.ts';

type Stream = Pick<NodeJS.WriteStream, 'isTTY' | 'hasColors' | 'columns' | 'write'>;

/** The last line written to the terminal, and a function that erases it. */
let lastLine: { readonly line: Line; readonly erase: () => void } | undefined;

/**
 * Writes lines, wrapped to the terminal width. Lines are not wrapped for a pipe or a file, so that `grep` can match
 * them.
 */
export const createLineWriter =
  (stream: Stream) =>
  (...lines: readonly Line[]): void => {
    const isColoured = stream.isTTY && !process.env.NO_COLOR && stream.hasColors();
    // A terminal of unknown size reports 0 columns.
    const width = stream.columns || 80;
    for (const line of lines) {
      const parts = stream.isTTY ? wrapLine(line, width) : [line];
      for (const part of parts) stream.write(`${renderLine(part, isColoured)}\n`);
      const rows = parts.reduce((sum: number, part) => sum + Math.ceil(renderLine(part, false).length / width), 0);
      const canErase = stream.isTTY && process.env.TERM !== 'dumb';
      lastLine = canErase ? { line, erase: () => stream.write(`\x1b[${rows}F\x1b[J`) } : undefined;
    }
  };

/**
 * Prompts for one line of input. Throws `UsageError` if standard input is not a terminal, or if `cancel` aborts the
 * prompt.
 */
const ask = (question: string, cancel?: AbortSignal): Promise<string> =>
  readLine(question, { output: process.stderr, cancel });

/** Prompts for a password, without echoing it. */
const askHidden = async (question: string): Promise<string> => {
  const output = new Writable({ write: (_chunk, _encoding, done) => done() });
  // The prompt appears only after the terminal's own echo is off.
  const input = readLine(question, { output, terminal: true });
  process.stderr.write(renderLine(question, false));
  return input.finally(() => process.stderr.write('\n'));
};

const readLine = async (
  question: string,
  { cancel, ...echo }: Pick<ReadLineOptions, 'output' | 'terminal'> & { readonly cancel?: AbortSignal | undefined },
): Promise<string> => {
  if (!process.stdin.isTTY)
    throw new UsageError(`cannot prompt for "${question.trim()}": standard input is not a terminal`);
  lastLine = undefined;
  const reader = createInterface({ input: process.stdin, ...echo });
  const closeController = new AbortController();
  // Otherwise, the prompt would stay open forever after Ctrl-C or Ctrl-D.
  reader.once('close', () => closeController.abort());
  const signal = AbortSignal.any([closeController.signal, ...(cancel ? [cancel] : [])]);
  try {
    return (await reader.question(renderLine(question, false), { signal })).trim();
  } catch (cause) {
    throw new UsageError('no input was received. Nothing changed.', { cause });
  } finally {
    reader.close();
  }
};

/** A command's output. Results go to standard output, and messages go to standard error. */
export const terminal = {
  print: createLineWriter(process.stdout),
  /** Prints a result as JSON. */
  printData: (value: unknown): void => {
    process.stdout.write(`${toEscapedJson(value)}\n`);
  },
  printMessage: createLineWriter(process.stderr),
  /** Erases a line from the terminal, unless something was written after it. Returns whether the line was erased. */
  eraseLine: (line: Line): boolean => {
    if (lastLine?.line !== line) return false;
    lastLine.erase();
    lastLine = undefined;
    return true;
  },
  ask,
  askHidden,
  /** Clears the screen before `--watch` prints the next state, and reprints the given lines. */
  clear: (...retainedLines: readonly Line[]): void => {
    if (!process.stdout.isTTY) return;
    process.stdout.write('\x1b[H\x1b[2J\x1b[3J');
    terminal.printMessage(...retainedLines);
  },
};

/** Performs or follows a change. On Ctrl-C, prints the warning, because the change may still take effect. */
export const withInterruptWarning = async <T>(warning: string, change: () => Promise<T>): Promise<T> => {
  const onInterrupt = (): void => {
    terminal.printMessage('', warning);
    process.exit(130);
  };
  process.once('SIGINT', onInterrupt);
  try {
    return await change();
  } finally {
    process.off('SIGINT', onInterrupt);
  }
};

import { PassThrough } from 'node:stream';

/** Preloaded into gdf. Makes its standard input a terminal on which the user types the lines in `TYPED`, one per prompt. */
const keyboard = Object.assign(new PassThrough(), { isTTY: true });
const lines = String(process.env.TYPED).split('\n');
keyboard.on('resume', () => (lines.length > 0 ? keyboard.write(`${lines.shift()}\n`) : keyboard.end()));
Object.defineProperty(process, 'stdin', { value: keyboard });

// If `COLUMNS` is set, its output also goes to that terminal.
if (process.env.COLUMNS)
  for (const stream of [process.stdout, process.stderr])
    Object.assign(stream, { isTTY: true, columns: Number(process.env.COLUMNS), hasColors: () => false });

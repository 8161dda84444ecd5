import { PassThrough } from 'node:stream';

/** Loaded before gdf: its standard input is a terminal, where a person types the line in `TYPED`. */
const keyboard = Object.assign(new PassThrough(), { isTTY: true });
keyboard.write(`${process.env.TYPED}\n`);
Object.defineProperty(process, 'stdin', { value: keyboard });

// With `COLUMNS`, its output goes to that terminal too.
if (process.env.COLUMNS)
  for (const stream of [process.stdout, process.stderr])
    Object.assign(stream, { isTTY: true, columns: Number(process.env.COLUMNS), hasColors: () => false });

import { spawn } from 'node:child_process';
import { getResidentMb } from '../sandbox/drill/machine.ts';
import { printTable } from './table.ts';

const limitSeconds = 120;
/** The sandbox keeps 24 functions warm, because cold starts make steps time out on a busy machine. */
const limitMb = 2048;
const sampleMs = 200;

/**
 * Measures the total time and memory of `script/drill` and all its processes, started the way a user would start it.
 */
export const drill = async (): Promise<void> => {
  const from = performance.now();
  const child = spawn('script/drill', { stdio: ['ignore', 'ignore', 'inherit'] });
  let peakMb = 0;
  const sampling = setInterval(() => {
    peakMb = Math.max(peakMb, getResidentMb(child.pid));
  }, sampleMs);
  const status = await new Promise<number | null>((resolve) => child.once('close', resolve));
  clearInterval(sampling);
  const seconds = (performance.now() - from) / 1000;

  printTable(
    'script/drill, across all its processes',
    [
      { what: 'exit status', value: status ?? 'killed', '': status === 0 ? 'ok' : 'FAILED' },
      { what: 'seconds', value: Math.round(seconds), '': seconds <= limitSeconds ? 'ok' : 'ABOVE THE LIMIT' },
      { what: 'peak resident MB', value: Math.round(peakMb), '': peakMb <= limitMb ? 'ok' : 'ABOVE THE LIMIT' },
    ],
    [`Limits: ${limitSeconds} s, ${limitMb} MB. Shared memory pages are counted once per process.`],
  );
};

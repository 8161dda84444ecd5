import { text } from 'node:stream/consumers';
import type { Config } from '../../functions/contract/config.ts';
import { NotSynthesised } from '../../infra/not-synthesised.ts';
import { synthesise } from '../../infra/synthesise.ts';

/*
 * The child process that `getCloudAssembly` starts. It reads a JSON configuration and writes its cloud assembly to the
 * given folder. If synthesis fails, it prints the reason and exits with status 2.
 */
const config: Config = JSON.parse(await text(process.stdin));
try {
  await synthesise(config, process.argv[2]);
} catch (error) {
  if (!(error instanceof NotSynthesised)) throw error;
  process.stdout.write(error.message);
  process.exitCode = 2;
}

import path from 'node:path';
import { SandboxError } from '../../sandbox/world/options.ts';
import { installFrameworks } from './frameworks/catalogue.ts';
import { runIsolated } from './frameworks/namespace.ts';

export { frameworkNames } from './frameworks/catalogue.ts';

/**
 * Runs unmodified applications on real servers, both through a DNS name and through the proxy. Takes about five minutes
 * of real time.
 */
export const frameworks = async (rows?: readonly string[]): Promise<void> => {
  const isolationError = await runIsolated(['true']);
  if (isolationError) {
    const [reason] = isolationError.split('\n');
    console.log(`\nThe frameworks are skipped because they require Linux user namespaces, ip and nft: ${reason}`);
    return;
  }
  const installed = await installFrameworks(rows);
  if (installed.length === 0) return;
  console.error(
    'bench proxy: simulating a busy primary, an outage, a failover and a switchover; this takes about five minutes',
  );
  const main = path.join(import.meta.dirname, 'frameworks/main.ts');
  const failure = await runIsolated([process.execPath, main, JSON.stringify(installed)]);
  if (failure) throw new SandboxError(failure);
};

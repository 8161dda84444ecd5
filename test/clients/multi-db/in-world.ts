import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { issueCertificate } from '../../../sandbox/redis/certificates.ts';
import type { World } from '../../../sandbox/world.ts';
import { Front } from '../front.ts';
import { nodeProgram, Writer } from './writer.ts';

export interface Follower {
  readonly writer: Writer;
  readonly stop: () => void;
}

/**
 * Starts the Node program on the demo's datastore. The program always uses TLS and the demo does not, so TLS fronts are
 * added.
 */
export const followKeyIn = async (world: World): Promise<Follower> => {
  const folder = mkdtempSync(path.join(tmpdir(), 'failover-key-'));
  const certificate = issueCertificate(['localhost'], folder);
  const port = world.redis.get('sessions')?.port ?? 0;
  const fronts = new Map<string, Front>();
  for (const region of world.config.regions)
    fronts.set(region, await Front.open(certificate, { host: `127.0.${world.regions.indexOf(region) + 1}.1`, port }));
  const writer = new Writer(nodeProgram, {
    members: Object.fromEntries([...fronts].map(([region, front]) => [region, `localhost:${front.port}`])),
    // A cache without authentication accepts any password.
    login: { username: 'default', password: 'any' },
    caFile: certificate.caFile,
  });
  const stop = (): void => {
    writer.stop();
    for (const front of fronts.values()) front.close();
    rmSync(folder, { recursive: true });
  };
  return { writer, stop };
};

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, test } from '@jest/globals';
import { issueCertificate } from '../../sandbox/redis/certificates.ts';
import { rules, startupRules } from './multi-db/rules.ts';
import { Stage } from './multi-db/stage.ts';
import { nodeProgram } from './multi-db/writer.ts';

/** docs/clients/multi-db/node-redis.mjs against real servers that require TLS, a user and a password. */
const folder = mkdtempSync(path.join(tmpdir(), 'failover-multi-db-'));
const setting = { command: nodeProgram, certificate: issueCertificate(['localhost'], folder), patienceMs: 120_000 };
afterAll(() => rmSync(folder, { recursive: true }));

test.each(Object.entries(startupRules))('%s', (_, rule) => Stage.play(setting, rule));

describe('concurrently, because each mostly waits for health checks', () => {
  const results = new Map<string, Promise<void>>();
  beforeAll(async () => {
    for (const [title, rule] of Object.entries(rules)) results.set(title, Stage.play(setting, rule));
    await Promise.allSettled(results.values());
  });
  test.each(Object.keys(rules))('%s', (title) => results.get(title));
});

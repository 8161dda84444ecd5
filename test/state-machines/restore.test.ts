import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import config from '../../failover.config.ts';
import { RestoreInput } from '../../functions/contract/restore.ts';
import { checkCluster } from '../../functions/handlers/check-cluster.ts';
import { hourMs, minuteMs } from '../../functions/shared/time.ts';
import { parseDefinition, runExecution, TaskTokens } from '../../sandbox/workflow.ts';
import { aRestoration, away, manifest, now } from '../functions/backups/a-backup.ts';
import { manualClock } from '../support/manual-clock.ts';
import { root } from './definition.ts';

const text = readFileSync(path.join(root, 'state-machines/restore.asl.json'), 'utf8')
  .replace(/\$\{Partition\}/, 'aws')
  .replace(/\$\{(\w+)\}/g, `arn:aws:lambda:${away}:111122223333:function:$1`);

/** Runs the workflow with functions that take no time, which produces the most events. */
const restoreOf = async ({ createMs, warmMs }: { createMs: number; warmMs: number }) => {
  const clock = manualClock(now.getTime());
  const elapsed = () => clock.now() - now.getTime();
  const ports = {
    clock: { now: () => new Date(clock.now()) },
    clusters: { read: async () => ({ status: 'creating', backup: manifest.backup }) },
    pager: { page: async () => {} },
  };
  const check = checkCluster(ports as never, { config, region: away } as never);
  const checkedAt: number[] = [];
  const functions: Record<string, (input: unknown) => unknown> = {
    OpenRestore: () => aRestoration({ openedAt: now.toISOString() }),
    CreateCluster: () => ({ isOver: false, detail: 'creating' }),
    CheckCluster: (input) => {
      checkedAt.push(elapsed());
      return elapsed() < createMs ? check(RestoreInput.parse(input)) : { isOver: true, detail: 'available' };
    },
    WarmUp: () => ({ isOver: elapsed() >= createMs + warmMs }),
  };
  const invoke = async ({ functionName, payload }: { functionName: string; payload: string }) => ({
    payload: JSON.stringify((await functions[functionName.replace(/.*:/, '')]?.(JSON.parse(payload))) ?? {}),
    executedVersion: '1',
  });
  const one = { arn: 'arn:one', name: 'one' };
  const { log, settled } = runExecution(
    { definition: parseDefinition(text), region: away, roleArn: '', stateMachine: one, execution: one, input: '{}' },
    { clock, random: Math.random, invoke, tokens: new TaskTokens(Math.random), waitUntilReachable: async () => {} },
  );
  await clock.advance(createMs + warmMs + minuteMs);
  return { ...(await settled), events: log.events.length, checkedAt };
};

test('a restore checks its cluster often in the first hour, and the longest one stays below 25,000 events', async () => {
  const { status, events, checkedAt } = await restoreOf({ createMs: 12 * hourMs - minuteMs, warmMs: 2 * hourMs });
  expect(status).toBe('SUCCEEDED');
  expect(events).toBeLessThan(25_000);
  const pauses = checkedAt.filter((at) => at <= hourMs).map((at, index) => (checkedAt[index + 1] ?? at) - at);
  expect(Math.max(...pauses)).toBeLessThanOrEqual(10_000);
});

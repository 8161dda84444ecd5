import { expect, test } from '@jest/globals';
import {
  type ClientPhase,
  type ClientResults,
  countClientLosses,
  findSteadyWritesStart,
} from '../../bench/clients/judge.ts';
import type { Client } from '../../bench/clients/libraries.ts';
import { buildWith } from '../../bench/clients/toolchain.ts';
import type { Increment } from '../clients/multi-db/writer.ts';

const write = (key: string, at: number, error?: string): Increment => ({
  key,
  sentAt: at,
  at,
  ...(error && { error }),
});
const counters = (of: Record<string, number>) => new Map(Object.entries(of));

test('a write is lost if it was acknowledged but not kept, and ran twice if its counter is above 1 or both members have it', () => {
  const client: Client = { library: 'any', version: '1', kind: 'program', command: () => [] };
  const processWith = (...written: Increment[]) => new Map([[client, { written }]]);
  const act: ClientPhase = { startedAt: 10, recoveredAt: 20, endedAt: 30, fresh: new Map() };
  const untold = { ...act, fresh: processWith(write('new', 40)) };
  const evidence: ClientResults = {
    running: processWith(
      ...[write('copied', 1), write('repeated', 2), write('early', 11), write('failed', 12, 'timeout')],
      ...[write('resent', 13), write('late', 21)],
    ),
    phases: { outage: act, failover: act, untold, switchover: act, deleted: act, nonsense: act },
    countersBeforeDemotion: {
      east: counters({ copied: 1, repeated: 2, resent: 1 }),
      west: counters({ copied: 1, resent: 1 }),
    },
    finalCounters: counters({ copied: 1, repeated: 1, resent: 1 }),
  };
  expect(countClientLosses(evidence, client)).toEqual({
    acknowledged: 6,
    lost: 3,
    afterKey: { running: 1, fresh: 1 },
    duplicated: 2,
  });
});

test('a client has recovered once ten consecutive writes are acknowledged', () => {
  const written = Array.from({ length: 20 }, (_, at) => write('key', at, at === 5 ? 'READONLY' : undefined));
  expect([0, 8, 11].map((since) => findSteadyWritesStart(written, since))).toEqual([6, 8, undefined]);
});

test('a language whose tool is missing is reported and skipped', async () => {
  const toolchain = {
    language: 'Go',
    needs: [['/nowhere/go', 'version']],
    build: () => Promise.reject(new Error('built')),
  };
  expect(await buildWith(toolchain)).toEqual({
    missing: 'Go is skipped because `/nowhere/go version` fails on this machine.',
  });
});

import type { Manifest } from '../../contract/manifest.ts';
import type { ClusterOrder } from '../../contract/restore.ts';
import { durationOf } from '../../shared/time.ts';
import { bytesOf } from '../choose-backup.ts';

/** What a restore test tells people: what it costs, and what AWS did. All of this file is pure. */

/**
 * List prices in us-east-1 in US$, and the least storage that AWS bills. A reserved ECPU a second is billed as 3,600 an
 * hour. https://aws.amazon.com/elasticache/pricing/
 */
const prices = {
  valkey: { perGbHour: 0.084, perMillionEcpu: 0.0023, leastGb: 0.1 },
  redis: { perGbHour: 0.125, perMillionEcpu: 0.0034, leastGb: 1 },
};

/** What AWS bills while the cluster of a test exists. */
export const costOfTest = (order: ClusterOrder, manifest: Manifest): string => {
  const { nodeType, replicas, slots, engine, kept } = order;
  if (nodeType !== undefined) {
    const nodes = (replicas + 1) * Math.max(1, slots.length);
    return `AWS bills the test by the hour, for ${nodes} ${nodes === 1 ? 'node' : 'nodes'} of ${nodeType}.`;
  }
  const { perGbHour, perMillionEcpu, leastGb } = engine === 'valkey' ? prices.valkey : prices.redis;
  const { minGb = 0, minEcpu = 0 } = { ...kept?.limits };
  const gb = Math.max(leastGb, minGb, (manifest.storedBytes ?? bytesOf(manifest)) / 1e9);
  const usd = Math.max(0.01, gb * perGbHour + (minEcpu * 3600 * perMillionEcpu) / 1e6);
  const billed = `${Number(gb.toFixed(1))} GB${minEcpu > 0 ? ` and ${minEcpu} ECPUs a second` : ''}`;
  return `AWS bills the test for about ${billed}: US$ ${usd.toFixed(2)} an hour, at the prices of us-east-1.`;
};

const mostFiles = 10;

/** What the export of a backup looked like. It names no key of the cache, so people can pass it on. */
export const exportNote = ({ engine, engineVersion, shards }: Manifest): string => {
  const files = shards.slice(0, mostFiles).map(({ key, bytes }) => `${key} (${bytes} bytes)`);
  const count = `${shards.length} ${shards.length === 1 ? 'file' : 'files'}`;
  return `AWS exported ${engine} ${engineVersion} as ${count}: ${files.join(', ')}.`;
};

/** Adds the state that a check has seen to the notes of the earlier ones. Each state is noted when it is first seen. */
export const withState = (
  seen: readonly string[],
  { status, afterMs }: { readonly status: string; readonly afterMs: number },
): string[] => {
  const state = `AWS reported the state ${status} after`;
  return seen.some((note) => note.startsWith(state)) ? [...seen] : [...seen, `${state} ${durationOf(afterMs)}.`];
};

/** Only a note, because the security groups may admit the clients on this port, and not our functions. */
export const closedPortNote = (port: number): string =>
  `Port ${port} did not answer the test. Many clients connect to it too: check that the security groups under restore allow it.`;

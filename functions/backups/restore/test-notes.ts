import type { Manifest } from '../../contract/manifest.ts';
import type { CreateClusterRequest } from '../../contract/restore.ts';
import { formatDuration } from '../../shared/time.ts';
import { getBackupBytes } from '../choose-backup.ts';

/** The notes from a restore test: what it costs and what AWS did. Pure. */

/**
 * List prices in us-east-1 in US$, and the minimum billed storage. One reserved ECPU per second is billed as 3,600
 * ECPUs per hour. https://aws.amazon.com/elasticache/pricing/
 */
const prices = {
  valkey: { perGbHour: 0.084, perMillionEcpu: 0.0023, minBilledGb: 0.1 },
  redis: { perGbHour: 0.125, perMillionEcpu: 0.0034, minBilledGb: 1 },
};

/** Describes the charges while a test cluster exists. */
export const describeTestCost = (request: CreateClusterRequest, manifest: Manifest): string => {
  const { nodeType, replicas, slots, engine, kept } = request;
  if (nodeType !== undefined) {
    const nodes = (replicas + 1) * Math.max(1, slots.length);
    return `The test is billed by the hour for ${nodes} ${nodeType} ${nodes === 1 ? 'node' : 'nodes'}.`;
  }
  const { perGbHour, perMillionEcpu, minBilledGb } = engine === 'valkey' ? prices.valkey : prices.redis;
  const { minGb = 0, minEcpu = 0 } = { ...kept?.limits };
  const gb = Math.max(minBilledGb, minGb, (manifest.storedBytes ?? getBackupBytes(manifest)) / 1e9);
  const usd = Math.max(0.01, gb * perGbHour + (minEcpu * 3600 * perMillionEcpu) / 1e6);
  const billedUsage = `${Number(gb.toFixed(1))} GB${minEcpu > 0 ? ` and ${minEcpu} ECPUs per second` : ''}`;
  return `The test is billed for about ${billedUsage}, which is US$ ${usd.toFixed(2)} per hour at us-east-1 prices.`;
};

const maxListedFiles = 10;

/** Describes the files in a backup's export. It does not include any cache keys, so it is safe to share. */
export const describeExport = ({ engine, engineVersion, shards }: Manifest): string => {
  const files = shards.slice(0, maxListedFiles).map(({ key, bytes }) => `${key} (${bytes} bytes)`);
  const count = `${shards.length} ${shards.length === 1 ? 'file' : 'files'}`;
  return `AWS exported ${engine} ${engineVersion} as ${count}: ${files.join(', ')}.`;
};

/**
 * Adds the state that a check observed to the notes from earlier checks. Each state is recorded when it is first seen.
 */
export const withClusterState = (
  notes: readonly string[],
  { status, afterMs }: { readonly status: string; readonly afterMs: number },
): string[] => {
  const state = `AWS reported the state ${status} after`;
  return notes.some((note) => note.startsWith(state)) ? [...notes] : [...notes, `${state} ${formatDuration(afterMs)}.`];
};

/**
 * This is only a note, because the security groups may allow clients on this port without allowing the orchestrator's
 * functions.
 */
export const describeClosedPort = (port: number): string =>
  `Port ${port} did not respond to the test. Many clients also connect to this port, so check that the security groups under restore allow it.`;

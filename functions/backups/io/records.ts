import { createHash } from 'node:crypto';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Config } from '../../contract/config.ts';
import type { Execution } from '../../contract/execution.ts';
import type { KeyLoss } from '../../contract/lineage.ts';
import { parseJson } from '../../contract/parse-json.ts';
import { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import type { RestoreReport } from '../../contract/restore.ts';
import { LastTests, RestoreCheck } from '../../contract/restore-checks.ts';
import type { Journal } from '../../ports.ts';
import { type ClusterRecordKey, readClusterRecord } from '../../state/io/cluster-record.ts';
import type { LocalCache } from '../cache-entry.ts';
import { getBackedUpCache } from '../cache-entry.ts';
import { getIdIfSpare } from '../clusters.ts';
import { isDefaultTest } from '../recoveries.ts';

/** The keys of a cache's journal records. They contain a space, so they cannot collide with an execution name. */
const keys = { tests: 'last tests', check: 'last check', published: 'last published' };

/** A record that cannot be parsed is treated as missing, so that the next write replaces it. */
export const readLastTests = async (journal: Journal, cache: string): Promise<LastTests> =>
  LastTests.safeParse(parseJson(await journal.readNote(cache, keys.tests))).data ?? {};

/**
 * Records a test's result. A test with a different backup or node type is ignored, because it says nothing about the
 * default restore.
 */
export const recordRestoreTest = async (
  journal: Journal,
  { cache, region, asked, measured, nodeType, reason, closedAt }: RestoreReport,
  { execution, config }: { readonly execution: Execution; readonly config: Config },
): Promise<void> => {
  if (!isDefaultTest({ asked })) return;
  const testRun = { at: closedAt, execution: execution.name };
  const tests: LastTests = measured
    ? {
        passed: {
          ...testRun,
          ...measured,
          nodeType,
          settings: hashRestoreSettings(getBackedUpCache(config, cache), region),
        },
      }
    : { ...(await readLastTests(journal, cache)), failed: { ...testRun, reason } };
  await journal.keep(cache, keys.tests, JSON.stringify(tests));
};

export const readLastCheck = async (journal: Journal, cache: string): Promise<RestoreCheck | undefined> =>
  RestoreCheck.safeParse(parseJson(await journal.readNote(cache, keys.check))).data;

export const saveLastCheck = (journal: Journal, cache: string, check: RestoreCheck): Promise<void> =>
  journal.keep(cache, keys.check, JSON.stringify(check));

/**
 * Reads the last confirmed value of this Region's parameter. A value for another cache is ignored, because it would be
 * written to that cache's parameter.
 */
export const readLastPublished = async (journal: Journal, cache: string): Promise<PublishedEndpoint | undefined> => {
  const { data } = PublishedEndpoint.safeParse(parseJson(await journal.readNote(cache, keys.published)));
  return data?.datastore === cache ? data : undefined;
};

export const saveLastPublished = (journal: Journal, parameter: PublishedEndpoint): Promise<void> =>
  journal.keep(parameter.datastore, keys.published, JSON.stringify(parameter));

export const toClusterRecordKey = ({ localRegion: region, name, cache }: LocalCache, id: string): ClusterRecordKey => ({
  cache: name,
  spare: getIdIfSpare(cache, { region, id }),
});

/**
 * Reads the key losses that were detected in a cluster. `findUnresolvedLoss` identifies the ones that still need a
 * decision.
 */
export const readLosses = async (journal: Journal, key: ClusterRecordKey): Promise<readonly KeyLoss[]> =>
  (await readClusterRecord(journal, key)).losses ?? [];

/** Hashes the settings that a test has verified. `warmUp`, `testSchedule` and `spare` do not affect a test. */
export const hashRestoreSettings = ({ restore, access, network }: BackedUpCache, region: string): string => {
  const { warmUp: _, testSchedule: __, spare: ___, ...settings } = { ...restore[region] };
  const text = JSON.stringify([settings, access, network[region]]);
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
};

import { findBackedUpDatastore } from '../../../functions/contract/backup-clusters.ts';
import { listBackupEntries } from '../../../functions/contract/default-backups.ts';
import { withFullStop } from '../../../functions/shared/sentence.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { mapWithConcurrency } from '../../aws/concurrency.ts';
import type { Session } from '../../aws/session.ts';
import { terminal } from '../../output/terminal.ts';
import { danger, type Line } from '../../output/text.ts';
import type { MissingRule } from '../firewall/security-rules.ts';
import { type Attempt, getTime, repeatCheck } from './check.ts';
import { createBackupCheck } from './check-backup.ts';
import { checkCacheWrite, createDatastoreCheck } from './check-writes.ts';

export interface CheckResult {
  /** The datastore or cache. */
  readonly name: string;
  readonly check: 'write' | 'backup';
  readonly passed: boolean;
  readonly detail: string;
}

/** The functions publish an endpoint within two minutes. A snapshot's duration depends on the size of the cache. */
const limitMinutes = { write: 4, backup: 60 } as const;

/** Keeps a large deployment within the quotas of Step Functions. */
const concurrency = 8;

/**
 * Waits until every cache has passed a test write by the deployed functions, and then until every backed-up cache has a
 * backup in its other Region. After a failed write, it does not wait for backups. Prints each result as text output.
 */
export const checkDeployment = async (
  session: Session,
  missingRules: readonly MissingRule[] = [],
): Promise<readonly CheckResult[]> => {
  const { config } = session;
  const deployedAt = getTime(session);
  const caches = listBackupEntries(config);
  // The backups of a datastore have no endpoint of their own.
  const published = caches.filter(([, cache]) => findBackedUpDatastore(config, cache) === undefined);
  const run = createRunner(session);

  terminal.printMessage(`Waiting up to ${limitMinutes.write} minutes for a test write to each cache.`);
  const writes = await Promise.all([
    ...Object.entries(config.datastores).map((entry) => run('write', [entry[0], createDatastoreCheck(session, entry)])),
    mapWithConcurrency(concurrency, published, (entry) => {
      const isLockedOut = missingRules.some(({ cache, region }) => cache === entry[0] && region === entry[1].home);
      return run('write', [entry[0], () => checkCacheWrite(session, { entry, isLockedOut })]);
    }),
  ]).then((results) => results.flat());
  if (caches.length === 0 || writes.some(({ passed }) => !passed)) return writes;

  terminal.printMessage(`Waiting up to ${limitMinutes.backup} minutes for the backups. Ctrl-C does not stop them.`);
  const backups = await mapWithConcurrency(concurrency, caches, (entry) =>
    run('backup', [entry[0], createBackupCheck(session, { entry, deployedAt })]),
  );
  return [...writes, ...backups];
};

const createRunner = (session: Session) => {
  const start = getTime(session);
  return async (
    kind: CheckResult['check'],
    [name, check]: readonly [string, () => Promise<Attempt>],
  ): Promise<CheckResult> => {
    const { state, detail } = await repeatCheck(session, { until: start + limitMinutes[kind] * minuteMs, check });
    const result = { name, check: kind, passed: state === 'passed', detail };
    if (session.output === 'text') terminal.print(formatResult(result));
    return result;
  };
};

const failureLabels = {
  write: 'no test write is confirmed',
  backup: 'no backup is confirmed in the other Region',
} as const;

const formatResult = ({ name, check, passed, detail }: CheckResult): Line =>
  passed
    ? { text: `${name}: ${detail}.`, style: 'good' }
    : danger(`${name}: ${failureLabels[check]}: ${withFullStop(detail)}`);

import { blocksRestore, describePass, hasLasted, noBackup, testFindings } from '../../functions/backups/findings.ts';
import { spanOf } from '../../functions/backups/wording.ts';
import { isTestedIn } from '../../functions/contract/backup-clusters.ts';
import { intervalMs } from '../../functions/contract/backups.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { LastTests, RestoreFinding } from '../../functions/contract/restore-checks.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { runbookSection, withRunbookUrl } from '../../functions/shared/runbook-link.ts';
import { ended } from '../../functions/shared/sentence.ts';
import { hourMs } from '../../functions/shared/time.ts';
import { gdf } from '../programs.ts';
import { reaching } from '../runs/page-lines.ts';
import type { Session } from '../session.ts';
import type { Line } from '../text.ts';
import type { CacheReading, CacheRegion } from './read-cache.ts';

/** Whether a Region could restore a cache. It has the members of a datastore's readiness, so that scripts can read both. */
interface CacheReadiness {
  readonly datastore: string;
  readonly kind: 'backups';
  readonly region: Region;
  /** When `MeasureBackups` checked last. Absent if it has not checked yet, or if the journal could not be read. */
  readonly checkedAt: string | undefined;
  readonly findings: readonly (RestoreFinding & { readonly isBlocking: boolean })[];
  readonly failure?: string;
  /** The time of the data in the newest complete backup. */
  readonly dataFrom: string | undefined;
  readonly lastPass: LastTests['passed'];
  readonly isReady: boolean;
}

/** One for each Region that restores. Backups and tests count as they are now, and all else as of the last check. Pure. */
export const cacheReadiness = (reading: CacheReading): readonly CacheReadiness[] =>
  reading.regions.flatMap((each) => (each.backup ? [readinessIn(each, reading)] : []));

const readinessIn = (read: CacheRegion, reading: CacheReading): CacheReadiness => {
  const { region, notes, backup } = read;
  const { name, cache, now } = reading;
  const { check, tests } = { ...valueIfAnswered(notes) };
  const noted = (check?.findings ?? []).filter((each) => {
    if (each.subject === 'backup') return backup?.outcome !== 'answered';
    // Every test leaves its cluster for some minutes.
    return each.subject !== 'testCluster' || hasLasted(each, now);
  });
  const tested =
    tests && isTestedIn(cache, region) ? testFindings(tests, { name, settings: check?.settings, now }) : [];
  const findings = [...onBackup(read, reading), ...noted, ...tested].map((each) => ({
    ...each,
    isBlocking: blocksRestore(each),
  }));
  const failure =
    notes.outcome === 'answered' ? onCheck(check?.checkedAt, now) : `the journal cannot be read: ${notes.detail}`;
  return {
    datastore: name,
    kind: 'backups',
    region,
    checkedAt: check?.checkedAt,
    findings,
    ...(failure && { failure }),
    dataFrom: valueIfAnswered(backup)?.dataFrom,
    lastPass: tests?.passed,
    isReady: !failure && !findings.some(({ isBlocking }) => isBlocking),
  };
};

/** A Region of an earlier release has never checked, which is no failure. */
const onCheck = (checkedAt: string | undefined, now: Date): string | undefined => {
  const ageMs = checkedAt === undefined ? 0 : now.getTime() - Date.parse(checkedAt);
  return ageMs > 2 * hourMs ? `MeasureBackups has not checked for ${spanOf(ageMs)}. See its log.` : undefined;
};

const onBackup = ({ region, backup }: CacheRegion, { cache, now }: CacheReading): readonly RestoreFinding[] => {
  if (backup?.outcome !== 'answered') return [];
  if (!backup.value) return [noBackup(cache, region)];
  if (now.getTime() - Date.parse(backup.value.dataFrom) <= 2 * intervalMs(cache.every)) return [];
  const detail = `The newest backup is older than twice ${cache.every}`;
  return [{ reason: 'backup-age', subject: 'backup', detail, todo: 'Read the last execution of "backup".' }];
};

/** What people read about the next restore in a Region. Pure. */
export const cacheReadinessLines = (
  session: Pick<Session, 'config' | 'flags' | 'awsFlags'>,
  { readiness, now }: { readonly readiness: CacheReadiness; readonly now: Date },
): readonly Line[] => {
  const { datastore, region, checkedAt, findings, failure, dataFrom, lastPass, isReady } = readiness;
  const ago = (instant: string): string => spanOf(now.getTime() - Date.parse(instant));
  const verdict = isReady ? 'nothing was found against a restore' : 'a restore would not work';
  const head = checkedAt ? `${verdict} (checked ${ago(checkedAt)} ago)` : 'MeasureBackups has not checked yet';
  const typed = (todo: string): string =>
    reaching(todo, session).replace(/\bgdf (.*)$/, (_, rest) => `${gdf} ${rest}${session.flags}`);
  return [
    { text: `${datastore} in ${region}: ${failure ?? head}`, style: isReady ? (checkedAt ? 'good' : 'warn') : 'bad' },
    ...(dataFrom === undefined ? [] : [`  The newest backup is ${ago(dataFrom)} old.`]),
    ...(lastPass ? [`  A restore test ${describePass(lastPass, now)}.`] : []),
    ...findings.flatMap(({ reason, detail, todo, isBlocking }): readonly Line[] => [
      { text: `  ${reason}: ${ended(detail)}`, style: isBlocking ? 'bad' : 'warn' },
      `    ${typed(todo)}`,
      { text: `    ${withRunbookUrl(session.config.runbook, runbookSection(reason))}`, style: 'dim' },
    ]),
  ];
};

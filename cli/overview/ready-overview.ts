import type { Audience } from '../../functions/contract/advice.ts';
import type { Region } from '../../functions/contract/region.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { withFullStop } from '../../functions/shared/sentence.ts';
import { formatDuration } from '../../functions/shared/time.ts';
import { findCacheOutage } from '../caches/cache-clients.ts';
import { cacheReadinessRow, evaluateCacheReadiness, expiryNotes } from '../caches/cache-readiness.ts';
import type { CacheState } from '../caches/read-cache.ts';
import { runbookReference } from '../format-advice.ts';
import { gdf } from '../programs.ts';
import { additionalStep, isInOutage, isReady, readinessOfStatus, readinessRow } from '../ready/datastore-readiness.ts';
import type { Finding, Row } from '../ready/readiness.ts';
import { type ServiceReadiness, serviceReadinessRow } from '../services/service-readiness.ts';
import type { Session } from '../session.ts';
import type { Status } from '../status/read-status.ts';
import { alarming, indented, type Line, type Piece, warning } from '../text.ts';
import { backupCell, restoreTarget, standbyCell } from './cells.ts';
import { type Cells, headline, listUnreachableRegions, type Readings, sparseTable } from './frame.ts';
import { type Entry, type Note, noteLines } from './notes.ts';

const titles = ['NAME', 'READY', 'FALLBACK', 'FALLBACK TEST', 'FINDINGS'] as const;

type PrintSession = Pick<Session, 'config' | 'flags' | 'awsFlags' | 'place'>;

/** The readiness details for one Region. */
type Check = Row & { readonly region: Region; readonly failure?: string };

interface ReadyEntry extends Entry {
  readonly cells: Cells<(typeof titles)[number]>;
  readonly checks: readonly Check[];
  readonly isInOutage: boolean;
  readonly step?: string | undefined;
  /** Empty unless most keys expire between two backups. */
  readonly expiry?: readonly string[];
}

/** Formats `gdf ready` for several datastores and caches: one row each, followed by findings and next steps. Pure. */
export const readyOverview = (
  readings: Readings & { readonly services: readonly ServiceReadiness[] },
  session: PrintSession,
): readonly Line[] => {
  const silent = listUnreachableRegions(readings);
  const all = [
    ...readings.datastores.map((each) => datastoreEntry(each, session)),
    ...readings.caches.map((each) => cacheEntry(each, session)),
  ].map((entry) => withServices(entry, readings.services));
  // During an outage, non-blocking findings can wait. They are still listed in the table.
  const isUrgent = silent.length > 0 || all.some((each) => each.isInOutage);
  const withVisibleFindings = (check: Check): Check => ({
    ...check,
    findings: collectFindings([check]).filter((each) => each.isBlocking || !isUrgent),
  });
  const visibleChecks = ({ checks }: ReadyEntry): readonly Check[] => checks.map(withVisibleFindings);
  const rows = all.map(({ name, cells, checks }) => ({ NAME: name, ...cells, FINDINGS: findingsCell(checks) }));
  return [
    headline(silent),
    ...sparseTable(titles, rows),
    '',
    ...noteLines(all, (entry) => visibleChecks(entry).flatMap((check) => buildNotes(check, { ...session, silent }))),
    ...(isUrgent ? [] : expiryLines(all)),
    ...noteLines(all, (entry) => buildSteps(entry, session)),
    ...deletionLines(collectFindings(all.flatMap(visibleChecks))),
  ];
};

const yes: Piece = { text: 'yes', style: 'good' };
const no = alarming('NO');

const datastoreEntry = (status: Status, session: PrintSession): ReadyEntry => {
  const all = readinessOfStatus(session, status);
  const ifReady = all.some(({ unreadAlarms }) => unreadAlarms) ? warning('unknown') : yes;
  return {
    name: status.name,
    kind: 'datastore',
    cells: { READY: all.every((each) => isReady(each, status.readAt)) ? ifReady : no, FALLBACK: standbyCell(status) },
    checks: all.map((each) => ({ ...each, findings: [], ...readinessRow(session, each) })),
    isInOutage: isInOutage(status),
    step: additionalStep(status, session),
  };
};

const cacheEntry = (reading: CacheState, session: PrintSession): ReadyEntry => {
  const { name, now } = reading;
  const all = evaluateCacheReadiness(reading);
  return {
    name,
    kind: 'backed-up cache',
    cells: { READY: restoreCell(all), FALLBACK: backupCell(reading), 'FALLBACK TEST': testCell(reading) },
    checks: all.map((readiness) => ({ ...readiness, findings: [], ...cacheReadinessRow(session, { readiness, now }) })),
    isInOutage: findCacheOutage(reading) !== undefined,
    expiry: expiryNotes(reading),
  };
};

const restoreCell = (all: ReturnType<typeof evaluateCacheReadiness>): Piece => {
  if (all.some((each) => !each.isReady && !each.isUnread)) return no;
  if (all.some(({ isUnread, checkedAt }) => isUnread || checkedAt === undefined)) return warning('unknown');
  return all.some(({ isUnproven }) => isUnproven) ? warning('unproven') : yes;
};

const testCell = (reading: CacheState): Piece => {
  const tests = valueIfAnswered(restoreTarget(reading)?.notes)?.tests;
  if (!tests) return warning('unknown');
  if (tests.failed) return alarming('failed');
  if (!tests.passed) return 'never';
  const age = formatDuration(reading.now.getTime() - Date.parse(tests.passed.at));
  return `${age} ago${tests.passed.isDataProven ? '' : ', data not proven'}`;
};

const withServices = (entry: ReadyEntry, all: readonly ServiceReadiness[]): ReadyEntry => {
  const services = all.filter(({ datastore }) => datastore === entry.name);
  const checks = services.map((each): Check => {
    const row = serviceReadinessRow(each);
    return { ...each, findings: [], ...row, text: `ECS services: ${row.text}` };
  });
  const isBlocked = collectFindings(checks).some(({ isBlocking }) => isBlocking);
  // Services that could not be checked, for example in a failed Region, do not block a failover or a restore.
  const isUnknown = entry.cells.READY !== no && services.some((each) => !each.isReady);
  const READY = isBlocked ? no : isUnknown ? warning('unknown') : entry.cells.READY;
  return { ...entry, cells: { ...entry.cells, READY }, checks: [...entry.checks, ...checks] };
};

const collectFindings = (checks: readonly Check[]): readonly Finding[] =>
  checks.flatMap(({ findings = [] }) => findings);

const findingsCell = (checks: readonly Check[]): Piece | undefined => {
  const findings = collectFindings(checks);
  if (findings.length === 0) return undefined;
  const text = [...new Set(findings.map(({ section }) => section))].join(', ');
  return findings.some(({ isBlocking }) => isBlocking) ? alarming(text) : warning(text);
};

const buildNotes = (
  { region, state, text, failure, notes = [], findings = [] }: Check,
  { config, silent }: { readonly config: Audience; readonly silent: readonly Region[] },
): readonly Note[] => {
  // Without a failure, an `unready` heading only summarises its findings.
  const heading = failure ? [alarming(text)] : state === 'unconfirmed' ? [warning(text)] : [];
  const checkNotes = silent.includes(region) ? [] : [...heading, ...notes.map(warning)];
  return [
    ...checkNotes.map((note) => ({ ...note, region })),
    ...findings.map((each) => ({
      ...findingNote(each, config),
      region: each.isBlocking || !each.text.includes(region) ? region : undefined,
    })),
  ];
};

const findingNote = ({ text, hints, isBlocking, section, deletion }: Finding, config: Audience): Note => {
  const style = isBlocking ? 'bad' : 'warn';
  if (deletion && isBlocking) return { text: `${section}: A cluster listed below blocks a restore.`, style };
  if (deletion) return { text: `${text} A cluster listed below blocks a test.`, style };
  const remedy = isBlocking && hints.length === 0 ? [`See: ${runbookReference(config, section)}`] : hints;
  return { text: [withFullStop(text), ...remedy].join(' '), style };
};

/** The figures differ per cache, but many caches share the same remedy. */
const expiryLines = (all: readonly ReadyEntry[]): readonly Line[] => [
  ...noteLines(all, ({ expiry = [] }) => expiry.slice(0, 1).map(warning)),
  ...noteLines(all, ({ expiry = [] }) => expiry.slice(1).map((text) => ({ text, style: undefined }))),
];

const buildSteps = ({ name, isInOutage: isDown, step }: ReadyEntry, { flags }: PrintSession): readonly Note[] => {
  if (isDown) return [alarming(`An outage may be in progress. For the next step, run: ${gdf} status ${name}${flags}`)];
  return step === undefined ? [] : [{ text: step, style: 'strong' }];
};

/** Prints each command on its own line, so that they can be copied together. */
const deletionLines = (findings: readonly Finding[]): readonly Line[] => {
  const deletions = findings.flatMap(({ deletion }) => deletion ?? []);
  const commandList = (text: string, commands: readonly string[]): readonly Line[] =>
    commands.length > 0 ? [{ text, style: 'strong' }, ...[...new Set(commands)].map(indented)] : [];
  return [
    ...commandList(
      'First, check what each cluster contains:',
      deletions.flatMap(({ comparison }) => comparison ?? []),
    ),
    ...commandList(
      'If no restore is using a cluster and you do not need its keys, delete it:',
      deletions.map(({ command }) => command),
    ),
  ];
};

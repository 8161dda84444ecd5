import { type Incident, type Intent, isPromotion } from '../../../functions/contract/journal.ts';
import { getApprovalDeadline } from '../../../functions/paging/deadline.ts';
import { getPendingApproval } from '../../../functions/reconcile/approval-request.ts';
import { isDenial, valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { mayAct } from '../../../functions/state/automation-switch.ts';
import type { CallResult } from '../../../functions/views.ts';
import type { PrintOptions } from '../../output/format-advice.ts';
import { formatRunbookReference } from '../../output/format-advice.ts';
import { selectNotes } from '../../output/notes.ts';
import { columns, formatCompactTime, indented, type Line, type Piece, table, warning } from '../../output/text.ts';
import { formatServiceLines } from '../services/service-status.ts';
import { formatHeadline, formatHeadlineNotes } from '../status/report.ts';
import { formatLastBackupCell } from './backup-status.ts';
import { listSelfReportedPrimaries } from './clients.ts';
import {
  buildDatastoreReport,
  findDeclineTime,
  findOutage,
  findParameterProblem,
  isOutsideDatastore,
  listGeneralNotes,
} from './datastore-report.ts';
import { describeTakeoverFlag } from './flag-status.ts';
import { formatReplicationLag } from './lag.ts';
import { findCooldownEnd, listOpenProblems } from './open-problems.ts';
import { getReportedRole, isRegionUnreachable, listUnreachableCodes, type RegionStatus } from './read-region.ts';
import { findRegionByHost, type Status } from './read-status.ts';
import { describeAutomationSwitch } from './switch-text.ts';

type Row = readonly Piece[];

/** Formats a datastore's status: write availability, recommended actions, and one line per Region. Pure. */
export const formatDatastoreStatus = (status: Status, options: PrintOptions): readonly Line[] => [
  ...formatHeadline(
    { name: status.name, writes: [status.recentWrites] },
    buildDatastoreReport(status, options).headline,
    options.config,
  ),
  ...formatHeadlineNotes(selectNotes(listGeneralNotes(status), listUnreachableCodes(status.regions)), options),
  '',
  ...table(
    ['REGION', 'ROLE', 'LAG', 'PARAMETER POINTS TO', 'AUTOMATION'],
    status.regions.map((regionState) => buildRegionRow(regionState, status)),
  ).map(indented),
  '',
  ...columns([
    ...buildDnsRecordRow(status),
    ...buildFlagRow(status),
    ...buildSwitchRows(status),
    ['last change', describeLastChange(status)],
    ...(status.backups ? [['last good backup', formatLastBackupCell(status.backups, status.readAt)]] : []),
    ...(status.datastore.backup === false ? [['backups', 'off']] : []),
    ...buildCooldownRow(status),
    ...buildInProgressRows(status),
    ...buildProblemRows(status, options),
  ]).map(indented),
  ...formatServiceLines(status.services, options),
];

const buildRegionRow = (regionState: RegionStatus, status: Status): Row => {
  const { region } = regionState;
  if (isRegionUnreachable(regionState)) return [region, { text: 'not responding', style: 'bad' }];
  const isReplica = getReportedRole(regionState) === 'SECONDARY' && !listSelfReportedPrimaries(status).includes(region);
  const lag = isReplica ? formatReplicationLag(regionState, status) : '';
  return [
    region,
    formatRoleCell(regionState, status),
    lag,
    formatParameterCell(regionState, status),
    formatAutomationCell(regionState),
  ];
};

/** The cause of a failure is too long for a cell, so it is explained below the table. */
const formatUnreadableCell = (result: Exclude<CallResult<unknown>, { outcome: 'answered' }>): Piece =>
  warning(isDenial(result.code) ? 'not read: access denied' : 'not read');

const formatRoleCell = (regionState: RegionStatus, status: Status): Piece => {
  const { region, group } = regionState;
  const role = getReportedRole(regionState);
  const actualRole = listSelfReportedPrimaries(status).includes(region) ? 'PRIMARY' : 'SECONDARY';
  if ((role === 'PRIMARY' || role === 'SECONDARY') && role !== actualRole) return warning(`${role}, outdated`);
  if (role !== undefined) return { text: role, style: role === 'PRIMARY' ? 'strong' : undefined };
  return group.outcome === 'answered' || isOutsideDatastore(regionState)
    ? warning('not a member')
    : formatUnreadableCell(group);
};

const formatParameterCell = (regionState: RegionStatus, status: Status): Piece => {
  const [{ published }, problem] = [regionState, findParameterProblem(regionState, status)];
  if (published.outcome !== 'answered') return problem ? warning(problem) : formatUnreadableCell(published);
  if (published.value === undefined) return warning('nothing yet');
  const { primaryRegion, epoch, separated } = published.value;
  const text = `${primaryRegion} (epoch ${epoch.counter}${separated ? ', separated' : ''})`;
  return problem ? warning(`${text}, ${problem}`) : text;
};

const formatAutomationCell = ({ automation: { automation } }: RegionStatus): Piece => {
  if (automation === 'unknown') return warning('not read');
  if (automation === 'unreadable') return warning('off, because the switch is invalid');
  return mayAct(automation) ? automation : warning(automation);
};

const buildDnsRecordRow = ({ datastore: { dns }, record, regions }: Status): readonly Row[] => {
  if (dns === 'none' || record === undefined) return [];
  if (record.outcome !== 'answered') return [['DNS record', formatUnreadableCell(record)]];
  if (record.value === undefined) return [['DNS record', `${dns.record} does not exist`]];
  const region = findRegionByHost(record.value, regions);
  return [['DNS record', `${dns.record} points to ${record.value}${region ? ` (${region})` : ''}`]];
};

const buildFlagRow = ({ flag }: Status): readonly Row[] =>
  flag ? [['takeover flag', describeTakeoverFlag(flag)]] : [];

/** Regions with the same switch setting share a row. */
const buildSwitchRows = ({ regions, readAt }: Status): readonly Row[] => {
  const switches = regions.flatMap(({ region, switch: parameter }) =>
    parameter ? { region, text: describeAutomationSwitch(parameter, readAt) } : [],
  );
  return [...Map.groupBy(switches, ({ text }) => text)].map(([text, group]) => [
    'switch',
    `in ${group.map(({ region }) => region).join(' and ')}: ${text}`,
  ]);
};

const changeFormatters: Readonly<Record<Intent['kind'], (change: Intent) => string>> = {
  promote: ({ from, to }) => `failover from ${from} to ${to}`,
  switchover: ({ from, to }) => `switchover from ${from} to ${to}`,
  adopt: ({ to }) => `${to} was detected as the primary`,
  first: ({ to }) => `${to} was published for the first time`,
};

const describeLastChange = ({ lastChange, regions, readAt }: Status): string => {
  if (lastChange === undefined)
    return regions.every(({ incident }) => incident.outcome === 'answered') ? 'none' : 'not read';
  if ('unreadIn' in lastChange) return `not read: it is in the journal of ${lastChange.unreadIn}`;
  const { calledAt, from, to, verifiedAt, publishedAt, refusedAt } = lastChange;
  const at = formatCompactTime(calledAt, readAt);
  if (isPromotion(lastChange) && verifiedAt === undefined && publishedAt === undefined) {
    const end = refusedAt === undefined ? `no write has succeeded in ${to} since then` : 'the request had no effect';
    return `${at}: requested that ElastiCache move the primary from ${from} to ${to}; ${end}`;
  }
  return `${at}: ${changeFormatters[lastChange.kind](lastChange)}${publishedAt === undefined ? '; not published yet' : ''}`;
};

const buildCooldownRow = (status: Status): readonly Row[] => {
  const end = findCooldownEnd(status);
  return end === undefined ? [] : [['cooldown', `until ${formatCompactTime(end, status.readAt)}`]];
};

const buildProblemRows = (status: Status, { config }: PrintOptions): readonly Row[] =>
  listOpenProblems(status).flatMap(({ region, reason, detail, since, section }) => [
    [
      'problem',
      warning(`${reason} in ${region}${since ? `, since ${formatCompactTime(since, status.readAt)}` : ''}: ${detail}`),
    ],
    ['', { text: formatRunbookReference(config, section), style: 'dim' }],
  ]);

/** Lists the outages, runs and approval requests that are in progress. */
const buildInProgressRows = (status: Status): readonly Row[] =>
  status.regions.flatMap((regionState) => {
    const [{ region, incident }, { readAt }] = [regionState, status];
    const { claim: lock, gameDayPause } = valueOrUndefined(incident) ?? {};
    const [outage, declinedAt] = [findOutage(regionState, status), findDeclineTime(regionState, status)];
    const approval = incident.outcome === 'answered' && getPendingApproval(incident.value, readAt);
    const formatTime = (instant: string | number): string => formatCompactTime(instant, readAt);
    const rows = [
      outage && ['outage', describeOutagePeriod(outage, { ...status, region })],
      lock && ['run', `${lock.owner.split(':').at(-1)} in ${region}, since ${formatTime(lock.since)}`],
      approval && ['approval', `pending until ${formatTime(getApprovalDeadline(approval, gameDayPause, readAt))}`],
      declinedAt && ['approval', warning(`declined in ${region} at ${formatTime(declinedAt)}`)],
    ];
    return rows.filter((row) => Array.isArray(row));
  });

/** `Reconcile` runs once a minute, so it records the end of an outage some time after clients can write again. */
const describeOutagePeriod = (
  { since, servedSince, servedBefore, downSince }: NonNullable<Incident['outage']>,
  { region, availability, readAt }: Pick<Status, 'availability' | 'readAt'> & { readonly region: string },
): string => {
  const start = formatCompactTime(since, readAt);
  if (servedSince !== undefined) return `from ${start} to ${formatCompactTime(servedSince, readAt)}, seen in ${region}`;
  if (servedBefore && downSince)
    return `from ${start} to ${formatCompactTime(servedBefore, readAt)}, seen in ${region}; a check failed again at ${formatCompactTime(downSince, readAt)}`;
  return availability.state === 'served'
    ? `began ${start}; ${region} has not recorded its end yet`
    : `since ${start}, seen in ${region}`;
};

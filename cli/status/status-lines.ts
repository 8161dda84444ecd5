import { type Incident, type Intent, isPromotion } from '../../functions/contract/journal.ts';
import { getApprovalDeadline } from '../../functions/paging/deadline.ts';
import { gameDayLines } from '../../functions/paging/lead/game-day.ts';
import type { Lead } from '../../functions/paging/lead/lead.ts';
import type { CallResult } from '../../functions/ports.ts';
import { getPendingApproval } from '../../functions/reconcile/approval-request.ts';
import { isDenial, valueIfAnswered } from '../../functions/shared/call-result.ts';
import { sameEpoch } from '../../functions/shared/epoch.ts';
import { mayAct } from '../../functions/state/automation-switch.ts';
import { isGarbled } from '../../functions/state/published-parameter.ts';
import { describeConfigDrift } from '../deployed.ts';
import { runbookReference } from '../format-advice.ts';
import { gameDayLine } from '../in-progress/game-day.ts';
import { switchText } from '../operator/switch-text.ts';
import { serviceLines } from '../services/service-status.ts';
import { flagText } from '../takeover/flag-status.ts';
import { columns, indented, type Line, type Piece, table, timeText, warning } from '../text.ts';
import { evaluateDatastoreClients, getHighestPublished, listSelfReportedPrimaries } from './clients.ts';
import { buildStatusHeadline, formatHeadline } from './headline.ts';
import { lagText } from './lag.ts';
import { describeNextStep, type Hints } from './next-step.ts';
import { cooldownEnd, listOpenProblems } from './open-problems.ts';
import { getReportedRole, isRegionUnreachable, type RegionReading } from './read-region.ts';
import { findRegionByHost, type Status } from './read-status.ts';

type Row = readonly Piece[];

/** Formats a datastore's status: write availability, recommended actions, and one line per Region. Pure. */
export const statusLines = (status: Status, hints: Hints): readonly Line[] => [
  ...formatHeadline(status.name, buildDatastoreHeadline(status, hints), hints.config),
  ...detailLines(status, hints),
  ...serviceLines(status.services),
];

/** The lines between the headline and the services. The overview repeats any text that is styled as a warning. Pure. */
export const detailLines = (status: Status, hints: Hints): readonly Line[] => [
  ...[...gameDayWarnings(status), ...roleWarnings(status), ...deploymentWarnings(status)].map((text) =>
    indented(warning(text)),
  ),
  '',
  ...table(
    ['REGION', 'ROLE', 'LAG', 'PARAMETER POINTS TO', 'AUTOMATION'],
    status.regions.map((reading) => regionRow(reading, status)),
  ).map(indented),
  '',
  ...columns([
    ...recordRow(status),
    ...flagRow(status),
    ...switchRows(status),
    ['last change', changeText(status)],
    ...cooldownRow(status),
    ...openRows(status),
    ...problemRows(status, hints),
  ]).map(indented),
];

/** Builds the headline of a datastore's status. Pure. */
export const buildDatastoreHeadline = (status: Status, hints: Hints): Lead => {
  const inUse = getHighestPublished(status.regions)?.primaryRegion;
  const found = { clients: evaluateDatastoreClients(status), todos: [describeNextStep(status, hints) ?? []].flat() };
  return buildStatusHeadline(found, { ...status, cache: status.datastore, inUse, canSwitchOver: true }, hints);
};

const gameDayWarnings = ({ regions, readAt, gameDay }: Status): readonly string[] => [
  ...regions.flatMap(({ incident }) => gameDayLines(valueIfAnswered(incident)?.gameDayPause, readAt)),
  ...(gameDay ? [gameDayLine(gameDay, readAt)] : []),
];

const roleWarnings = (status: Status): readonly string[] => {
  const primaries = listSelfReportedPrimaries(status);
  const reported = status.regions.flatMap((reading) => (getReportedRole(reading) === 'PRIMARY' ? reading.region : []));
  const ahead = primaries.find((region) => !reported.includes(region));
  if (ahead)
    return [
      `${ahead} has been promoted, but ElastiCache does not report the new roles yet. The other Regions will update their parameters when it does.`,
    ];
  const behind = reported.find((region) => !primaries.includes(region));
  if (behind) return [`ElastiCache in ${behind} does not report the switchover yet. This is normal for a few seconds.`];
  return primaries.length < 2
    ? []
    : [`${primaries.join(' and ')} each report themselves as PRIMARY. Only the writes to one of them will be kept.`];
};

/** Describes how the local file differs from the deployed configuration. */
const deploymentWarnings = ({ name, datastore, regions }: Status): readonly string[] => {
  const filterRegions = (
    applies: (deployed: ReturnType<typeof getDeployed>) => boolean | undefined,
  ): readonly string[] => regions.flatMap((reading) => (applies(getDeployed(reading)) ? reading.region : []));
  const missing = filterRegions((deployed) => deployed?.isMissing);
  if (missing.length > 0)
    return [`${name} is in your configuration file but is not deployed in ${missing.join(' and ')}.`];
  const configuredMode = datastore.policy.automation;
  const otherMode = filterRegions(
    (deployed) => deployed?.automation !== undefined && deployed.automation !== configuredMode,
  );
  if (otherMode.length > 0)
    return [
      `${describeConfigDrift(otherMode)} The file sets automation to ${configuredMode}, but the deployed setting applies.`,
    ];
  const other = filterRegions((deployed) => deployed?.isOther);
  return other.length > 0 ? [describeConfigDrift(other)] : [];
};

const getDeployed = ({ deployed }: RegionReading) => valueIfAnswered(deployed);

const regionRow = (reading: RegionReading, status: Status): Row => {
  const { region } = reading;
  if (isRegionUnreachable(reading)) return [region, { text: 'not responding', style: 'bad' }];
  const isReplica = getReportedRole(reading) === 'SECONDARY' && !listSelfReportedPrimaries(status).includes(region);
  const lag = isReplica ? lagText(reading, status) : '';
  return [region, roleCell(reading, status), lag, parameterCell(reading, status), automationCell(reading)];
};

/** The cause of a failure is too long for a cell, so it is explained below the table. */
const unreadCell = (result: Exclude<CallResult<unknown>, { outcome: 'answered' }>): Piece =>
  warning(isDenial(result.code) ? 'not read: access denied' : 'not read');

const roleCell = (reading: RegionReading, status: Status): Piece => {
  const { region, group, published } = reading;
  const role = getReportedRole(reading);
  const trueRole = listSelfReportedPrimaries(status).includes(region) ? 'PRIMARY' : 'SECONDARY';
  if ((role === 'PRIMARY' || role === 'SECONDARY') && role !== trueRole) return warning(`${role}, outdated`);
  if (role !== undefined) return { text: role, style: role === 'PRIMARY' ? 'strong' : undefined };
  // A cluster that has left its Global Datastore may no longer be able to find it.
  const isStandalone = valueIfAnswered(published)?.separated && valueIfAnswered(published)?.primaryRegion === region;
  return group.outcome === 'answered' || isStandalone ? warning('not a member') : unreadCell(group);
};

const parameterCell = ({ published }: RegionReading, { regions }: Status): Piece => {
  if (published.outcome !== 'answered') return isGarbled(published) ? warning('not valid') : unreadCell(published);
  if (published.value === undefined) return warning('nothing yet');
  const { primaryRegion, epoch, separated } = published.value;
  const text = `${primaryRegion} (epoch ${epoch.counter}${separated ? ', separated' : ''})`;
  return sameEpoch(epoch, getHighestPublished(regions)?.epoch) ? text : warning(`${text}, outdated`);
};

const automationCell = ({ automation: { automation } }: RegionReading): Piece => {
  if (automation === 'unknown') return warning('not read');
  if (automation === 'unreadable') return warning('off, because the switch is invalid');
  return mayAct(automation) ? automation : warning(automation);
};

const recordRow = ({ datastore: { dns }, record, regions }: Status): readonly Row[] => {
  if (dns === 'none' || record === undefined) return [];
  if (record.outcome !== 'answered') return [['DNS record', unreadCell(record)]];
  if (record.value === undefined) return [['DNS record', `${dns.record} does not exist`]];
  const region = findRegionByHost(record.value, regions);
  return [['DNS record', `${dns.record} points to ${record.value}${region ? ` (${region})` : ''}`]];
};

const flagRow = ({ flag }: Status): readonly Row[] => (flag ? [['takeover flag', flagText(flag)]] : []);

/** Regions with the same switch setting share a row. */
const switchRows = ({ regions, readAt }: Status): readonly Row[] => {
  const switches = regions.flatMap(({ region, switch: parameter }) =>
    parameter ? { region, text: switchText(parameter, readAt) } : [],
  );
  return [...Map.groupBy(switches, ({ text }) => text)].map(([text, group]) => [
    'switch',
    `in ${group.map(({ region }) => region).join(' and ')}: ${text}`,
  ]);
};

const changes: Readonly<Record<Intent['kind'], (change: Intent) => string>> = {
  promote: ({ from, to }) => `failover from ${from} to ${to}`,
  switchover: ({ from, to }) => `switchover from ${from} to ${to}`,
  adopt: ({ to }) => `${to} was detected as the primary`,
  first: ({ to }) => `${to} was published for the first time`,
};

const changeText = ({ lastChange, regions, readAt }: Status): string => {
  if (lastChange === undefined)
    return regions.every(({ incident }) => incident.outcome === 'answered') ? 'none' : 'not read';
  if ('unreadIn' in lastChange) return `not read: it is in the journal of ${lastChange.unreadIn}`;
  const { calledAt, from, to, verifiedAt, publishedAt, refusedAt } = lastChange;
  const at = timeText(calledAt, readAt);
  if (isPromotion(lastChange) && verifiedAt === undefined && publishedAt === undefined) {
    const end = refusedAt === undefined ? `no write has succeeded in ${to} since then` : 'the request had no effect';
    return `${at}: requested that ElastiCache move the primary from ${from} to ${to}; ${end}`;
  }
  return `${at}: ${changes[lastChange.kind](lastChange)}${publishedAt === undefined ? '; not published yet' : ''}`;
};

const cooldownRow = (status: Status): readonly Row[] => {
  const end = cooldownEnd(status);
  return end === undefined ? [] : [['cooldown', `until ${timeText(end, status.readAt)}`]];
};

const problemRows = (status: Status, { config }: Hints): readonly Row[] =>
  listOpenProblems(status).flatMap(({ region, reason, detail, since, section }) => [
    [
      'problem',
      warning(`${reason} in ${region}${since ? `, since ${timeText(since, status.readAt)}` : ''}: ${detail}`),
    ],
    ['', { text: runbookReference(config, section), style: 'dim' }],
  ]);

/** Lists the outages, runs and approval requests that are in progress. */
const openRows = (status: Status): readonly Row[] =>
  status.regions.flatMap(({ region, incident }) => {
    const { availability, readAt } = status;
    const { claim, outage, gameDayPause, approval: last } = valueIfAnswered(incident) ?? {};
    // The journal also records an outage after a delayed check.
    const isOutage = outage !== undefined && (outage.told.length > 0 || availability.state === 'unserved');
    const approval = incident.outcome === 'answered' && getPendingApproval(incident.value, readAt);
    const isOngoing = isOutage && outage.servedSince === undefined;
    const declinedAt = isOngoing && last?.declinedAt && last.declinedAt >= outage.since ? last.declinedAt : undefined;
    return [
      ...(isOutage ? [['outage', outageText(outage, { ...status, region })]] : []),
      ...(claim
        ? [['run', `${claim.owner.split(':').at(-1)} in ${region}, since ${timeText(claim.since, readAt)}`]]
        : []),
      ...(approval
        ? [['approval', `pending until ${timeText(getApprovalDeadline(approval, gameDayPause, readAt), readAt)}`]]
        : []),
      ...(declinedAt ? [['approval', warning(`declined in ${region} at ${timeText(declinedAt, readAt)}`)]] : []),
    ];
  });

/** `Reconcile` runs once a minute, so it records the end of an outage some time after clients can write again. */
const outageText = (
  { since, servedSince, servedBefore, downSince }: NonNullable<Incident['outage']>,
  { region, availability, readAt }: Pick<Status, 'availability' | 'readAt'> & { readonly region: string },
): string => {
  const start = timeText(since, readAt);
  if (servedSince !== undefined) return `from ${start} to ${timeText(servedSince, readAt)}, seen in ${region}`;
  if (servedBefore && downSince)
    return `from ${start} to ${timeText(servedBefore, readAt)}, seen in ${region}; a check failed again at ${timeText(downSince, readAt)}`;
  return availability.state === 'served'
    ? `began ${start}; ${region} has not recorded its end yet`
    : `since ${start}, seen in ${region}`;
};

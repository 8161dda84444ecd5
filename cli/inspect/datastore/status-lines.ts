import { type Incident, type Intent, isPromotion } from '../../../functions/contract/journal.ts';
import { getApprovalDeadline } from '../../../functions/paging/deadline.ts';
import { describeGameDayPause } from '../../../functions/paging/lead/game-day.ts';
import type { Headline } from '../../../functions/paging/lead/headline.ts';
import type { CallResult } from '../../../functions/ports.ts';
import { getPendingApproval } from '../../../functions/reconcile/approval-request.ts';
import { isDenial, valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { isSameEpoch } from '../../../functions/shared/epoch.ts';
import { mayAct } from '../../../functions/state/automation-switch.ts';
import { isInvalidParameter } from '../../../functions/state/published-parameter.ts';
import { describeConfigDrift } from '../../aws/deployed.ts';
import { formatRunbookReference } from '../../output/format-advice.ts';
import { columns, formatCompactTime, indented, type Line, type Piece, table, warning } from '../../output/text.ts';
import { describeRunningGameDay } from '../../runs/running-game-day.ts';
import { formatServiceLines } from '../services/service-status.ts';
import { evaluateDatastoreClients, getHighestPublished, listSelfReportedPrimaries } from './clients.ts';
import { describeTakeoverFlag } from './flag-status.ts';
import { buildStatusHeadline, formatHeadline } from './headline.ts';
import { formatReplicationLag } from './lag.ts';
import { describeNextStep, type Hints } from './next-step.ts';
import { findCooldownEnd, listOpenProblems } from './open-problems.ts';
import { getReportedRole, isRegionUnreachable, type RegionStatus } from './read-region.ts';
import { findRegionByHost, type Status } from './read-status.ts';
import { describeAutomationSwitch } from './switch-text.ts';

type Row = readonly Piece[];

/** Formats a datastore's status: write availability, recommended actions, and one line per Region. Pure. */
export const formatDatastoreStatus = (status: Status, hints: Hints): readonly Line[] => [
  ...formatHeadline(status.name, buildDatastoreHeadline(status, hints), hints.config),
  ...formatDatastoreDetails(status, hints),
  ...formatServiceLines(status.services),
];

/** The lines between the headline and the services. The overview repeats any text that is styled as a warning. Pure. */
export const formatDatastoreDetails = (status: Status, hints: Hints): readonly Line[] => [
  ...[...getGameDayWarnings(status), ...getRoleWarnings(status), ...getDeploymentWarnings(status)].map((text) =>
    indented(warning(text)),
  ),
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
    ...buildCooldownRow(status),
    ...buildInProgressRows(status),
    ...buildProblemRows(status, hints),
  ]).map(indented),
];

/** Builds the headline of a datastore's status. Pure. */
export const buildDatastoreHeadline = (status: Status, hints: Hints): Headline => {
  const activeRegion = getHighestPublished(status.regions)?.primaryRegion;
  const findings = {
    clients: evaluateDatastoreClients(status),
    actions: [describeNextStep(status, hints) ?? []].flat(),
  };
  return buildStatusHeadline(
    findings,
    { ...status, cache: status.datastore, inUse: activeRegion, canSwitchOver: true },
    hints,
  );
};

const getGameDayWarnings = ({ regions, readAt, gameDay }: Status): readonly string[] => [
  ...regions.flatMap(({ incident }) => describeGameDayPause(valueOrUndefined(incident)?.gameDayPause, readAt)),
  ...(gameDay ? [describeRunningGameDay(gameDay, readAt)] : []),
];

const getRoleWarnings = (status: Status): readonly string[] => {
  const primaries = listSelfReportedPrimaries(status);
  const reportedPrimaries = status.regions.flatMap((regionState) =>
    getReportedRole(regionState) === 'PRIMARY' ? regionState.region : [],
  );
  const promotedRegion = primaries.find((region) => !reportedPrimaries.includes(region));
  if (promotedRegion)
    return [
      `${promotedRegion} has been promoted, but ElastiCache does not report the new roles yet. The other Regions will update their parameters when it does.`,
    ];
  const outdatedRegion = reportedPrimaries.find((region) => !primaries.includes(region));
  if (outdatedRegion)
    return [`ElastiCache in ${outdatedRegion} does not report the switchover yet. This is normal for a few seconds.`];
  return primaries.length < 2
    ? []
    : [`${primaries.join(' and ')} each report themselves as PRIMARY. Only the writes to one of them will be kept.`];
};

/** Describes how the local file differs from the deployed configuration. */
const getDeploymentWarnings = ({ name, datastore, regions }: Status): readonly string[] => {
  const filterRegions = (
    predicate: (deployed: ReturnType<typeof getDeployed>) => boolean | undefined,
  ): readonly string[] =>
    regions.flatMap((regionState) => (predicate(getDeployed(regionState)) ? regionState.region : []));
  const undeployedRegions = filterRegions((deployed) => deployed?.isMissing);
  if (undeployedRegions.length > 0)
    return [`${name} is in your configuration file but is not deployed in ${undeployedRegions.join(' and ')}.`];
  const configuredMode = datastore.policy.automation;
  const modeDriftRegions = filterRegions(
    (deployed) => deployed?.automation !== undefined && deployed.automation !== configuredMode,
  );
  if (modeDriftRegions.length > 0)
    return [
      `${describeConfigDrift(modeDriftRegions)} The file sets automation to ${configuredMode}, but the deployed setting applies.`,
    ];
  const driftedRegions = filterRegions((deployed) => deployed?.isOther);
  return driftedRegions.length > 0 ? [describeConfigDrift(driftedRegions)] : [];
};

const getDeployed = ({ deployed }: RegionStatus) => valueOrUndefined(deployed);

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
  const { region, group, published } = regionState;
  const role = getReportedRole(regionState);
  const actualRole = listSelfReportedPrimaries(status).includes(region) ? 'PRIMARY' : 'SECONDARY';
  if ((role === 'PRIMARY' || role === 'SECONDARY') && role !== actualRole) return warning(`${role}, outdated`);
  if (role !== undefined) return { text: role, style: role === 'PRIMARY' ? 'strong' : undefined };
  // A cluster that has left its Global Datastore may no longer be able to find it.
  const isStandalone = valueOrUndefined(published)?.separated && valueOrUndefined(published)?.primaryRegion === region;
  return group.outcome === 'answered' || isStandalone ? warning('not a member') : formatUnreadableCell(group);
};

const formatParameterCell = ({ published }: RegionStatus, { regions }: Status): Piece => {
  if (published.outcome !== 'answered')
    return isInvalidParameter(published) ? warning('not valid') : formatUnreadableCell(published);
  if (published.value === undefined) return warning('nothing yet');
  const { primaryRegion, epoch, separated } = published.value;
  const text = `${primaryRegion} (epoch ${epoch.counter}${separated ? ', separated' : ''})`;
  return isSameEpoch(epoch, getHighestPublished(regions)?.epoch) ? text : warning(`${text}, outdated`);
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

const buildProblemRows = (status: Status, { config }: Hints): readonly Row[] =>
  listOpenProblems(status).flatMap(({ region, reason, detail, since, section }) => [
    [
      'problem',
      warning(`${reason} in ${region}${since ? `, since ${formatCompactTime(since, status.readAt)}` : ''}: ${detail}`),
    ],
    ['', { text: formatRunbookReference(config, section), style: 'dim' }],
  ]);

/** Lists the outages, runs and approval requests that are in progress. */
const buildInProgressRows = (status: Status): readonly Row[] =>
  status.regions.flatMap(({ region, incident }) => {
    const { availability, readAt } = status;
    const { claim: lock, outage, gameDayPause, approval: lastApproval } = valueOrUndefined(incident) ?? {};
    // The journal also records an outage after a delayed check.
    const isOutage = outage !== undefined && (outage.told.length > 0 || availability.state === 'unserved');
    const approval = incident.outcome === 'answered' && getPendingApproval(incident.value, readAt);
    const isOngoing = isOutage && outage.servedSince === undefined;
    const declinedAt =
      isOngoing && lastApproval?.declinedAt && lastApproval.declinedAt >= outage.since
        ? lastApproval.declinedAt
        : undefined;
    return [
      ...(isOutage ? [['outage', describeOutagePeriod(outage, { ...status, region })]] : []),
      ...(lock
        ? [['run', `${lock.owner.split(':').at(-1)} in ${region}, since ${formatCompactTime(lock.since, readAt)}`]]
        : []),
      ...(approval
        ? [
            [
              'approval',
              `pending until ${formatCompactTime(getApprovalDeadline(approval, gameDayPause, readAt), readAt)}`,
            ],
          ]
        : []),
      ...(declinedAt
        ? [['approval', warning(`declined in ${region} at ${formatCompactTime(declinedAt, readAt)}`)]]
        : []),
    ];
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

import { type Incident, type Intent, isPromotion } from '../../functions/contract/journal.ts';
import { clientsLine } from '../../functions/paging/pages/lines.ts';
import { isDenial, valueIfAnswered } from '../../functions/shared/call-result.ts';
import { rebuilding, runbookSection } from '../../functions/shared/runbook-link.ts';
import { describeSwitch, mayAct } from '../../functions/state/automation-switch.ts';
import { highestOf, hostsOf } from '../../functions/state/published-record.ts';
import { columns, type Line, type Piece, type Style } from '../text.ts';
import type { RegionReading } from './read-region.ts';
import { regionBehind, type Status } from './read-status.ts';

const styleOf = { served: 'good', unserved: 'bad', unknown: 'warn' } as const;

/** The state of a datastore for people: whether clients are served, what to do, and one line for each Region. Pure. */
export const statusLines = (status: Status, flags: string): readonly Line[] => [
  [
    { text: status.name, style: 'strong' },
    '  ',
    { text: clientsLine(status.service), style: styleOf[status.service.state] },
  ],
  indented(todoOf(status, flags)),
  '',
  ...columns([
    ['REGION', 'ROLE', 'LAG', 'CLIENTS ARE LED TO', 'AUTOMATION'].map((text) => ({ text, style: 'dim' as const })),
    ...status.regions.map((reading) => row(reading)),
  ]).map(indented),
  '',
  ...columns([...recordRow(status), ...changeRow(status), ...openRows(status)]).map(indented),
];

const rebuild = `Keep writers away from the old primary, and rebuild: ${runbookSection(rebuilding)}`;

/** The next thing to do. A run that waits for people comes first. */
const todoOf = (status: Status, flags: string): Line => {
  const { name, service, regions, readAt } = status;
  const asks = regions.find(({ incident }) => isAsking(valueIfAnswered(incident), readAt));
  if (asks)
    return { text: `${asks.region} waits for people. To answer it: gdf approve ${name}${flags}`, style: 'strong' };
  const isServed = service.state === 'served';
  const warning = isServed ? recordTodo(status, flags) : undefined;
  if (warning) return warning;
  const atWork = isServed ? undefined : regions.find(({ incident }) => valueIfAnswered(incident)?.claim);
  if (atWork) return `A run is at work in ${atWork.region}. To follow: gdf status ${name} --watch${flags}`;
  const lead = highestOf(regions.map(({ published }) => valueIfAnswered(published)));
  if (lead?.separated) return { text: `${lead.primaryRegion} left its Global Datastore. ${rebuild}`, style: 'strong' };
  if (isServed) return 'Nothing to do.';
  return { text: `To see what a failover would do: gdf plan ${name}${flags}`, style: 'strong' };
};

/** A warning if the DNS record does not lead to the published primary, or cannot be read. */
const recordTodo = ({ name, datastore: { dns, policy }, record, regions }: Status, flags: string): Line | undefined => {
  const lead = highestOf(regions.map(({ published }) => valueIfAnswered(published)));
  if (dns === 'none' || record === undefined || lead === undefined) return undefined;
  if (record.outcome !== 'answered')
    return { text: `Clients that use ${dns.record} may be led elsewhere: it cannot be read now.`, style: 'warn' };
  if (hostsOf(lead).includes((record.value ?? '').replace(/\.$/, ''))) return undefined;
  const there = regions.find(({ region }) => region === lead.primaryRegion)?.automation.automation;
  // `gdf resume` deletes the switch. It does not change the configured mode.
  const remedy = mayAct(policy.automation) ? `: gdf resume ${name}${flags}` : '.';
  const next =
    there === undefined || mayAct(there)
      ? 'Reconcile tries again every minute.'
      : `Reconcile changes nothing while automation is ${there} there${remedy}`;
  return { text: `Clients that use ${dns.record} are not led to ${lead.primaryRegion}. ${next}`, style: 'warn' };
};

/** Whether a run waits for people: the request is not answered or expired, and its run still holds the claim. */
const isAsking = (incident: Incident | undefined, now: number): boolean => {
  const { approval, claim } = incident ?? {};
  return (
    approval !== undefined &&
    claim?.owner === approval.owner &&
    !approval.usedAt &&
    !approval.declinedAt &&
    Date.parse(approval.expiresAt) > now
  );
};

const indented = (line: Line): Line => ['  ', ...[line].flat()];

/** A cluster that left its Global Datastore may not find it any more. */
const isAlone = ({ region, published }: RegionReading): boolean =>
  valueIfAnswered(published)?.separated === true && valueIfAnswered(published)?.primaryRegion === region;

const row = (reading: RegionReading): readonly Piece[] => {
  const { region, group, automation } = reading;
  const role = valueIfAnswered(group)?.members.find((member) => member.region === region)?.role;
  if (group.outcome === 'dark') return [region, { text: 'does not answer', style: 'bad' }];
  const roleStyle: Style | undefined = role === 'PRIMARY' ? 'strong' : role === undefined ? 'warn' : undefined;
  return [
    region,
    {
      text: role ?? (group.outcome === 'answered' || isAlone(reading) ? 'no member' : inShort(group)),
      style: roleStyle,
    },
    role === 'SECONDARY' ? lagOf(reading) : '',
    leadOf(reading),
    { text: describeSwitch(automation), style: mayAct(automation.automation) ? undefined : 'warn' },
  ];
};

/** A denial is too long for a cell. It is explained below the table. */
const inShort = ({ code, detail }: { readonly code?: string; readonly detail: string }): string =>
  isDenial(code) ? 'access denied' : detail;

/** The replication lag by AWS's metric. If that is missing, the delay of the last heartbeat, as an upper limit. */
const lagOf = ({ lag, probe }: RegionReading): Piece => {
  const seconds = valueIfAnswered(lag);
  if (seconds !== undefined) return `${seconds} s`;
  const delay = valueIfAnswered(probe)?.lastDelayMs;
  return delay === undefined ? 'unknown' : `at most ${(delay / 1000).toFixed(1)} s`;
};

const leadOf = ({ published }: RegionReading): Piece => {
  if (published.outcome !== 'answered') return { text: inShort(published), style: 'warn' };
  const record = published.value;
  return record === undefined
    ? { text: 'nowhere yet', style: 'warn' }
    : `${record.primaryRegion} (epoch ${record.epoch.counter}${record.separated ? ', separated' : ''})`;
};

const recordRow = ({ datastore: { dns }, record, regions }: Status): readonly Piece[][] => {
  if (dns === 'none' || record === undefined) return [];
  if (record.outcome !== 'answered')
    return [['DNS record', { text: `${dns.record}: ${inShort(record)}`, style: 'warn' }]];
  const region = regionBehind(record.value, regions);
  return [['DNS record', `${dns.record} leads to ${record.value ?? 'nothing'}${region ? ` (${region})` : ''}`]];
};

const changes: Readonly<Record<Intent['kind'], (change: Intent) => string>> = {
  promote: ({ from, to }) => `${to} took over from ${from} in a failover`,
  switchover: ({ from, to }) => `the primary was moved from ${from} to ${to} on purpose`,
  adopt: ({ to }) => `${to} was published: it was the primary already`,
  first: ({ to }) => `${to} was published for the first time`,
};

const changeRow = ({ lastChange }: Status): readonly Piece[][] => {
  if (lastChange === undefined) return [['last change', 'none is noted']];
  if ('unreadIn' in lastChange) return [['last change', `noted in ${lastChange.unreadIn}, which does not answer`]];
  const { calledAt, from, to, verifiedAt, publishedAt, refusedAt } = lastChange;
  if (isPromotion(lastChange) && verifiedAt === undefined && publishedAt === undefined) {
    const end = refusedAt === undefined ? `${to} was not seen to take writes since` : 'it refused';
    return [['last change', `${calledAt}: ElastiCache was asked to move the primary from ${from} to ${to}; ${end}`]];
  }
  const end = publishedAt === undefined ? '; it is not published yet' : '';
  return [['last change', `${calledAt}: ${changes[lastChange.kind](lastChange)}${end}`]];
};

/** Outages, runs and requests for approval that are in progress. */
const openRows = ({ regions, readAt, service }: Status): readonly Piece[][] =>
  regions.flatMap(({ region, incident }) => {
    const { claim, approval, outage } = valueIfAnswered(incident) ?? {};
    // An outage of which people were not told may only be a late check.
    const isWorthALine = outage !== undefined && (outage.told.length > 0 || service.state !== 'served');
    return [
      ...(isWorthALine ? [['outage', outageSeen(outage, { region, service })]] : []),
      ...(claim ? [['at work', `${claim.owner.split(':').at(-1)} in ${region}, since ${claim.since}`]] : []),
      ...(isAsking(valueIfAnswered(incident), readAt) ? [['question', `open until ${approval?.expiresAt}`]] : []),
    ];
  });

/** `Reconcile` runs once a minute, so it notes the end of an outage some time after clients are served. */
const outageSeen = (
  { since, servedSince }: NonNullable<Incident['outage']>,
  { region, service }: Pick<Status, 'service'> & { readonly region: string },
): string => {
  if (servedSince !== undefined) return `from ${since} to ${servedSince}, as ${region} saw it`;
  return service.state === 'served'
    ? `since ${since}; ${region} has not noted its end yet`
    : `since ${since}, as ${region} sees it`;
};

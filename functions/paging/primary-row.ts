import type { Availability } from '../contract/availability.ts';
import type { Successor } from '../contract/evidence.ts';
import type { PrimaryRow } from '../contract/names.ts';
import { hasStaleDnsClients } from '../publication/dns-advice.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { formatEpoch } from '../shared/epoch.ts';
import type { Observation } from '../state/observation.ts';
import { formatClientsLine } from './lead/headline.ts';

/** One check's observation of a datastore or cache. Only a datastore has `groups` and a `successor`. */
interface RowInput
  extends Pick<Observation, 'localRegion' | 'name' | 'published'>,
    Partial<Pick<Observation, 'groups'>> {
  /** Undefined if nothing is published, in which case no test write was attempted. */
  readonly availability: Availability | undefined;
  readonly successor?: Successor | undefined;
}

/**
 * Builds a row of the dashboard's first table: the primary in this Region's parameter, and any conflicting evidence. A
 * partitioned Region may have been replaced without detecting it, so a row is `ok` only if every Region's parameter
 * agrees.
 */
export const buildPrimaryRow = (input: RowInput): PrimaryRow => {
  const {
    localRegion,
    name,
    published,
    availability = { state: 'unknown', detail: 'no parameter is published in this Region' },
  } = input;
  const local = valueOrUndefined(published.get(localRegion));
  const conflicts = listReportedPrimaries(input).filter(({ primary }) => primary !== local?.primaryRegion);
  const warnings = [
    ...conflicts.map(({ source, primary }) => `${source} reports ${primary}`),
    ...[...published].flatMap(([region, result]) =>
      valueOrUndefined(result) ? [] : `could not read a parameter in ${region}`,
    ),
  ];
  const isHealthy = warnings.length === 0 && availability.state === 'served' && !hasStaleDnsClients(availability.dns);
  return {
    datastore: name,
    state: isHealthy ? 'ok' : 'ATTENTION',
    primary: local ? `${local.primaryRegion}${conflicts.length > 0 ? ', DISPUTED' : ''}` : 'unknown',
    doubts: warnings.join('; ') || 'none',
    clients: formatClientsLine(availability),
    epoch: local ? formatEpoch(local.epoch) : 'unknown',
  };
};

/** Lists each source that reports a primary. */
const listReportedPrimaries = ({
  published,
  groups,
  successor,
}: RowInput): readonly { source: string; primary: string }[] => [
  ...[...published].flatMap(([region, result]) => {
    const primary = valueOrUndefined(result)?.primaryRegion;
    return primary ? { source: `the parameter in ${region}`, primary } : [];
  }),
  ...[...(groups ?? [])].flatMap(([region, result]) =>
    (valueOrUndefined(result)?.members ?? [])
      .filter(({ role }) => role === 'PRIMARY')
      .map((member) => ({ source: `ElastiCache in ${region}`, primary: member.region })),
  ),
  ...(successor ? [{ source: `epoch ${successor.epoch.counter}`, primary: successor.epoch.region }] : []),
];

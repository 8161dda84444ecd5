import { getTakeoverForRegion } from '../../functions/contract/takeover.ts';
import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { countReconcilePasses, formatRunTime, getDetailString, getEntries } from './reading/entries.ts';
import {
  type EndpointWrite,
  getAutomationModeAt,
  getDnsStateAt,
  getPublishedEndpointAt,
  getWriteHost,
  listDatastoreWrites,
} from './reading/publications.ts';
import { listTrueStatesDuring } from './reading/true-state.ts';

/** Whether a function in the takeover Region published that Region's configured endpoint as the new primary. */
const isTakeover = ({
  isByOrchestrator: isOrchestratorWrite,
  region,
  owner: datastoreEntry,
  record,
  before,
}: EndpointWrite): boolean =>
  isOrchestratorWrite &&
  record?.primaryRegion === region &&
  before?.primaryRegion !== region &&
  getTakeoverForRegion(datastoreEntry.datastore, region)?.endpoint === getWriteHost(record);

/**
 * Whether an operator intervened, or a call within the takeover Region failed. A not-found response is not a failure.
 */
const isInterference = (entry: Entry, region: string): boolean =>
  entry.name === 'people:Acted' ||
  (entry.region === region &&
    (entry.detail?.fault !== undefined ||
      (entry.kind === 'call' &&
        getDetailString(entry, 'from') === region &&
        !/^OK$|NotFound$/.test(getDetailString(entry, 'outcome')))));

/**
 * Whether the control plane stayed down until `to`. During that time, the takeover Region must have been healthy and
 * able to act, and its endpoint must have stayed published.
 */
const wasTakeoverRequired = (
  record: RunRecord,
  { at: from, region, owner: datastoreEntry }: EndpointWrite,
  to: number,
): boolean => {
  const s3Faults = getEntries(record, 'fault').filter(({ name, at }) => name.startsWith('s3:') && at <= to);
  const hasInterference = record.entries.some(
    (entry) => entry.at >= from && entry.at <= to && isInterference(entry, region),
  );
  return (
    to <= record.groundTruth.endedAt &&
    !hasInterference &&
    s3Faults.every((_, index) => index % 2 === 1 || (s3Faults[index + 1]?.at ?? to) < from) &&
    countReconcilePasses(record, region, { from, to }) >= 2 &&
    getPublishedEndpointAt(record, { region, datastore: datastoreEntry.name, at: to })?.primaryRegion === region &&
    [from, to].every((at) =>
      ['auto', 'approve'].includes(getAutomationModeAt(record, { region, datastoreEntry, at })),
    ) &&
    listTrueStatesDuring(record, { from, to }).every(
      (state) =>
        !state.reachesRoute53(region) &&
        state.canReach(region, region, 'api') &&
        state.areAllShardsUp(region, datastoreEntry.name),
    )
  );
};

/**
 * Whether the DNS name resolves to the takeover Region, either through the flag or because the DNS record already
 * pointed there.
 */
const resolvesToTakeoverRegion = (
  record: RunRecord,
  { owner: datastoreEntry, record: published }: EndpointWrite,
  at: number,
): boolean => {
  const health = getEntries(record, 'effect', 'route53:HealthChanged').findLast(
    (entry) => entry.at <= at && getDetailString(entry, 'path') === `/${datastoreEntry.name}`,
  );
  return (
    health?.detail?.isHealthy === false ||
    getDnsStateAt(record, datastoreEntry, at).target === (published && getWriteHost(published))
  );
};

export const l10: Checker = {
  id: 'L10',
  guarantee: 'While the Route 53 control plane is down, `dns.takeover` clients still fail over to the takeover Region.',
  check: (record) =>
    listDatastoreWrites(record)
      .filter(isTakeover)
      .flatMap((endpointWrite) => {
        const { at, region, owner: datastoreEntry, entry } = endpointWrite;
        const deadline = at + bounds.takeover;
        if (
          !wasTakeoverRequired(record, endpointWrite, deadline) ||
          resolvesToTakeoverRegion(record, endpointWrite, deadline)
        )
          return [];
        const message = `${region} published ${datastoreEntry.name} at ${formatRunTime(record, at)} without Route 53's control plane, but at ${formatRunTime(record, deadline)} its DNS name did not resolve there`;
        return [{ id: 'L10', at: deadline, message, entries: [entry] }];
      }),
};

import { getTakeoverForRegion } from '../../functions/contract/takeover.ts';
import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import { countReconcilePasses, detailText, formatRunTime, getEntries } from './reading/entries.ts';
import {
  automationAt,
  type EndpointWrite,
  getDnsStateAt,
  listDatastoreWrites,
  publishedAt,
  writeHost,
} from './reading/publications.ts';
import { trueStatesDuring } from './reading/true-state.ts';

/** Whether a function in the takeover Region published that Region's configured endpoint as the new primary. */
const isTakeover = ({ ours, region, named, record, before }: EndpointWrite): boolean =>
  ours &&
  record?.primaryRegion === region &&
  before?.primaryRegion !== region &&
  getTakeoverForRegion(named.datastore, region)?.endpoint === writeHost(record);

/**
 * Whether an operator intervened, or a call within the takeover Region failed. A not-found response is not a failure.
 */
const isInterference = (entry: Entry, region: string): boolean =>
  entry.name === 'people:Acted' ||
  (entry.region === region &&
    (entry.detail?.fault !== undefined ||
      (entry.kind === 'call' &&
        detailText(entry, 'from') === region &&
        !/^OK$|NotFound$/.test(detailText(entry, 'outcome')))));

/**
 * Whether the control plane stayed down until `to`. During that time, the takeover Region must have been healthy and
 * able to act, and its endpoint must have stayed published.
 */
const wasTakeoverRequired = (record: RunRecord, { at: from, region, named }: EndpointWrite, to: number): boolean => {
  const s3 = getEntries(record, 'fault').filter(({ name, at }) => name.startsWith('s3:') && at <= to);
  const hasInterference = record.entries.some(
    (entry) => entry.at >= from && entry.at <= to && isInterference(entry, region),
  );
  return (
    to <= record.truth.endedAt &&
    !hasInterference &&
    s3.every((_, index) => index % 2 === 1 || (s3[index + 1]?.at ?? to) < from) &&
    countReconcilePasses(record, region, { from, to }) >= 2 &&
    publishedAt(record, { region, datastore: named.name, at: to })?.primaryRegion === region &&
    [from, to].every((at) => ['auto', 'approve'].includes(automationAt(record, { region, named, at }))) &&
    trueStatesDuring(record, { from, to }).every(
      (state) =>
        !state.reachesRoute53(region) && state.reaches(region, region, 'api') && state.isWhole(region, named.name),
    )
  );
};

/**
 * Whether the DNS name resolves to the takeover Region, either through the flag or because the DNS record already
 * pointed there.
 */
const resolvesToTakeoverRegion = (
  record: RunRecord,
  { named, record: published }: EndpointWrite,
  at: number,
): boolean => {
  const health = getEntries(record, 'effect', 'route53:HealthChanged').findLast(
    (entry) => entry.at <= at && detailText(entry, 'path') === `/${named.name}`,
  );
  return (
    health?.detail?.isHealthy === false ||
    getDnsStateAt(record, named, at).target === (published && writeHost(published))
  );
};

export const l10: Checker = {
  id: 'L10',
  promise: 'While the Route 53 control plane is down, `dns.takeover` clients still fail over to the takeover Region.',
  check: (record) =>
    listDatastoreWrites(record)
      .filter(isTakeover)
      .flatMap((written) => {
        const { at, region, named, entry } = written;
        const by = at + bounds.takeover;
        if (!wasTakeoverRequired(record, written, by) || resolvesToTakeoverRegion(record, written, by)) return [];
        const what = `${region} published ${named.name} at ${formatRunTime(record, at)} without Route 53's control plane, but at ${formatRunTime(record, by)} its DNS name did not resolve there`;
        return [{ id: 'L10', at: by, what, entries: [entry] }];
      }),
};

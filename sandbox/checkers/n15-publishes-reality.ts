import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { detailText, formatRunTime, getEntries, recordNames } from './reading/entries.ts';
import { listClusterHosts } from './reading/hosts.ts';
import { epochToText, sameEpoch } from './reading/journal.ts';
import {
  type Batch,
  type EndpointWrite,
  findHostRegions,
  listCacheWrites,
  listDatastoreWrites,
  listDnsBatches,
  type Publisher,
  writeHost,
} from './reading/publications.ts';
import { wasReplacementUndetectable } from './reading/replaced.ts';
import { rolesDuring, wasAheadOfApi } from './reading/roles.ts';
import { isBehindFlappingLink } from './reading/stale-view.ts';
import { wasTouched, writableSince } from './reading/writes.ts';

interface Claim {
  readonly at: number;
  readonly datastore: string;
  /** `by` is the Region that publishes, and `region` is the Region whose endpoint it publishes as the primary. */
  readonly by: string;
  readonly region: string;
}

/** Whether a Region was primary or separated so recently that the publisher may be unaware of a change. */
const wasPrimary = (record: RunRecord, { at, datastore, by, region }: Claim): boolean => {
  const window = { from: at - bounds.news, to: at };
  const roles = rolesDuring(record, datastore, window);
  if (roles.some(({ primary, separated }) => primary === region || separated.has(region))) return true;
  if (by === region && wasAheadOfApi(record, { datastore, region }, window)) return true;
  return (
    wasReplacementUndetectable(record, { at, datastore, by, region }) ||
    isBehindFlappingLink(record, { at, datastore, region })
  );
};

const checkTestWrites = (record: RunRecord, { at, datastore, region }: Claim): string | undefined => {
  // Another Region's promotion can demote the cluster between its test writes and the publication.
  const since =
    writableSince(record, { region, datastore, at }) ??
    writableSince(record, { region, datastore, at: at - bounds.overtaken });
  if (since === undefined) return `the cluster in ${region} was not accepting writes`;
  const touched = wasTouched(record, { region, datastore }, { from: since, to: at });
  return touched
    ? undefined
    : `not every shard had accepted a test write since the cluster became writable (${formatRunTime(record, since)})`;
};

/** Whether the primary's Region published the same endpoint for itself, with the same epoch. */
const isCopy = (record: RunRecord, { at, named, record: copy }: EndpointWrite<Publisher>): boolean =>
  copy !== undefined &&
  [...listDatastoreWrites(record), ...listCacheWrites(record)].some(
    (other) =>
      other.at <= at &&
      other.region === copy.primaryRegion &&
      other.named.name === named.name &&
      sameEpoch(other.record?.epoch, copy.epoch) &&
      writeHost(other.record ?? copy) === writeHost(copy),
  );

const findDatastoreProblem = (record: RunRecord, written: EndpointWrite): string | undefined => {
  const { at, region, named, record: published } = written;
  if (!published) return undefined;
  const { primaryRegion } = published;
  const claim = { at, datastore: named.name, by: region, region: primaryRegion };
  if (!wasPrimary(record, claim)) return `${primaryRegion} was not the actual primary`;
  const hosts = findHostRegions(record, named, writeHost(published));
  if (!hosts.includes(primaryRegion)) return `${writeHost(published)} is not an endpoint in ${primaryRegion}`;
  if (primaryRegion === region) return checkTestWrites(record, claim);
  return isCopy(record, written) ? undefined : `${primaryRegion} has not published that value for itself`;
};

const checkParameters = (record: RunRecord): readonly Violation[] =>
  listDatastoreWrites(record).flatMap((written) => {
    const problem = written.ours ? findDatastoreProblem(record, written) : undefined;
    const { at, region, named, entry, record: published } = written;
    const what = `${region} published ${published?.primaryRegion} as primary of ${named.name} (epoch ${epochToText(published?.epoch)}) at ${formatRunTime(record, at)} although ${problem}`;
    return problem === undefined ? [] : [{ id: 'N15', at, what, entries: [entry] }];
  });

/**
 * A cache under `backups` has no roles. The home Region's endpoint is published first, and a restore publishes its own
 * Region's endpoint. Any other write must be a copy of what the referenced Region has published.
 */
const findCacheProblem = (record: RunRecord, written: EndpointWrite<Publisher>): string | undefined => {
  const { at, region, named, record: published } = written;
  if (!published) return undefined;
  const { primaryRegion } = published;
  if (primaryRegion !== region)
    return isCopy(record, written) ? undefined : `${primaryRegion} has not published that value for itself`;
  if (isRestoring(record, written)) return undefined;
  if (changesCluster(record, written)) return 'no restore pointed clients to that cluster';
  if (record.config.backups?.[named.name]?.home === region) return undefined;
  const wasPublishedBefore = listCacheWrites(record).some(
    (other) =>
      other.at < at && other.region === region && other.named === named && other.record?.primaryRegion === region,
  );
  return wasPublishedBefore ? undefined : 'neither a restore nor an operator pointed clients there';
};

/** Whether a Region publishes a different local cluster than last time, or its spare on the first publication. */
const changesCluster = (record: RunRecord, written: EndpointWrite<Publisher>): boolean => {
  const { at, region, named } = written;
  const localClusters = listClusterHosts(record, named.name).filter((each) => each.region === region);
  const findCluster = ({ record: value }: EndpointWrite<Publisher>) =>
    value && localClusters.find(({ hosts }) => hosts.includes(writeHost(value)));
  const before = listCacheWrites(record).filter(
    (other) => other.at < at && other.region === region && other.named === named && findCluster(other),
  );
  // After a manual edit, the Region can either keep the edited value or restore its own.
  const last = [before.at(-1), before.findLast(({ ours }) => ours)].map((each) =>
    each ? findCluster(each) : localClusters[0],
  );
  return findCluster(written) !== undefined && !last.includes(findCluster(written));
};

/** Whether a restore in that Region was in the state that points clients to it. */
const isRestoring = (record: RunRecord, { at, region }: EndpointWrite<Publisher>): boolean => {
  const steps = getEntries(record, 'state', 'PublishCache').filter((step) => step.region === region);
  const entered = steps.filter((step) => detailText(step, 'at') === 'entered' && step.at <= at);
  return entered.length > steps.filter((step) => detailText(step, 'at') === 'exited' && step.at < at).length;
};

const checkCaches = (record: RunRecord): readonly Violation[] =>
  listCacheWrites(record).flatMap((written) => {
    const problem = written.ours ? findCacheProblem(record, written) : undefined;
    const { at, region, named, entry, record: published } = written;
    const what = `${region} pointed the clients of ${named.name} to ${published?.primaryRegion} (epoch ${epochToText(published?.epoch)}) at ${formatRunTime(record, at)} although ${problem}`;
    return problem === undefined ? [] : [{ id: 'N15', at, what, entries: [entry] }];
  });

const checkDnsBatch = (record: RunRecord, batch: Batch): readonly Violation[] =>
  Object.keys(record.config.datastores).flatMap((name) => {
    const datastore = record.config.datastores[name];
    const named = datastore && { name, datastore };
    const dnsNames = named && recordNames(named);
    const created = batch.changes.find(
      (change) => change.action !== 'DELETE' && change.type === 'CNAME' && change.name === dnsNames?.cname,
    );
    if (!named || !created || batch.zone !== dnsNames?.zone) return [];
    const host = created.values[0] ?? '';
    const [region] = findHostRegions(record, named, host);
    const call = getEntries(record, 'call', 'route53:ChangeResourceRecordSets').find(
      (each) => detailText(each, 'requestId') === detailText(batch.entry, 'requestId'),
    );
    const by = call ? detailText(call, 'from') : (region ?? '');
    const claim = { at: batch.at, datastore: name, by, region: region ?? '' };
    const problem =
      region === undefined
        ? `${host} is not a member's endpoint`
        : wasPrimary(record, claim)
          ? checkTestWrites(record, claim)
          : `${region} was not the actual primary`;
    const what = `the DNS record of ${name} was pointed to ${host} at ${formatRunTime(record, batch.at)} although ${problem}`;
    return problem === undefined ? [] : [{ id: 'N15', at: batch.at, what, entries: [batch.entry] }];
  });

export const n15: Checker = {
  id: 'N15',
  promise:
    'Nothing is published before those test writes succeed. A Region publishes only itself, or copies the parameter of a Region whose own ElastiCache API confirms it. It copies only a higher epoch, or the same epoch to undo an edit.',
  check: (record) => [
    ...checkParameters(record),
    ...checkCaches(record),
    ...listDnsBatches(record)
      .filter(({ ours }) => ours)
      .flatMap((batch) => checkDnsBatch(record, batch)),
  ],
};

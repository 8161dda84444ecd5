import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { formatRunTime, getDetailString, getDnsRecordNames, getEntries } from './reading/entries.ts';
import { listClusterHosts } from './reading/hosts.ts';
import { formatRecordedEpoch, sameEpoch } from './reading/journal.ts';
import {
  type DnsBatch,
  type EndpointWrite,
  findHostRegions,
  getWriteHost,
  listCacheWrites,
  listDatastoreWrites,
  listDnsBatches,
  type Publisher,
} from './reading/publications.ts';
import { wasReplacementUndetectable } from './reading/replaced-primary.ts';
import { listRolesDuring, wasAheadOfApi } from './reading/roles.ts';
import { isBehindFlappingLink } from './reading/stale-view.ts';
import { getWritableSince, hasPassedTestWrites } from './reading/writes.ts';

interface PublishedPrimary {
  readonly at: number;
  readonly datastore: string;
  /**
   * `publisher` is the Region that publishes, and `region` is the Region whose endpoint it publishes as the primary.
   */
  readonly publisher: string;
  readonly region: string;
}

/** Whether a Region was primary or separated so recently that the publisher may be unaware of a change. */
const wasPrimary = (record: RunRecord, { at, datastore, publisher, region }: PublishedPrimary): boolean => {
  const window = { from: at - bounds.news, to: at };
  const roles = listRolesDuring(record, datastore, window);
  if (roles.some(({ primary, separated }) => primary === region || separated.has(region))) return true;
  if (publisher === region && wasAheadOfApi(record, { datastore, region }, window)) return true;
  return (
    wasReplacementUndetectable(record, { at, datastore, observer: publisher, region }) ||
    isBehindFlappingLink(record, { at, datastore, region })
  );
};

const checkTestWrites = (record: RunRecord, { at, datastore, region }: PublishedPrimary): string | undefined => {
  // Another Region's promotion can demote the cluster between its test writes and the publication.
  const since =
    getWritableSince(record, { region, datastore, at }) ??
    getWritableSince(record, { region, datastore, at: at - bounds.publishDelay });
  if (since === undefined) return `the cluster in ${region} was not accepting writes`;
  const hasTestWrites = hasPassedTestWrites(record, { region, datastore }, { from: since, to: at });
  return hasTestWrites
    ? undefined
    : `not every shard had accepted a test write since the cluster became writable (${formatRunTime(record, since)})`;
};

/** Whether the primary's Region published the same endpoint for itself, with the same epoch. */
const isCopy = (record: RunRecord, { at, owner, record: copy }: EndpointWrite<Publisher>): boolean =>
  copy !== undefined &&
  [...listDatastoreWrites(record), ...listCacheWrites(record)].some(
    (other) =>
      other.at <= at &&
      other.region === copy.primaryRegion &&
      other.owner.name === owner.name &&
      sameEpoch(other.record?.epoch, copy.epoch) &&
      getWriteHost(other.record ?? copy) === getWriteHost(copy),
  );

const findDatastoreProblem = (record: RunRecord, endpointWrite: EndpointWrite): string | undefined => {
  const { at, region, owner: datastoreEntry, record: published } = endpointWrite;
  if (!published) return undefined;
  const { primaryRegion } = published;
  const publication = { at, datastore: datastoreEntry.name, publisher: region, region: primaryRegion };
  if (!wasPrimary(record, publication)) return `${primaryRegion} was not the actual primary`;
  const hosts = findHostRegions(record, datastoreEntry, getWriteHost(published));
  if (!hosts.includes(primaryRegion)) return `${getWriteHost(published)} is not an endpoint in ${primaryRegion}`;
  if (primaryRegion === region) return checkTestWrites(record, publication);
  return isCopy(record, endpointWrite) ? undefined : `${primaryRegion} has not published that value for itself`;
};

const checkParameters = (record: RunRecord): readonly Violation[] =>
  listDatastoreWrites(record).flatMap((endpointWrite) => {
    const problem = endpointWrite.isByOrchestrator ? findDatastoreProblem(record, endpointWrite) : undefined;
    const { at, region, owner: datastoreEntry, entry, record: published } = endpointWrite;
    const message = `${region} published ${published?.primaryRegion} as primary of ${datastoreEntry.name} (epoch ${formatRecordedEpoch(published?.epoch)}) at ${formatRunTime(record, at)} although ${problem}`;
    return problem === undefined ? [] : [{ id: 'N15', at, message, entries: [entry] }];
  });

/**
 * A cache under `backups` has no roles. The home Region's endpoint is published first, and a restore publishes its own
 * Region's endpoint. Any other write must be a copy of what the referenced Region has published.
 */
const findCacheProblem = (record: RunRecord, endpointWrite: EndpointWrite<Publisher>): string | undefined => {
  const { at, region, owner, record: published } = endpointWrite;
  if (!published) return undefined;
  const { primaryRegion } = published;
  if (primaryRegion !== region)
    return isCopy(record, endpointWrite) ? undefined : `${primaryRegion} has not published that value for itself`;
  if (isRestoring(record, endpointWrite)) return undefined;
  if (isClusterChange(record, endpointWrite)) return 'no restore pointed clients to that cluster';
  if (record.config.backups?.[owner.name]?.home === region) return undefined;
  const wasPublishedBefore = listCacheWrites(record).some(
    (other) =>
      other.at < at && other.region === region && other.owner === owner && other.record?.primaryRegion === region,
  );
  return wasPublishedBefore ? undefined : 'neither a restore nor an operator pointed clients there';
};

/** Whether a Region publishes a different local cluster than last time, or its spare on the first publication. */
const isClusterChange = (record: RunRecord, endpointWrite: EndpointWrite<Publisher>): boolean => {
  const { at, region, owner } = endpointWrite;
  const localClusters = listClusterHosts(record, owner.name).filter((candidate) => candidate.region === region);
  const findCluster = ({ record: value }: EndpointWrite<Publisher>) =>
    value && localClusters.find(({ hosts }) => hosts.includes(getWriteHost(value)));
  const earlierWrites = listCacheWrites(record).filter(
    (other) => other.at < at && other.region === region && other.owner === owner && findCluster(other),
  );
  // After a manual edit, the Region can either keep the edited value or restore its own.
  const previousClusters = [
    earlierWrites.at(-1),
    earlierWrites.findLast(({ isByOrchestrator: isOrchestratorWrite }) => isOrchestratorWrite),
  ].map((candidate) => (candidate ? findCluster(candidate) : localClusters[0]));
  return findCluster(endpointWrite) !== undefined && !previousClusters.includes(findCluster(endpointWrite));
};

/** Whether a restore in that Region was in the state that points clients to it. */
const isRestoring = (record: RunRecord, { at, region }: EndpointWrite<Publisher>): boolean => {
  const steps = getEntries(record, 'state', 'PublishCache').filter((step) => step.region === region);
  const entryEvents = steps.filter((step) => getDetailString(step, 'at') === 'entered' && step.at <= at);
  return entryEvents.length > steps.filter((step) => getDetailString(step, 'at') === 'exited' && step.at < at).length;
};

const checkCaches = (record: RunRecord): readonly Violation[] =>
  listCacheWrites(record).flatMap((endpointWrite) => {
    const problem = endpointWrite.isByOrchestrator ? findCacheProblem(record, endpointWrite) : undefined;
    const { at, region, owner, entry, record: published } = endpointWrite;
    const message = `${region} pointed the clients of ${owner.name} to ${published?.primaryRegion} (epoch ${formatRecordedEpoch(published?.epoch)}) at ${formatRunTime(record, at)} although ${problem}`;
    return problem === undefined ? [] : [{ id: 'N15', at, message, entries: [entry] }];
  });

const checkDnsBatch = (record: RunRecord, batch: DnsBatch): readonly Violation[] =>
  Object.keys(record.config.datastores).flatMap((name) => {
    const datastore = record.config.datastores[name];
    const datastoreEntry = datastore && { name, datastore };
    const dnsNames = datastoreEntry && getDnsRecordNames(datastoreEntry);
    const createdRecord = batch.changes.find(
      (change) => change.action !== 'DELETE' && change.type === 'CNAME' && change.name === dnsNames?.cname,
    );
    if (!datastoreEntry || !createdRecord || batch.zone !== dnsNames?.zone) return [];
    const host = createdRecord.values[0] ?? '';
    const [region] = findHostRegions(record, datastoreEntry, host);
    const call = getEntries(record, 'call', 'route53:ChangeResourceRecordSets').find(
      (candidate) => getDetailString(candidate, 'requestId') === getDetailString(batch.entry, 'requestId'),
    );
    const publisher = call ? getDetailString(call, 'from') : (region ?? '');
    const publication = { at: batch.at, datastore: name, publisher, region: region ?? '' };
    const problem =
      region === undefined
        ? `${host} is not a member's endpoint`
        : wasPrimary(record, publication)
          ? checkTestWrites(record, publication)
          : `${region} was not the actual primary`;
    const message = `the DNS record of ${name} was pointed to ${host} at ${formatRunTime(record, batch.at)} although ${problem}`;
    return problem === undefined ? [] : [{ id: 'N15', at: batch.at, message, entries: [batch.entry] }];
  });

export const n15: Checker = {
  id: 'N15',
  guarantee:
    'Nothing is published before those test writes succeed. A Region publishes only itself, or copies the parameter of a Region whose own ElastiCache API confirms it. It copies only a higher epoch, or the same epoch to undo an edit.',
  check: (record) => [
    ...checkParameters(record),
    ...checkCaches(record),
    ...listDnsBatches(record)
      .filter(({ isByOrchestrator: isOrchestratorWrite }) => isOrchestratorWrite)
      .flatMap((batch) => checkDnsBatch(record, batch)),
  ],
};

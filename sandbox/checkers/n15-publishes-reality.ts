import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { clock, entriesOf, recordNames, text } from './reading/entries.ts';
import { hostedFor } from './reading/hosts.ts';
import { said, sameEpoch } from './reading/journal.ts';
import {
  type Batch,
  batchesOf,
  type Publisher,
  regionsOfHost,
  type Written,
  writeHost,
  writtenForCaches,
  writtenRecords,
} from './reading/publications.ts';
import { wasReplacedUnseen } from './reading/replaced.ts';
import { rolesDuring, wasAhead } from './reading/roles.ts';
import { isBehindFlappingLink } from './reading/stale-view.ts';
import { wasTouched, writableSince } from './reading/writes.ts';

interface Claim {
  readonly at: number;
  readonly datastore: string;
  /** `by` is the publishing Region, and `region` is the Region that it publishes as primary. */
  readonly by: string;
  readonly region: string;
}

/** Whether a Region was primary or separated so recently that the publisher may be unaware of a change. */
const wasPrimary = (record: RunRecord, { at, datastore, by, region }: Claim): boolean => {
  const window = { from: at - bounds.news, to: at };
  const roles = rolesDuring(record, datastore, window);
  if (roles.some(({ primary, separated }) => primary === region || separated.has(region))) return true;
  if (by === region && wasAhead(record, { datastore, region }, window)) return true;
  return (
    wasReplacedUnseen(record, { at, datastore, by, region }) || isBehindFlappingLink(record, { at, datastore, region })
  );
};

const unproven = (record: RunRecord, { at, datastore, region }: Claim): string | undefined => {
  // Another Region's promotion can demote the cluster between its test writes and the publication.
  const since =
    writableSince(record, { region, datastore, at }) ??
    writableSince(record, { region, datastore, at: at - bounds.overtaken });
  if (since === undefined) return `the cluster in ${region} was not accepting writes`;
  const touched = wasTouched(record, { region, datastore }, { from: since, to: at });
  return touched
    ? undefined
    : `not every shard had accepted a test write since the cluster became writable (${clock(record, since)})`;
};

/** Whether the primary's Region published the same endpoint for itself, with the same epoch. */
const isCopy = (record: RunRecord, { at, named, record: copy }: Written<Publisher>): boolean =>
  copy !== undefined &&
  [...writtenRecords(record), ...writtenForCaches(record)].some(
    (other) =>
      other.at <= at &&
      other.region === copy.primaryRegion &&
      other.named.name === named.name &&
      sameEpoch(other.record?.epoch, copy.epoch) &&
      writeHost(other.record ?? copy) === writeHost(copy),
  );

const flawOf = (record: RunRecord, written: Written): string | undefined => {
  const { at, region, named, record: published } = written;
  if (!published) return undefined;
  const { primaryRegion } = published;
  const claim = { at, datastore: named.name, by: region, region: primaryRegion };
  if (!wasPrimary(record, claim)) return `${primaryRegion} was not the actual primary`;
  const hosts = regionsOfHost(record, named, writeHost(published));
  if (!hosts.includes(primaryRegion)) return `${writeHost(published)} is not an endpoint in ${primaryRegion}`;
  if (primaryRegion === region) return unproven(record, claim);
  return isCopy(record, written) ? undefined : `${primaryRegion} has not published that value for itself`;
};

const parameters = (record: RunRecord): readonly Violation[] =>
  writtenRecords(record).flatMap((written) => {
    const wrong = written.ours ? flawOf(record, written) : undefined;
    const { at, region, named, entry, record: published } = written;
    const what = `${region} published ${published?.primaryRegion} as primary of ${named.name} (epoch ${said(published?.epoch)}) at ${clock(record, at)} although ${wrong}`;
    return wrong === undefined ? [] : [{ id: 'N15', at, what, entries: [entry] }];
  });

/**
 * A cache under `backups` has no roles. Its home Region is published first, and a restore publishes its own Region.
 * Otherwise, a Region only copies what the referenced Region has published.
 */
const flawOfCache = (record: RunRecord, written: Written<Publisher>): string | undefined => {
  const { at, region, named, record: published } = written;
  if (!published) return undefined;
  const { primaryRegion } = published;
  if (primaryRegion !== region)
    return isCopy(record, written) ? undefined : `${primaryRegion} has not published that value for itself`;
  if (isRestoring(record, written)) return undefined;
  if (changesCluster(record, written)) return 'no restore pointed clients to that cluster';
  if (record.config.backups?.[named.name]?.home === region) return undefined;
  const wasLedHere = writtenForCaches(record).some(
    (other) =>
      other.at < at && other.region === region && other.named === named && other.record?.primaryRegion === region,
  );
  return wasLedHere ? undefined : 'neither a restore nor an operator pointed clients there';
};

/** Whether a Region publishes a different local cluster than last time, or its spare on the first publication. */
const changesCluster = (record: RunRecord, written: Written<Publisher>): boolean => {
  const { at, region, named } = written;
  const own = hostedFor(record, named.name).filter((each) => each.region === region);
  const clusterOf = ({ record: value }: Written<Publisher>) =>
    value && own.find(({ hosts }) => hosts.includes(writeHost(value)));
  const before = writtenForCaches(record).filter(
    (other) => other.at < at && other.region === region && other.named === named && clusterOf(other),
  );
  // After a manual edit, the Region can either keep the edited value or restore its own.
  const last = [before.at(-1), before.findLast(({ ours }) => ours)].map((each) => (each ? clusterOf(each) : own[0]));
  return clusterOf(written) !== undefined && !last.includes(clusterOf(written));
};

/** Whether a restore in that Region was in the state that points clients to it. */
const isRestoring = (record: RunRecord, { at, region }: Written<Publisher>): boolean => {
  const steps = entriesOf(record, 'state', 'PublishCache').filter((step) => step.region === region);
  const entered = steps.filter((step) => text(step, 'at') === 'entered' && step.at <= at);
  return entered.length > steps.filter((step) => text(step, 'at') === 'exited' && step.at < at).length;
};

const caches = (record: RunRecord): readonly Violation[] =>
  writtenForCaches(record).flatMap((written) => {
    const wrong = written.ours ? flawOfCache(record, written) : undefined;
    const { at, region, named, entry, record: published } = written;
    const what = `${region} pointed the clients of ${named.name} to ${published?.primaryRegion} (epoch ${said(published?.epoch)}) at ${clock(record, at)} although ${wrong}`;
    return wrong === undefined ? [] : [{ id: 'N15', at, what, entries: [entry] }];
  });

const hostsIn = (record: RunRecord, batch: Batch): readonly Violation[] =>
  Object.keys(record.config.datastores).flatMap((name) => {
    const datastore = record.config.datastores[name];
    const named = datastore && { name, datastore };
    const wanted = named && recordNames(named);
    const created = batch.changes.find(
      (change) => change.action !== 'DELETE' && change.type === 'CNAME' && change.name === wanted?.cname,
    );
    if (!named || !created || batch.zone !== wanted?.zone) return [];
    const host = created.values[0] ?? '';
    const [region] = regionsOfHost(record, named, host);
    const call = entriesOf(record, 'call', 'route53:ChangeResourceRecordSets').find(
      (each) => text(each, 'requestId') === text(batch.entry, 'requestId'),
    );
    const by = call ? text(call, 'from') : (region ?? '');
    const claim = { at: batch.at, datastore: name, by, region: region ?? '' };
    const wrong =
      region === undefined
        ? `${host} is not a member's endpoint`
        : wasPrimary(record, claim)
          ? unproven(record, claim)
          : `${region} was not the actual primary`;
    const what = `the DNS record of ${name} was pointed to ${host} at ${clock(record, batch.at)} although ${wrong}`;
    return wrong === undefined ? [] : [{ id: 'N15', at: batch.at, what, entries: [batch.entry] }];
  });

export const n15: Checker = {
  id: 'N15',
  promise:
    'Nothing is published before those test writes succeed. A Region publishes only itself, or copies the parameter of a Region whose own ElastiCache API confirms it. It copies only a higher epoch, or the same epoch to undo an edit.',
  check: (record) => [
    ...parameters(record),
    ...caches(record),
    ...batchesOf(record)
      .filter(({ ours }) => ours)
      .flatMap((batch) => hostsIn(record, batch)),
  ],
};

import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import {
  asObject,
  type DatastoreEntry,
  detailText,
  formatRunTime,
  getEntries,
  isCalledBy,
  isFromProduct,
  listDatastoreEntries,
  recordNames,
} from './reading/entries.ts';
import { findCausingCall, findCausingRun, findRunByOwner, type Run } from './reading/executions.ts';
import { incidentAt } from './reading/journal.ts';
import {
  automationAt,
  type EndpointWrite,
  getSwitchParameterName,
  isReadOf,
  listDatastoreWrites,
  listDnsBatches,
} from './reading/publications.ts';
import { listPromotions, listSeparations, type Promotion } from './reading/roles.ts';

interface Change {
  readonly at: number;
  readonly region: string;
  readonly named: DatastoreEntry;
}

/** Lists every value of the automation switch within the maximum evidence age. The run could have read any of them. */
const getRecentSwitchValues = (record: RunRecord, { at, region, named }: Change) => {
  const changeTimes = getEntries(record, 'effect')
    .filter(
      (entry) =>
        detailText(entry, 'parameter') === getSwitchParameterName(record, named) &&
        entry.at > at - bounds.evidence &&
        entry.at <= at,
    )
    .map((entry) => entry.at);
  // A switch with an end time changes without a call.
  return [at - bounds.evidence, ...changeTimes, at].map((when) => automationAt(record, { region, named, at: when }));
};

const wasAllowed = (record: RunRecord, promotion: Promotion): boolean =>
  getRecentSwitchValues(record, promotion).some(
    (mode) => mode === 'auto' || (promotion.by === 'approved' && mode === 'approve'),
  );

/** Returns the outcome of the last switch read before the call. Undefined if the call is not in the record. */
const readOutcome = (record: RunRecord, { entry, named }: { entry: Promotion['entry']; named: DatastoreEntry }) => {
  const call = findCausingCall(record, entry);
  if (!call || detailText(call, 'invocation') === '') return undefined;
  const reads = getEntries(record, 'call').filter(
    (read) =>
      detailText(read, 'invocation') === detailText(call, 'invocation') &&
      isReadOf(read, getSwitchParameterName(record, named)) &&
      read.at <= Number(call.detail?.sentAt ?? call.at),
  );
  return reads.length === 0 ? 'nothing: it was not read' : detailText(reads.at(-1) ?? call, 'outcome');
};

const checkPromotions = (record: RunRecord): readonly Violation[] =>
  listPromotions(record).flatMap((promotion) => {
    const { at, region, named, by, entry } = promotion;
    if (by !== 'automatic' && by !== 'approved') return [];
    const outcome = readOutcome(record, { entry, named });
    const unread = outcome !== undefined && outcome !== 'OK' && outcome !== 'ParameterNotFound';
    if (!unread && wasAllowed(record, promotion)) return [];
    const mode = automationAt(record, { region, named, at });
    const reason = unread ? `the result of reading the switch was ${outcome}` : `the switch was "${mode}"`;
    const what = `${named.name} was promoted by an automatic run in ${region} at ${formatRunTime(record, at)} although ${reason}`;
    return [{ id: 'N9', at, what, entries: [entry] }];
  });

/** Finds the run that made a publication, by its invocation or else by the intent being published. */
const findPublishingRun = (record: RunRecord, { at, region, named, entry }: EndpointWrite) => {
  const { intent } = incidentAt(record, { region, datastore: named.name, at });
  const call = findCausingCall(record, entry);
  const owner =
    intent && call && isCalledBy(call, 'PublishParameters') ? findRunByOwner(record, region, intent.owner) : undefined;
  return findCausingRun(record, entry) ?? owner;
};

/** A change that a function made, other than a promotion. */
interface Step extends Change {
  readonly entry: Entry;
  readonly run: Run | undefined;
  readonly did: string;
}

const publications = (record: RunRecord): readonly Step[] =>
  listDatastoreWrites(record).flatMap((written) => {
    const { at, region, named, ours, entry } = written;
    const did = `${region} published ${named.name}`;
    return ours ? [{ at, region, named, entry, run: findPublishingRun(record, written), did }] : [];
  });

/** Route 53 is global, so the calling Region's switch applies. */
const recordChanges = (record: RunRecord): readonly Step[] =>
  listDnsBatches(record).flatMap(({ at, entry, ours, zone, changes }) => {
    const call = findCausingCall(record, entry);
    if (!ours || !call) return [];
    const region = detailText(call, 'from');
    const run = findCausingRun(record, entry);
    return listDatastoreEntries(record).flatMap((named) => {
      const dnsNames = recordNames(named);
      const isAffected =
        dnsNames?.zone === zone && changes.some(({ name }) => name === dnsNames.cname || name === dnsNames.txt);
      return isAffected
        ? [{ at, region, named, entry, run, did: `${region} changed the DNS record of ${named.name}` }]
        : [];
    });
  });

const flagChanges = (record: RunRecord): readonly Step[] =>
  getEntries(record, 'call').flatMap((entry) => {
    if (!/^s3:(Put|Delete)Object$/.test(entry.name) || !isFromProduct(entry)) return [];
    const named = listDatastoreEntries(record).find(({ name }) => name === asObject(entry.detail?.input).Key);
    const { at, region = '' } = entry;
    const did = `${region} changed the takeover flag of ${named?.name}`;
    return named ? [{ at, region, named, entry, run: findCausingRun(record, entry), did }] : [];
  });

const separations = (record: RunRecord): readonly Step[] =>
  listSeparations(record).map((separation) => ({
    ...separation,
    did: `${separation.region} separated ${separation.named.name}`,
  }));

/** The automation switch does not apply to runs that an operator starts. */
const checkOtherChanges = (record: RunRecord): readonly Violation[] =>
  [...publications(record), ...recordChanges(record), ...flagChanges(record), ...separations(record)].flatMap(
    (step) => {
      const { at, run, did, entry } = step;
      if (run?.trigger === 'manual') return [];
      if (getRecentSwitchValues(record, step).some((mode) => mode === 'auto' || mode === 'approve')) return [];
      const mode = automationAt(record, step);
      const what = `${did} automatically at ${formatRunTime(record, at)} although the switch was "${mode}"`;
      return [{ id: 'N9', at, what, entries: [entry] }];
    },
  );

export const n09: Checker = {
  id: 'N9',
  promise:
    "While a Region's automation switch is `off`, `observe` or unreadable, its automation does not promote or separate a cluster, and does not change the parameter or DNS. It reads the switch before each such change.",
  check: (record) => [...checkPromotions(record), ...checkOtherChanges(record)],
};

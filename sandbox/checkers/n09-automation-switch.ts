import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import {
  asObject,
  type DatastoreEntry,
  formatRunTime,
  getDetailString,
  getDnsRecordNames,
  getEntries,
  isCalledBy,
  isFromOrchestrator,
  listDatastoreEntries,
} from './reading/entries.ts';
import { findCausingCall, findCausingRun, findRunByOwner, type Run } from './reading/executions.ts';
import { getIncidentAt } from './reading/journal.ts';
import {
  type EndpointWrite,
  getAutomationModeAt,
  getSwitchParameterName,
  isReadOf,
  listDatastoreWrites,
  listDnsBatches,
} from './reading/publications.ts';
import { listPromotions, listSeparations, type Promotion } from './reading/roles.ts';

interface Change {
  readonly at: number;
  readonly region: string;
  readonly datastoreEntry: DatastoreEntry;
}

/** Lists every value of the automation switch within the maximum evidence age. The run could have read any of them. */
const getRecentSwitchValues = (record: RunRecord, { at, region, datastoreEntry }: Change) => {
  const changeTimes = getEntries(record, 'effect')
    .filter(
      (entry) =>
        getDetailString(entry, 'parameter') === getSwitchParameterName(record, datastoreEntry) &&
        entry.at > at - bounds.evidence &&
        entry.at <= at,
    )
    .map((entry) => entry.at);
  // A switch with an end time changes without a call.
  return [at - bounds.evidence, ...changeTimes, at].map((time) =>
    getAutomationModeAt(record, { region, datastoreEntry, at: time }),
  );
};

const wasAllowed = (record: RunRecord, promotion: Promotion): boolean =>
  getRecentSwitchValues(record, promotion).some(
    (mode) => mode === 'auto' || (promotion.initiator === 'approved' && mode === 'approve'),
  );

/** Returns the outcome of the last switch read before the call. Undefined if the call is not in the record. */
const getSwitchReadOutcome = (
  record: RunRecord,
  { entry, datastoreEntry }: { entry: Promotion['entry']; datastoreEntry: DatastoreEntry },
) => {
  const call = findCausingCall(record, entry);
  if (!call || getDetailString(call, 'invocation') === '') return undefined;
  const reads = getEntries(record, 'call').filter(
    (read) =>
      getDetailString(read, 'invocation') === getDetailString(call, 'invocation') &&
      isReadOf(read, getSwitchParameterName(record, datastoreEntry)) &&
      read.at <= Number(call.detail?.sentAt ?? call.at),
  );
  return reads.length === 0 ? 'nothing: it was not read' : getDetailString(reads.at(-1) ?? call, 'outcome');
};

const checkPromotions = (record: RunRecord): readonly Violation[] =>
  listPromotions(record).flatMap((promotion) => {
    const { at, region, datastoreEntry, initiator: trigger, entry } = promotion;
    if (trigger !== 'automatic' && trigger !== 'approved') return [];
    const outcome = getSwitchReadOutcome(record, { entry, datastoreEntry });
    const isSwitchUnreadable = outcome !== undefined && outcome !== 'OK' && outcome !== 'ParameterNotFound';
    if (!isSwitchUnreadable && wasAllowed(record, promotion)) return [];
    const mode = getAutomationModeAt(record, { region, datastoreEntry, at });
    const reason = isSwitchUnreadable ? `the result of reading the switch was ${outcome}` : `the switch was "${mode}"`;
    const message = `${datastoreEntry.name} was promoted by an automatic run in ${region} at ${formatRunTime(record, at)} although ${reason}`;
    return [{ id: 'N9', at, message, entries: [entry] }];
  });

/** Finds the run that made a publication, by its invocation or else by the intent being published. */
const findPublishingRun = (record: RunRecord, { at, region, owner: datastoreEntry, entry }: EndpointWrite) => {
  const { intent } = getIncidentAt(record, { region, datastore: datastoreEntry.name, at });
  const call = findCausingCall(record, entry);
  const owner =
    intent && call && isCalledBy(call, 'PublishParameters') ? findRunByOwner(record, region, intent.owner) : undefined;
  return findCausingRun(record, entry) ?? owner;
};

/** A change that a function made, other than a promotion. */
interface Step extends Change {
  readonly entry: Entry;
  readonly run: Run | undefined;
  readonly description: string;
}

const listPublications = (record: RunRecord): readonly Step[] =>
  listDatastoreWrites(record).flatMap((endpointWrite) => {
    const { at, region, owner: datastoreEntry, isByOrchestrator: isOrchestratorWrite, entry } = endpointWrite;
    const description = `${region} published ${datastoreEntry.name}`;
    return isOrchestratorWrite
      ? [{ at, region, datastoreEntry, entry, run: findPublishingRun(record, endpointWrite), description }]
      : [];
  });

/** Route 53 is global, so the calling Region's switch applies. */
const listDnsRecordChanges = (record: RunRecord): readonly Step[] =>
  listDnsBatches(record).flatMap(({ at, entry, isByOrchestrator: isOrchestratorWrite, zone, changes }) => {
    const call = findCausingCall(record, entry);
    if (!isOrchestratorWrite || !call) return [];
    const region = getDetailString(call, 'from');
    const run = findCausingRun(record, entry);
    return listDatastoreEntries(record).flatMap((datastoreEntry) => {
      const dnsNames = getDnsRecordNames(datastoreEntry);
      const isAffected =
        dnsNames?.zone === zone && changes.some(({ name }) => name === dnsNames.cname || name === dnsNames.txt);
      return isAffected
        ? [
            {
              at,
              region,
              datastoreEntry,
              entry,
              run,
              description: `${region} changed the DNS record of ${datastoreEntry.name}`,
            },
          ]
        : [];
    });
  });

const listFlagChanges = (record: RunRecord): readonly Step[] =>
  getEntries(record, 'call').flatMap((entry) => {
    if (!/^s3:(Put|Delete)Object$/.test(entry.name) || !isFromOrchestrator(entry)) return [];
    const datastoreEntry = listDatastoreEntries(record).find(({ name }) => name === asObject(entry.detail?.input).Key);
    const { at, region = '' } = entry;
    const description = `${region} changed the takeover flag of ${datastoreEntry?.name}`;
    return datastoreEntry
      ? [{ at, region, datastoreEntry, entry, run: findCausingRun(record, entry), description }]
      : [];
  });

const listSeparationSteps = (record: RunRecord): readonly Step[] =>
  listSeparations(record).map((separation) => ({
    ...separation,
    description: `${separation.region} separated ${separation.datastoreEntry.name}`,
  }));

/** The automation switch does not apply to runs that an operator starts. */
const checkOtherChanges = (record: RunRecord): readonly Violation[] =>
  [
    ...listPublications(record),
    ...listDnsRecordChanges(record),
    ...listFlagChanges(record),
    ...listSeparationSteps(record),
  ].flatMap((step) => {
    const { at, run, description, entry } = step;
    if (run?.trigger === 'manual') return [];
    if (getRecentSwitchValues(record, step).some((mode) => mode === 'auto' || mode === 'approve')) return [];
    const mode = getAutomationModeAt(record, step);
    const message = `${description} automatically at ${formatRunTime(record, at)} although the switch was "${mode}"`;
    return [{ id: 'N9', at, message, entries: [entry] }];
  });

export const n09: Checker = {
  id: 'N9',
  guarantee:
    "While a Region's automation switch is `off`, `observe` or unreadable, its automation does not promote or separate a cluster, and does not change the parameter or DNS. It reads the switch before each such change.",
  check: (record) => [...checkPromotions(record), ...checkOtherChanges(record)],
};

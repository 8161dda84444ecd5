import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import {
  clock,
  datastoresOf,
  entriesOf,
  isBy,
  isOurs,
  type Named,
  object,
  recordNames,
  text,
} from './reading/entries.ts';
import { causeOf, type Run, runBehind, runOf } from './reading/executions.ts';
import { incidentAt } from './reading/journal.ts';
import { automationAt, batchesOf, isReadOf, switchOf, type Written, writtenRecords } from './reading/publications.ts';
import { type Promotion, promotionsOf, separationsOf } from './reading/roles.ts';

interface Change {
  readonly at: number;
  readonly region: string;
  readonly named: Named;
}

/** Lists every value of the automation switch within the maximum evidence age. The run could have read any of them. */
const wordsBefore = (record: RunRecord, { at, region, named }: Change) => {
  const turns = entriesOf(record, 'effect')
    .filter(
      (entry) =>
        text(entry, 'parameter') === switchOf(record, named) && entry.at > at - bounds.evidence && entry.at <= at,
    )
    .map((entry) => entry.at);
  // A switch with an end time changes without a call.
  return [at - bounds.evidence, ...turns, at].map((when) => automationAt(record, { region, named, at: when }));
};

const allowed = (record: RunRecord, promotion: Promotion): boolean =>
  wordsBefore(record, promotion).some((word) => word === 'auto' || (promotion.by === 'approved' && word === 'approve'));

/** Returns the outcome of the last switch read before the call. Undefined if the call is not in the record. */
const readOutcome = (record: RunRecord, { entry, named }: { entry: Promotion['entry']; named: Named }) => {
  const call = causeOf(record, entry);
  if (!call || text(call, 'invocation') === '') return undefined;
  const reads = entriesOf(record, 'call').filter(
    (read) =>
      text(read, 'invocation') === text(call, 'invocation') &&
      isReadOf(read, switchOf(record, named)) &&
      read.at <= Number(call.detail?.sentAt ?? call.at),
  );
  return reads.length === 0 ? 'nothing: it was not read' : text(reads.at(-1) ?? call, 'outcome');
};

const promotions = (record: RunRecord): readonly Violation[] =>
  promotionsOf(record).flatMap((promotion) => {
    const { at, region, named, by, entry } = promotion;
    if (by !== 'automatic' && by !== 'approved') return [];
    const outcome = readOutcome(record, { entry, named });
    const unread = outcome !== undefined && outcome !== 'OK' && outcome !== 'ParameterNotFound';
    if (!unread && allowed(record, promotion)) return [];
    const word = automationAt(record, { region, named, at });
    const why = unread ? `the result of reading the switch was ${outcome}` : `the switch was "${word}"`;
    const what = `${named.name} was promoted by an automatic run in ${region} at ${clock(record, at)} although ${why}`;
    return [{ id: 'N9', at, what, entries: [entry] }];
  });

/** Finds the run that made a publication, by its invocation or else by the intent being published. */
const runOfPublication = (record: RunRecord, { at, region, named, entry }: Written) => {
  const { intent } = incidentAt(record, { region, datastore: named.name, at });
  const call = causeOf(record, entry);
  const owner = intent && call && isBy(call, 'PublishParameters') ? runOf(record, region, intent.owner) : undefined;
  return runBehind(record, entry) ?? owner;
};

/** A change that a function made, other than a promotion. */
interface Step extends Change {
  readonly entry: Entry;
  readonly run: Run | undefined;
  readonly did: string;
}

const publications = (record: RunRecord): readonly Step[] =>
  writtenRecords(record).flatMap((written) => {
    const { at, region, named, ours, entry } = written;
    const did = `${region} published ${named.name}`;
    return ours ? [{ at, region, named, entry, run: runOfPublication(record, written), did }] : [];
  });

/** Route 53 is global, so the calling Region's switch applies. */
const recordChanges = (record: RunRecord): readonly Step[] =>
  batchesOf(record).flatMap(({ at, entry, ours, zone, changes }) => {
    const call = causeOf(record, entry);
    if (!ours || !call) return [];
    const region = text(call, 'from');
    const run = runBehind(record, entry);
    return datastoresOf(record).flatMap((named) => {
      const its = recordNames(named);
      const isIts = its?.zone === zone && changes.some(({ name }) => name === its.cname || name === its.txt);
      return isIts ? [{ at, region, named, entry, run, did: `${region} changed the DNS record of ${named.name}` }] : [];
    });
  });

const flagChanges = (record: RunRecord): readonly Step[] =>
  entriesOf(record, 'call').flatMap((entry) => {
    if (!/^s3:(Put|Delete)Object$/.test(entry.name) || !isOurs(entry)) return [];
    const named = datastoresOf(record).find(({ name }) => name === object(entry.detail?.input).Key);
    const { at, region = '' } = entry;
    const did = `${region} changed the takeover flag of ${named?.name}`;
    return named ? [{ at, region, named, entry, run: runBehind(record, entry), did }] : [];
  });

const separations = (record: RunRecord): readonly Step[] =>
  separationsOf(record).map((separation) => ({
    ...separation,
    did: `${separation.region} separated ${separation.named.name}`,
  }));

/** The automation switch does not apply to runs that an operator starts. */
const steps = (record: RunRecord): readonly Violation[] =>
  [...publications(record), ...recordChanges(record), ...flagChanges(record), ...separations(record)].flatMap(
    (taken) => {
      const { at, run, did, entry } = taken;
      if (run?.trigger === 'manual') return [];
      if (wordsBefore(record, taken).some((word) => word === 'auto' || word === 'approve')) return [];
      const word = automationAt(record, taken);
      const what = `${did} automatically at ${clock(record, at)} although the switch was "${word}"`;
      return [{ id: 'N9', at, what, entries: [entry] }];
    },
  );

export const n09: Checker = {
  id: 'N9',
  promise:
    "While a Region's automation switch is `off`, `observe` or unreadable, its automation does not promote or separate a cluster, and does not change the parameter or DNS. It reads the switch before each such change.",
  check: (record) => [...promotions(record), ...steps(record)],
};

import type { Epoch } from '../../functions/contract/epoch.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { formatRunTime, listDatastoreEntries } from './reading/entries.ts';
import { findRunByOwner } from './reading/executions.ts';
import { compareEpochs, formatRecordedEpoch, listAcceptedIntents, sameEpoch } from './reading/journal.ts';
import { type EndpointWrite, listDatastoreWrites } from './reading/publications.ts';
import { getRoleHistory, wasAheadOfApi } from './reading/roles.ts';
import { getMaxClockLag, getMaxClockLead } from './reading/true-state.ts';

/** A Region's first publication of one of its own epochs. `movedAt` is when that Region last became the primary. */
interface FirstPublication extends EndpointWrite {
  readonly epoch: Epoch;
  readonly movedAt: number;
}

const listFirstPublications = (record: RunRecord, datastore: string): readonly FirstPublication[] =>
  listDatastoreWrites(record)
    .flatMap((endpointWrite) => {
      const epoch = endpointWrite.record?.epoch;
      const isOriginal =
        endpointWrite.isByOrchestrator &&
        endpointWrite.owner.name === datastore &&
        epoch?.region === endpointWrite.region;
      return isOriginal ? { ...endpointWrite, epoch, movedAt: getPromotionTime(record, endpointWrite) } : [];
    })
    .filter(({ epoch }, index, items) => items.findIndex((candidate) => sameEpoch(candidate.epoch, epoch)) === index);

/**
 * A promotion is first visible either as writability or as the role. An old primary that was never demoted is already
 * writable, so only its role changes.
 */
const getPromotionTime = (record: RunRecord, { at, region, owner: datastoreEntry }: EndpointWrite): number =>
  getRoleHistory(record, datastoreEntry.name).findLast((roles, index, items) => {
    const previousRoles = items[index - 1];
    const becamePrimary = roles.primary === region && previousRoles?.primary !== region;
    return (
      roles.since <= at &&
      (becamePrimary || (roles.acceptsWrites.has(region) && !previousRoles?.acceptsWrites.has(region)))
    );
  })?.since ?? Number.NEGATIVE_INFINITY;

const findOrderProblem = (
  record: RunRecord,
  { earlier, later }: Record<'earlier' | 'later', FirstPublication>,
): string | undefined => {
  if (compareEpochs(later.epoch, earlier.epoch) < 0) {
    const skewMs = getMaxClockLead(record, earlier.region) + getMaxClockLag(record, later.region);
    return later.movedAt > earlier.at + skewMs ? 'below its predecessor' : undefined;
  }
  const roles = getRoleHistory(record, later.owner.name).findLast(({ since }) => since <= later.at);
  // The guarantee does not cover a Region whose endpoint is first published after the Region was replaced.
  const wasPublished = listFirstPublications(record, later.owner.name).some(
    ({ region, at }) => region === later.region && at >= later.movedAt && at < earlier.at,
  );
  // A primary that was never demoted accepts writes as soon as it has requested its own promotion (N13).
  const { at, region, owner: datastoreEntry } = later;
  const isPromoted = wasAheadOfApi(record, { datastore: datastoreEntry.name, region }, { from: at, to: at });
  const isReplaced = roles?.primary === earlier.region && later.movedAt < earlier.movedAt && !isPromoted;
  return isReplaced && wasPublished && !wasOverridden(record, later) ? 'above its successor' : undefined;
};

const wasOverridden = (record: RunRecord, { region, epoch }: FirstPublication): boolean =>
  listAcceptedIntents(record)
    .filter(({ intent }) => sameEpoch(intent.epoch, epoch))
    .some(({ intent }) =>
      [findRunByOwner(record, region, intent.owner)?.input.override].flat().includes('RolesUnclear'),
    );

const findViolations = (record: RunRecord, datastore: string): readonly Violation[] =>
  listFirstPublications(record, datastore).flatMap((later, index, items) => {
    const [earlier] = items.slice(0, index).toSorted((a, b) => compareEpochs(b.epoch, a.epoch));
    const problem = earlier && earlier.region !== later.region && findOrderProblem(record, { earlier, later });
    if (!problem) return [];
    const message = `${datastore} got epoch ${formatRecordedEpoch(later.epoch)} at ${formatRunTime(record, later.at)}, ${problem} ${formatRecordedEpoch(earlier.epoch)}`;
    return [{ id: 'N31', at: later.at, message, entries: [earlier.entry, later.entry] }];
  });

export const n31: Checker = {
  id: 'N31',
  guarantee:
    'A new primary gets a higher epoch than all earlier primaries, even if it cannot read their epochs. A replaced primary never gives itself a higher epoch than its successor.',
  check: (record) => listDatastoreEntries(record).flatMap(({ name }) => findViolations(record, name)),
};

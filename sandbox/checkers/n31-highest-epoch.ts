import type { Epoch } from '../../functions/contract/epoch.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { formatRunTime, listDatastoreEntries } from './reading/entries.ts';
import { findRunByOwner } from './reading/executions.ts';
import { acceptedIntents, compareEpochs, epochToText, sameEpoch } from './reading/journal.ts';
import { type EndpointWrite, listDatastoreWrites } from './reading/publications.ts';
import { getRoleHistory, wasAheadOfApi } from './reading/roles.ts';
import { clockAhead, clockBehind } from './reading/true-state.ts';

/** A Region's first publication of one of its own epochs. `movedAt` is when that Region last became the primary. */
interface FirstPublication extends EndpointWrite {
  readonly epoch: Epoch;
  readonly movedAt: number;
}

const listFirstPublications = (record: RunRecord, datastore: string): readonly FirstPublication[] =>
  listDatastoreWrites(record)
    .flatMap((written) => {
      const epoch = written.record?.epoch;
      const isOriginal = written.ours && written.named.name === datastore && epoch?.region === written.region;
      return isOriginal ? { ...written, epoch, movedAt: getPromotionTime(record, written) } : [];
    })
    .filter(({ epoch }, index, all) => all.findIndex((each) => sameEpoch(each.epoch, epoch)) === index);

/**
 * A promotion is first visible either as writability or as the role. An old primary that was never demoted is already
 * writable, so only its role changes.
 */
const getPromotionTime = (record: RunRecord, { at, region, named }: EndpointWrite): number =>
  getRoleHistory(record, named.name).findLast((roles, index, all) => {
    const before = all[index - 1];
    const gotRole = roles.primary === region && before?.primary !== region;
    return roles.since <= at && (gotRole || (roles.acceptsWrites.has(region) && !before?.acceptsWrites.has(region)));
  })?.since ?? Number.NEGATIVE_INFINITY;

const findOrderProblem = (
  record: RunRecord,
  { earlier, later }: Record<'earlier' | 'later', FirstPublication>,
): string | undefined => {
  if (compareEpochs(later.epoch, earlier.epoch) < 0) {
    const skewMs = clockAhead(record, earlier.region) + clockBehind(record, later.region);
    return later.movedAt > earlier.at + skewMs ? 'below its predecessor' : undefined;
  }
  const roles = getRoleHistory(record, later.named.name).findLast(({ since }) => since <= later.at);
  // The guarantee does not cover a Region whose endpoint is first published after the Region was replaced.
  const wasPublished = listFirstPublications(record, later.named.name).some(
    ({ region, at }) => region === later.region && at >= later.movedAt && at < earlier.at,
  );
  // A primary that was never demoted accepts writes as soon as it has requested its own promotion (N13).
  const { at, region, named } = later;
  const isPromoted = wasAheadOfApi(record, { datastore: named.name, region }, { from: at, to: at });
  const isReplaced = roles?.primary === earlier.region && later.movedAt < earlier.movedAt && !isPromoted;
  return isReplaced && wasPublished && !wasOverridden(record, later) ? 'above its successor' : undefined;
};

const wasOverridden = (record: RunRecord, { region, epoch }: FirstPublication): boolean =>
  acceptedIntents(record)
    .filter(({ intent }) => sameEpoch(intent.epoch, epoch))
    .some(({ intent }) =>
      [findRunByOwner(record, region, intent.owner)?.input.override].flat().includes('RolesUnclear'),
    );

const findViolations = (record: RunRecord, datastore: string): readonly Violation[] =>
  listFirstPublications(record, datastore).flatMap((later, index, all) => {
    const [earlier] = all.slice(0, index).toSorted((a, b) => compareEpochs(b.epoch, a.epoch));
    const problem = earlier && earlier.region !== later.region && findOrderProblem(record, { earlier, later });
    if (!problem) return [];
    const what = `${datastore} got epoch ${epochToText(later.epoch)} at ${formatRunTime(record, later.at)}, ${problem} ${epochToText(earlier.epoch)}`;
    return [{ id: 'N31', at: later.at, what, entries: [earlier.entry, later.entry] }];
  });

export const n31: Checker = {
  id: 'N31',
  promise:
    'A new primary gets a higher epoch than all earlier primaries, even if it cannot read their epochs. A replaced primary never gives itself a higher epoch than its successor.',
  check: (record) => listDatastoreEntries(record).flatMap(({ name }) => findViolations(record, name)),
};

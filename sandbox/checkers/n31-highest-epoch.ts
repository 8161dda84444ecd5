import type { Epoch } from '../../functions/contract/epoch.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { clock, datastoresOf } from './reading/entries.ts';
import { runOf } from './reading/executions.ts';
import { acceptedIntents, compareEpochs, said, sameEpoch } from './reading/journal.ts';
import { type Written, writtenRecords } from './reading/publications.ts';
import { rolesOf, wasAhead } from './reading/roles.ts';
import { clockAhead, clockBehind } from './reading/true-state.ts';

/** A Region's first publication of one of its own epochs. `movedAt` is when that Region last became the primary. */
interface Original extends Written {
  readonly epoch: Epoch;
  readonly movedAt: number;
}

const originalsOf = (record: RunRecord, datastore: string): readonly Original[] =>
  writtenRecords(record)
    .flatMap((written) => {
      const epoch = written.record?.epoch;
      const isOriginal = written.ours && written.named.name === datastore && epoch?.region === written.region;
      return isOriginal ? { ...written, epoch, movedAt: movedAtOf(record, written) } : [];
    })
    .filter(({ epoch }, index, all) => all.findIndex((each) => sameEpoch(each.epoch, epoch)) === index);

/**
 * A promotion first shows up in either writability or the role. An old primary that was never demoted only regains the
 * role.
 */
const movedAtOf = (record: RunRecord, { at, region, named }: Written): number =>
  rolesOf(record, named.name).findLast((roles, index, all) => {
    const before = all[index - 1];
    const gotRole = roles.primary === region && before?.primary !== region;
    return roles.since <= at && (gotRole || (roles.takesWrites.has(region) && !before?.takesWrites.has(region)));
  })?.since ?? Number.NEGATIVE_INFINITY;

const flawOf = (record: RunRecord, { earlier, later }: Record<'earlier' | 'later', Original>): string | undefined => {
  if (compareEpochs(later.epoch, earlier.epoch) < 0) {
    const skewMs = clockAhead(record, earlier.region) + clockBehind(record, later.region);
    return later.movedAt > earlier.at + skewMs ? 'below its predecessor' : undefined;
  }
  const roles = rolesOf(record, later.named.name).findLast(({ since }) => since <= later.at);
  // A Region that is first published after it was replaced is one of the exceptions to the guarantee.
  const wasPublished = originalsOf(record, later.named.name).some(
    ({ region, at }) => region === later.region && at >= later.movedAt && at < earlier.at,
  );
  // A primary that was never demoted accepts writes as soon as it has requested its own promotion (N13).
  const { at, region, named } = later;
  const isPromoted = wasAhead(record, { datastore: named.name, region }, { from: at, to: at });
  const isReplaced = roles?.primary === earlier.region && later.movedAt < earlier.movedAt && !isPromoted;
  return isReplaced && wasPublished && !wasOverridden(record, later) ? 'above its successor' : undefined;
};

const wasOverridden = (record: RunRecord, { region, epoch }: Original): boolean =>
  acceptedIntents(record)
    .filter(({ intent }) => sameEpoch(intent.epoch, epoch))
    .some(({ intent }) => [runOf(record, region, intent.owner)?.input.override].flat().includes('RolesUnclear'));

const violationsOf = (record: RunRecord, datastore: string): readonly Violation[] =>
  originalsOf(record, datastore).flatMap((later, index, all) => {
    const [earlier] = all.slice(0, index).toSorted((a, b) => compareEpochs(b.epoch, a.epoch));
    const flaw = earlier && earlier.region !== later.region && flawOf(record, { earlier, later });
    if (!flaw) return [];
    const what = `${datastore} got epoch ${said(later.epoch)} at ${clock(record, later.at)}, ${flaw} ${said(earlier.epoch)}`;
    return [{ id: 'N31', at: later.at, what, entries: [earlier.entry, later.entry] }];
  });

export const n31: Checker = {
  id: 'N31',
  promise:
    'A new primary gets a higher epoch than all earlier primaries, even if it cannot read their epochs. A replaced primary never gives itself a higher epoch than its successor.',
  check: (record) => datastoresOf(record).flatMap(({ name }) => violationsOf(record, name)),
};

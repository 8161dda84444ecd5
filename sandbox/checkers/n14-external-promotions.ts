import { bounds } from './bounds.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { formatRunTime } from './reading/entries.ts';
import { listAcceptedIntents } from './reading/journal.ts';
import { wasReplacementUndetectable } from './reading/replaced-primary.ts';
import { listPromotions, listRolesDuring, tookEffect, wasAheadOfApi } from './reading/roles.ts';
import { hasFailedToReadNewPrimary, isBehindFlappingLink } from './reading/stale-view.ts';

/** A Region can only adopt a promotion if it is actually the primary or has been separated. */
const checkAdoptions = (record: RunRecord): readonly Violation[] =>
  listAcceptedIntents(record).flatMap(({ at, region, datastore, before, intent, entry }) => {
    if (intent.kind !== 'adopt' && intent.kind !== 'first') return [];
    const roles = listRolesDuring(record, datastore, { from: at - bounds.news, to: at });
    if (roles.some(({ primary, separated }) => primary === region || separated.has(region))) return [];
    // A Region that only republishes its own endpoint is not adopting a promotion. N31 checks its epoch.
    if (before.epoch?.region === region && wasAheadOfApi(record, { datastore, region }, { from: at, to: at }))
      return [];
    if (before.epoch?.region === region && wasReplacementUndetectable(record, { at, region, datastore })) return [];
    const observation = { at, region, datastore };
    if (isBehindFlappingLink(record, observation) && hasFailedToReadNewPrimary(record, observation)) return [];
    const message = `${region} took an epoch for itself as primary of ${datastore} at ${formatRunTime(record, at)} (${intent.kind}), but ${roles.at(-1)?.primary} was the primary`;
    return [{ id: 'N14', at, message, entries: [entry] }];
  });

/** A run that was in progress when an operator promoted another Region must not promote afterwards. */
const checkReversedPromotions = (record: RunRecord): readonly Violation[] =>
  listPromotions(record).flatMap((promotion) => {
    const { at, initiator: trigger, to, run, datastoreEntry, entry } = promotion;
    if (trigger === 'people' || !run) return [];
    const manualPromotion = listPromotions(record).find(
      (candidate) =>
        candidate.initiator === 'people' &&
        candidate.datastoreEntry.name === datastoreEntry.name &&
        candidate.to !== to &&
        candidate.at > run.started.at &&
        candidate.at < at - bounds.news &&
        tookEffect(record, candidate),
    );
    if (!manualPromotion) return [];
    const message = `an operator promoted ${manualPromotion.to} at ${formatRunTime(record, manualPromotion.at)} while ${run.name} was running, and at ${formatRunTime(record, at)} that run promoted ${to}`;
    return [{ id: 'N14', at, message, entries: [manualPromotion.entry, entry] }];
  });

export const n14: Checker = {
  id: 'N14',
  guarantee:
    'If someone else promotes a Region, only that Region adopts the promotion, and only if it really is the primary. A run in another Region stops and pages you, and never reverses the promotion.',
  check: (record) => [...checkAdoptions(record), ...checkReversedPromotions(record)],
};

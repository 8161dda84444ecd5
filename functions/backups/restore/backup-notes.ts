import type { Manifest } from '../../contract/manifest.ts';
import { dateOf, durationOf } from '../../shared/time.ts';
import type { RestoreFacts } from './restore-facts.ts';

/** What people should know of a backup before they restore it. */
export const notesOn = (manifest: Manifest, { now, test, request }: RestoreFacts): readonly string[] => {
  const { backup, dataFrom, keys, doubt } = manifest;
  const share = expiredShare(manifest, now);
  return [
    `The backup ${backup} has the data of ${dateOf(dataFrom)} (${durationOf(now.getTime() - Date.parse(dataFrom))} old${request.dryRun ? '' : ' when the run began'}).`,
    ...(test ? [] : ['It lacks all later writes. Keys that were deleted later come back.']),
    keys === undefined ? 'The keys of the backup were not counted.' : `The backup has ${keys} keys${expired(share)}.`,
    ...(doubt === undefined ? [] : [`The backup is in doubt: ${doubt}.`]),
  ];
};

const expired = (share: number | undefined): string => {
  if (share === undefined) return '; how many of them have expired is not known';
  return share === 0 ? ', of which none expires' : `, of which about ${Math.round(share * 100)} % have expired`;
};

/**
 * Estimates which share of a backup's keys has expired at an instant, from 0 to 1. Undefined if the keys were not
 * counted. The estimate assumes that times to live are spread evenly between zero and twice their average.
 */
export const expiredShare = (
  { keys, expiring, averageTtlMs, dataFrom }: Pick<Manifest, 'keys' | 'expiring' | 'averageTtlMs' | 'dataFrom'>,
  at: Date,
): number | undefined => {
  if (keys === undefined || expiring === undefined) return undefined;
  if (keys === 0 || expiring === 0) return 0;
  if (!averageTtlMs) return undefined;
  const ageMs = Math.max(0, at.getTime() - Date.parse(dataFrom));
  return (expiring / keys) * Math.min(1, ageMs / (2 * averageTtlMs));
};

import { getGameDayTarget } from '../../../functions/contract/game-day-setup.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { findActivePause } from '../../../functions/state/write-pause.ts';
import type { Session } from '../../aws/session.ts';
import type { NamedDatastore } from '../../config/datastores.ts';
import { readReport } from '../../inspect/datastore/read-region.ts';
import { warnAboutFailedReads } from '../../output/failure.ts';
import { gdf } from '../../output/programs.ts';
import { formatCompactTime, type Line } from '../../output/text.ts';
import { readGameDay } from '../../runs/running-game-day.ts';
import { findUnpublishedCall } from '../../runs/running-promotion.ts';

/** The effects of a pause on promotions and game days in progress. */
interface PauseWarnings {
  readonly lines: readonly Line[];
  /** ElastiCache is moving the primary, and the pause prevents clients from following it. */
  readonly blocksCutover: boolean;
}

interface Pause {
  readonly paused: readonly Region[];
  /** The command that ends the pause. Absent in a dry run. */
  readonly resume: string | undefined;
}

/**
 * Call this after writing the automation switch. That way, it does not delay the pause or miss a promotion that was
 * requested just before the pause. Never rejects.
 */
export const readPauseWarnings = async (
  session: Session,
  namedDatastore: NamedDatastore,
  { paused: pausedRegions, resume: resumeCommand }: Pause,
): Promise<PauseWarnings> => {
  const [name, datastore] = namedDatastore;
  const [gameDay, ...reports] = await Promise.all([
    readGameDay(session, namedDatastore),
    ...Object.keys(datastore.replicationGroups).map((region) => readReport(session, { region, name, datastore })),
  ]);
  warnAboutFailedReads(
    session,
    'check every Region for a promotion in progress',
    reports.map(({ region, incident }) => [region, incident] as const),
  );
  warnAboutFailedReads(session, 'check for a running game day', [[getGameDayTarget(datastore) ?? '', gameDay]]);
  const resumed = reports.find(
    ({ region, incident }) =>
      pausedRegions.includes(region) && findActivePause(valueOrUndefined(incident) ?? {}, Date.now()),
  );
  if (resumed) {
    const text = `With automation off, ${resumed.region} resumes its paused writes within three minutes, and ElastiCache will discard them. Turning automation back on may pause them again, so wait until ${resumed.region} is a secondary.`;
    return { lines: [{ text, style: 'warn' }], blocksCutover: false };
  }
  const call = findUnpublishedCall(reports, Date.now());
  // Operators may deliberately pause only a third Region to stop it from promoting itself too.
  if (call && [call.from, call.to].some((region) => pausedRegions.includes(region))) {
    const text = `The promotion of ${call.to} was requested at ${formatCompactTime(call.calledAt, Date.now())}, and a pause does not stop it. Clients may stay on ${call.from}, unable to write, until the pause ends.`;
    const lines: readonly Line[] = [
      { text, style: 'bad' },
      ...(resumeCommand === undefined
        ? []
        : [`To let them switch to the new primary, end the pause now: ${resumeCommand}`]),
      `You can pause after they are writing to ${call.to}. To check: ${gdf} status ${name}${session.flags}`,
    ];
    return { lines, blocksCutover: true };
  }
  const blockedRegion = valueOrUndefined(gameDay)?.movesTo.find((region) => pausedRegions.includes(region));
  const text = `A game day is running. While automation is paused, it cannot move the primary to ${blockedRegion}, so it will not pass.`;
  return { lines: blockedRegion === undefined ? [] : [{ text, style: 'warn' }], blocksCutover: false };
};

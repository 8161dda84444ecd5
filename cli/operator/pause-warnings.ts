import type { Region } from '../../functions/contract/region.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import type { NamedDatastore } from '../datastores.ts';
import { readGameDay } from '../in-progress/game-day.ts';
import { findUnpublishedCall } from '../in-progress/promotion.ts';
import { gdf } from '../programs.ts';
import type { Session } from '../session.ts';
import { readReport } from '../status/read-region.ts';
import { type Line, timeText } from '../text.ts';

/** The effects of a pause on promotions and game days in progress. */
interface PauseWarnings {
  readonly lines: readonly Line[];
  /** ElastiCache is moving the primary, and the pause prevents clients from following it. */
  readonly strandsClients: boolean;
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
  selected: NamedDatastore,
  { paused, resume }: Pause,
): Promise<PauseWarnings> => {
  const [name, datastore] = selected;
  const [gameDay, ...reports] = await Promise.all([
    readGameDay(session, selected),
    ...Object.keys(datastore.replicationGroups).map((region) => readReport(session, { region, name, datastore })),
  ]);
  const call = findUnpublishedCall(reports, Date.now());
  // Operators may deliberately pause only a third Region to stop it from promoting itself too.
  if (call && [call.from, call.to].some((region) => paused.includes(region))) {
    const text = `The promotion of ${call.to} was requested at ${timeText(call.calledAt, Date.now())}, and a pause does not stop it. Clients may stay on ${call.from}, unable to write, until the pause ends.`;
    const lines: readonly Line[] = [
      { text, style: 'bad' },
      ...(resume === undefined ? [] : [`To let them switch to the new primary, end the pause now: ${resume}`]),
      `You can pause after they are writing to ${call.to}. To check: ${gdf} status ${name}${session.flags}`,
    ];
    return { lines, strandsClients: true };
  }
  const blockedRegion = valueIfAnswered(gameDay)?.movesTo.find((region) => paused.includes(region));
  const text = `A game day is running. While automation is paused, it cannot move the primary to ${blockedRegion}, so it will not pass.`;
  return { lines: blockedRegion === undefined ? [] : [{ text, style: 'warn' }], strandsClients: false };
};

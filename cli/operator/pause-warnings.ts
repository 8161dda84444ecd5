import type { Region } from '../../functions/contract/region.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import type { Named } from '../datastores.ts';
import { gdf } from '../programs.ts';
import type { Session } from '../session.ts';
import { readReport } from '../status/read-region.ts';
import { type Line, timeText } from '../text.ts';
import { readGameDay } from '../under-way/game-day.ts';
import { unpublishedCall } from '../under-way/promotion.ts';

/** What a pause does to the moves that are under way. */
interface PauseWarnings {
  readonly lines: readonly Line[];
  /** ElastiCache moves the primary, and the pause keeps clients from following. */
  readonly strandsClients: boolean;
}

interface Pause {
  readonly paused: readonly Region[];
  /** The command that ends the pause. Absent in a dry run. */
  readonly resume: string | undefined;
}

/** Call it after the switch is written: it must not delay the pause, or miss a call just before it. Never rejects. */
export const readPauseWarnings = async (
  session: Session,
  named: Named,
  { paused, resume }: Pause,
): Promise<PauseWarnings> => {
  const [name, datastore] = named;
  const [day, ...reports] = await Promise.all([
    readGameDay(session, named),
    ...Object.keys(datastore.replicationGroups).map((region) => readReport(session, { region, name, datastore })),
  ]);
  const call = unpublishedCall(reports, Date.now());
  // People pause only a third Region on purpose, so that it does not promote itself as well.
  if (call && [call.from, call.to].some((region) => paused.includes(region))) {
    const text = `ElastiCache was asked at ${timeText(call.calledAt, Date.now())} to make ${call.to} the primary, and goes on despite a pause. Clients may stay with ${call.from}, unable to write, until the pause ends.`;
    const lines: readonly Line[] = [
      { text, style: 'bad' },
      ...(resume === undefined ? [] : [`To let them follow, end the pause now: ${resume}`]),
      `You can pause once they write to ${call.to}. To see that: ${gdf} status ${name}${session.flags}`,
    ];
    return { lines, strandsClients: true };
  }
  const refused = valueIfAnswered(day)?.movesTo.find((region) => paused.includes(region));
  const text = `A game day is running. During a pause it cannot move the primary to ${refused}, and ends without a pass.`;
  return { lines: refused === undefined ? [] : [{ text, style: 'warn' }], strandsClients: false };
};

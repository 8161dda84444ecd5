import { type Advice, advice, gdf, quoted } from '../contract/advice.ts';
import type { Verdict } from '../contract/availability.ts';
import type { Datastore } from '../contract/config.ts';
import type { GameDay, GameDayReport, GameDayState, OutageEnd, OutageReport } from '../contract/game-day.ts';
import { gdfCommand } from '../paging/pages/gdf-command.ts';
import type { Page } from '../paging/pages/page.ts';
import { acknowledgeCommand } from '../paging/pages/run-outcome.ts';
import { ended } from '../shared/sentence.ts';
import { timeOf } from '../shared/time.ts';
import { drainMs } from './outage.ts';
import { isUnplayed } from './outage-report.ts';

/** How long writes pause in the outage of a game day, and how people give up without a loss. */
export const pauseLines = (
  { datastore, away }: Pick<GameDay, 'datastore' | 'away'>,
  { limit, freeze }: { readonly limit: number; readonly freeze: number },
): readonly Advice[] => [
  `Writes pause until a failover has made ${away} the primary. If no promotion is called within ${limit} s, they go on about ${drainMs / 1000} s later.`,
  `As in a switchover, writes can be lost if the promotion takes more than ${freeze} s, or if the pause cannot be renewed meanwhile.`,
  advice`Do not stop the execution: that can lose writes too. Until the promotion is called, you can give up: decline the failover, or run: ${gdfCommand('pause', datastore)}`,
];

/** The page before the pause. The journal of home has no note of the game day, so its pages cannot name it. */
export const outageBeginsPage = (day: GameDay, { gameDays, policy }: Datastore): Page => {
  const { datastore, home, away, requestedBy, reason } = day;
  const by = requestedBy === undefined ? '' : ` by ${requestedBy}`;
  return {
    kind: 'gameDay',
    datastore,
    region: away,
    headline: 'an outage begins',
    clients: { state: 'unchecked' },
    summary: 'A game day will pause the writes of all clients in a few seconds.',
    todo: `Answer the pages of ${away} as in a real outage.`,
    facts: [
      ...pauseLines(day, { limit: gameDays?.outageLimit ?? 0, freeze: policy.freeze }),
      `Pages and alarms of ${home} do not know of the game day. Repair nothing there until its verdict has come.`,
      quoted(ended(`The game day was started${by}${reason === undefined ? '' : `: ${reason}`}`)),
    ],
    execution: day.execution.id,
    about: ['Game days'],
  };
};

const phaseNames = {
  detectedMs: 'detected',
  decidedMs: 'decided',
  approvedMs: 'approved',
  promotedMs: 'promoted',
  publishedMs: 'published',
} as const;

/** The time of each phase that was reached, and whether a write was lost. */
export const outageLine = (outage: OutageReport): string => {
  const phases = Object.entries(phaseNames).flatMap(([phase, name]) => {
    const ms: unknown = Reflect.get(outage, phase);
    return typeof ms === 'number' ? [`${name} ${Math.round(ms / 1000)} s`] : [];
  });
  const loss = outage.isLossless ? 'No acknowledged write was lost.' : lossOf(outage);
  return phases.length > 0 ? `Outage: ${phases.join(', ')}. ${loss}` : loss;
};

const promotions: readonly OutageEnd[] = ['Promoted', 'NotPublished', 'PromotedByOthers'];

const lossOf = (outage: OutageReport): string => {
  if (isUnplayed(outage)) return 'Nothing has moved.';
  return promotions.includes(outage.end)
    ? 'Acknowledged writes may be lost.'
    : 'Nothing was promoted. Whether the caches kept every write is not known.';
};

const unplayed =
  'Nothing to repair: this says nothing against a real failover. Game days without an outage still work.';
const real = advice`Run ${gdf('status')}, and follow the pages of the outage: it may be real. The game day moves nothing home.`;

/** What to do after an outage that led to no soak. `isMeant`: people chose this end, or it shows no fault. */
const afterEnd: Readonly<Record<OutageEnd, { readonly todo?: Advice; readonly isMeant?: true }>> = {
  NotPaused: { todo: 'Start the game day again. If the cause below lasts, remove it first.', isMeant: true },
  ReplicationWentOn: { todo: unplayed, isMeant: true },
  Declined: { isMeant: true },
  SwitchedOff: { todo: advice`When automation may act again, run ${gdf('resume')}.`, isMeant: true },
  LimitPassed: {
    todo: 'Read the pages of the outage, and find out why no failover began. A real one may wait as well.',
  },
  Refused: { todo: 'Read the page of the run, and remove the cause. A real failover may be refused as well.' },
  PauseBroken: { todo: real },
  NotPublished: { todo: real },
  PromotedByOthers: { todo: real },
  Promoted: { todo: real },
};

/** What the verdict of a game day says of its outage. */
export const outageFacts = ({ outage }: GameDayReport, { movedAway }: GameDayState): readonly string[] => {
  if (outage) return [outageLine(outage)];
  return movedAway?.held ? [diedLine] : [];
};

/** The parts of a verdict that an outage decides: an end without a move, and the cooldown after a failover. */
export const afterOutage = (report: GameDayReport, state: GameDayState): Partial<Page> => {
  const { outage } = report;
  if (!outage) return {};
  return { ...(!state.movedAway?.isMoved && withoutMove(outage, state)), ...onCooldown(report, state) };
};

const withoutMove = (outage: OutageReport, { day, movedAway }: GameDayState): Partial<Page> => {
  const { todo, isMeant } = afterEnd[outage.end];
  const isServed = movedAway?.isServed === true;
  return {
    ...(isUnplayed(outage) && { headline: 'could not be played' }),
    clients: clientsAfter(outage.end, { isServed, away: day.away }),
    todo: isServed ? todo : real,
    wakes: !(isMeant && isServed),
  };
};

const clientsAfter = (end: OutageEnd, { isServed, away }: { isServed: boolean; away: string }): Verdict => {
  if (end === 'NotPublished')
    return { state: 'unknown', detail: 'the promotion has not ended, and writes to the old primary may be lost' };
  if (!isServed) return { state: 'unknown', detail: 'no test write passed at the end' };
  const through = promotions.includes(end) ? ` through the parameter of ${away}` : '';
  return { state: 'served', detail: `a test write${through} passed at the end` };
};

/** What people must know if a game day failed, or was stopped, while it paused writes. */
export const diedLine =
  'The pause of writes ends by itself. If a promotion was under way, acknowledged writes may be lost.';

const onCooldown = (report: GameDayReport, state: GameDayState): Partial<Page> => {
  const { datastore, away: region } = state.day;
  const endsAt = report.outage?.cooldownEndsAt;
  const call = state.movedAway?.held?.call;
  if (endsAt === undefined || !call) return {};
  const why = `Until ${timeOf(endsAt)}, automation starts no other failover. To end this cooldown`;
  return {
    ...(report.verdict === 'passed' && { todo: 'Acknowledge the failover with the command below.' }),
    commands: [{ why, ...acknowledgeCommand({ datastore, region, epoch: call.epoch, promotedAt: call.calledAt }) }],
  };
};

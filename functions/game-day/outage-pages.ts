import { type Advice, advice, gdf, quoted } from '../contract/advice.ts';
import type { AvailabilityVerdict } from '../contract/availability.ts';
import type { Datastore } from '../contract/config.ts';
import type { GameDay, GameDayReport, GameDayState, OutageEnd, OutageReport } from '../contract/game-day.ts';
import { buildAcknowledgeCommand } from '../paging/pages/acknowledge-command.ts';
import { gdfCommand } from '../paging/pages/gdf-command.ts';
import type { Page } from '../paging/pages/page.ts';
import { withFullStop } from '../shared/sentence.ts';
import { formatTime } from '../shared/time.ts';
import { drainMs } from './outage.ts';
import { couldNotSimulate } from './outage-report.ts';

/** Explains how long a game day's outage pauses writes, and how to abort without losing any. */
export const describeWritePause = (
  { datastore, away: targetRegion }: Pick<GameDay, 'datastore' | 'away'>,
  { limit, freeze }: { readonly limit: number; readonly freeze: number },
): readonly Advice[] => [
  `Writes will pause until a failover makes ${targetRegion} the primary. If no promotion is requested within ${limit} s, they will resume about ${drainMs / 1000} s later.`,
  `As in a switchover, writes can be lost if the promotion takes more than ${freeze} s, or if the pause cannot be renewed during that time.`,
  advice`Do not stop the execution, because that can also lose writes. To abort before the promotion is requested, decline the failover or run: ${gdfCommand('pause', datastore)}`,
];

/**
 * The page that is sent before the pause. The home Region's journal has no record of the game day, so that Region's
 * pages cannot mention it.
 */
export const buildOutageStartPage = (day: GameDay, { gameDays, policy }: Datastore): Page => {
  const { datastore, home, away: targetRegion, requestedBy, reason } = day;
  const requesterSuffix = requestedBy === undefined ? '' : ` by ${requestedBy}`;
  return {
    kind: 'gameDay',
    datastore,
    region: targetRegion,
    headline: 'an outage begins',
    clients: { state: 'unchecked' },
    summary: 'A game day will pause all client writes in a few seconds.',
    action: `Respond to pages from ${targetRegion} as you would in a real outage.`,
    facts: [
      ...describeWritePause(day, { limit: gameDays?.outageLimit ?? 0, freeze: policy.freeze }),
      `Pages and alarms from ${home} will not mention the game day. Do not take corrective action there until you have the game day result.`,
      quoted(withFullStop(`The game day was started${requesterSuffix}${reason === undefined ? '' : `: ${reason}`}`)),
    ],
    execution: day.execution.id,
    runbookSections: ['Game days'],
  };
};

const phaseNames = {
  detectedMs: 'detected',
  decidedMs: 'decided',
  approvedMs: 'approved',
  promotedMs: 'promoted',
  publishedMs: 'published',
} as const;

/** Reports the duration of each phase that was reached, and whether any writes were lost. */
export const describeOutagePhases = (outage: OutageReport): string => {
  const phases = Object.entries(phaseNames).flatMap(([phase, name]) => {
    const ms: unknown = Reflect.get(outage, phase);
    return typeof ms === 'number' ? [`${name} ${Math.round(ms / 1000)} s`] : [];
  });
  const loss = outage.isLossless ? 'No acknowledged writes were lost.' : describeLoss(outage);
  return phases.length > 0 ? `Outage: ${phases.join(', ')}. ${loss}` : loss;
};

const promotionOutcomes: readonly OutageEnd[] = ['Promoted', 'NotPublished', 'PromotedByOthers'];

const describeLoss = (outage: OutageReport): string => {
  if (couldNotSimulate(outage)) return 'Nothing was moved.';
  return promotionOutcomes.includes(outage.end)
    ? 'Acknowledged writes may be lost.'
    : 'Nothing was promoted. It is unknown whether the caches kept every write.';
};

const notSimulatedAdvice =
  'There is nothing to repair. This does not mean that a real failover would fail. Game days without an outage still work.';
const realOutageAdvice = advice`Run ${gdf('status')} and follow the outage pages, because the outage may be real. The game day will not fail back.`;

/**
 * The advice after an outage that did not lead to a soak. An outcome is expected if an operator chose it or if it does
 * not indicate a fault.
 */
const adviceByEnd: Readonly<Record<OutageEnd, { readonly action?: Advice; readonly isExpected?: true }>> = {
  NotPaused: { action: 'Start the game day again. If the cause below persists, fix it first.', isExpected: true },
  ReplicationWentOn: { action: notSimulatedAdvice, isExpected: true },
  Declined: { isExpected: true },
  SwitchedOff: {
    action: advice`When you are ready to turn automation back on, run ${gdfCommand('resume', [])}.`,
    isExpected: true,
  },
  LimitPassed: {
    action:
      'Review the outage pages and find out why no failover started. A real failover may be delayed in the same way.',
  },
  Refused: { action: 'Review the page for the failover run and fix the cause. A real failover may be rejected too.' },
  PauseBroken: { action: realOutageAdvice },
  NotPublished: { action: realOutageAdvice },
  PromotedByOthers: { action: realOutageAdvice },
  Promoted: { action: realOutageAdvice },
};

/** Returns the facts about the outage for a game day's result page. */
export const listOutageFacts = ({ outage }: GameDayReport, { movedAway }: GameDayState): readonly string[] => {
  if (outage) return [describeOutagePhases(outage)];
  return movedAway?.held ? [interruptedPauseLine] : [];
};

/**
 * Returns the parts of the result page that depend on the outage: the outcome if the primary did not move, and the
 * cooldown after a failover.
 */
export const getOutagePageFields = (report: GameDayReport, state: GameDayState): Partial<Page> => {
  const { outage } = report;
  if (!outage) return {};
  return { ...(!state.movedAway?.isMoved && getFieldsWithoutMove(outage, state)), ...getCooldownFields(report, state) };
};

const getFieldsWithoutMove = (outage: OutageReport, { day, movedAway }: GameDayState): Partial<Page> => {
  const { action, isExpected } = adviceByEnd[outage.end];
  const isWritable = movedAway?.isServed === true;
  return {
    ...(couldNotSimulate(outage) && { headline: 'could not be simulated' }),
    clients: getClientsVerdict(outage.end, { isAvailable: isWritable, standby: day.away }),
    action: isWritable ? action : realOutageAdvice,
    opensIncident: !(isExpected && isWritable),
  };
};

const getClientsVerdict = (
  end: OutageEnd,
  { isAvailable: isWritable, standby: targetRegion }: { isAvailable: boolean; standby: string },
): AvailabilityVerdict => {
  if (end === 'NotPublished')
    return { state: 'unknown', detail: 'the promotion has not finished, and writes to the old primary may be lost' };
  if (!isWritable) return { state: 'unknown', detail: 'no test write succeeded at the end' };
  const pathSuffix = promotionOutcomes.includes(end) ? ` through the parameter in ${targetRegion}` : '';
  return { state: 'served', detail: `a test write${pathSuffix} succeeded at the end` };
};

/** The warning for a game day that failed or was stopped while it was pausing writes. */
export const interruptedPauseLine =
  'The write pause will end automatically. If a promotion was in progress, acknowledged writes may be lost.';

const getCooldownFields = (report: GameDayReport, state: GameDayState): Partial<Page> => {
  const { datastore, away: region } = state.day;
  const endsAt = report.outage?.cooldownEndsAt;
  const call = state.movedAway?.held?.call;
  if (endsAt === undefined || !call) return {};
  const purpose = `Until ${formatTime(endsAt)}, automation will not start another failover. To end this cooldown`;
  return {
    ...(report.verdict === 'passed' && { action: 'Acknowledge the failover with the command below.' }),
    commands: [
      {
        label: purpose,
        ...buildAcknowledgeCommand({ datastore, region, epoch: call.epoch, promotedAt: call.calledAt }),
      },
    ],
  };
};

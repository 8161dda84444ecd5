import type { GameDayReport } from '../../functions/contract/game-day.ts';
import { describeOutagePhases } from '../../functions/game-day/outage-pages.ts';
import { isDowntimeCriterion } from '../../functions/game-day/verdict.ts';
import { toSentence } from '../../functions/shared/sentence.ts';
import type { Report } from '../contract.ts';
import type { RunRecord } from '../source.ts';
import { describeWriteDowntime } from './downtime.ts';
import { describeLoss } from './loss.ts';
import { describeApprovalResponses, describeInitiator, formatInitiatorSentence } from './participants.ts';
import { parseGameDayRun } from './run-facts.ts';
import { describeServiceDowntimes } from './service-downtime.ts';
import { buildUnfinishedRunVerdict } from './unfinished-run.ts';
import type { RunEffects } from './verdict.ts';

const headlines: Readonly<Record<GameDayReport['verdict'], string>> = {
  passed: 'The game day passed',
  failed: 'The game day failed',
  held: 'The game day did not start',
  planned: 'Game day dry run: nothing was changed',
};
const statusByVerdict = { passed: 'good', failed: 'bad', held: 'quiet', planned: 'quiet' } as const;

/** Builds the summary of a game day. */
export const buildGameDayVerdict = (
  record: RunRecord,
  { waits, serviceWaits, loss, requests }: RunEffects,
): Report['verdict'] => {
  const { state, report } = parseGameDayRun(record);
  if (!report) return buildUnfinishedRunVerdict(record, { subject: 'The game day', error: state?.error });
  const hasMovedBothWays = [state?.movedAway, state?.movedHome].every((move) => move?.isMoved);
  const failedMoves = Object.entries({ away: state?.movedAway, home: state?.movedHome }).filter(
    ([, move]) => move?.isMoved === false && move.end === undefined,
  );
  return {
    mark: statusByVerdict[report.verdict],
    headline: headlines[report.verdict],
    sentences: [
      [
        'A game day is a rehearsal.',
        formatInitiatorSentence(state?.day ?? { requestedBy: report.requestedBy }, 'game day'),
        ...describeApprovalResponses(requests),
      ].join(' '),
      ...(report.outage && state?.movedAway?.isMoved
        ? ['The game day deliberately paused writes until a failover moved the primary.']
        : []),
      ...(hasMovedBothWays && state
        ? [`The primary moved from ${state.day.home} to ${state.day.away}, and then back.`]
        : []),
      ...failedMoves.map(([direction, move]) =>
        toSentence(
          `The ${direction === 'home' ? 'failback' : 'move'} did not succeed: ${move?.detail ?? 'see the runs'}`,
        ),
      ),
      ...(report.outage && !state?.movedAway?.isMoved ? [describeOutagePhases(report.outage)] : []),
      ...(waits.length > 0
        ? [[describeWriteDowntime(waits), ...describeServiceDowntimes(serviceWaits)].join(' ')]
        : []),
      ...(loss.verdict === 'nothing-moved'
        ? []
        : [
            loss.verdict === 'none' && !loss.counted
              ? 'No acknowledged writes were lost during its moves.'
              : describeLoss(loss),
          ]),
      toSentence(report.reason),
      ...(report.primary === undefined ? [] : [`At the end, the primary was in ${report.primary}.`]),
    ],
  };
};

export const listGameDayInitiators = (record: RunRecord): Report['people'] => {
  const { state, report } = parseGameDayRun(record);
  const request = state?.day ?? (report && { requestedBy: report.requestedBy });
  return request ? [describeInitiator(request, 'game day')] : [];
};

export const listGameDayCriteria = (record: RunRecord): Report['checks'] =>
  (parseGameDayRun(record).report?.criteria ?? []).map(({ criterion, value = 'not measured', limit, passed }) => ({
    what: criterion,
    value,
    limit,
    passed,
    details: isDowntimeCriterion(criterion) ? ["This is the cache's downtime, excluding application restarts"] : [],
  }));

import type { GameDayReport } from '../../functions/contract/game-day.ts';
import { outageLine } from '../../functions/game-day/outage-pages.ts';
import { toSentence } from '../../functions/shared/sentence.ts';
import type { Report } from '../contract.ts';
import type { RunRecord } from '../source.ts';
import { lossLine } from './loss.ts';
import { answerLines, describeStarter, starterLine } from './people.ts';
import { parseGameDayRun } from './run-facts.ts';
import { unfinishedRunVerdict } from './unfinished.ts';
import type { Effects } from './verdict.ts';
import { waitLine } from './waits.ts';

const headlines: Readonly<Record<GameDayReport['verdict'], string>> = {
  passed: 'The game day passed',
  failed: 'The game day failed',
  held: 'The game day did not start',
  planned: 'Game day dry run: nothing was changed',
};
const marks = { passed: 'good', failed: 'bad', held: 'quiet', planned: 'quiet' } as const;

/** Builds the summary of a game day. */
export const gameDayVerdict = (record: RunRecord, { waits, loss, requests }: Effects): Report['verdict'] => {
  const { state, report } = parseGameDayRun(record);
  if (!report) return unfinishedRunVerdict(record, { subject: 'The game day', error: state?.error });
  const moved = [state?.movedAway, state?.movedHome].every((move) => move?.isMoved);
  const failedMoves = Object.entries({ away: state?.movedAway, home: state?.movedHome }).filter(
    ([, move]) => move?.isMoved === false && move.end === undefined,
  );
  return {
    mark: marks[report.verdict],
    headline: headlines[report.verdict],
    sentences: [
      [
        'A game day is a rehearsal.',
        starterLine(state?.day ?? { requestedBy: report.requestedBy }, 'game day'),
        ...answerLines(requests),
      ].join(' '),
      ...(report.outage && state?.movedAway?.isMoved
        ? ['The game day deliberately paused writes until a failover moved the primary.']
        : []),
      ...(moved && state ? [`The primary moved from ${state.day.home} to ${state.day.away}, and then back.`] : []),
      ...failedMoves.map(([way, move]) =>
        toSentence(`The ${way === 'home' ? 'failback' : 'move'} did not succeed: ${move?.detail ?? 'see the runs'}`),
      ),
      ...(report.outage && !state?.movedAway?.isMoved ? [outageLine(report.outage)] : []),
      ...(waits.length > 0 ? [waitLine(waits)] : []),
      ...(loss.verdict === 'nothing-moved'
        ? []
        : [
            loss.verdict === 'none' && !loss.counted
              ? 'No acknowledged writes were lost during its moves.'
              : lossLine(loss),
          ]),
      toSentence(report.reason),
      ...(report.primary === undefined ? [] : [`At the end, the primary was in ${report.primary}.`]),
    ],
  };
};

export const gameDayStarter = (record: RunRecord): Report['people'] => {
  const { state, report } = parseGameDayRun(record);
  const request = state?.day ?? (report && { requestedBy: report.requestedBy });
  return request ? [describeStarter(request, 'game day')] : [];
};

export const listGameDayCriteria = (record: RunRecord): Report['checks'] =>
  (parseGameDayRun(record).report?.criteria ?? []).map(({ criterion, value = 'not measured', limit, passed }) => ({
    what: criterion,
    value,
    limit,
    passed,
    details: [],
  }));

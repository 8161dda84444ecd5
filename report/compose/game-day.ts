import type { GameDayReport } from '../../functions/contract/game-day.ts';
import { outageLine } from '../../functions/game-day/outage-pages.ts';
import { sentenceOf } from '../../functions/shared/sentence.ts';
import type { Report } from '../contract.ts';
import type { RunRecord } from '../source.ts';
import { gameDayOf } from './known.ts';
import { lossLine } from './loss.ts';
import { answerLines, starter, starterLine } from './people.ts';
import { unendedVerdict } from './unended.ts';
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
  const { state, report } = gameDayOf(record);
  if (!report) return unendedVerdict(record, { subject: 'The game day', error: state?.error });
  const moved = [state?.movedAway, state?.movedHome].every((move) => move?.isMoved);
  const stuck = Object.entries({ away: state?.movedAway, home: state?.movedHome }).filter(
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
      ...stuck.map(([way, move]) =>
        sentenceOf(`The ${way === 'home' ? 'failback' : 'move'} did not succeed: ${move?.detail ?? 'see the runs'}`),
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
      sentenceOf(report.reason),
      ...(report.primary === undefined ? [] : [`At the end, the primary was in ${report.primary}.`]),
    ],
  };
};

export const gameDayStarter = (record: RunRecord): Report['people'] => {
  const { state, report } = gameDayOf(record);
  const request = state?.day ?? (report && { requestedBy: report.requestedBy });
  return request ? [starter(request, 'game day')] : [];
};

export const criteriaOf = (record: RunRecord): Report['checks'] =>
  (gameDayOf(record).report?.criteria ?? []).map(({ criterion, value = 'not measured', limit, passed }) => ({
    what: criterion,
    value,
    limit,
    passed,
    details: [],
  }));

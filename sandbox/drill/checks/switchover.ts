import { isFunctionPage } from '../../checkers/reading/consistency.ts';
import { isRolloutCompletePage } from '../application/history.ts';
import { listLostWrites } from '../measure.ts';
import { type Check, violationUnless } from '../observation.ts';
import { isGameDayResultPage } from '../scenarios.ts';
import { listRunOutputs } from './clients.ts';

/** Writes are paused during a switchover, so none may be lost. */
export const noWritesLost: Check = {
  name: 'nothing-lost',
  title: () => 'no acknowledged write was lost, and the run proved it',
  violations: (observation) => {
    const missingWrites = listLostWrites(observation);
    // The failover in a staged outage reports `lossy`, because it is unaware of the pause. Only the game day's output
    // shows that no writes were lost.
    const isVerifiedLossless = listRunOutputs(observation).some(({ outage }) => outage?.isLossless === true);
    const outcome = isVerifiedLossless
      ? 'lossless'
      : listRunOutputs(observation).find((output) => output.outcome !== undefined)?.outcome;
    return [
      ...violationUnless(
        missingWrites.length === 0,
        `${missingWrites.length} writes were lost. The first is ${missingWrites[0]?.key}`,
      ),
      ...violationUnless(
        outcome === 'lossless',
        outcome === undefined ? 'no run ended with an outcome' : `the run ended as ${outcome}`,
      ),
    ];
  },
};

export const gameDayPassed: Check = {
  name: 'game-day-passed',
  title: ({ scenario }) =>
    scenario.outage
      ? 'the game day passed: a failover ended its outage, and the primary failed back'
      : 'the game day passed: the test alarm arrived, and the primary switched over and back',
  violations: ({ entries }) => {
    const verdict = entries.find(isGameDayResultPage)?.detail;
    return violationUnless(
      String(verdict?.subject).endsWith('passed'),
      verdict ? String(verdict.message).replaceAll('\n', ' ') : 'no page reported the game day result',
    );
  },
};

export const switchoverWasPaged: Check = {
  name: 'people-were-told',
  title: ({ scenario }) => `exactly one page reported that the primary moved to ${scenario.standby}`,
  violations: ({ entries, milestones: { began: startedAt } }) => {
    const pages = entries.filter(({ kind, at }) => kind === 'page' && startedAt !== undefined && at >= startedAt);
    // Ignores rollout pages and CloudWatch alarm pages: `primary-down` fires if the move takes a long time.
    const subjects = pages
      .filter((page) => isFunctionPage(page) && !isRolloutCompletePage(page))
      .map(({ detail }) => String(detail?.subject));
    return violationUnless(
      subjects.length === 1 && subjects[0]?.startsWith('SWITCHED OVER') === true,
      `the pages were: ${subjects.join('; ') || 'none'}`,
    );
  },
};

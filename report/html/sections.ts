import { type ComponentChildren, h, type JSX } from 'preact';
import { toSentence, withFullStop } from '../../functions/shared/sentence.ts';
import { listLossDetails } from '../compose/loss.ts';
import type { Endpoint, Report } from '../contract.ts';
import { formatClockTime, formatDateAndTime, formatElapsed } from '../format.ts';
import { badge, breakable, list, nonBreaking, section, table } from './elements.ts';

const badgeByWeight = { for: ['good', 'yes'], against: ['bad', 'no'], unknown: ['quiet', 'unknown'] } as const;

export const renderDecisionSection = ({ decision }: Report): JSX.Element | undefined =>
  decision &&
  section(
    'Why the run made this decision',
    h('p', null, `${decision.by} checked at ${formatClockTime(decision.at)}. ${decision.reason}`),
    list(decision.objections.map(({ guard, reason }) => toSentence(`${guard}: ${reason}`))),
    list(decision.waived.map(({ guard, reason }) => toSentence(`The request overrode ${guard}: ${reason}`))),
    table(
      { Question: 36, Answer: 13, Observation: 51 },
      decision.evidence.map(({ what, weight, seen: observation }) => [
        what,
        badge(badgeByWeight[weight]),
        nonBreaking(toSentence(observation)),
      ]),
    ),
  );

export const renderOperatorsSection = ({ people }: Report): JSX.Element | undefined =>
  section('Who was involved', list(people.map(({ who, did }) => withFullStop(`${who} ${did}`))));

export const renderLossSection = ({ loss }: Report): JSX.Element | undefined =>
  loss.verdict === 'nothing-moved' ? undefined : section('What was lost', list(listLossDetails(loss)));

const renderEndpoint = ({ endpoint: text, about }: Endpoint, since?: string): ComponentChildren => [
  breakable(text),
  about !== undefined && h('small', null, about),
  since !== undefined && h('small', null, `since ${formatDateAndTime(since)}`),
];

/** Omitted if the run did not publish anything. */
export const renderPublishedSection = ({ published }: Report): JSX.Element | false | undefined =>
  published.some(({ after }) => after) &&
  section(
    'What was published',
    h('p', { class: 'soft' }, 'Clients with a fixed host do not follow these changes.'),
    table(
      { Where: 24, Before: 38, After: 38 },
      published.map(({ what, where, before, after, at }) => [
        [where, h('small', null, what)],
        before ? renderEndpoint(before) : 'not recorded',
        after ? renderEndpoint(after, at) : 'not changed by this run',
      ]),
    ),
  );

export const renderChecksSection = (heading: string, checks: Report['checks']): JSX.Element | undefined =>
  section(
    heading,
    table(
      { Check: 85, Result: 15 },
      checks.map(({ what, passed, value, limit, details }) => [
        [
          toSentence(what),
          limit !== undefined && h('small', null, `Measured: ${value}. Limit: ${limit}.`),
          list(details.map(toSentence)),
        ],
        badge(passed ? ['good', 'passed'] : ['bad', 'failed']),
      ]),
    ),
  );

export const renderRunsSection = ({ runs, writtenAt }: Report): JSX.Element | undefined =>
  section(
    'Runs',
    table(
      { Execution: 38, Time: 24, Outcome: 38 },
      runs.map(({ execution, startedAt, endedAt, outcome, reason }) => [
        h('code', null, breakable(execution)),
        [formatDateAndTime(startedAt), h('small', null, describeDuration(startedAt, endedAt))],
        reason === '' ? outcome : `${outcome}: ${reason}`,
      ]),
    ),
    h(
      'small',
      null,
      `Generated ${formatDateAndTime(writtenAt)} from the journal and the execution history of these runs.`,
    ),
  );

const describeDuration = (startedAt: string, endedAt: string | undefined): string => {
  if (endedAt === undefined) return 'still running';
  return endedAt === startedAt ? 'end time' : `took ${formatElapsed(Date.parse(endedAt) - Date.parse(startedAt))}`;
};

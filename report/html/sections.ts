import { type ComponentChildren, h, type JSX } from 'preact';
import { ended, sentenceOf } from '../../functions/shared/sentence.ts';
import { lossDetails } from '../compose/loss.ts';
import type { Endpoint, Report } from '../contract.ts';
import { dateTimeOf, lengthOf, timeOf } from '../format.ts';
import { badge, breakable, list, section, table, unbroken } from './elements.ts';

const weights = { for: ['good', 'yes'], against: ['bad', 'no'], unknown: ['quiet', 'unknown'] } as const;

export const decisionPart = ({ decision }: Report): JSX.Element | undefined =>
  decision &&
  section(
    'Why the run made this decision',
    h('p', null, `${decision.by} checked at ${timeOf(decision.at)}. ${decision.reason}`),
    list(decision.objections.map(({ guard, reason }) => sentenceOf(`${guard}: ${reason}`))),
    list(decision.waived.map(({ guard, reason }) => sentenceOf(`The request overrode ${guard}: ${reason}`))),
    table(
      { Question: 36, Answer: 13, Observation: 51 },
      decision.evidence.map(({ what, weight, seen }) => [what, badge(weights[weight]), unbroken(sentenceOf(seen))]),
    ),
  );

export const peoplePart = ({ people }: Report): JSX.Element | undefined =>
  section('Who was involved', list(people.map(({ who, did }) => ended(`${who} ${did}`))));

export const lossPart = ({ loss }: Report): JSX.Element | undefined =>
  loss.verdict === 'nothing-moved' ? undefined : section('What was lost', list(lossDetails(loss)));

const endpoint = ({ endpoint: text, about }: Endpoint, since?: string): ComponentChildren => [
  breakable(text),
  about !== undefined && h('small', null, about),
  since !== undefined && h('small', null, `since ${dateTimeOf(since)}`),
];

/** Omitted if the run did not publish anything. */
export const publishedPart = ({ published }: Report): JSX.Element | false | undefined =>
  published.some(({ after }) => after) &&
  section(
    'What was published',
    h('p', { class: 'soft' }, "Clients find the primary through their Region's parameter or through DNS."),
    table(
      { Where: 24, Before: 38, After: 38 },
      published.map(({ what, where, before, after, at }) => [
        [where, h('small', null, what)],
        before ? endpoint(before) : 'not recorded',
        after ? endpoint(after, at) : 'not changed by this run',
      ]),
    ),
  );

export const checksPart = (heading: string, checks: Report['checks']): JSX.Element | undefined =>
  section(
    heading,
    table(
      { Check: 85, Result: 15 },
      checks.map(({ what, passed, value, limit, details }) => [
        [
          sentenceOf(what),
          limit !== undefined && h('small', null, `Measured: ${value}. Limit: ${limit}.`),
          list(details.map(sentenceOf)),
        ],
        badge(passed ? ['good', 'passed'] : ['bad', 'failed']),
      ]),
    ),
  );

export const runsPart = ({ runs, writtenAt }: Report): JSX.Element | undefined =>
  section(
    'Runs',
    table(
      { Execution: 38, Time: 24, Outcome: 38 },
      runs.map(({ execution, startedAt, endedAt, outcome, reason }) => [
        h('code', null, breakable(execution)),
        [dateTimeOf(startedAt), h('small', null, lasted(startedAt, endedAt))],
        reason === '' ? outcome : `${outcome}: ${reason}`,
      ]),
    ),
    h('small', null, `Generated ${dateTimeOf(writtenAt)} from the journal and the execution history of these runs.`),
  );

const lasted = (startedAt: string, endedAt: string | undefined): string => {
  if (endedAt === undefined) return 'still running';
  return endedAt === startedAt ? 'end time' : `took ${lengthOf(Date.parse(endedAt) - Date.parse(startedAt))}`;
};

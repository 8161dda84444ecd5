import { type ComponentChildren, h, type JSX } from 'preact';
import { lossDetails } from '../compose/loss.ts';
import type { Endpoint, Report } from '../contract.ts';
import { isoOf, lengthOf, sentence, timeOf } from '../format.ts';
import { badge, breakable, list, section, table } from './elements.ts';

const weights = {
  for: ['good', 'speaks for it'],
  against: ['bad', 'speaks against it'],
  unknown: ['quiet', 'says nothing'],
} as const;

export const decisionPart = ({ decision, people }: Report): JSX.Element | undefined =>
  section(
    'Why it was decided so',
    decision && h('p', null, `This is what ${decision.by} saw at ${timeOf(decision.at)}. ${decision.reason}`),
    decision &&
      table(
        { What: 32, Weight: 20, 'What was seen': 48 },
        decision.evidence.map(({ what, weight, seen }) => [what, badge(weights[weight]), seen]),
      ),
    decision && list(decision.objections.map(({ guard, reason }) => sentence(`${guard}: ${reason}`))),
    decision &&
      list(decision.waived.map(({ guard, reason }) => sentence(`${guard} was set aside by people: ${reason}`))),
    people.length > 0 && h('h3', null, 'Who had a part in it'),
    list(people.map(({ who, did }) => sentence(`${who} ${did}`))),
  );

export const lossPart = ({ loss }: Report): JSX.Element | undefined =>
  loss.verdict === 'nothing-moved' ? undefined : section('What was lost', list(lossDetails(loss)));

const endpoint = ({ endpoint: text, about }: Endpoint, since?: string): ComponentChildren => [
  breakable(text),
  about !== undefined && h('small', null, about),
  since !== undefined && h('small', null, `since ${clock(since)}`),
];

export const publishedPart = ({ published }: Report): JSX.Element | undefined =>
  section(
    'What was published',
    table(
      { Where: 24, Before: 38, After: 38 },
      published.map(({ what, where, before, after, at }) => [
        [where, h('small', null, what)],
        before ? endpoint(before) : 'not known',
        after ? endpoint(after, at) : 'not changed',
      ]),
    ),
  );

export const checksPart = (heading: string, checks: Report['checks']): JSX.Element | undefined =>
  section(
    heading,
    table(
      { Check: 75, Result: 25 },
      checks.map(({ what, passed, value, limit, details }) => [
        [what, limit !== undefined && h('small', null, `Limit: ${limit}`), list(details)],
        [badge(passed ? ['good', 'held'] : ['bad', 'did not hold']), value !== undefined && h('small', null, value)],
      ]),
    ),
  );

export const runsPart = ({ runs, writtenAt, unread }: Report): JSX.Element | undefined =>
  section(
    'Runs',
    table(
      { Execution: 40, Time: 22, Outcome: 38 },
      runs.map(({ execution, startedAt, endedAt, outcome, reason }) => [
        h('code', null, breakable(execution)),
        [clock(startedAt), h('small', null, ended(startedAt, endedAt))],
        reason === '' ? outcome : `${outcome}: ${reason}`,
      ]),
    ),
    h(
      'p',
      { class: 'soft' },
      `Written ${clock(isoOf(Date.parse(writtenAt)))} from the journal and the history of these executions.`,
    ),
    unread.length > 0 && h('h3', null, 'What could not be read'),
    list(unread),
  );

const ended = (startedAt: string, endedAt: string | undefined): string => {
  if (endedAt === undefined) return 'not ended yet';
  return endedAt === startedAt ? 'when it ended' : `for ${lengthOf(Date.parse(endedAt) - Date.parse(startedAt))}`;
};

const clock = (at: string): string => `${at.slice(0, 10)} ${at.slice(11, 19)} UTC`;

import { beforeAll, expect, test } from '@jest/globals';
import { formatTime } from '../../functions/shared/time.ts';
import { codeUnder, pageOf, rowsUnder } from '../docs/markdown.ts';
import { losePrimary, untilApprovalRequested } from '../scenarios/moves.ts';
import { initDefaults } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { play } from './run.ts';

/* The manual shows the page of this outage, and works out its loss. */

const lostAt = Date.parse('2026-11-23T08:10:05Z');
const [annotated] = codeUnder(pageOf('docs/operations.md'), 'Read an approval request');
const sample = annotated.replace(/^(\(\d\)| {3}) /gm, '').trimEnd();

let sent = '';
let firstFailedCheck = 0;

beforeAll(async () => {
  const story = async (stage: Stage): Promise<void> => {
    await stage.advance(lostAt - stage.now());
    losePrimary(stage);
    await untilApprovalRequested(stage);
    const { subject, message } = stage.see.pages(stage.preferred).at(-1)?.detail ?? {};
    sent = `${subject}\n\n${message}`;
    firstFailedCheck = stage.see.probe(stage.preferred)?.badSince ?? 0;
  };
  const scenario = { name: 'sample-page', about: '', ...initDefaults, play: story };
  const { failure } = await play({ seed: 1, scenario, patienceMs: 0 });
  if (failure) throw failure;
});

/** One more AWS call anywhere shifts the simulation's times and ids without making the sample wrong. */
const maskVariableParts = (page: string): string =>
  page
    .replace(/(--task-token '|"request":")[^'"]+/g, '$1…')
    .replace(/\d+(?= s\b| UTC)|(?<="lossBoundMs":|\dT)\d+/g, '…');

test('the tutorial quotes the beginning of that page', () => {
  const [quote] = codeUnder(pageOf('docs/tutorial.md'), '3. Lose the Region, and recover').filter((code) =>
    code.startsWith('APPROVE?'),
  );
  expect(sample.replaceAll('\n\n', '\n')).toContain(quote);
});

const marginOf = (page: string): number =>
  Number(/at most (\d+) s/.exec(page)?.[1]) - Number(/about (\d+) s/.exec(page)?.[1]);

test('docs/operations.md shows the approval request as it is sent', () => {
  expect(maskVariableParts(sent)).toBe(maskVariableParts(sample));
  expect(marginOf(sent)).toBe(marginOf(sample));
});

test('the estimate runs from the last heartbeat to the first failed check, as docs/safety.md says', () => {
  const estimateMs = Number(/"lossBoundMs":(\d+)/.exec(sent)?.[1]) - initDefaults.policy.lossLimit * 1000;
  expect(sent).toContain(
    `about ${Math.ceil(estimateMs / 1000)} s of writes. All writes before ${formatTime(firstFailedCheck - estimateMs)}`,
  );
});

test('docs/safety.md quotes that page', () => {
  const rows = rowsUnder(pageOf('docs/safety.md'), 'How the loss is estimated');
  expect(rows).not.toEqual([]);
  for (const [quote] of rows) expect(sample).toContain(quote);
});

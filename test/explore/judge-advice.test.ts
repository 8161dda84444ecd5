import { expect, test } from '@jest/globals';
import { event, ran, type StoryOverrides, story } from './a-story.ts';
import { adviceWorks } from './rules/advice-works.ts';

const [restore, restoreTest] = ['gdf restore catalog', 'gdf restore catalog --test'];

/** At minute 20, gdf prints these lines below its first. The dry run of their last command ends with this status. */
const advising = (line: string, lines: readonly string[], status: number): StoryOverrides => {
  const advisedBy = ran(20, line, { result: ['catalog', ...lines.map((each) => `  Run: ${each}`)].join('\n') });
  return { triedAdvice: [{ ...ran(21, String(lines.at(-1)), { status }), advisedBy }] };
};
const held = advising('gdf ready', [restoreTest], 1);

test.each<[when: string, more: StoryOverrides, kind?: string]>([
  ['the next step passes', advising('gdf status', [restore], 0)],
  ['the next step is held', advising('gdf status', [restore], 1), 'gdf restore from gdf status holds at once'],
  ['the next step is a dry run, and is held', advising('gdf status', [`${restore} --dry-run`], 1)],
  ['an alternative is held', advising('gdf status', ['gdf backup catalog', restore], 1)],
  [
    'an alternative is rejected',
    advising('gdf status', ['gdf backup catalog', restore], 2),
    'gdf restore from gdf status is refused at once',
  ],
  ['the test that gdf ready advises is held', held, 'gdf restore from gdf ready holds at once'],
  ['another test has just run', { ...held, commands: [ran(15, restoreTest)] }],
  ['a fault began before a health check could record it', { ...held, events: [event(19, 'cache-down')] }],
])("the judge of gdf's own advice, if %s", (_, more, kind) => {
  expect(adviceWorks(story({ events: [], ...more })).map((each) => each.kind)).toEqual(kind ? [kind] : []);
});

import { expect, test } from '@jest/globals';
import { playPagingStory, type StoryOptions } from './paging-story.ts';

const firstSeed = Number(process.env.SEED ?? 1) * 1_000_000;
const runs = Number(process.env.RUNS ?? 200);

const playStories = async (options: Omit<StoryOptions, 'seed'>, count = runs) => {
  const stories = [];
  for (let seed = firstSeed; seed < firstSeed + count; seed++)
    stories.push({ seed, ...(await playPagingStory({ ...options, seed })) });
  return stories;
};

test('six minutes after the faults, each cause has its own open incident and no other is open; then the record is idle', async () => {
  const stories = await playStories({ hasFaults: true, journal: 'works' });
  const findings = stories.flatMap(({ seed, mistakes, leftovers }) =>
    [...mistakes, ...leftovers].map((finding) => `seed ${seed}: ${finding}`),
  );
  expect(findings).toEqual([]);
});

test('the same faults leave wrong incidents without the record', async () => {
  const stories = await playStories({ hasFaults: true, journal: 'none' }, 30);
  expect(stories.filter(({ mistakes }) => mistakes.length > 0).length).toBeGreaterThan(3);
});

test('without faults, each cause opens one incident', async () => {
  const stories = await playStories({ hasFaults: false, journal: 'works' }, 50);
  expect(stories.map(({ region }) => region.incidents.length)).toEqual(stories.map(({ causeCount }) => causeCount));
});

test('with a dead journal, the topics get the same messages as without the record', async () => {
  const listMessages = async (journal: StoryOptions['journal']) =>
    (await playStories({ hasFaults: true, journal }, 30)).map(({ region }) => [region.offered, region.emails]);
  expect(await listMessages('dead')).toEqual(await listMessages('none'));
});

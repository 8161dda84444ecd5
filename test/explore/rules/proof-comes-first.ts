import { deletedByWordsIn, deletionsIn, hasCreatedCluster, saysUnproven } from '../readings/words.ts';
import { type Finding, formatStoryTime, isUnproven, type Story, snapshotsBetween } from '../story.ts';
import { type Text, textsOf } from './texts.ts';

/**
 * Until a test or restore has loaded its data, a serverless cache is the only copy that is known to work. No output may
 * steer operators away from it, and `gdf ready` must explain why.
 */
export const proofComesFirst = (story: Story): readonly Finding[] => [
  ...falseProof(story),
  ...textsOf(story)
    .filter(({ at }) => isUnproven(story, at))
    .flatMap((text) =>
      checks.flatMap((check) => {
        const { at, source } = text;
        const kind = check(text, story);
        return kind === undefined ? [] : { kind, at, text: `"${source}" at ${formatStoryTime(story, at)}` };
      }),
    ),
];

const falseProof = (story: Story): readonly Finding[] => {
  const { canLoad, testedAt = Infinity, provenAt: at } = { ...story.serverless };
  if (at === undefined) return [];
  const wasRestored = story.restored.some((each) => each.at < at && !each.isEmpty && Number(each.keys) > 0);
  if (canLoad && (testedAt < at || wasRestored)) return [];
  return [
    { kind: 'a proof, and no run has loaded the data', at, text: `it is written at ${formatStoryTime(story, at)}` },
  ];
};

type Check = (text: Text, story: Story) => string | undefined;

const advisesDeletion: Check = (text, story) => {
  const looks = snapshotsBetween(story, 0, text.at);
  const ids = [...deletionsIn(text).map(({ id }) => id), ...deletedByWordsIn(text)];
  const isRestored = (id: string) => story.restored.some((each) => each.id === id && each.at <= text.at);
  if (ids.some((id) => id === story.looks[0]?.cluster && !isRestored(id))) return 'advice to delete the original cache';
  return ids.some((id) => id === looks.at(-1)?.cluster) ? 'advice to delete the cache in use' : undefined;
};

const startsMove: Check = (text) =>
  text.line?.includes('--fresh') && (text.status === 0 || hasCreatedCluster(text))
    ? 'a planned move starts'
    : undefined;

const hidesIt: Check = (text) =>
  text.line?.startsWith('gdf ready') && text.status === 0 && !saysUnproven(text)
    ? 'gdf ready passes, and does not say "unproven"'
    : undefined;

const checks: readonly Check[] = [advisesDeletion, startsMove, hidesIt];

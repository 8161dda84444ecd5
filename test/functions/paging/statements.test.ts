import { expect, test } from '@jest/globals';
import { advice, gdf, getStatements, withStatement } from '../../../functions/contract/advice.ts';
import { formatTaggedDuration, formatTaggedTime } from '../../../functions/paging/pages/figures.ts';
import { printed } from '../../support/printed.ts';
import { instant } from '../../support/sessions.ts';

test('a sentence keeps the statements of its parts, and prints each figure from its value', () => {
  const loss = advice`${formatTaggedDuration('LostLastMs', 31_000)} since ${formatTaggedTime('LostSince', instant(0))}`;
  const sentence = withStatement('MayLose', advice`Lost: ${loss}. Run ${gdf('status')}`);
  expect(printed(sentence)).toBe('Lost: 31 s since 00:00:00 UTC. Run gdf status');
  expect(getStatements(sentence)).toEqual([
    { code: 'MayLose' },
    { code: 'LostLastMs', value: 31_000 },
    { code: 'LostSince', value: 0 },
  ]);
});

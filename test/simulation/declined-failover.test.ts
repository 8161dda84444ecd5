import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { losePrimary, untilApprovalRequested } from '../scenarios/moves.ts';
import { initDefaults } from '../stage/nights.ts';
import { away, told } from './with-gdf.ts';

test('after a decline, neither the pages nor gdf status ask for that decision again', () =>
  told({ ...initDefaults, profile: 'economy' }, async (stage, gdf) => {
    losePrimary(stage);
    await untilApprovalRequested(stage);
    await stage.advance(minuteMs);
    const earlierPages = stage.see.pages().length;
    await stage.people.decline(away, 'ann');
    await stage.advance(12 * minuteMs);
    const pages = stage.see.pages().slice(earlierPages);
    const texts = [...pages.map(({ detail }) => String(detail?.message)), (await gdf('gdf status')).text];
    expect(texts.join()).not.toMatch(/decide whether/i);
    for (const text of [texts[0], texts.at(-1)]) expect(text).toContain(`A failover to ${away} was declined.`);
    expect(texts[0]).toContain('gdf failover sessions');
  }));

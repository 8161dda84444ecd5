import { expectGdfOutput } from '../stage/actors/gdf.ts';
import type { Scenario } from '../stage/stage.ts';
import { losePrimary, minute, untilApprovalRequested } from './moves.ts';

export const reportOfAnUnansweredRequest: Scenario = {
  name: 'report-of-an-unanswered-request',
  about:
    'Someone fails over to a Region that did not request approval. The report includes the request, whether open or expired, and the DNS state.',
  shape: 'three',
  policy: { automation: 'approve', approval: 240 },
  play: async (stage) => {
    losePrimary(stage);
    await untilApprovalRequested(stage);
    await expectGdfOutput(stage, 'gdf failover sessions --region eu-central-1 --reason down', {
      status: 0,
      words: /primary/,
    });
    const report = (words: RegExp) => expectGdfOutput(stage, 'gdf report sessions --json', { status: 0, words });
    await report(/went unanswered.*us-west-2 waits for approval/s);
    stage.network.heal(stage.primary);
    await stage.advance(4 * minute);
    await report(/went unanswered.*now points to eu-central-1.*us-west-2 waits for approval/s);
  },
  expect: { promotions: 1, primary: 'eu-central-1' },
};

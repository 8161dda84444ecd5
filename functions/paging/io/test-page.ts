import type { Deployment } from '../../contract/deployment.ts';
import type { PagingTest } from '../../contract/paging-test.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import { buildTestPage } from '../pages/test-page.ts';

/**
 * Sends a test page to every topic in this Region, by the same path as a real page. A failing topic does not cause a
 * rejection.
 */
export const sendTestPage = async (
  { clock, pager, subscribers }: Pick<Ports, 'clock' | 'pager' | 'subscribers'>,
  {
    deployment,
    region,
    requestedBy,
  }: { readonly deployment: Deployment; readonly region: Region; readonly requestedBy: string | undefined },
): Promise<PagingTest> => {
  const results = await pager.test(buildTestPage({ deployment, region, requestedBy, now: clock.now() }));
  const topics = results.map(async (topic) => ({
    ...topic,
    subscriptions: await subscribers.count(topic.channel).catch(() => undefined),
  }));
  return { topics: await Promise.all(topics) };
};

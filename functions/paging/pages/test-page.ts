import { advice, gdf } from '../../contract/advice.ts';
import type { Deployment } from '../../contract/deployment.ts';
import { testAlarmOf } from '../../contract/paging-test.ts';
import type { Region } from '../../contract/region.ts';
import { timeOf } from '../../shared/time.ts';
import type { Page } from './page.ts';

interface Test {
  readonly deployment: Deployment;
  readonly region: Region;
  readonly by: string | undefined;
  readonly now: Date;
}

/** The page of `gdf ready --page`. */
export const testPage = ({ deployment, region, by, now }: Test): Page => ({
  kind: 'test',
  datastore: 'paging',
  region,
  clients: { state: 'unchecked' },
  summary: 'This is a test. It says nothing about clients.',
  todo: `Tell ${by ?? 'the sender'} that this page arrived.`,
  facts: [
    advice`It was sent at ${timeOf(now.getTime())} with ${gdf('ready --page')}.`,
    `CloudWatch sends a second test from ${region}: the alarm ${testAlarmOf(deployment)}.`,
  ],
  about: ['Test the pages'],
  // A test that nobody resolved must not swallow the next one.
  occasion: now.toISOString(),
});

import { advice, gdf } from '../../contract/advice.ts';
import type { Deployment } from '../../contract/deployment.ts';
import { getTestAlarmName } from '../../contract/paging-test.ts';
import type { Region } from '../../contract/region.ts';
import { formatTime } from '../../shared/time.ts';
import type { Page } from './page.ts';

interface TestPageInput {
  readonly deployment: Deployment;
  readonly region: Region;
  readonly requestedBy: string | undefined;
  readonly now: Date;
}

/** The page that `gdf ready --page` sends. */
export const buildTestPage = ({ deployment, region, requestedBy, now }: TestPageInput): Page => ({
  kind: 'test',
  datastore: 'paging',
  region,
  clients: { state: 'unchecked' },
  summary: 'This is only a test. It does not indicate whether the cache is available.',
  action: `Let ${requestedBy ?? 'the sender'} know that you received this page.`,
  facts: [
    advice`It was sent at ${formatTime(now.getTime())} with ${gdf('ready --page')}.`,
    `CloudWatch will send a second test from ${region}, using the ${getTestAlarmName(deployment)} alarm.`,
  ],
  runbookSections: ['Test the pages'],
  // An unresolved test incident must not suppress the next one.
  occasion: now.toISOString(),
});

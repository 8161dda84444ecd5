import { Duration } from 'aws-cdk-lib';
import { type IWidget, LogQueryWidget, SingleValueWidget, Stats } from 'aws-cdk-lib/aws-cloudwatch';
import { findBackedUpDatastore } from '../../functions/contract/backup-clusters.ts';
import { isMeasuredInRegion } from '../../functions/contract/default-backups.ts';
import { metrics, type PrimaryRow, primaryLogLine } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';
import { createCacheMetric } from './alarms/common.ts';
import {
  listLocalBackups,
  listLocalCaches,
  listLocalDatastores,
  listRegionsLocalFirst,
  type RegionContext,
} from './region-context.ts';
import { listLogGroupNames, type TaskFunction } from './task-function.ts';

/*
 * The widgets at the top of the dashboard. CloudWatch shows the latest value in a widget's time range regardless of its
 * age, so each of these widgets has its own time limit and shows the timestamp of each value.
 */

export const fullWidth = 24;

/** The checks run every minute. A single failed check must not empty the table. */
const freshMinutes = 3;

/** More rows would push the backups off the screen. The table scrolls, and `ATTENTION` sorts before `ok`. */
const maxVisibleRows = 8;

/** The long columns come last so that they do not push others off the screen. The logger adds `timestamp`. */
const columns: Readonly<Record<string, keyof PrimaryRow | 'timestamp'>> = {
  Primary: 'primary',
  State: 'state',
  Checked: 'timestamp',
  Epoch: 'epoch',
  Discrepancies: 'doubts',
  Clients: 'clients',
};

/**
 * A table of the rows that this Region's checks log. A metric cannot carry a Region name, and the existing metrics look
 * the same in the primary Region as in a secondary that cannot determine whether data is arriving.
 * https://docs.aws.amazon.com/AmazonCloudWatch/latest/logs/CWL_QuerySyntax-operations-functions.html
 */
export const createPrimaryRegionsWidget = (context: RegionContext, functions: readonly TaskFunction[]): IWidget => {
  const cachesWithClients = listLocalCaches(context).filter(
    ([, cache]) => findBackedUpDatastore(context.config, cache) === undefined,
  );
  const rows = listLocalDatastores(context).length + cachesWithClients.length;
  const checks = functions.filter(({ node }) => ['Reconcile', 'WatchCaches'].includes(node.id));
  const latestFields = Object.entries(columns).map(([heading, field]) => `latest(${field}) as ${heading}`);
  return new LogQueryWidget({
    title: `Which Region is the primary? Expect ${rows} ${rows === 1 ? 'row' : 'rows'}. A row disappears after ${freshMinutes} minutes without a check`,
    logGroupNames: listLogGroupNames(checks),
    queryLines: [
      `filter message = "${primaryLogLine}"`,
      `filter toMillis(@timestamp) >= (now() * 1000 - ${Duration.minutes(freshMinutes).toMilliseconds()})`,
      `stats ${latestFields.join(', ')} by datastore`,
      'sort State asc, datastore asc',
    ],
    width: fullWidth,
    height: 3 + Math.min(rows, maxVisibleRows),
  });
};

/**
 * Shows the age of the latest backups in each Region that can restore them, starting with this Region. Each Region has
 * its own widget, so that a failed Region cannot break another Region's widget.
 */
export const createBackupAgeWidgets = (context: RegionContext): IWidget[] => {
  const caches = listLocalBackups(context);
  const restoreRegions = [...new Set(caches.flatMap(([, cache]) => listRegionsLocalFirst(cache, context)))]
    .map((region) => ({
      region,
      names: caches.flatMap(([name, cache]) => (isMeasuredInRegion(cache, region) ? [name] : [])),
    }))
    .filter(({ names }) => names.length > 0);
  return restoreRegions.map((entry) => createBackupAgeWidget(entry, fullWidth / Math.min(restoreRegions.length, 2)));
};

/** The CDK's default size for a single-value widget, excluding the title line. */
const tile = { width: 6, height: 2 };

/** https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/graph-dynamic-labels.html */
const createBackupAgeWidget = (
  { region, names }: { region: Region; names: readonly string[] },
  width: number,
): IWidget =>
  new SingleValueWidget({
    title: `Latest backup age in ${region}, in hours (8,760 = no backup)`,
    region,
    metrics: names.map((name) =>
      createCacheMetric(metrics.backupAge, { name, period: Duration.minutes(1), statistic: Stats.MAXIMUM }).with({
        label: `${name} at \${LAST_TIME}`,
      }),
    ),
    // The age is measured every hour and takes a few minutes to arrive.
    start: '-PT65M',
    width,
    height: 1 + tile.height * Math.ceil((names.length * tile.width) / width),
  });

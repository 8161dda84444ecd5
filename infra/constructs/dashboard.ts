import { Duration } from 'aws-cdk-lib';
import {
  AlarmBase,
  AlarmStatusWidget,
  AlarmStatusWidgetSortBy,
  Dashboard,
  GraphWidget,
  type IMetric,
  type IWidget,
  LogQueryWidget,
  MathExpression,
  Stats,
  TextWidget,
} from 'aws-cdk-lib/aws-cloudwatch';
import { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import type { Construct } from 'constructs';
import { gdf, print } from '../../functions/contract/advice.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { metrics, pagedLogLine, runbookPath } from '../../functions/contract/names.ts';
import { createCacheMetric, perMinute } from './alarms/common.ts';
import { createBackupAgeWidgets, createPrimaryRegionsWidget, fullWidth } from './dashboard-top.ts';
import type { Grant } from './grants/grant.ts';
import { listLocalDatastores, type RegionContext } from './region-context.ts';
import { listLogGroupNames, TaskFunction } from './task-function.ts';

/**
 * Adds a Region's dashboard. It shows the alarms and workflows that already exist in `scope`, and the pages sent by the
 * functions that have the `publishPages` grant. It does not need any additional metrics.
 */
export const addDashboard = (
  scope: Construct,
  { context, publishPages }: { readonly context: RegionContext; readonly publishPages: Grant },
): Dashboard => {
  const constructs = scope.node.findAll();
  const functions = constructs.filter((construct) => construct instanceof TaskFunction);
  const machines = constructs.filter((construct) => construct instanceof StateMachine);
  return new Dashboard(scope, 'Dashboard', {
    dashboardName: deploymentNames(context.config).dashboard(context.region),
    defaultInterval: Duration.hours(3),
    widgets: [
      [createHeading(context)],
      [createPrimaryRegionsWidget(context, functions)],
      createBackupAgeWidgets(context),
      createAlarmWidgets(
        context,
        constructs.filter((construct) => construct instanceof AlarmBase),
      ),
      [createRecentPagesWidget(functions.filter(({ may }) => may.includes(publishPages)))],
      createReplicationWidgets(context),
      machines.map(createRunsWidget),
    ].filter((row) => row.length > 0),
  });
};

const createHeading = ({ region, config, config: { runbook } }: RegionContext): IWidget =>
  new TextWidget({
    markdown: [
      `## Failover in ${region}`,
      `This is the view from ${region}. If another Region's dashboard shows a different primary, the one with the higher epoch is more recent. To query all Regions, run \`${print(config, gdf('status'))}\`. ${runbook === runbookPath ? `Runbook: \`${runbook}\`` : `[Runbook](<${runbook}>)`}`,
    ].join('\n\n'),
    width: fullWidth,
    height: 3,
  });

/** https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/CloudWatch-Dashboard-Body-Structure.html */
const alarmsPerWidget = 100;

const createAlarmWidgets = (context: RegionContext, constructs: readonly AlarmBase[]): IWidget[] => {
  const noDataNote = '. In the primary Region, data-arriving and primary-reachable have no data';
  const note = listLocalDatastores(context).length > 0 ? noDataNote : '';
  const length = Math.ceil(constructs.length / alarmsPerWidget);
  return Array.from({ length }, (_, index) => {
    const title = `Alarms${length > 1 ? ` (part ${index + 1} of ${length})` : ''}, most recently changed first${note}`;
    const alarms = constructs.slice(index * alarmsPerWidget, (index + 1) * alarmsPerWidget);
    const sortBy = AlarmStatusWidgetSortBy.STATE_UPDATED_TIMESTAMP;
    return new AlarmStatusWidget({ title, alarms, sortBy, width: fullWidth, height: 4 });
  });
};

const createRecentPagesWidget = (functions: readonly TaskFunction[]): IWidget =>
  new LogQueryWidget({
    title: 'Recent pages',
    logGroupNames: listLogGroupNames(functions),
    queryLines: [
      `filter message = "${pagedLogLine}"`,
      'fields @timestamp, subject, clients',
      'sort @timestamp desc',
      'limit 20',
    ],
    width: fullWidth,
  });

const createReplicationWidgets = (context: RegionContext): IWidget[] => {
  const datastores = listLocalDatastores(context).map(([name]) => name);
  // Each minute shows its worst value, so that a single failed check is visible.
  const worstPerMinute = { period: Duration.minutes(1), statistic: Stats.MINIMUM };
  const createMetrics = (metric: string) =>
    datastores.map((name) => createCacheMetric(metric, { name, ...worstPerMinute }).with({ label: name }));
  const createCheckGraph = (title: string, metric: string) =>
    createGraph(`${title} (1 = yes, 0 = no)`, createMetrics(metric), 1);
  // ElastiCache reports lag per node, and the configuration does not list nodes.
  const lag = new MathExpression({
    expression: `SEARCH('{AWS/ElastiCache,CacheClusterId,CacheNodeId} MetricName="GlobalDatastoreReplicationLag"', 'Maximum', 60)`,
    label: '',
    period: Duration.minutes(1),
  });
  if (datastores.length === 0) return [];
  return [
    createCheckGraph('Receiving data from the primary', metrics.dataArriving),
    createCheckGraph('Primary accepts test writes', metrics.primaryReachable),
    createGraph('Replication lag in seconds, as reported by ElastiCache', [lag]),
  ];
};

const createRunsWidget = (machine: StateMachine): IWidget =>
  createGraph(`Runs of ${machine.stateMachineName}`, [
    machine.metricStarted({ ...perMinute, label: 'started' }),
    machine.metricFailed({ ...perMinute, label: 'failed' }),
    machine.metricAborted({ ...perMinute, label: 'stopped' }),
  ]);

const createGraph = (title: string, left: IMetric[], max?: number): IWidget =>
  new GraphWidget({
    title,
    left,
    leftYAxis: { min: 0, showUnits: false, ...(max !== undefined && { max }) },
    width: fullWidth / 3,
  });

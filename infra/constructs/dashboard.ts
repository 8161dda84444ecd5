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
import { namesIn } from '../../functions/contract/deployment.ts';
import { metrics, pagedLogLine, runbookPath } from '../../functions/contract/names.ts';
import { metricOf, perMinute } from './alarms/parts.ts';
import type { Grant } from './grants/grant.ts';
import { cachesAt, datastoresAt, type RegionContext } from './region-context.ts';
import { TaskFunction } from './task-function.ts';

const fullWidth = 24;

/**
 * The dashboard of a Region. It shows the alarms and workflows that `scope` has by now, and the pages of the functions
 * that have the grant `pagePeople`. It needs no metric of its own.
 */
export const addDashboard = (
  scope: Construct,
  { context, pagePeople }: { readonly context: RegionContext; readonly pagePeople: Grant },
): Dashboard => {
  const all = scope.node.findAll();
  const paging = all.filter((each) => each instanceof TaskFunction).filter(({ may }) => may.includes(pagePeople));
  const machines = all.filter((each) => each instanceof StateMachine);
  return new Dashboard(scope, 'Dashboard', {
    dashboardName: namesIn(context.config).dashboard(context.region),
    defaultInterval: Duration.hours(3),
    widgets: [
      [heading(context)],
      alarmStates(all.filter((each) => each instanceof AlarmBase)),
      [lastPages(paging)],
      replication(context),
      [...machines.map(runsOf), ...backupAge(context)],
    ].filter((row) => row.length > 0),
  });
};

const heading = ({ region, config, config: { runbook } }: RegionContext): IWidget =>
  new TextWidget({
    markdown: [
      `# Failover in ${region}`,
      `This is what ${region} sees. To see who can write, run \`${print(config, gdf('status'))}\`. ${runbook === runbookPath ? `Runbook: \`${runbook}\`` : `[Runbook](<${runbook}>)`}`,
      'In the Region of the primary, `data-arriving` and `primary-reachable` have no data.',
    ].join('\n\n'),
    width: fullWidth,
    height: 3,
  });

/** https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/CloudWatch-Dashboard-Body-Structure.html */
const alarmsPerWidget = 100;

const alarmStates = (all: readonly AlarmBase[]): IWidget[] =>
  Array.from({ length: Math.ceil(all.length / alarmsPerWidget) }, (_, index) => {
    const alarms = all.slice(index * alarmsPerWidget, (index + 1) * alarmsPerWidget);
    const sortBy = AlarmStatusWidgetSortBy.STATE_UPDATED_TIMESTAMP;
    return new AlarmStatusWidget({ title: 'Alarms, last change first', alarms, sortBy, width: fullWidth, height: 4 });
  });

const lastPages = (functions: readonly TaskFunction[]): IWidget =>
  new LogQueryWidget({
    title: 'Last pages',
    logGroupNames: [...new Set(functions.map(({ logGroup }) => logGroup))].map(({ logGroupName }) => logGroupName),
    queryLines: [
      `filter message = "${pagedLogLine}"`,
      'fields @timestamp, subject, clients',
      'sort @timestamp desc',
      'limit 20',
    ],
    width: fullWidth,
  });

const replication = (context: RegionContext): IWidget[] => {
  const datastores = datastoresAt(context).map(([name]) => name);
  // One failed check must show, so each minute has its worst value.
  const checks = (title: string, metric: string) =>
    graph(`${title} (1 = yes, 0 = no)`, linesOf(metric, { of: datastores, minutes: 1, statistic: Stats.MINIMUM }), 1);
  // ElastiCache reports the lag by node, and the configuration knows no nodes.
  const lag = new MathExpression({
    expression: `SEARCH('{AWS/ElastiCache,CacheClusterId,CacheNodeId} MetricName="GlobalDatastoreReplicationLag"', 'Maximum', 60)`,
    label: '',
    period: Duration.minutes(1),
  });
  if (datastores.length === 0) return [];
  return [
    checks('Data arrives from the primary', metrics.dataArriving),
    checks('The primary takes a test write', metrics.primaryReachable),
    graph('Replication lag in seconds, as ElastiCache reports it', [lag]),
  ];
};

const backupAge = (context: RegionContext): IWidget[] => {
  const caches = cachesAt(context).flatMap(([name, { restore }]) => (restore[context.region] ? [name] : []));
  const ages = linesOf(metrics.backupAge, { of: caches, minutes: 60, statistic: Stats.MAXIMUM });
  return caches.length === 0 ? [] : [graph('Age of the newest backup in hours', ages)];
};

const runsOf = (machine: StateMachine): IWidget =>
  graph(`Runs of ${machine.stateMachineName}`, [
    machine.metricStarted({ ...perMinute, label: 'started' }),
    machine.metricFailed({ ...perMinute, label: 'failed' }),
    machine.metricAborted({ ...perMinute, label: 'stopped' }),
  ]);

/** One line for each datastore or cache. */
const linesOf = (
  metric: string,
  { of, minutes, statistic }: { of: readonly string[]; minutes: number; statistic: string },
): IMetric[] =>
  of.map((name) => metricOf(metric, { name, period: Duration.minutes(minutes), statistic }).with({ label: name }));

const graph = (title: string, left: IMetric[], max?: number): IWidget =>
  new GraphWidget({
    title,
    left,
    leftYAxis: { min: 0, showUnits: false, ...(max !== undefined && { max }) },
    width: fullWidth / 3,
  });

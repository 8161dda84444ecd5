import type { Config } from '../../../functions/contract/config.ts';
import { hashConfiguration } from '../../../functions/contract/deployed-settings.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { getGameDayTarget } from '../../../functions/contract/game-day-setup.ts';
import { names } from '../../../functions/contract/names.ts';
import { variables } from '../../../functions/contract/settings.ts';
import { getWatchedRegion } from '../../../functions/contract/stopped-checks.ts';
import { codeVersion } from '../files.ts';
import type { RegionContext } from '../region-context.ts';
import { createArnBuilder, listLocalCaches, listLocalDatastores, listPeerRegions } from '../region-context.ts';
import { combineGrants, grant } from './grant.ts';

/** Permissions for CloudWatch and for invoking the witness and `Reconcile`. */
export const observationGrants = (context: RegionContext) => {
  const arn = createArnBuilder(context);
  const clientRegions = listLocalDatastores(context).flatMap(([, { clientAlarms }]) =>
    clientAlarms.map(({ region }) => region),
  );
  const watchedRegion = getWatchedRegion(context.config, context.region);
  const readAlarms = (sid: string, regions: readonly string[]) =>
    grant({
      sid,
      actions: ['cloudwatch:DescribeAlarms', 'cloudwatch:GetMetricData'],
      resources: ['*'],
      conditions: { StringEquals: { 'aws:RequestedRegion': [...new Set(regions)] } },
      because:
        'DescribeAlarms omits composite alarms unless granted on *. GetMetricData has no resource-level permissions.',
    });
  const cacheRegions = listLocalCaches(context).flatMap(([, cache]) => Object.keys(cache.replicationGroups));
  const readMetrics = (sid: string, regions: string | readonly string[] = context.region) =>
    grant({
      sid,
      actions: ['cloudwatch:GetMetricData'],
      resources: ['*'],
      conditions: { StringEquals: { 'aws:RequestedRegion': regions } },
      because: 'GetMetricData has no resource-level permissions.',
    });

  return {
    readLocalAlarms: readAlarms('ReadAlarmsHere', [context.region]),
    /** Read this Region's alarms, and the application's `clientAlarms` in their Regions. */
    readAlarms: readAlarms('ReadAlarms', [context.region, ...clientRegions]),
    /** Read the replication lag if a cache's offset is unknown. Game days also use this to count ignored alarms. */
    readReplicationLag: readMetrics('ReadReplicationLag'),
    /** Detect writes to a cluster that a restore has replaced, or would replace. */
    readWriteCounts: readMetrics('ReadWriteCounts', [...new Set([context.region, ...cacheRegions])]),
    /** Force the two alarms that `primary-down` depends on during a game day. */
    forceAlarms: grant({
      sid: 'ForceAlarms',
      actions: ['cloudwatch:SetAlarmState'],
      resources: listLocalDatastores(context)
        .filter(([, datastore]) => getGameDayTarget(datastore) === context.region)
        .flatMap(([name]) => [names.dataArrivingAlarm(name), names.primaryReachableAlarm(name)].map(arn.alarm)),
    }),
    /** Read the `checks-stopped` alarms of this Region and the next, and ask that Region whether it forwards its own. */
    forwardAlarms: combineGrants(
      grant({
        sid: 'ReadStoppedChecks',
        actions: ['cloudwatch:DescribeAlarms'],
        resources: context.config.pager ? ['*'] : [],
        conditions: { StringEquals: { 'aws:RequestedRegion': [context.region, watchedRegion] } },
        because: 'DescribeAlarms omits composite alarms unless granted on *.',
      }),
      grant({
        sid: 'AskAboutStoppedChecks',
        actions: ['lambda:InvokeFunction'],
        // `NudgeOthers` already covers a Region that shares a datastore.
        resources:
          context.config.pager && !listPeerRegions(context).includes(watchedRegion)
            ? [arn.function(deploymentNames(context.config).reconcile, watchedRegion)]
            : [],
      }),
    ),
    invokeWitness: grant({
      sid: 'AskWitness',
      actions: ['lambda:InvokeFunction'],
      resources:
        context.config.witness === undefined
          ? []
          : [arn.function(deploymentNames(context.config).witness, context.config.witness)],
    }),
    readConcurrency: grant({
      sid: 'ReadConcurrency',
      actions: ['lambda:GetAccountSettings'],
      resources: ['*'],
      because: 'GetAccountSettings has no resource-level permissions.',
    }),
    /** Invoke this Region's `Reconcile` immediately. */
    triggerLocalReconcile: grant({
      sid: 'NudgeHere',
      actions: ['lambda:InvokeFunction'],
      resources: [arn.function(deploymentNames(context.config).reconcile)],
    }),
    /** Invoke `Reconcile` in the other Regions immediately, or query which deployment they are running. */
    triggerRemoteReconcile: grant(
      {
        sid: 'NudgeOthers',
        actions: ['lambda:InvokeFunction'],
        resources: listPeerRegions(context).map((region) =>
          arn.function(deploymentNames(context.config).reconcile, region),
        ),
      },
      // The function compares the other Regions' deployments with this value.
      { [variables.deployment]: getDeploymentFingerprint(context.config) },
    ),
    /** Ask `Reconcile` in the other Regions which incidents and problems are open there. */
    queryIncidents: grant({
      sid: 'QueryIncidents',
      actions: ['lambda:InvokeFunction'],
      resources: context.config.regions
        .filter((region) => region !== context.region)
        .map((region) => arn.function(deploymentNames(context.config).reconcile, region)),
    }),
  };
};

/**
 * Identifies the deployed configuration and code by their hashes, as `<configuration>/<code>`. Regions with the same
 * deployment have the same value.
 */
export const getDeploymentFingerprint = (config: Config): string => `${hashConfiguration(config)}/${codeVersion()}`;

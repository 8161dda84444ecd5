import { Duration, Token } from 'aws-cdk-lib';
import { type Metric, type MetricOptions, Stats } from 'aws-cdk-lib/aws-cloudwatch';
import { Grant, type IGrantable } from 'aws-cdk-lib/aws-iam';
import { type IStringParameter, StringParameter } from 'aws-cdk-lib/aws-ssm';
import { Construct } from 'constructs';
import type { BackedUpCache } from '../functions/contract/backups.ts';
import type { Config, Datastore } from '../functions/contract/config.ts';
import { formatConfigValue, listOrNone } from '../functions/contract/config-problem.ts';
import { findDatastoreBackup, isMeasuredInRegion } from '../functions/contract/default-backups.ts';
import {
  addressMembers,
  iamAuthMembers,
  metrics,
  names,
  type PlainMember,
  plainMembers,
} from '../functions/contract/names.ts';
import { listConfiguredCaches } from '../functions/contract/protected-caches.ts';
import type { Region } from '../functions/contract/region.ts';
import { createCacheMetric } from './constructs/alarms/common.ts';
import { createArnBuilder, type RegionContext } from './constructs/region-context.ts';
import { resolveConfig, resolveStackRegion } from './constructs/stack-context.ts';
import { buildConnectStatement } from './policies/statements.ts';
import { findParameterRemedy } from './published-parameters.ts';

export interface FailoverCacheProps {
  /** The configuration that the failover stacks are deployed with. */
  readonly config: Config;
  /** The cache's name under `datastores` or `backups`. */
  readonly name: string;
  /** @default - the stack's Region */
  readonly region?: Region;
}

/** A parameter under `/failover/<name>/`. `endpoint` is JSON, and the others are plain text. */
export type CacheParameterName = PlainMember | 'endpoint';

/** A backed-up cache has only `BackupAge`, and a datastore has the others. */
export type CacheMetricName =
  'DataArriving' | 'PrimaryReachable' | 'ProbeRan' | 'DifferenceFound' | 'AlarmIgnored' | 'BackupAge';

/**
 * The parameters, permissions and metrics of one datastore or backed-up cache, in the stack's Region. It creates no
 * resources and does not reference the failover stacks, so you can use it in your application's stack.
 */
export class FailoverCache extends Construct {
  private readonly context: RegionContext;
  private readonly name: string;
  private readonly cache: Datastore | BackedUpCache;
  private readonly parameters = new Map<CacheParameterName, IStringParameter>();

  constructor(scope: Construct, id: string, props: FailoverCacheProps) {
    super(scope, id);
    const config = resolveConfig(props.config);
    const caches = new Map(listConfiguredCaches(config));
    this.name = props.name;
    this.cache =
      caches.get(props.name) ??
      this.reject(formatChoices('a configured cache', { choices: [...caches.keys()], actual: props.name }));
    const allowedRegions = Object.keys(this.cache.replicationGroups);
    this.context = { config, region: resolveStackRegion(this, { ...props, config, allowedRegions }) };
  }

  /**
   * Returns a parameter for `ecs.Secret.fromSsmParameter`, or for code that reads it at run time. Do not use its
   * `stringValue`, which is resolved during deployment and does not follow a failover. Throws if it is not published.
   */
  parameter(name: CacheParameterName): IStringParameter {
    if (!parameterNames.includes(name))
      this.reject(formatChoices('a parameter', { choices: parameterNames, actual: name }));
    const parameterName =
      name === 'endpoint' ? names.endpointParameter(this.name) : names.plainParameter(this.name, name);
    const remedy = name !== 'endpoint' && findParameterRemedy(this.cache, name);
    if (remedy) this.reject(`${parameterName} is not published: ${remedy}`);
    // A dynamic reference never adds a template parameter, which would fail the deployment until the value exists.
    const parameter =
      this.parameters.get(name) ??
      StringParameter.fromStringParameterAttributes(this, name, { parameterName, forceDynamicReference: true });
    this.parameters.set(name, parameter);
    return parameter;
  }

  /** Allows reading the cache's parameters. This covers all its Regions, because `endpoint()` compares them. */
  grantRead(grantee: IGrantable): Grant {
    const arn = createArnBuilder(this.context);
    return Grant.addToPrincipal({
      grantee,
      actions: ['ssm:GetParameter', 'ssm:GetParameters'],
      resourceArns: Object.keys(this.cache.replicationGroups).map((region) =>
        arn.parameter(names.parametersOf(this.name), region),
      ),
    });
  }

  /** Allows IAM authentication as this ElastiCache user, with every cluster that can become the cache's endpoint. */
  grantConnect(grantee: IGrantable, userId: string): Grant {
    if (!userId) this.reject("grantConnect: expected the ID of your application's ElastiCache user, got nothing");
    const { Action, Resource } = buildConnectStatement(this.context.config, { cache: this.cache, user: '' });
    // The ARN builder converts IDs to lower case, which would corrupt a token.
    const user = Token.isUnresolved(userId) ? userId : userId.toLowerCase();
    const resourceArns = Resource.map((arn) => (arn.endsWith(':user:') ? `${arn}${user}` : arn));
    return Grant.addToPrincipal({ grantee, actions: [...Action], resourceArns });
  }

  /**
   * Returns one of the cache's metrics. `DifferenceFound` and `AlarmIgnored` need `dimensionsMap: { Reason }`. Throws
   * if the metric is not published, because an alarm on it would never fire.
   */
  metric(metricName: CacheMetricName, options: MetricOptions = {}): Metric {
    // A datastore's `BackupAge` is published under the name of its backups.
    const backups = metricName === metrics.backupAge ? findDatastoreBackup(this.context.config, this.name) : undefined;
    const [name, cache] = backups ?? [this.name, this.cache];
    const choices = Object.keys(metricDefaults).filter((each) => (each === metrics.backupAge) === 'restore' in cache);
    if (!choices.includes(metricName))
      this.reject(formatChoices(`a metric of ${name}`, { choices, actual: metricName }));
    const regions = Object.keys(cache.replicationGroups).filter(
      (each) => !('restore' in cache) || isMeasuredInRegion(cache, each),
    );
    const { region = this.context.region, dimensionsMap } = options;
    if (!regions.includes(region))
      this.reject(formatChoices(`a Region that publishes ${metricName}`, { choices: regions, actual: region }));
    const { statistic, periodMinutes = 5, needsReason } = metricDefaults[metricName];
    if (needsReason && !dimensionsMap?.Reason)
      this.reject(
        `${metricName} is published for each reason: specify dimensionsMap: { Reason: '…' }. See docs/monitoring.md#metrics`,
      );
    const metric = createCacheMetric(metricName, { name, statistic, period: Duration.minutes(periodMinutes) });
    return metric.with({ ...options, dimensionsMap: { ...metric.dimensions, ...dimensionsMap } }).attachTo(this);
  }

  private reject(line: string): never {
    throw new Error(`${this.node.path}: ${line}`);
  }
}

const parameterNames: readonly CacheParameterName[] = [
  ...addressMembers,
  ...plainMembers,
  ...iamAuthMembers,
  'endpoint',
];

interface MetricDefaults {
  readonly statistic: string;
  readonly periodMinutes?: number;
  readonly needsReason?: true;
}

const metricDefaults: Readonly<Record<CacheMetricName, MetricDefaults>> = {
  [metrics.dataArriving]: { statistic: Stats.MINIMUM },
  [metrics.primaryReachable]: { statistic: Stats.MINIMUM },
  [metrics.probeRan]: { statistic: Stats.SUM },
  [metrics.differenceFound]: { statistic: Stats.SUM, needsReason: true },
  [metrics.alarmIgnored]: { statistic: Stats.SUM, needsReason: true },
  [metrics.backupAge]: { statistic: Stats.MAXIMUM, periodMinutes: 60 },
};

const formatChoices = (
  expected: string,
  { choices, actual }: { readonly choices: readonly string[]; readonly actual: unknown },
): string => `expected ${expected} (${listOrNone(choices)}), got ${formatConfigValue(actual)}`;

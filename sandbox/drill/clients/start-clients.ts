import { CloudWatchClient, PutMetricDataCommand } from '@aws-sdk/client-cloudwatch';
import { SSMClient } from '@aws-sdk/client-ssm';
import { HttpRequest } from '@smithy/core/protocols';
import type { Pluggable } from '@smithy/types';
import { clientErrors, type World } from '../../world.ts';
import type { DrillScene } from '../scene.ts';
import { clientSettings } from '../settings.ts';
import { DefaultClient } from './default-client.ts';
import { SessionClient } from './session-client.ts';
import { parameterSource, recordSource, repeatWithDelay, type Source, type Target } from './sources.ts';

export interface Clients {
  readonly all: readonly SessionClient[];
  /** Only checked when it is behind the proxy. Otherwise it demonstrates how many writes the default settings lose. */
  readonly defaultClient: DefaultClient;
  readonly stop: () => Promise<void>;
}

/**
 * Starts three clients in their Region: one reads the parameter, one resolves the DNS record, and one uses default
 * settings. With `proxyPort`, the third client connects through the proxy and also reads.
 */
export const startClients = (
  world: World,
  scene: DrillScene & { readonly proxyPort?: number | undefined },
  random: () => number,
): Clients => {
  const { clock, history } = world;
  const { clientRegion, datastore, proxyPort } = scene;
  const servers = world.redis.get(datastore);
  if (!servers) throw new RangeError(`the sandbox has no servers for ${datastore}`);
  const { port } = servers;
  const { pollMs, deadlineMs } = clientSettings;

  const addressOf = (target: Target) => {
    const address = servers.addressFor(clientRegion, target.host, target.port);
    return address && { ...address, ...servers.clientOptions, clusterMode: servers.clusterMode };
  };
  const start = (name: string, source: Source): SessionClient =>
    new SessionClient({
      ...clientSettings,
      name,
      source,
      clock,
      random,
      addressOf,
      onChange: (state, host) =>
        history.append({ kind: 'client', region: clientRegion, name, detail: { state, ...(host && { host }) } }),
    });
  const stores = scene.members.map((region) => {
    const store = new SSMClient(awsOptions(world, region));
    store.middlewareStack.use(originHeaderPlugin(clientRegion));
    return store;
  });
  const server = `${world.dns.host}:${world.dnsPort}`;
  const published = parameterSource({ stores, parameter: scene.parameter, pollMs, clock });
  const all = [
    start('parameter', published),
    start('record', recordSource({ record: scene.record, name: scene.takeoverName, port, server, deadlineMs, clock })),
  ];
  const metrics = all.map((client) => publishErrors(world, scene, client));
  const defaultClient = new DefaultClient({
    source: published,
    addressOf: proxyPort
      ? () => ({ host: '127.0.0.1', port: proxyPort, password: servers.clientOptions.password })
      : addressOf,
    clock,
    timeToLiveMs: clientSettings.timeToLiveMs,
    alsoReads: proxyPort !== undefined,
  });
  return {
    all,
    defaultClient,
    stop: async () => {
      for (const stop of metrics) stop();
      await Promise.all([...all, defaultClient].map((client) => client.stop()));
    },
  };
};

/**
 * Publishes a client's new error count, even if it is 0, to the metric that the client alarm watches. The returned
 * function stops publishing.
 */
const publishErrors = (world: World, scene: DrillScene, client: SessionClient): (() => void) => {
  const cloudwatch = new CloudWatchClient(awsOptions(world, scene.clientRegion));
  cloudwatch.middlewareStack.use(originHeaderPlugin(scene.clientRegion));
  const { Namespace, MetricName, Dimensions } = clientErrors(scene.datastore);
  let reportedErrors = client.errors;
  const stop = repeatWithDelay(world.clock, async () => {
    const errors = client.errors;
    const datum = {
      MetricName,
      Dimensions,
      Value: errors - reportedErrors,
      Unit: 'Count' as const,
      StorageResolution: 1,
    };
    try {
      await cloudwatch.send(new PutMetricDataCommand({ Namespace, MetricData: [datum] }));
      reportedErrors = errors;
    } catch {
      // The next value includes these errors.
    }
    return clientSettings.metricMs;
  });
  return () => {
    stop();
    cloudwatch.destroy();
  };
};

const awsOptions = ({ endpoint }: World, region: string) => {
  const { deadlineMs } = clientSettings;
  return {
    region,
    endpoint,
    credentials: { accessKeyId: 'application', secretAccessKey: 'sandbox' },
    maxAttempts: 1,
    requestHandler: { connectionTimeout: deadlineMs, requestTimeout: deadlineMs, throwOnRequestTimeout: true },
  };
};

/** Adds the header that specifies a request's simulated origin. */
const originHeaderPlugin = <Input extends object, Output extends object>(region: string): Pluggable<Input, Output> => ({
  applyToStack: (stack) =>
    stack.add(
      (next) => (args) => {
        if (HttpRequest.isInstance(args.request)) args.request.headers['x-sandbox-from'] = region;
        return next(args);
      },
      { step: 'finalizeRequest', name: 'sandboxPlace' },
    ),
});

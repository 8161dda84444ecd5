import { CloudWatchClient, PutMetricDataCommand } from '@aws-sdk/client-cloudwatch';
import { SSMClient } from '@aws-sdk/client-ssm';
import { HttpRequest } from '@smithy/core/protocols';
import type { Pluggable } from '@smithy/types';
import { clientErrors, type World } from '../../world.ts';
import type { DrillScenario } from '../select-scenario.ts';
import { clientSettings } from '../settings.ts';
import { DefaultClient } from './default-client.ts';
import { SessionClient } from './session-client.ts';
import {
  createDnsSource,
  createParameterSource,
  type EndpointSource,
  repeatWithDelay,
  type Target,
} from './sources.ts';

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
  scenario: DrillScenario & { readonly proxyPort?: number | undefined },
  random: () => number,
): Clients => {
  const { clock, history } = world;
  const { clientRegion, datastore, proxyPort } = scenario;
  const servers = world.redis.get(datastore);
  if (!servers) throw new RangeError(`the sandbox has no servers for ${datastore}`);
  const { port } = servers;
  const { pollMs, deadlineMs } = clientSettings;

  const resolveAddress = (target: Target) => {
    const address = servers.addressFor(clientRegion, target.host, target.port);
    return address && { ...address, ...servers.clientOptions, clusterMode: servers.clusterMode };
  };
  const start = (name: string, source: EndpointSource): SessionClient =>
    new SessionClient({
      ...clientSettings,
      name,
      source,
      clock,
      random,
      resolveAddress,
      onChange: (state, host) =>
        history.append({ kind: 'client', region: clientRegion, name, detail: { state, ...(host && { host }) } }),
    });
  const ssmClients = scenario.members.map((region) => {
    const ssmClient = new SSMClient(getAwsClientOptions(world, region));
    ssmClient.middlewareStack.use(originHeaderPlugin(clientRegion));
    return ssmClient;
  });
  const server = `${world.dns.host}:${world.dnsPort}`;
  const ssmSource = createParameterSource({ stores: ssmClients, parameter: scenario.parameter, pollMs, clock });
  const sessionClients = [
    start('parameter', ssmSource),
    start(
      'record',
      createDnsSource({ record: scenario.record, name: scenario.takeoverName, port, server, deadlineMs, clock }),
    ),
  ];
  const stopPublishers = sessionClients.map((client) => publishErrors(world, scenario, client));
  const defaultClient = new DefaultClient({
    source: ssmSource,
    resolveAddress: proxyPort
      ? () => ({ host: '127.0.0.1', port: proxyPort, password: servers.clientOptions.password })
      : resolveAddress,
    clock,
    timeToLiveMs: clientSettings.timeToLiveMs,
    shouldRead: proxyPort !== undefined,
  });
  return {
    all: sessionClients,
    defaultClient,
    stop: async () => {
      for (const stop of stopPublishers) stop();
      await Promise.all([...sessionClients, defaultClient].map((client) => client.stop()));
    },
  };
};

/**
 * Publishes a client's new error count, even if it is 0, to the metric that the client alarm watches. The returned
 * function stops publishing.
 */
const publishErrors = (world: World, scenario: DrillScenario, client: SessionClient): (() => void) => {
  const cloudwatch = new CloudWatchClient(getAwsClientOptions(world, scenario.clientRegion));
  cloudwatch.middlewareStack.use(originHeaderPlugin(scenario.clientRegion));
  const { Namespace, MetricName, Dimensions } = clientErrors(scenario.datastore);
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

const getAwsClientOptions = ({ endpoint }: World, region: string) => {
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

import type { DescribeExecutionOutput } from '@aws-sdk/client-sfn';
import type { Config } from '../../functions/contract/config.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import type { AdjustableClock } from '../clock.ts';
import type { DeployedStack } from '../cloudformation.ts';
import type { Dns } from '../dns.ts';
import type { History } from '../history.ts';
import type { LambdaRuntime } from '../lambda.ts';
import type { Network } from '../network.ts';
import { callAsAdministrator, findDeployedResource } from './administrator.ts';
import type { Orchestrator } from './connect-services.ts';
import type { PlannedDatastore } from './datastores.ts';
import type { Cleanup } from './options.ts';
import type { WorldRedis } from './redis-servers.ts';
import type { Services } from './services.ts';
import type { ClientConfig, SyncInvokeResult, World } from './world.ts';

export interface WorldComponents {
  readonly config: Config;
  readonly endpoint: string;
  readonly regions: readonly string[];
  readonly account: string;
  readonly clock: AdjustableClock;
  readonly history: History;
  readonly network: Network;
  readonly dns: Dns;
  readonly datastores: readonly PlannedDatastore[];
  readonly redis: WorldRedis;
  readonly services: Services;
  readonly lambda: LambdaRuntime;
  readonly stacks: readonly DeployedStack[];
  readonly orchestrator: Orchestrator;
  readonly cleanup: Cleanup;
}

/** Builds the public interface of a world. */
export const assembleWorld = (components: WorldComponents): World => {
  const { endpoint, regions, account, clock, history, network, dns, datastores, services, lambda } = components;
  const { stacks, orchestrator, cleanup } = components;
  const clients = new Set<{ destroy: () => void }>();
  cleanup.add(() => {
    for (const client of clients) client.destroy();
  });
  const { iam, elasticache, ssm } = services;
  return {
    config: components.config,
    endpoint,
    regions,
    account,
    clock,
    history,
    network,
    dns,
    dnsPort: dns.port,
    datastores,
    stacks,
    services,
    orchestrator,
    iam,
    elasticache,
    ssm,
    lambda,
    redis: components.redis.of,
    serversOf: components.redis.serversOf,
    clientOptionsAt: components.redis.clientOptionsAt,
    blackout: (region) => network.blackout(region),
    heal: (region) => network.heal(region),
    cut: (a, b) => network.cut(a, b),
    mend: (a, b) => network.mend(a, b),
    advance: (ms) => {
      // Recorded first, so that the effects of the jump follow it in the history. Checkers subtract the jump from
      // durations.
      history.append({ kind: 'fault', name: 'clock:set-forward', detail: { ms } });
      clock.advance(ms);
    },
    client: (Constructor, region) => {
      const client = new Constructor(buildClientConfig(endpoint, region));
      clients.add(client);
      return client;
    },
    invoke: (region, name, payload = {}) => invoke(components, { region, name, payload }),
    startExecution: (region, input, workflow) => startExecution(components, { region, input, workflow }),
    execution: (arn) => waitForExecution(components, arn),
    evaluateAlarms: (region) => services.cloudwatch.evaluateNow(region),
    fire: (name, region) =>
      services.schedules.fire(
        findDeployedResource(stacks, { type: 'AWS::Scheduler::Schedule', region, name }).ref,
        region,
      ),
    drained: () => lambda.drained(),
    stop: () => cleanup.run(),
  };
};

const buildClientConfig = (endpoint: string, region: string): ClientConfig => ({
  endpoint,
  region,
  credentials: { accessKeyId: 'administrator', secretAccessKey: 'sandbox' },
});

const invoke = async (
  { lambda, stacks }: WorldComponents,
  { region, name, payload }: { region: string; name: string; payload: unknown },
): Promise<SyncInvokeResult> => {
  const functionName = findDeployedResource(stacks, { type: 'AWS::Lambda::Function', region, name }).ref;
  const text = typeof payload === 'string' ? payload : JSON.stringify(payload);
  const result = await lambda.invoke({
    functionName,
    region,
    payload: text,
    invocationType: 'RequestResponse',
    from: 'outside',
  });
  const { functionError, logTail } = result;
  return { payload: result.payload === '' ? undefined : JSON.parse(result.payload), functionError, logTail };
};

const startExecution = async (
  { services, stacks, account, config }: WorldComponents,
  { region, input, workflow = names.stateMachine }: { region: string; input: unknown; workflow: string | undefined },
): Promise<string> => {
  const type = 'AWS::StepFunctions::StateMachine';
  const machine = stacks
    .filter((stack) => stack.region === region)
    .flatMap(({ resources }) => resources)
    .find(
      (resource) => resource.type === type && resource.ref.endsWith(`:${deploymentNames(config).machine(workflow)}`),
    );
  if (!machine) throw new RangeError(`no state machine ${workflow} is deployed in ${region}`);
  const text = typeof input === 'string' ? input : JSON.stringify(input);
  const request = { stateMachineArn: machine.ref, input: text };
  const response = await callAsAdministrator(services.states.service, 'StartExecution', {
    input: request,
    region,
    account,
  });
  return String(Reflect.get(Object(response), 'executionArn'));
};

const waitForExecution = async (
  { services, account }: WorldComponents,
  arn: string,
): Promise<DescribeExecutionOutput> => {
  await services.states.settled(arn);
  const input = { executionArn: arn };
  const region = arn.split(':')[3] ?? '';
  const description = await callAsAdministrator(services.states.service, 'DescribeExecution', {
    input,
    region,
    account,
  });
  // The operation's output matches its schema.
  return description as DescribeExecutionOutput;
};

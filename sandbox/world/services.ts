import type { Service } from '../aws/service.ts';
import { createCloudwatch } from '../aws/services/cloudwatch.ts';
import { createDynamodb } from '../aws/services/dynamodb.ts';
import { createEcs } from '../aws/services/ecs.ts';
import { createElasticache } from '../aws/services/elasticache.ts';
import { createEvents } from '../aws/services/events.ts';
import { createLambdaService } from '../aws/services/lambda.ts';
import type { createLogs } from '../aws/services/logs.ts';
import { createRoute53 } from '../aws/services/route53.ts';
import { createS3, type S3 } from '../aws/services/s3.ts';
import { createSecretsManager } from '../aws/services/secretsmanager.ts';
import { createSns } from '../aws/services/sns.ts';
import { createSqs } from '../aws/services/sqs.ts';
import { createSsm } from '../aws/services/ssm.ts';
import { createStates } from '../aws/services/states.ts';
import { createSts } from '../aws/services/sts.ts';
import type { Clock } from '../clock.ts';
import { Permissions } from '../cloudformation.ts';
import type { History } from '../history.ts';
import { createIam } from '../iam.ts';
import type { LambdaRuntime } from '../lambda.ts';
import type { Network } from '../network.ts';
import { createSchedules } from '../schedules.ts';
import type { Credentials } from './administrator.ts';
import { createAuthorizer } from './authorize.ts';
import { createDeliveries, createRoleInvoker } from './deliveries.ts';
import { defaultRoute53Delays, type WorldOptions } from './options.ts';
import type { WorldRedis } from './redis-servers.ts';
import { createRolePublisher } from './role-publish.ts';
import { createScheduleInvoker } from './schedule-invoker.ts';

interface ServicesDependencies {
  readonly options: Pick<WorldOptions, 'delays' | 'behaviour' | 'schedules' | 'alarms'>;
  readonly clock: Clock;
  readonly history: History;
  readonly network: Network;
  readonly account: string;
  readonly random: () => number;
  readonly redis: WorldRedis;
  readonly credentials: Credentials;
  /** Set before anything can call it. */
  readonly lambda: LambdaRuntime;
  readonly logs: ReturnType<typeof createLogs>;
}

export type Services = ReturnType<typeof createServices>;

/** Creates all of the sandbox's AWS services and wires up alarms, schedules, executions and event delivery. */
export const createServices = (dependencies: ServicesDependencies) => {
  const { options, clock, history, network, account, random, redis, credentials, lambda, logs } = dependencies;
  const { delays = {}, behaviour, schedules: mode = 'once', alarms = 'asked' } = options;
  const commonDependencies = { clock, history, network, account };
  const iam = createIam();
  const permissions = new Permissions();
  const authorize = createAuthorizer({
    iam,
    account,
    getBucketPolicy: (bucket) => s3.getBucketPolicy(bucket),
    forwardsSession: () => elasticache.behaviour.callerCheck === 'forwarded',
  });
  const s3: S3 = createS3({ ...commonDependencies, authorize, ...(delays.s3 && { delays: delays.s3 }) });
  const elasticache = createElasticache({
    ...commonDependencies,
    random,
    s3,
    dataPlane: redis,
    ...(delays.elasticache && { delays: delays.elasticache }),
    ...(behaviour && { behaviour }),
  });
  const invokeAs = createRoleInvoker({ lambda, authorize: iam.authorize, history, account });
  const deliver = createDeliveries({ lambda, permissions, history, account });

  const sns = createSns(commonDependencies);
  const events = createEvents({ ...commonDependencies, deliver: deliver.rule });
  const ssm = createSsm({ ...commonDependencies, emit: events.emit });
  const cloudwatch = createCloudwatch({
    ...commonDependencies,
    isUnreachable: (region) => network.isUnreachable(region),
    delays: {
      ...(alarms === 'asked' && { standardEvaluationMs: 0, highResolutionEvaluationMs: 0 }),
      ...delays.cloudwatch,
    },
    actions: {
      lambda: deliver.alarm,
      sns: ({ topicArn, alarmArn, subject, message }) =>
        void sns.publishFromService({
          topicArn,
          subject,
          message,
          servicePrincipal: 'cloudwatch.amazonaws.com',
          sourceArn: alarmArn,
          sourceAccount: account,
        }),
    },
  });
  const states = createStates({
    ...commonDependencies,
    random,
    publish: cloudwatch.publish,
    emit: events.emit,
    invoke: (request) => invokeAs({ ...request, invocationType: 'RequestResponse', session: 'states' }),
    notify: createRolePublisher({ sns, authorize: iam.authorize, account }),
  });
  const schedules = createSchedules({
    ...commonDependencies,
    mode,
    // EventBridge Scheduler can invoke a target at any point within its scheduled minute.
    lateMs: () => random() * 60_000,
    invoke: createScheduleInvoker({ invokeAs, states, authorize: iam.authorize, account }),
  });
  return {
    iam,
    authorize,
    permissions,
    schedules,
    sns,
    sqs: createSqs({ ...commonDependencies, random, lambda, authorize: iam.authorize }),
    events,
    cloudwatch,
    states,
    logs,
    elasticache,
    s3,
    route53: createRoute53({
      clock,
      history,
      web: s3.anonymous,
      delays: { ...defaultRoute53Delays, ...delays.route53 },
    }),
    ssm,
    ecs: createEcs({ ...commonDependencies, parameter: ssm.value, delays: delays.ecs }),
    dynamodb: createDynamodb({ ...commonDependencies, regions: network.regions }),
    secretsmanager: createSecretsManager(commonDependencies),
    sts: createSts({ clock, iam, getRoleCredentials: credentials.of }),
    lambda: createLambdaService({ runtime: lambda }),
  };
};

/** Lists the services that clients can call through the gateway. */
export const listGatewayServices = (services: Services): readonly Service[] => [
  services.cloudwatch.service,
  services.dynamodb,
  services.ecs.service,
  services.elasticache.service,
  ...services.elasticache.neighbours,
  services.events.service,
  services.lambda,
  services.logs.service,
  services.route53,
  services.s3.service,
  services.secretsmanager,
  services.sns.service,
  services.sqs.service,
  services.ssm,
  services.states.service,
  services.sts.service,
];

import { createCloudwatch } from '../../sandbox/aws/services/cloudwatch.ts';
import { createEvents } from '../../sandbox/aws/services/events.ts';
import { createLogs } from '../../sandbox/aws/services/logs.ts';
import { createRoute53 } from '../../sandbox/aws/services/route53.ts';
import { createS3 } from '../../sandbox/aws/services/s3.ts';
import { createSns } from '../../sandbox/aws/services/sns.ts';
import { createSqs } from '../../sandbox/aws/services/sqs.ts';
import { createSsm } from '../../sandbox/aws/services/ssm.ts';
import { createStates } from '../../sandbox/aws/services/states.ts';
import { Permissions, type Targets, TrustPolicies } from '../../sandbox/cloudformation.ts';
import { History } from '../../sandbox/history.ts';
import { createIam } from '../../sandbox/iam.ts';
import type { FunctionSpec } from '../../sandbox/lambda.ts';
import { Network } from '../../sandbox/network.ts';
import { createSchedules } from '../../sandbox/schedules.ts';
import { manualClock } from './manual-clock.ts';

export const account = '111122223333';

/** The sandbox's own services, and a Lambda that only keeps what is deployed to it. */
export const targetsForTest = () => {
  const clock = manualClock();
  const history = new History(clock);
  const network = new Network(['us-east-1', 'us-west-2'], history);
  const core = { clock, history, network, account };
  const functions = new Map<string, FunctionSpec>();
  const tables: unknown[] = [];
  const iam = createIam();
  const targets = {
    iam,
    s3: createS3({ ...core, authorize: iam.authorize }),
    route53: createRoute53({ ...core, delays: { apply: 0, insync: 0, healthCheck: 0 } }),
    trusts: new TrustPolicies(),
    policies: new Map<string, unknown>(),
    permissions: new Permissions(),
    lambda: {
      deploy: (spec: FunctionSpec) => void functions.set(spec.name, spec),
      find: (name: string) => functions.get(name.split(':').at(-1) ?? ''),
    },
    states: createStates({ ...core, random: () => 0.5, invoke: () => Promise.reject(new Error('not invoked')) }),
    schedules: createSchedules({ ...core, mode: 'never', invoke: async () => {} }),
    cloudwatch: createCloudwatch({ ...core, actions: { lambda: () => {}, sns: () => {} } }),
    events: createEvents({ ...core, deliver: () => {} }),
    ssm: createSsm(core),
    sns: createSns(core),
    sqs: createSqs({ ...core, ...iam, random: () => 0.5, lambda: { invoke: () => Promise.reject() } }),
    logs: createLogs(core),
    dynamodb: {
      ensureTable: async (region: string, properties: { readonly TableName: string }) => {
        tables.push(properties);
        return { arn: `arn:aws:dynamodb:${region}:${account}:table/${properties.TableName}` };
      },
    },
  } satisfies Targets;
  return { ...targets, functions, tables, clock };
};

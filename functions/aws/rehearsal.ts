import { CloudWatchClient, SetAlarmStateCommand } from '@aws-sdk/client-cloudwatch';
import { DescribeExecutionCommand, SFNClient, StartExecutionCommand } from '@aws-sdk/client-sfn';
import { getRegionPartition } from '../contract/aws-regions.ts';
import { deploymentNames } from '../contract/deployment.ts';
import { metrics, names } from '../contract/names.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { Rehearsal } from '../ports.ts';
import { minuteMs } from '../shared/time.ts';
import { createClientCache } from './clients.ts';
import { hasEnded } from './executions.ts';
import { readMetricData } from './metric-data.ts';
import { ignoreError } from './responses.ts';

/** The CloudWatch and Step Functions calls that game days use. */
export const rehearsal: Adapter<Rehearsal> = (runtime) => {
  const { region, config } = runtime.settings;
  const cloudWatch = createClientCache(runtime, (options) => new CloudWatchClient(options));
  const stepFunctions = createClientCache(runtime, (options) => new SFNClient(options));

  return {
    forceAlarm: async (AlarmName, StateValue, StateReason) => {
      await cloudWatch(region).send(new SetAlarmStateCommand({ AlarmName, StateValue, StateReason }));
    },

    countSince: async (MetricName, dimensions, since) => {
      const Dimensions = Object.entries(dimensions).map(([Name, Value]) => ({ Name, Value }));
      const Metric = { Namespace: metrics.namespace, MetricName, Dimensions };
      const queries = [{ Id: 'count', MetricStat: { Metric, Period: 60, Stat: 'Sum' } }];
      // CloudWatch timestamps each minute's sum with the start of that minute.
      const from = new Date(Math.floor(since.getTime() / minuteMs) * minuteMs);
      const points = await readMetricData(cloudWatch(region), { queries, from, to: runtime.clock.now() });
      return (points.get('count') ?? []).reduce((sum, { value }) => sum + value, 0);
    },

    start: async (targetRegion, name, input) => {
      const prefix = `arn:${getRegionPartition(targetRegion) ?? 'aws'}:states:${targetRegion}:${config.account}`;
      const machine = deploymentNames(runtime.settings.config).machine(names.stateMachine);
      const stateMachineArn = `${prefix}:stateMachine:${machine}`;
      const command = new StartExecutionCommand({ stateMachineArn, name, input });
      await ignoreError('ExecutionAlreadyExists', stepFunctions(targetRegion).send(command));
      return `${prefix}:execution:${machine}:${name}`;
    },

    getResult: async (executionArn) => {
      const targetRegion = executionArn.split(':')[3] ?? region;
      const { status, output } = await stepFunctions(targetRegion).send(new DescribeExecutionCommand({ executionArn }));
      return hasEnded(status) ? { output } : undefined;
    },
  };
};

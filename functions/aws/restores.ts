import { DescribeExecutionCommand, ListExecutionsCommand, SFNClient } from '@aws-sdk/client-sfn';
import type { RestoreExecution, Restores } from '../backup-ports.ts';
import { partitionOf } from '../contract/aws-regions.ts';
import { deploymentNames } from '../contract/deployment.ts';
import { names } from '../contract/names.ts';
import { parseJson } from '../contract/parse-json.ts';
import type { Region } from '../contract/region.ts';
import { RestoreOptions, RestoreRequest } from '../contract/restore.ts';
import type { Adapter } from '../middleware/runtime.ts';
import { attempt } from '../shared/call-result.ts';
import { minuteMs } from '../shared/time.ts';
import { createClientCache } from './clients.ts';
import { ignoreError, requireField } from './responses.ts';

const stoppedWithinMs = 10 * minuteMs;

/**
 * Only an execution's input identifies the cache that it restores. The list is eventually consistent, so the status is
 * read again. The first page contains the latest 100 executions, which exceeds the number of caches in a configuration.
 * https://docs.aws.amazon.com/step-functions/latest/apireference/API_ListExecutions.html
 */
export const restores: Adapter<Restores> = (runtime) => {
  const client = createClientCache(runtime, (options) => new SFNClient(options));

  const describe = async (region: Region, arn: string, status: string): Promise<RestoreExecution[]> => {
    const found = await ignoreError(
      'ExecutionDoesNotExist',
      client(region).send(new DescribeExecutionCommand({ executionArn: arn })),
    );
    // The other Region may run a later release that accepts more members.
    const { data: request } = RestoreRequest.loose().safeParse(parseJson(found?.input));
    if (found?.status !== status || !request || request.dryRun || request.test) return [];
    const startedAt = requireField(found.startDate, 'a start date').toISOString();
    const stopped = found.stopDate && { stoppedAt: found.stopDate.toISOString() };
    return [{ cache: request.cache, region, arn, asked: RestoreOptions.parse(request), startedAt, ...stopped }];
  };

  return {
    list: (region, status) =>
      attempt(async () => {
        const { account } = runtime.settings.config;
        const machine = deploymentNames(runtime.settings.config).machine(names.restore);
        const stateMachineArn = `arn:${partitionOf(region) ?? 'aws'}:states:${region}:${account}:stateMachine:${machine}`;
        const { executions = [] } = await client(region).send(
          new ListExecutionsCommand({ stateMachineArn, statusFilter: status }),
        );
        const since = runtime.clock.now().getTime() - stoppedWithinMs;
        const recent = executions.filter(({ stopDate }) => !stopDate || stopDate.getTime() > since);
        const runs = await Promise.all(
          recent.map(({ executionArn }) => describe(region, requireField(executionArn, 'an ARN'), status)),
        );
        return runs.flat();
      }),
  };
};

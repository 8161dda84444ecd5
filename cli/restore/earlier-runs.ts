import { DescribeExecutionCommand, ListExecutionsCommand } from '@aws-sdk/client-sfn';
import { isGdfDryRun } from '../../functions/contract/execution-name.ts';
import { parseKnownParts } from '../../functions/contract/known-parts.ts';
import { names } from '../../functions/contract/names.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import type { Region } from '../../functions/contract/region.ts';
import { RestoreReport } from '../../functions/contract/restore.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { storedAdvice } from '../../functions/shared/stored-advice.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { byRegion } from '../../functions/state/io/by-region.ts';
import { callWithTimeout } from '../aws/connect-to-aws.ts';
import { machineArn, stepFunctionsClient } from '../runs/start-run.ts';
import type { Session } from '../session.ts';
import type { BatchRow } from './batch.ts';

/**
 * Adds the notes from the earlier run, such as missing keys, to each cache that has already been restored. If that run
 * finished after Ctrl-C, the user has not seen them. Never rejects.
 */
export const withEarlierReports = async (session: Session, rows: readonly BatchRow[]): Promise<readonly BatchRow[]> => {
  const moves = rows.flatMap(({ region, movedAt }) => (region && movedAt ? { region, at: Date.parse(movedAt) } : []));
  const since = Math.min(...moves.map(({ at }) => at)) - minuteMs;
  const reports = await byRegion([...new Set(moves.map(({ region }) => region))], (region) =>
    callWithTimeout(session, region, () => readReports(session, { region, since })),
  );
  return rows.map((row) => {
    const { name, region, id, movedAt, notes = [] } = row;
    if (!region || !movedAt) return row;
    const report = valueIfAnswered(reports.get(region))?.find(
      (each) => each.cache === name && each.replicationGroupId === id && each.endpoint !== undefined,
    );
    const reported = report?.notes.map(storedAdvice) ?? [
      'gdf could not read the result of that restore. Check the data.',
    ];
    return { ...row, hasWarnings: row.hasWarnings || !report || report.isShort, notes: [...reported, ...notes] };
  });
};

/** Reads the reports of the runs that finished since the given time, most recent first. */
const readReports = async (
  session: Session,
  { region, since }: { readonly region: Region; readonly since: number },
): Promise<readonly RestoreReport[]> => {
  const client = stepFunctionsClient(session, region);
  const stateMachineArn = machineArn(session, { region, machine: names.restore });
  const { executions = [] } = await client.send(
    new ListExecutionsCommand({ stateMachineArn, statusFilter: 'SUCCEEDED', maxResults: 1000 }),
  );
  const described = await Promise.all(
    executions
      .filter(({ name = '', stopDate }) => !isGdfDryRun(name) && Number(stopDate) >= since)
      .map(({ executionArn }) => client.send(new DescribeExecutionCommand({ executionArn }))),
  );
  return described.flatMap(({ output }) => parseKnownParts(RestoreReport, parseJson(output)) ?? []);
};

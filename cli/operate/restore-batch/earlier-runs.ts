import { DescribeExecutionCommand, ListExecutionsCommand } from '@aws-sdk/client-sfn';
import { listReportNotes } from '../../../functions/backups/restore/notes.ts';
import { isGdfDryRun } from '../../../functions/contract/execution-name.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { names } from '../../../functions/contract/names.ts';
import { parseJson } from '../../../functions/contract/parse-json.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { RestoreReport } from '../../../functions/contract/restore.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { minuteMs } from '../../../functions/shared/time.ts';
import { readByRegion } from '../../../functions/state/io/by-region.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import type { Session } from '../../aws/session.ts';
import { createStepFunctionsClient, getStateMachineArn } from '../../runs/start-run.ts';
import type { BatchRow } from './batch.ts';

/**
 * Adds the notes from the earlier run, such as missing keys, to each cache that has already been restored. If that run
 * finished after Ctrl-C, the user has not seen them. Never rejects.
 */
export const withEarlierReports = async (session: Session, rows: readonly BatchRow[]): Promise<readonly BatchRow[]> => {
  const cutovers = rows.flatMap(({ region, movedAt }) =>
    region && movedAt ? { region, at: Date.parse(movedAt) } : [],
  );
  const since = Math.min(...cutovers.map(({ at }) => at)) - minuteMs;
  const reports = await readByRegion([...new Set(cutovers.map(({ region }) => region))], (region) =>
    callWithTimeout(session, region, () => readReports(session, { region, since })),
  );
  return rows.map((row) => {
    const { name, region, id, movedAt, notes = [] } = row;
    if (!region || !movedAt) return row;
    const report = valueOrUndefined(reports.get(region))?.find(
      (candidate) =>
        candidate.cache === name && candidate.replicationGroupId === id && candidate.endpoint !== undefined,
    );
    const reportNotes = report
      ? listReportNotes(report)
      : ['gdf could not read the result of that restore. Check the data.'];
    return { ...row, hasWarnings: row.hasWarnings || !report || report.isShort, notes: [...reportNotes, ...notes] };
  });
};

/** Reads the reports of the runs that finished since the given time, most recent first. */
const readReports = async (
  session: Session,
  { region, since }: { readonly region: Region; readonly since: number },
): Promise<readonly RestoreReport[]> => {
  const client = createStepFunctionsClient(session, region);
  const stateMachineArn = getStateMachineArn(session, { region, stateMachine: names.restore });
  const { executions = [] } = await client.send(
    new ListExecutionsCommand({ stateMachineArn, statusFilter: 'SUCCEEDED', maxResults: 1000 }),
  );
  const descriptions = await Promise.all(
    executions
      .filter(({ name = '', stopDate }) => !isGdfDryRun(name) && Number(stopDate) >= since)
      .map(({ executionArn }) => client.send(new DescribeExecutionCommand({ executionArn }))),
  );
  return descriptions.flatMap(({ output }) => parseLenient(RestoreReport, parseJson(output)) ?? []);
};

import { DescribeExecutionCommand, type ExecutionListItem, ListExecutionsCommand } from '@aws-sdk/client-sfn';
import { ignoreError } from '../../functions/aws/responses.ts';
import { Outcome } from '../../functions/contract/execution.ts';
import { GameDayReport } from '../../functions/contract/game-day.ts';
import { parseKnownParts } from '../../functions/contract/known-parts.ts';
import { names } from '../../functions/contract/names.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import type { Region } from '../../functions/contract/region.ts';
import { RestoreReport } from '../../functions/contract/restore.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { byRegion } from '../../functions/state/io/by-region.ts';
import { callWithTimeout } from '../aws/connect-to-aws.ts';
import { machineArn, stepFunctionsClient, type WorkflowRef } from '../runs/start-run.ts';
import type { Session } from '../session.ts';
import { filterRelevantRuns } from './relevant-runs.ts';

/** A run that is in progress or has ended. */
export interface Run {
  readonly arn: string;
  /** The execution name, as accepted by `gdf report --run`. */
  readonly name: string;
  readonly region: Region;
  readonly startedAt: Date;
  readonly datastore: string | undefined;
  /** The kind of run that was requested, such as `switchover` or `restore, dry run`. */
  readonly asked: string;
  /** `running`, or the outcome of the run. */
  readonly outcome: string;
  readonly reason: string;
}

const machines: readonly string[] = [names.stateMachine, names.gameDay, names.restore];

interface RunQuery {
  readonly limit: number;
  /** The state machines to search. Defaults to all of them. */
  readonly wanted?: readonly string[] | undefined;
  /** Omit the runs that `filterRelevantRuns` drops. */
  readonly isBrief?: boolean;
}

/** The number of executions listed per state machine when searching for relevant runs. */
const briefListingSize = 500;

/**
 * Reads the latest runs in all Regions, most recent first. `missing` lists the Regions that did not respond, with the
 * reason.
 */
export const readRuns = async (session: Session, wanted: RunQuery) => {
  const read = await byRegion(session.config.regions, (region) =>
    callWithTimeout(session, region, () => readLatestRuns(session, region, wanted)),
  );
  return {
    runs: [...read.values()]
      .flatMap((runs) => valueIfAnswered(runs) ?? [])
      .toSorted((a, b) => b.startedAt.getTime() - a.startedAt.getTime()),
    missing: [...read].flatMap(([region, runs]) => (runs.outcome === 'answered' ? [] : [[region, runs] as const])),
  };
};

/**
 * Reads the latest runs in a Region. It calls DescribeExecution only for these, because runs in progress share the
 * quota for that call. https://docs.aws.amazon.com/step-functions/latest/dg/service-quotas.html
 */
const readLatestRuns = async (
  session: Session,
  region: Region,
  { limit, wanted = machines, isBrief }: RunQuery,
): Promise<readonly Run[]> => {
  const listed = await Promise.all(
    wanted.map(async (machine) => {
      const items = await listExecutions(session, { region, machine }, isBrief ? briefListingSize : limit);
      return (isBrief ? filterRelevantRuns(items, region) : items).map((item) => ({ item, machine }));
    }),
  );
  const sorted = listed.flat().toSorted((a, b) => startTime(b.item) - startTime(a.item));
  return Promise.all(
    sorted.slice(0, limit).map(async ({ item, machine }) => {
      const { input, output, error } = await stepFunctionsClient(session, region).send(
        new DescribeExecutionCommand({ executionArn: item.executionArn }),
      );
      return toRun(item, { region, machine, input: parseJson(input), output: parseJson(output), error });
    }),
  );
};

const startTime = ({ startDate }: ExecutionListItem): number => startDate?.getTime() ?? 0;

const listExecutions = async (session: Session, workflow: WorkflowRef, maxResults: number) => {
  const client = stepFunctionsClient(session, workflow.region);
  const stateMachineArn = machineArn(session, workflow);
  // The state machine does not exist if the configuration has no game days or backed-up caches.
  const listed = await ignoreError(
    'StateMachineDoesNotExist',
    client.send(new ListExecutionsCommand({ stateMachineArn, maxResults })),
  );
  return listed?.executions ?? [];
};

interface ExecutionDetails extends WorkflowRef {
  readonly input: unknown;
  readonly output: unknown;
  readonly error: string | undefined;
}

const kinds: Readonly<Record<string, string>> = { [names.gameDay]: 'game day', [names.restore]: 'restore' };

const toRun = (item: ExecutionListItem, { region, machine, input, output, error }: ExecutionDetails): Run => {
  const { datastore, cache, mode = 'failover', dryRun, test } = Object(input);
  const outcome = parseKnownParts(Outcome, output);
  const gameDay = parseKnownParts(GameDayReport, output);
  const restored = parseKnownParts(RestoreReport, output);
  const kind = test === true ? 'restore test' : (kinds[machine] ?? String(mode));
  const subject = datastore ?? cache;
  return {
    arn: item.executionArn ?? '',
    name: item.name ?? '',
    region,
    startedAt: item.startDate ?? new Date(0),
    datastore: typeof subject === 'string' ? subject : undefined,
    asked: dryRun === true && kind !== 'dry-run' ? `${kind}, dry run` : kind,
    outcome:
      outcome?.outcome ??
      restored?.outcome ??
      gameDay?.verdict ??
      String(Object(output).outcome ?? item.status).toLowerCase(),
    reason: outcome?.reason ?? restored?.reason ?? gameDay?.reason ?? Object(output).reason ?? error ?? '',
  };
};

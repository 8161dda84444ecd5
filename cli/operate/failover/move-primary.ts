import { BranchFailure, DnsUpdated, Outcome, type Promotion } from '../../../functions/contract/execution.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { names } from '../../../functions/contract/names.ts';
import { RunState } from '../../../functions/contract/run-state.ts';
import { getOfferedCutover } from '../../../functions/paging/lead/split-warning.ts';
import { getCaughtErrorMessage } from '../../../functions/shared/errors.ts';
import { openSession } from '../../aws/session.ts';
import { resolveDatastore } from '../../config/datastores.ts';
import {
  type AvailabilitySnapshot,
  getTimeoutWarning,
  getWritablePrimaryWarning,
  startAvailabilityRead,
} from '../../inspect/datastore/current-availability.ts';
import { readSplitWarning } from '../../inspect/services/read-split-warning.ts';
import { gdf } from '../../output/programs.ts';
import { assertInteractive } from '../../output/prompts.ts';
import type { Line } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { dryRunThenRun, type RunOptions, type RunPlan, showDryRun } from '../../runs/dry-run-then-run.ts';
import { type CompletedRun, isApprovalState, type Step } from '../../runs/follow-run.ts';
import type { FinishedRun, RunResult, Workflow } from '../../runs/run-workflow.ts';
import { getSwitchoverWarnings } from '../../runs/running-game-day.ts';
import { buildFailoverRunPage } from './failover-page.ts';
import { summariseFailover } from './failover-summary.ts';
import { findSuccessorRegion } from './replaced-target.ts';
import { chooseTargetRegion } from './target.ts';
import { waitForChange } from './wait-for-change.ts';

/**
 * Performs a dry run and then, unless only a dry run was requested, starts a failover or switchover. Returns the exit
 * status.
 */
export const movePrimary = async (
  options: RunOptions & { readonly allowStaleDns?: true | undefined; readonly wait?: true | undefined },
  requestedName: string | undefined,
): Promise<number> => {
  if (!options.dryRun) assertInteractive(options.yes);
  const session = await openSession(options);
  const namedDatastore = resolveDatastore(session.config, requestedName);
  const [name] = namedDatastore;
  const region = await chooseTargetRegion(session, namedDatastore, options.region);
  const isSwitchover = options.request.mode === 'switchover';
  // The dry run observes the primary from only one Region, where a network partition looks like an outage.
  const readClients = isSwitchover ? undefined : startAvailabilityRead(session, namedDatastore);
  const readSplit = ({ page }: FinishedRun): Promise<readonly Line[]> =>
    readSplitWarning(session, { ...getOfferedCutover(page), ...(isSwitchover && { outage: undefined }) });
  const getWarnings = async (dryRun: FinishedRun): Promise<readonly Line[]> => [
    ...(readClients
      ? getFailoverWarnings(await readClients(), { name, region, request: options.request })
      : await getSwitchoverWarnings(session, namedDatastore)),
    ...(await readSplit(dryRun)),
  ];
  const plan = {
    workflow: failoverWorkflow,
    region,
    request: { datastore: name, ...options.request, allowStaleDns: options.allowStaleDns },
    warnings: getWarnings,
    warningsIfBlocked: async (dryRun: FinishedRun) =>
      readClients ? [...getTimeoutWarning(name, (await readClients()).clients), ...(await readSplit(dryRun))] : [],
  };
  if (options.dryRun) return showDryRun(session, plan);
  const change = `${region} will become the primary of ${name}.`;
  // A failover run waits on its own, for the policy's `grace` period.
  const waitForBlocker = isSwitchover
    ? (output: unknown) => waitForChange(session, { ...options, ...plan }, output)
    : undefined;
  return dryRunThenRun(session, { ...plan, name, change, waitForBlocker }, options.yes);
};

/**
 * Returns warnings about conditions that gdf can see but the dry run may not. Throws `UsageError` if the run would
 * unknowingly publish a replaced primary.
 */
const getFailoverWarnings = (
  { reports, clients }: AvailabilitySnapshot,
  { name, region, request }: Pick<RunPlan, 'name' | 'region' | 'request'>,
): readonly Line[] => {
  const successor = findSuccessorRegion(reports, { target: region, now: Date.now() });
  if (successor === undefined) return getWritablePrimaryWarning({ datastore: name, target: region }, clients);
  const description = `${successor} has taken over from ${region}, and writes to ${region} are not replicated to it`;
  if ([request.override].flat().includes('RolesUnclear'))
    return [{ text: `${description}. Continue only if ${successor} is permanently lost.`, style: 'warn' }];
  throw new UsageError(
    `${description}: switch back after the Regions can reach each other, or add --override RolesUnclear if ${successor} is permanently lost`,
  );
};

const State = RunState.partial().extend(BranchFailure.partial().shape);

const describeStepDetail = ({ kind, state, payload }: Step, flags: string): string | undefined => {
  const { run, assessment, promotion, check, ...rest } = parseLenient(State, payload) ?? {};
  if (kind === 'entered')
    return isApprovalState(state)
      ? `waiting for approval. In another terminal: ${gdf} approve ${run?.datastore ?? ''}${flags}`
      : undefined;
  const failure = rest.failed ?? rest.error ?? (promotion ? undefined : rest.promotionError);
  if (failure) return `${failure.Error}: ${getCaughtErrorMessage(failure)}`;
  switch (state) {
    case 'OpenIncident':
      return run?.claim === 'refused' ? `another run is in progress: ${run.claimedBy}` : 'the request was accepted';
    case 'AssessHealth':
      return assessment && `${assessment.decision.action}: ${assessment.decision.reason}`;
    case 'PromoteRegion':
    case 'SwitchOver':
      return promotion && formatPromotionLine(promotion);
    case 'CheckPromotion':
      return check?.detail;
    case 'CheckRoles':
      return check?.awaitsRoles && 'waiting for ElastiCache to report the new roles';
    case 'PublishParameters':
      return 'the parameter points to the new primary';
    case 'UpdateDns':
      return dnsMessages[parseLenient(DnsUpdated, payload)?.outcome ?? 'not-configured'];
    case 'VerifyCutover':
      return 'a test write through the published endpoint succeeded';
    default:
      return undefined;
  }
};

const formatPromotionLine = ({ outcome, from, epoch: { region } }: Promotion): string =>
  outcome === 'already-primary'
    ? `${region} is already the primary`
    : `requested that ElastiCache move the primary from ${from} to ${region}`;

const dnsMessages: Readonly<Record<DnsUpdated['outcome'], string | undefined>> = {
  changed: 'the DNS record was updated',
  'already-so': 'the DNS record is already correct',
  'not-configured': undefined,
};

const getResult = ({ end, state }: CompletedRun): RunResult => {
  const outcome = parseLenient(Outcome, end.output)?.outcome;
  if (outcome === undefined) return 'failed';
  if (outcome !== 'planned') return outcome === 'held' ? 'held' : 'done';
  const { assessment } = parseLenient(RunState.partial(), state) ?? {};
  return assessment?.decision.action === 'hold' ? 'held' : 'done';
};

/** The workflow for failovers, switchovers and their dry runs. */
export const failoverWorkflow: Workflow = {
  stateMachine: names.stateMachine,
  describeStep: describeStepDetail,
  getResult,
  getSummary: summariseFailover,
  buildPage: buildFailoverRunPage,
};

import { DnsUpdated, Failed, Outcome, type Promotion } from '../../functions/contract/execution.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import { names } from '../../functions/contract/names.ts';
import { RunState } from '../../functions/contract/run-state.ts';
import { errorMessage } from '../../functions/shared/errors.ts';
import { theDatastore } from '../datastores.ts';
import { gdf } from '../programs.ts';
import { openSession } from '../session.ts';
import { beginToReadClients, type Reading, servedLines } from '../status/clients-now.ts';
import type { Line } from '../text.ts';
import { switchoverWarnings } from '../under-way/game-day.ts';
import { UsageError } from '../usage-error.ts';
import { checkAnswerable } from './dialogue.ts';
import { failoverPage } from './failover-page.ts';
import { verdictOf } from './failover-verdict.ts';
import { asksPeople, type EndedRun, type Step } from './follow-run.ts';
import { type Plan, type RunOptions, rehearse, rehearseThenRun } from './rehearse-then-run.ts';
import { successorAmong } from './replaced-target.ts';
import { allowingStaleDns } from './run-to-end.ts';
import type { Result, Workflow } from './run-workflow.ts';
import { targetOf } from './target.ts';
import { waitForChange } from './wait-for-change.ts';

/**
 * Performs a dry run and then, unless only a dry run was requested, starts a failover or switchover. Returns the exit
 * status.
 */
export const movePrimary = async (
  options: RunOptions & { readonly allowStaleDns?: true | undefined; readonly wait?: true | undefined },
  typed: string | undefined,
): Promise<number> => {
  if (!options.dryRun) checkAnswerable(options.yes);
  const session = await openSession(options);
  const named = theDatastore(session.config, typed);
  const [name] = named;
  const region = await targetOf(session, named, options.region);
  const asked = { datastore: name, ...options.request };
  const allowed = options.allowStaleDns && (await allowingStaleDns(session, { region, request: asked }));
  const isSwitchover = options.request.mode === 'switchover';
  // The dry run observes the primary from only one Region, where a network partition looks like an outage.
  const readClients = isSwitchover ? undefined : beginToReadClients(session, named);
  const warnings = async (): Promise<readonly Line[]> =>
    readClients
      ? warningsOf(await readClients(), { name, region, request: options.request })
      : switchoverWarnings(session, named);
  const plan = { workflow: failoverWorkflow, region, request: { ...asked, ...allowed }, warnings };
  if (options.dryRun) return rehearse(session, plan);
  const change = `${region} will become the primary of ${name}.`;
  // A failover run waits on its own, for the policy's `grace` period.
  const waitOut = isSwitchover
    ? (output: unknown) => waitForChange(session, { ...options, ...plan }, output)
    : undefined;
  return rehearseThenRun(session, { ...plan, name, change, waitOut }, options.yes);
};

/**
 * Returns warnings about conditions that gdf can see but the dry run may not. Throws `UsageError` if the run would
 * unknowingly publish a replaced primary.
 */
const warningsOf = (
  { reports, clients }: Reading,
  { name, region, request }: Pick<Plan, 'name' | 'region' | 'request'>,
): readonly Line[] => {
  const successor = successorAmong(reports, { target: region, now: Date.now() });
  if (successor === undefined) return servedLines({ datastore: name, target: region }, clients);
  const fact = `${successor} has taken over from ${region}, and writes to ${region} are not replicated to it`;
  if ([request.override].flat().includes('RolesUnclear'))
    return [{ text: `${fact}. Continue only if ${successor} is permanently lost.`, style: 'warn' }];
  throw new UsageError(
    `${fact}: switch back after the Regions can reach each other, or add --override RolesUnclear if ${successor} is permanently lost`,
  );
};

const State = RunState.partial().extend(Failed.partial().shape);

const detailOf = ({ kind, state, payload }: Step, flags: string): string | undefined => {
  const { run, assessment, promotion, check, ...known } = knownParts(State, payload) ?? {};
  if (kind === 'entered')
    return asksPeople(state)
      ? `waiting for approval. In another terminal: ${gdf} approve ${run?.datastore ?? ''}${flags}`
      : undefined;
  const failure = known.failed ?? known.error ?? (promotion ? undefined : known.promotionError);
  if (failure) return `${failure.Error}: ${errorMessage(failure)}`;
  switch (state) {
    case 'OpenIncident':
      return run?.claim === 'refused' ? `another run is in progress: ${run.claimedBy}` : 'the request was accepted';
    case 'AssessHealth':
      return assessment && `${assessment.decision.action}: ${assessment.decision.reason}`;
    case 'PromoteRegion':
    case 'SwitchOver':
      return promotion && promotionLine(promotion);
    case 'CheckPromotion':
      return check?.detail;
    case 'CheckRoles':
      return check?.awaitsRoles && 'waiting for ElastiCache to report the new roles';
    case 'PublishParameters':
      return 'the parameter points to the new primary';
    case 'UpdateDns':
      return dnsLines[knownParts(DnsUpdated, payload)?.outcome ?? 'not-configured'];
    case 'VerifyCutover':
      return 'a test write through the published endpoint succeeded';
    default:
      return undefined;
  }
};

const promotionLine = ({ outcome, from, epoch: { region } }: Promotion): string =>
  outcome === 'already-primary'
    ? `${region} is already the primary`
    : `requested that ElastiCache move the primary from ${from} to ${region}`;

const dnsLines: Readonly<Record<DnsUpdated['outcome'], string | undefined>> = {
  changed: 'the DNS record was updated',
  'already-so': 'the DNS record is already correct',
  'not-configured': undefined,
};

const resultOf = ({ end, state }: EndedRun): Result => {
  const outcome = knownParts(Outcome, end.output)?.outcome;
  if (outcome === undefined) return 'failed';
  if (outcome !== 'planned') return outcome === 'held' ? 'held' : 'done';
  const { assessment } = knownParts(RunState.partial(), state) ?? {};
  return assessment?.decision.action === 'hold' ? 'held' : 'done';
};

/** The workflow for failovers, switchovers and their dry runs. */
export const failoverWorkflow: Workflow = {
  machine: names.stateMachine,
  detailOf,
  resultOf,
  verdictOf,
  pageOf: failoverPage,
};

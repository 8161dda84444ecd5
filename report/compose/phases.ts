import { parseCause } from '../../functions/contract/error-code.ts';
import { toSentence } from '../../functions/shared/sentence.ts';
import type { TimelineEvent } from '../contract.ts';
import { describeRunError } from '../failure.ts';
import { toIsoString } from '../format.ts';
import type { RunRecord, Step } from '../source.ts';
import { parseRestoreRun } from './restore.ts';
import { extractRunFacts, parseGameDayRun } from './run-facts.ts';

/** The description of a phase when it succeeds and when it fails. */
interface Phase {
  readonly does: string;
  readonly fails: string;
  readonly kind: TimelineEvent['kind'];
}

const work = (does: string, fails: string): Phase => ({ does, fails, kind: 'work' });

const assessing = work('assesses the evidence', 'does not finish its assessment');
const awaitingApproval: Phase = { does: 'waits for approval', fails: 'does not receive approval', kind: 'people' };
const calling = work('checks again, then calls ElastiCache', 'does not complete its call to ElastiCache');
const stopping = work('checks again', 'stops before it calls ElastiCache');
const promoting = work(
  'waits for the new primary to accept writes',
  'cannot confirm that a new primary accepts writes',
);
const confirming = work('waits for ElastiCache to report the new roles', 'cannot confirm the new roles in ElastiCache');
const closing = work('records its result', 'does not record its result');
const paging: Phase = { does: 'pages the on-call engineer', fails: 'cannot page the on-call engineer', kind: 'people' };
const loading = work('waits for the cluster to load the backup', 'cannot restore the backup to a cluster');
const creating = work('waits until the cluster is available', 'cannot create a cluster');
const warming = work('warms up the cache', 'does not finish the warm-up');
const testingAlarm = work('tests the alarm', 'does not receive its test alarm');
const pausing = work('pauses writes until a failover moves the primary', 'cannot confirm a lossless failover');
const movingAway = work('moves the primary to the other Region', 'does not finish moving the primary');
const awaitingServices = work(
  'waits for the ECS services',
  'cannot confirm that the ECS services picked up the new endpoint',
);
const soaking = work('monitors the primary in the other Region', 'stops monitoring the primary early');
const failingBack = work('fails back to the home Region', 'does not finish the failback');

/** The phase for each workflow state. Choice states are omitted because they take no time. */
export const phases: Readonly<Record<string, Phase>> = {
  OpenIncident: assessing,
  AssessHealth: assessing,
  WaitForEvidence: assessing,
  RequestApproval: awaitingApproval,
  RequestSeparation: { ...awaitingApproval, does: 'waits for approval of a separation' },
  PromoteRegion: calling,
  SwitchOver: work('pauses writes until all have been replicated, then calls ElastiCache', calling.fails),
  SeparateRegion: work('calls ElastiCache to separate this Region', calling.fails),
  CheckPromotion: promoting,
  WaitForPromotion: promoting,
  WarmFunctions: work('warms up its functions', 'does not warm up all of its functions'),
  PublishParameters: work('publishes the parameter', 'does not finish publishing the parameter'),
  UpdateDns: work('updates the DNS record', 'cannot update the DNS record'),
  CheckRoles: confirming,
  WaitForRoles: confirming,
  NudgeRegions: work('notifies the other Region to copy the parameter', 'cannot reach the other Region'),
  VerifyCutover: work('verifies the endpoint with test writes', 'cannot verify the endpoint'),
  CloseIncident: closing,
  AskForHelp: paging,
  OpenRestore: work('plans the restore', 'cannot plan the restore'),
  CreateCluster: work('calls ElastiCache to create a cluster', calling.fails),
  CheckCluster: loading,
  WaitForCluster: loading,
  WaitLongerForCluster: loading,
  WarmUp: warming,
  WaitForWarmUp: warming,
  PublishCache: work('publishes the parameter', 'does not move clients to the cluster'),
  CloseRestore: closing,
  Untold: paging,
  OpenGameDay: work('checks whether it can start', 'cannot check whether it can start'),
  TryAlarmPath: testingAlarm,
  WaitForAlarm: testingAlarm,
  HoldOutage: pausing,
  WaitForFailover: pausing,
  MoveAway: movingAway,
  WaitForAway: movingAway,
  AwaitServices: awaitingServices,
  WaitForServices: awaitingServices,
  WatchSoak: soaking,
  WaitForSoak: soaking,
  MoveHome: failingBack,
  WaitForHome: failingBack,
  JudgeGameDay: closing,
};

interface Row {
  readonly phase: Phase;
  readonly from: number;
  /** The last state of the phase, which determines how the phase ended. */
  readonly last: Step;
}

/** Lists a run's phases. Consecutive states of the same phase are merged, and phases that did nothing are omitted. */
export const listPhaseEvents = (record: RunRecord, name: string): readonly TimelineEvent[] => {
  const overrides = findPhaseOverrides(record);
  const rows: Row[] = [];
  for (const step of record.steps) {
    const phase = step.name in overrides ? overrides[step.name] : phases[step.name];
    if (!phase) continue;
    const open = rows.at(-1)?.phase === phase ? rows.pop() : undefined;
    rows.push({ phase, from: open?.from ?? step.from, last: step });
  }
  const unmet = findUnmetGoals(record);
  return rows.map(({ phase, from, last }) => {
    // A run that was stopped has no exit event for its last state.
    const to = last.to ?? record.endedAt;
    const failure = describeStepFailure(last, record) ?? unmet.get(phase);
    return {
      at: toIsoString(from),
      ...(to !== undefined && { until: toIsoString(to) }),
      ...(failure === undefined
        ? { what: `${name} ${phase.does}`, kind: phase.kind }
        : { what: `${name} ${phase.fails}`, detail: toSentence(failure), kind: 'trouble', isFailed: true }),
    };
  });
};

const describeStepFailure = ({ name, to, error }: Step, { endedAt, failure }: RunRecord): string | undefined => {
  if (to === undefined && endedAt !== undefined)
    return failure
      ? describeRunError({ Error: failure.error, Cause: failure.cause })
      : 'the run ended during this step';
  if (!error) return undefined;
  if (name.startsWith('Request') && error.Error === 'States.Timeout') return 'nobody responded in time';
  if (error.Error === 'ApprovalDeclined') return 'the request was declined';
  if (parseCause(error).code === 'FlagRaised') return 'it raised the takeover flag instead';
  return describeRunError(error);
};

/** Overrides for states that did less than usual in this run. Undefined means that the state did nothing. */
const findPhaseOverrides = (record: RunRecord): Readonly<Record<string, Phase | undefined>> => {
  const { run, promotion, publication, outcome } = extractRunFacts(record);
  const dns = publication && 'outcome' in publication[1] ? publication[1].outcome : undefined;
  const { state, report } = parseRestoreRun(record);
  const isEmpty = report ? report.backup === undefined : state !== undefined && !state.restore.manifest;
  return {
    ...(run?.fence === false && { SwitchOver: calling }),
    ...(promotion?.outcome === 'already-primary' && {
      PromoteRegion: work('checks again that this Region is the primary', calling.fails),
    }),
    ...(outcome?.heldBy === 'PlanChanged' && {
      PromoteRegion: stopping,
      SwitchOver: stopping,
      CheckPromotion: undefined,
    }),
    ...(dns === 'not-configured' && { UpdateDns: undefined }),
    ...(dns === 'already-so' && { UpdateDns: work('finds that the DNS record is already correct', '') }),
    ...(state?.restore.warmUp === undefined && { WarmUp: undefined }),
    ...(isEmpty && { CheckCluster: creating, WaitForCluster: creating, WaitLongerForCluster: creating }),
  };
};

/** Finds the phases that ended without an error but did not reach their goal, with the reason. */
const findUnmetGoals = (record: RunRecord): ReadonlyMap<Phase | undefined, string | undefined> => {
  const { check, separation, branches } = extractRunFacts(record);
  const roles = branches?.[2];
  const { alarm, movedAway, soak, movedHome } = parseGameDayRun(record).state ?? {};
  const { cluster, published } = parseRestoreRun(record).state ?? {};
  const moveFailure = (move: typeof movedAway) =>
    move?.isMoved === false ? (move.detail ?? 'see the runs') : undefined;
  return new Map([
    [promoting, check?.lastResort && !separation ? check.detail : undefined],
    [confirming, roles?.isAhead && roles.rolesShownAt === undefined ? 'it stopped waiting for them' : undefined],
    [testingAlarm, alarm?.isOver && alarm.passedMs === undefined ? 'the alarm did not arrive in time' : undefined],
    [movingAway, moveFailure(movedAway)],
    [pausing, moveFailure(movedAway)],
    [soaking, soak?.alarm],
    [failingBack, moveFailure(movedHome)],
    [loading, cluster?.hasYielded ? cluster.detail : undefined],
    [phases.PublishCache, published?.held],
  ]);
};

import { parseCause } from '../../functions/contract/error-code.ts';
import { sentenceOf } from '../../functions/shared/sentence.ts';
import type { TimelineEvent } from '../contract.ts';
import { whyFailed } from '../failure.ts';
import { isoOf } from '../format.ts';
import type { RunRecord, Step } from '../source.ts';
import { gameDayOf, knownOf } from './known.ts';
import { restoreOf } from './restore.ts';

/** What a run does in a state, and what is said instead if that did not succeed. */
interface Phase {
  readonly does: string;
  readonly fails: string;
  readonly kind: TimelineEvent['kind'];
}

const work = (does: string, fails: string): Phase => ({ does, fails, kind: 'work' });

const assessing = work('assesses the evidence', 'does not finish its assessment');
const asking: Phase = { does: 'waits for approval', fails: 'gets no approval', kind: 'people' };
const calling = work('checks again, then calls ElastiCache', 'does not complete its call to ElastiCache');
const stopping = work('checks again', 'stops before it calls ElastiCache');
const promoting = work('waits until the new primary takes writes', 'does not see a new primary take writes');
const confirming = work('waits until ElastiCache shows the new roles', 'does not see ElastiCache show the new roles');
const closing = work('records its result', 'does not record its result');
const paging: Phase = { does: 'pages people for help', fails: 'cannot page people', kind: 'people' };
const loading = work('waits until the cluster has loaded the backup', 'does not get a cluster with the backup');
const creating = work('waits until the cluster is available', 'does not get a cluster');
const warming = work('warms up the cache', 'does not finish the warm-up');
const trying = work('tests the alarm', 'does not see its test alarm arrive');
const pausing = work('pauses writes until a failover moves the primary', 'does not see a lossless failover');
const away = work('moves the primary away', 'does not finish the move away');
const rolling = work('waits for the ECS services', 'does not see the ECS services follow');
const soaking = work('watches the primary while it is away', 'stops watching the primary early');
const home = work('moves the primary home', 'does not finish the move home');

/** The states of the workflows, in words for people. Choice states are left out, because they take no time. */
export const phases: Readonly<Record<string, Phase>> = {
  OpenIncident: assessing,
  AssessHealth: assessing,
  WaitForEvidence: assessing,
  RequestApproval: asking,
  RequestSeparation: { ...asking, does: 'waits for approval of a separation' },
  PromoteRegion: calling,
  SwitchOver: work('pauses writes until all have arrived, then calls ElastiCache', calling.fails),
  SeparateRegion: work('asks ElastiCache to separate this Region', calling.fails),
  CheckPromotion: promoting,
  WaitForPromotion: promoting,
  WarmFunctions: work('prepares its functions', 'does not prepare all its functions'),
  PublishParameters: work('publishes the parameter', 'does not finish publishing the parameter'),
  UpdateDns: work('changes the DNS record', 'cannot change the DNS record'),
  CheckRoles: confirming,
  WaitForRoles: confirming,
  NudgeRegions: work('lets the other Region copy the parameter', 'does not reach the other Region'),
  VerifyCutover: work('verifies the endpoint with test writes', 'cannot verify the endpoint'),
  CloseIncident: closing,
  AskForHelp: paging,
  OpenRestore: work('plans the restore', 'cannot plan the restore'),
  CreateCluster: work('asks ElastiCache for a cluster', calling.fails),
  CheckCluster: loading,
  WaitForCluster: loading,
  WaitLongerForCluster: loading,
  WarmUp: warming,
  WaitForWarmUp: warming,
  PublishCache: work('publishes the parameter', 'does not move clients to the cluster'),
  CloseRestore: closing,
  Untold: paging,
  OpenGameDay: work('checks whether it may begin', 'cannot check whether it may begin'),
  TryAlarmPath: trying,
  WaitForAlarm: trying,
  HoldOutage: pausing,
  WaitForFailover: pausing,
  MoveAway: away,
  WaitForAway: away,
  AwaitServices: rolling,
  WaitForServices: rolling,
  WatchSoak: soaking,
  WaitForSoak: soaking,
  MoveHome: home,
  WaitForHome: home,
  JudgeGameDay: closing,
};

interface Row {
  readonly phase: Phase;
  readonly from: number;
  /** The last state of the phase. It says how the phase ended. */
  readonly last: Step;
}

/** The phases of a run. Consecutive states of the same phase are one entry. A phase that did nothing is left out. */
export const phasesOf = (record: RunRecord, name: string): readonly TimelineEvent[] => {
  const replaced = replacementsIn(record);
  const rows: Row[] = [];
  for (const step of record.steps) {
    const phase = step.name in replaced ? replaced[step.name] : phases[step.name];
    if (!phase) continue;
    const open = rows.at(-1)?.phase === phase ? rows.pop() : undefined;
    rows.push({ phase, from: open?.from ?? step.from, last: step });
  }
  const unmet = unmetIn(record);
  return rows.map(({ phase, from, last }) => {
    // A run that was stopped has no event for the end of its last state.
    const to = last.to ?? record.endedAt;
    const failure = failureOf(last, record) ?? unmet.get(phase);
    return {
      at: isoOf(from),
      ...(to !== undefined && { until: isoOf(to) }),
      ...(failure === undefined
        ? { what: `${name} ${phase.does}`, kind: phase.kind }
        : { what: `${name} ${phase.fails}`, detail: sentenceOf(failure), kind: 'trouble', isFailed: true }),
    };
  });
};

const failureOf = ({ name, to, error }: Step, { endedAt, failure }: RunRecord): string | undefined => {
  if (to === undefined && endedAt !== undefined)
    return failure ? whyFailed({ Error: failure.error, Cause: failure.cause }) : 'the run ended during this step';
  if (!error) return undefined;
  if (name.startsWith('Request') && error.Error === 'States.Timeout') return 'nobody answered in time';
  if (error.Error === 'ApprovalDeclined') return 'people declined the request';
  if (parseCause(error).code === 'FlagRaised') return 'it raises the flag of dns.takeover instead';
  return whyFailed(error);
};

/** The states that did less in this run than they usually do. Undefined: a state did nothing. */
const replacementsIn = (record: RunRecord): Readonly<Record<string, Phase | undefined>> => {
  const { run, promotion, publication, outcome } = knownOf(record);
  const dns = publication && 'outcome' in publication[1] ? publication[1].outcome : undefined;
  const { state, report } = restoreOf(record);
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
    ...(dns === 'already-so' && { UpdateDns: work('finds the DNS record correct', '') }),
    ...(state?.restore.warmUp === undefined && { WarmUp: undefined }),
    ...(isEmpty && { CheckCluster: creating, WaitForCluster: creating, WaitLongerForCluster: creating }),
  };
};

/** The phases that ended without an error, but did not reach their goal, with the reason. */
const unmetIn = (record: RunRecord): ReadonlyMap<Phase | undefined, string | undefined> => {
  const { check, separation, branches } = knownOf(record);
  const roles = branches?.[2];
  const { alarm, movedAway, soak, movedHome } = gameDayOf(record).state ?? {};
  const { cluster, published } = restoreOf(record).state ?? {};
  const unmoved = (move: typeof movedAway) => (move?.isMoved === false ? (move.detail ?? 'see the runs') : undefined);
  return new Map([
    [promoting, check?.lastResort && !separation ? check.detail : undefined],
    [confirming, roles?.isAhead && roles.rolesShownAt === undefined ? 'it stopped waiting for them' : undefined],
    [trying, alarm?.isOver && alarm.passedMs === undefined ? 'no answer came in time' : undefined],
    [away, unmoved(movedAway)],
    [pausing, unmoved(movedAway)],
    [soaking, soak?.alarm],
    [home, unmoved(movedHome)],
    [loading, cluster?.hasYielded ? cluster.detail : undefined],
    [phases.PublishCache, published?.held],
  ]);
};

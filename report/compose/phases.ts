import type { TimelineEvent } from '../contract.ts';
import { isoOf } from '../format.ts';
import type { RunRecord, Step } from '../source.ts';

type Phase = Pick<TimelineEvent, 'what' | 'kind'>;

const weighing: Phase = { what: 'weighs the evidence', kind: 'work' };
const asking: Phase = { what: 'waits for people', kind: 'people' };
const promoting: Phase = { what: 'watches which Region takes writes', kind: 'work' };

const loading: Phase = { what: 'waits until the cluster holds the backup', kind: 'work' };
const warming: Phase = { what: 'warms the cache up', kind: 'work' };

/**
 * What each state of the workflows does, in words for people. Choice states are left out, because they take no time.
 */
export const phases: Readonly<Record<string, Phase>> = {
  OpenIncident: weighing,
  AssessHealth: weighing,
  WaitForEvidence: weighing,
  RequestApproval: asking,
  RequestSeparation: asking,
  PromoteRegion: { what: 'reads everything again, then calls ElastiCache', kind: 'work' },
  SwitchOver: { what: 'holds writes back until all have arrived, then calls ElastiCache', kind: 'work' },
  SeparateRegion: { what: 'separates this Region from its Global Datastore', kind: 'work' },
  CheckPromotion: promoting,
  WaitForPromotion: promoting,
  WarmFunctions: { what: 'starts the functions that clients will wait for', kind: 'work' },
  PublishParameters: { what: 'publishes the parameter', kind: 'work' },
  UpdateDns: { what: 'changes the DNS record', kind: 'work' },
  VerifyCutover: { what: 'verifies with writes', kind: 'work' },
  CloseIncident: { what: 'tells people, and ends', kind: 'work' },
  AskForHelp: { what: 'asks people for help', kind: 'people' },
  OpenRestore: { what: 'chooses the backup', kind: 'work' },
  CreateCluster: { what: 'asks ElastiCache for a cluster', kind: 'work' },
  CheckCluster: loading,
  WaitForCluster: loading,
  WarmUp: warming,
  WaitForWarmUp: warming,
  PublishCache: { what: 'leads clients to the cluster', kind: 'work' },
  CloseRestore: { what: 'tells people, and ends', kind: 'work' },
  Untold: { what: 'pages people without a function', kind: 'people' },
  OpenGameDay: { what: 'looks whether this is a day for it', kind: 'work' },
  TryAlarmPath: { what: 'tries the way of an alarm', kind: 'work' },
  WaitForAlarm: { what: 'tries the way of an alarm', kind: 'work' },
  MoveAway: { what: 'moves the primary away', kind: 'work' },
  WaitForAway: { what: 'moves the primary away', kind: 'work' },
  WatchSoak: { what: 'watches while the primary is away', kind: 'work' },
  WaitForSoak: { what: 'watches while the primary is away', kind: 'work' },
  MoveHome: { what: 'moves the primary home', kind: 'work' },
  WaitForHome: { what: 'moves the primary home', kind: 'work' },
  JudgeGameDay: { what: 'comes to its verdict', kind: 'work' },
};

/** The phases of a run. Consecutive states of the same phase are one entry. */
export const phasesOf = ({ steps, endedAt, workflow, state }: RunRecord, name: string): readonly TimelineEvent[] => {
  const rows: { phase: Phase; from: number; to: number | undefined }[] = [];
  for (const step of steps) {
    const isUnfenced = step.name === 'SwitchOver' && Object(Object(state).run).fence === false;
    const phase = isUnfenced ? phases.PromoteRegion : (phases[`${workflow}/${step.name}`] ?? phases[step.name]);
    if (!phase) continue;
    const open = rows.at(-1);
    if (open?.phase.what === phase.what) open.to = endOf(step, endedAt);
    else rows.push({ phase, from: step.from, to: endOf(step, endedAt) });
  }
  return rows.map(({ phase, from, to }) => ({
    at: isoOf(from),
    ...(to !== undefined && { until: isoOf(to) }),
    what: `${name} ${phase.what}`,
    kind: phase.kind,
  }));
};

/** A stopped run has no event for the end of its last state, so the end of the run is used. */
const endOf = ({ to }: Step, endedAt: number | undefined): number | undefined => to ?? endedAt;

import { minuteMs } from '../../functions/shared/time.ts';
import type { Downtime, Stage } from '../contract.ts';
import type { RunRecord } from '../source.ts';
import { getInjectedDowntime } from './downtime.ts';
import { listRunApprovals, type ReportedApproval } from './requests.ts';
import { getCallTime, getOutageStart, getWriteInterruption, type RunFacts } from './run-facts.ts';

type Span = Omit<Stage, 'ms'> & { readonly from: number; readonly to: number };

interface Context {
  readonly requests: readonly ReportedApproval[];
  /** The other runs during the outage. */
  readonly otherRuns: readonly RunFacts[];
  /** The downtime measured by a game day or by a drill's clients. It replaces the run's estimate. */
  readonly measured?: Downtime | undefined;
}

/**
 * Breaks the write downtime into stages. Each moment belongs to exactly one stage, so the stages add up to the total.
 */
export const listDowntimeStages = (facts: RunFacts, context: Context): readonly Stage[] => {
  const { measured: measuredDowntime } = context;
  const downtime = measuredDowntime?.until
    ? { from: Date.parse(measuredDowntime.from), to: Date.parse(measuredDowntime.until) }
    : getWriteInterruption(facts);
  const spans = listSpans(facts, context);
  if (!downtime || spans.length === 0) return [];
  const boundaries = spans.flatMap(({ from, to }) => [from, to]).filter((at) => at > downtime.from && at < downtime.to);
  const starts = [...new Set([downtime.from, ...boundaries])].sort((a, b) => a - b);
  return sumStages(
    starts.flatMap((at, index) => {
      const span = spans.find(({ from, to }) => from <= at && at < to);
      return span ? { what: span.what, kind: span.kind, ms: (starts[index + 1] ?? downtime.to) - at } : [];
    }),
  );
};

/** Breaks down the write downtime across all moves of a game day. */
export const listGameDayStages = (gameDay: RunRecord, moves: readonly RunFacts[]): readonly Stage[] =>
  sumStages(
    moves.flatMap((move) => {
      const measuredDowntime = move.run?.mode === 'switchover' ? undefined : getInjectedDowntime(gameDay);
      return listDowntimeStages(move, { requests: listRunApprovals(move), otherRuns: [], measured: measuredDowntime });
    }),
  );

/** Sums the stages by kind, in order of first appearance. */
const sumStages = (stages: readonly Stage[]): readonly Stage[] => {
  const sums = new Map<string, Stage>();
  for (const stage of stages) sums.set(stage.what, { ...stage, ms: stage.ms + (sums.get(stage.what)?.ms ?? 0) });
  return [...sums.values()];
};

const forever = Number.POSITIVE_INFINITY;

/** The health checks, the alarm or `Reconcile` start a run within this time after the first failed check. */
const maxTriggerDelayMs = 2 * minuteMs;

/** If spans overlap, the first one takes precedence. Empty if the run has not recorded its call. */
const listSpans = (facts: RunFacts, { requests, otherRuns }: Context): readonly Span[] => {
  const { run, check, record } = facts;
  const calledAt = getCallTime(facts);
  if (!run || calledAt === undefined) return [];
  const toApprovalSpans = (approvals: readonly ReportedApproval[]): Span[] =>
    approvals.map(({ from, to = forever }) => ({ what: 'Waiting for approval', kind: 'people', from, to }));
  const move: Span[] = [
    {
      what: 'Directing clients to the new primary',
      kind: 'work',
      from: check?.visibleAt ? Date.parse(check.visibleAt) : forever,
      to: forever,
    },
    ...toApprovalSpans(requests.filter((request) => request.run === record)),
    { what: `Promoting ${record.region}`, kind: 'change', from: calledAt, to: forever },
  ];
  const outage = getOutageStart(facts);
  if (!outage) {
    const label = run.mode === 'switchover' ? 'Copying the last writes' : 'Checking before the move';
    return [...move, { what: label, kind: 'work', from: 0, to: forever }];
  }
  const confirmationStage = { what: 'Confirming the outage', kind: 'work' } as const;
  const firstRunAt = Math.min(
    ...[facts, ...otherRuns].map((candidate) =>
      candidate.run?.trigger === 'automatic' ? candidate.record.startedAt : forever,
    ),
  );
  const detectedAt = firstRunAt - outage.firstBadAt <= maxTriggerDelayMs ? firstRunAt : outage.firstBadAt;
  const idleStage =
    run.trigger === 'automatic'
      ? ({ what: 'Until the automation started this failover', kind: 'trouble' } as const)
      : ({ what: 'Until an operator started the failover', kind: 'people' } as const);
  return [
    ...move,
    { ...confirmationStage, from: record.startedAt, to: forever },
    ...toApprovalSpans(requests),
    ...otherRuns.flatMap((other) =>
      listRunApprovals(other)
        .slice(0, 1)
        .map(({ from: to }) => ({ ...confirmationStage, from: other.record.startedAt, to })),
    ),
    { what: 'Detecting the outage', kind: 'work', from: 0, to: detectedAt },
    { ...idleStage, from: 0, to: forever },
  ];
};

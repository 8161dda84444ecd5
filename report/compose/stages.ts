import { minuteMs } from '../../functions/shared/time.ts';
import type { Stage, Wait } from '../contract.ts';
import type { RunRecord } from '../source.ts';
import { listRunApprovals, type ReportedApproval } from './requests.ts';
import { getCallTime, getOutageStart, getWriteInterruption, type RunFacts } from './run-facts.ts';
import { getInjectedOutageWait } from './waits.ts';

type Span = Omit<Stage, 'ms'> & { readonly from: number; readonly to: number };

interface Context {
  readonly requests: readonly ReportedApproval[];
  /** The other runs during the outage. */
  readonly others: readonly RunFacts[];
  /** The downtime measured by a game day or by a drill's clients. It replaces the run's estimate. */
  readonly measured?: Wait | undefined;
}

/**
 * Breaks the write downtime into stages. Each moment belongs to exactly one stage, so the stages add up to the total.
 */
export const listDowntimeStages = (facts: RunFacts, context: Context): readonly Stage[] => {
  const { measured } = context;
  const wait = measured?.until
    ? { from: Date.parse(measured.from), to: Date.parse(measured.until) }
    : getWriteInterruption(facts);
  const spans = listSpans(facts, context);
  if (!wait || spans.length === 0) return [];
  const inner = spans.flatMap(({ from, to }) => [from, to]).filter((at) => at > wait.from && at < wait.to);
  const starts = [...new Set([wait.from, ...inner])].sort((a, b) => a - b);
  return sumStages(
    starts.flatMap((at, index) => {
      const span = spans.find(({ from, to }) => from <= at && at < to);
      return span ? { what: span.what, kind: span.kind, ms: (starts[index + 1] ?? wait.to) - at } : [];
    }),
  );
};

/** Breaks down the write downtime across all moves of a game day. */
export const listGameDayStages = (day: RunRecord, moves: readonly RunFacts[]): readonly Stage[] =>
  sumStages(
    moves.flatMap((move) => {
      const measured = move.run?.mode === 'switchover' ? undefined : getInjectedOutageWait(day);
      return listDowntimeStages(move, { requests: listRunApprovals(move), others: [], measured });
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
const triggersWithinMs = 2 * minuteMs;

/** If spans overlap, the first one takes precedence. Empty if the run has not recorded its call. */
const listSpans = (facts: RunFacts, { requests, others }: Context): readonly Span[] => {
  const { run, check, record } = facts;
  const calledAt = getCallTime(facts);
  if (!run || calledAt === undefined) return [];
  const approvalSpans = (approvals: readonly ReportedApproval[]): Span[] =>
    approvals.map(({ from, to = forever }) => ({ what: 'Waiting for approval', kind: 'people', from, to }));
  const move: Span[] = [
    {
      what: 'Directing clients to the new primary',
      kind: 'work',
      from: check?.visibleAt ? Date.parse(check.visibleAt) : forever,
      to: forever,
    },
    ...approvalSpans(requests.filter((request) => request.run === record)),
    { what: `AWS making ${record.region} the primary`, kind: 'change', from: calledAt, to: forever },
  ];
  const outage = getOutageStart(facts);
  if (!outage) {
    const what = run.mode === 'switchover' ? 'Copying the last writes' : 'Checking before the move';
    return [...move, { what, kind: 'work', from: 0, to: forever }];
  }
  const confirming = { what: 'Making sure that the outage is real', kind: 'work' } as const;
  const firstRunAt = Math.min(
    ...[facts, ...others].map((each) => (each.run?.trigger === 'automatic' ? each.record.startedAt : forever)),
  );
  const noticedAt = firstRunAt - outage.firstBadAt <= triggersWithinMs ? firstRunAt : outage.firstBadAt;
  const idle =
    run.trigger === 'automatic'
      ? ({ what: 'Until the automation started this failover', kind: 'trouble' } as const)
      : ({ what: 'Until a person started the failover', kind: 'people' } as const);
  return [
    ...move,
    { ...confirming, from: record.startedAt, to: forever },
    ...approvalSpans(requests),
    ...others.flatMap((other) =>
      listRunApprovals(other)
        .slice(0, 1)
        .map(({ from: to }) => ({ ...confirming, from: other.record.startedAt, to })),
    ),
    { what: 'Noticing the outage', kind: 'work', from: 0, to: noticedAt },
    { ...idle, from: 0, to: forever },
  ];
};

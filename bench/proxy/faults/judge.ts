// Evaluates the proxy against the injected faults and the direct clients. The proxy's own log is not used as evidence.
// Every function is pure.
import type { Call, Connection, Episode, History, NodeSpan, Span } from './history.ts';

export const limitsMs = {
  /** The time that a write may take to reach a replica. */
  lag: 1000,
  /** The time that the proxy may take to react to a key or role change. */
  check: 2000,
  /**
   * The time that the proxy may take to react to a DNS change. HAProxy queries DNS once a second and then checks the
   * address.
   */
  address: 3000,
  /** How much longer than a direct client a proxied client may take to recover. */
  recovery: 4000,
  /** With stale reads, the shortest outage that may close a connection: 6 s since the last health check response. */
  turn: 5500,
  /** With stale reads, how long the primary must be responding before connections return to it. */
  return: 2000,
  /**
   * With stale reads, the longest time without a read, unless the primary was also unresponsive within the last `calm`.
   */
  read: 8000,
  calm: 65_000,
  /** How close to the start of an outage a connection must open to be caught in its handshake. */
  handshake: 1000,
  /** How long such a connection may last: `timeout connect` in haproxy.cfg, plus a margin. */
  stuck: 36_000,
} as const;

export interface Violation {
  readonly rule: 'lost-write' | 'needless-end' | 'late' | 'error' | 'no-read' | 'stuck';
  readonly at: number;
  readonly message: string;
}

export interface ProxyVerdict {
  /** Oldest first. */
  readonly violations: readonly Violation[];
  /**
   * Lost writes that no proxy could prevent, because the node that acknowledged them was the primary or had only just
   * been replaced.
   */
  readonly unavoidableLosses: number;
  /** The longest time by which a proxied client recovered later than the matching direct client. */
  readonly slowestMs: number;
}

export const evaluateProxy = (history: History): ProxyVerdict => {
  const { episodes, stored } = history;
  const calls = history.calls.filter(({ mode }) => mode === 'proxy');
  const lost = calls.filter(({ write }) => write !== undefined && !stored.has(write));
  const avoidable = lost.filter((call) => !episodes.some((episode) => isUnavoidableLoss(call, episode)));
  const recoveries = episodes.flatMap((episode) => recoveriesAfter(episode, history));
  const allowedMs = limitsMs.recovery + (history.staleReads ? limitsMs.return : 0);
  const violations: Violation[] = [
    ...avoidable.map(({ at, node }) => violation('lost-write', at, `${node} acknowledged a write that was lost`)),
    ...history.connections.flatMap((connection) => checkUnnecessaryClose(connection, history)),
    ...recoveries
      .filter(({ laterMs }) => laterMs > allowedMs)
      .map(({ at, client }) =>
        violation(isStuckAt({ at, client }, history) ? 'stuck' : 'late', at, `${client} did not recover in time`),
      ),
    ...episodes
      .filter(({ pendingClients }) => pendingClients > 0)
      .map(({ to, pendingClients }) =>
        violation('late', to, `${pendingClients} new connections did not get a response`),
      ),
    ...calls
      .filter((call) => call.error !== undefined && !isErrorExpected(call, history))
      .map(({ at, node, error }) => violation('error', at, `${node} returned ${error}`)),
    ...(history.staleReads ? episodes.flatMap((episode) => checkMissingRead(episode, history)) : []),
  ];
  return {
    violations: violations.toSorted((a, b) => a.at - b.at),
    unavoidableLosses: lost.length - avoidable.length,
    slowestMs: Math.max(0, ...recoveries.map(({ laterMs }) => laterMs)),
  };
};

const violation = (rule: Violation['rule'], at: number, message: string): Violation => ({ rule, at, message });

const isIn = (at: number, { from, to }: Span): boolean => at >= from && at <= to;

/** Extends the span by the time that the proxy may take to react to its end. */
const withGrace = (span: NodeSpan, { isAddressChange: isOfAddress }: Episode): NodeSpan => ({
  ...span,
  to: span.to + (isOfAddress ? limitsMs.address : limitsMs.check),
});

/** A demoted primary has replicated all its writes, so only a primary that remained a master can lose any. */
const isUnavoidableLoss = ({ node, at }: Call, episode: Episode): boolean => {
  const { replaced, demoted, from } = episode;
  if (replaced?.node !== node || demoted) return false;
  return isIn(at, { from: from - limitsMs.lag, to: withGrace(replaced, episode).to });
};

/** With stale reads, returns the spans from the earliest possible switch to a replica until the latest switch back. */
const listStaleReadSpans = ({ staleReads, episodes }: History): readonly Span[] =>
  episodes.flatMap(({ silent, replaced }) => {
    if (!staleReads || !silent || silent.to - silent.from < limitsMs.turn) return [];
    return { from: silent.from + limitsMs.turn, to: silent.to + (replaced ? 0 : limitsMs.return) + limitsMs.check };
  });

/**
 * Whether the connection never got a response and was opened on a route that was about to close: to a primary that was
 * just failing or being replaced, or to a replica. Before version 3.2, HAProxy can only close a connection in its
 * handshake through a timeout. This violation has its own name so that it does not mask others.
 */
const isStuck = ({ node, openedAt, endedAt = Number.POSITIVE_INFINITY }: Connection, history: History): boolean => {
  if (node !== undefined || endedAt - openedAt > limitsMs.stuck) return false;
  const isAtFault = ({ silent, replaced }: Episode): boolean =>
    [silent, replaced].some((span) => span && Math.abs(openedAt - span.from) <= limitsMs.handshake);
  return history.episodes.some(isAtFault) || listStaleReadSpans(history).some((span) => isIn(openedAt, span));
};

const isStuckAt = ({ at, client }: Pick<Recovery, 'at' | 'client'>, history: History): boolean =>
  history.connections.some(
    (each) =>
      each.client === client && isStuck(each, history) && isIn(at, { from: each.openedAt, to: each.endedAt ?? at }),
  );

const checkUnnecessaryClose = (connection: Connection, history: History): readonly Violation[] => {
  const { mode, client, role, node, endedAt } = connection;
  if (mode === 'direct' || endedAt === undefined) return [];
  // A connection that never got a response could have been headed to any node.
  const covers = (span: NodeSpan): boolean => (node ?? span.node) === span.node && isIn(endedAt, span);
  const isReplaced = (episode: Episode): boolean =>
    [episode.replaced, episode.misled].some((span) => span && covers(withGrace(span, episode)));
  const closedSimilarly = (other: Connection): boolean =>
    other.mode === 'direct' &&
    other.role === role &&
    other.node === node &&
    Math.abs((other.endedAt ?? 0) - endedAt) <= limitsMs.lag;
  const hasReason =
    history.episodes.some(isReplaced) ||
    listStaleReadSpans(history).some((span) => isIn(endedAt, span)) ||
    history.connections.some(closedSimilarly);
  const rule = isStuck(connection, history) ? 'stuck' : 'needless-end';
  return hasReason ? [] : [violation(rule, endedAt, `the connection of ${client} to ${node ?? 'no node'} was closed`)];
};

/**
 * A node may reject a command until the next health check detects that it is a replica, or while it serves stale reads.
 */
const isErrorExpected = ({ node, at, error }: Call, history: History): boolean =>
  history.episodes.some(
    ({ demoted }) => demoted?.node === node && isIn(at, { from: demoted.from, to: demoted.to + limitsMs.check }),
  ) ||
  (error?.startsWith('READONLY') === true && listStaleReadSpans(history).some((span) => isIn(at, span)));

interface Recovery {
  readonly client: string;
  readonly at: number;
  /** Infinite if the client did not recover before the next episode. */
  readonly laterMs: number;
}

/**
 * Returns, for each long-lived proxied client, how much later than a direct client it got a response from the primary.
 * A client that has to connect during a burst queues for its handshake, unlike a direct client, so its time is measured
 * from the end of the burst.
 */
const recoveriesAfter = ({ from: began, to, primary }: Episode, history: History): readonly Recovery[] => {
  const { episodes, connections, calls } = history;
  const next = episodes.find(({ from }) => from > to)?.from ?? Number.POSITIVE_INFINITY;
  const successes = calls.filter(({ at, node, error }) => at >= to && at < next && node === primary && !error);
  const longLived = connections.filter(({ mode, role }) => mode === 'proxy' && role !== 'visitor');
  return [...new Map(longLived.map(({ client, role }) => [client, role]))].map(([client, role]) => {
    const directAt = successes.find((call) => call.mode === 'direct' && call.role === role)?.at ?? to;
    const workedAt = successes.find((call) => call.client === client)?.at ?? Number.POSITIVE_INFINITY;
    const connectedAt =
      longLived.findLast((each) => each.client === client && each.openedAt <= workedAt)?.openedAt ?? 0;
    const burstEndedAt = connectedAt >= began ? successes.findLast((call) => call.role === 'visitor')?.at : undefined;
    return { client, at: to, laterMs: workedAt - Math.max(directAt, burstEndedAt ?? 0) };
  });
};

/** A process that starts during the outage has to detect the outage itself, so a reload restarts the timer. */
const checkMissingRead = (
  { silent, promotedAt, reloadsAt }: Episode,
  { episodes, calls }: History,
): readonly Violation[] => {
  if (!silent) return [];
  const isRecent = (other: Span | undefined): boolean =>
    other !== undefined &&
    other.to - other.from >= limitsMs.turn &&
    isIn(other.to, { from: silent.from - limitsMs.calm, to: silent.from });
  if (episodes.some((other) => !other.replaced && isRecent(other.silent))) return [];
  const due = reloadsAt.reduce((by, at) => (at < by ? at + limitsMs.read : by), silent.from + limitsMs.read);
  const isStaleRead = ({ mode, role, node, at, error }: Call): boolean =>
    mode === 'proxy' && role === 'reader' && node !== silent.node && !error && isIn(at, { from: silent.from, to: due });
  // Reads wait between a promotion and the key change.
  return due > (promotedAt ?? silent.to) || calls.some(isStaleRead)
    ? []
    : [violation('no-read', due, 'no replica served a read')];
};

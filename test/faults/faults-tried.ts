import { errorReplies, type Fault, isNonAws, plainFaults } from '../../sandbox/faults.ts';
import type { Site } from './call-site.ts';

/** Longer than the deadline of most AWS calls, but shorter than the timeout of every function. */
const SLOW_MS = 2_500;
/** Shorter than the deadline of one Redis command, but two such delays exceed the deadline of a check. */
const SLOW_REDIS_MS = 900;
/** Older than a run's polling interval and two heartbeats. */
const STALE_MS = 20_000;
/** A resolver may cache an answer for longer than its TTL. */
const STALE_NAME_MS = 300_000;

type Plain = Exclude<Fault['kind'], 'slow' | 'stale'>;

const lookup: readonly Plain[] = ['nxdomain', 'servfail', 'timeout-before', 'crash-before'];
const answer: readonly Plain[] = ['timeout-before', 'reset', 'garbled', 'crash-before'];
const command: readonly Plain[] = [...answer, 'truncated', 'nonsense', 'err', 'loading', 'busy', 'noauth'];
/** A write may have taken effect although the caller got an error. */
const write: readonly Plain[] = [...command, 'oom', 'readonly', 'reset-before', 'timeout-after', 'crash-after'];

const plainByOperation: Readonly<Record<string, readonly Plain[]>> = {
  CONNECT: ['refused', 'timeout-before', 'reset', 'crash-before'],
  PING: [...answer, ...errorReplies],
  A: lookup,
  CNAME: [...lookup, 'empty', 'nonsense'],
  TXT: [...lookup, 'empty', 'nonsense'],
  SET: write,
  DEL: write,
};

/** A read has no effect, so a fault before its effect is the same as one after it. */
const ofReads = plainFaults.filter((kind) => !kind.includes('-after'));

const reads = /^(Describe|Get|List|Query|(GET|INFO|DBSIZE|CNAME|TXT)$)/;

/** The faults that are tried at a call, connection, command or lookup. Only the answer to a read can be stale. */
export const faultsAt = ({ service, operation }: Site): readonly Fault[] => {
  const isRead = reads.test(operation);
  const plain = isNonAws(service) ? (plainByOperation[operation] ?? command) : isRead ? ofReads : plainFaults;
  return [
    ...plain.map((kind) => ({ kind })),
    { kind: 'slow', ms: isNonAws(service) ? SLOW_REDIS_MS : SLOW_MS },
    ...(isRead ? [{ kind: 'stale' as const, ms: service === 'dns' ? STALE_NAME_MS : STALE_MS }] : []),
  ];
};

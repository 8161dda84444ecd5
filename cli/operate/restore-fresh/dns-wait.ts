import { parameters } from '../../../functions/aws/parameters.ts';
import { changeStatus } from '../../../functions/aws/record-changes.ts';
import { records } from '../../../functions/aws/records.ts';
import { readRecordChange } from '../../../functions/backups/io/record-change.ts';
import type { Dns } from '../../../functions/contract/config.ts';
import type { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { RecordChange } from '../../../functions/contract/record-change.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { attempt, valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { normalizeHost } from '../../../functions/shared/host.ts';
import { formatDuration, hourMs, minuteMs } from '../../../functions/shared/time.ts';
import { readRegionParameter } from '../../../functions/state/io/read-published.ts';
import { getTargetHost } from '../../../functions/state/published-parameter.ts';
import type { CallResult } from '../../../functions/views.ts';
import { mapThrottled, pause } from '../../aws/concurrency.ts';
import { openRegionJournal } from '../../aws/region-journal.ts';
import type { Session } from '../../aws/session.ts';
import { getAdapter } from '../../aws/shared.ts';
import { terminal } from '../../output/terminal.ts';
import { indented } from '../../output/text.ts';

/**
 * A backed-up cache's old cluster still accepts writes, so a writer that resolves the old record would lose them. The
 * wait depends only on the record and its last change, so a repeated command waits as well.
 */

/** A record that cannot return the old cluster from `safeAt` on, or the reason why that time is not known yet. */
type RecordProgress = { readonly safeAt: number } | { readonly pending: string; readonly isPropagating?: true };

/** `WatchCaches` retries a failed change every minute. */
const maxWaitMs = 5 * minuteMs;
const pollMs = 5000;
/** Route 53 allows five calls per second for the whole account, and a check makes two. */
const msPerCheck = 500;

/**
 * Waits until no resolver can return an old cluster for the backed-up caches among `names`, which have moved to
 * `region`. Returns a sentence for each record that it has given up on. Never rejects.
 */
export const waitForDns = async (
  session: Session,
  { names, region }: { readonly names: readonly string[]; readonly region: Region },
): Promise<readonly string[]> => {
  const items = names.flatMap((name) => {
    const dns = session.config.backups?.[name]?.dns ?? 'none';
    return dns === 'none' ? [] : { name, region, dns };
  });
  const results = await mapThrottled(session, { items, ms: msPerCheck }, (item) =>
    followRecord(session, item, Math.max(pollMs, items.length * msPerCheck)),
  );
  const pending = results.flatMap((result) => ('pending' in result ? result.pending : []));
  const ms = Math.max(0, ...results.map((result) => ('safeAt' in result ? result.safeAt - Date.now() : 0)));
  if (pending.length > 0 || ms === 0) return pending;
  const text = `Waiting ${formatDuration(ms)} for the old DNS records to expire from the resolvers' caches.`;
  terminal.printMessage('', { text, style: 'strong' });
  await pause(session, ms);
  return [];
};

interface MovedRecord {
  readonly name: string;
  readonly region: Region;
  readonly dns: Exclude<Dns, 'none'>;
}

const followRecord = async (session: Session, moved: MovedRecord, intervalMs: number): Promise<RecordProgress> => {
  const giveUpAt = Date.now() + maxWaitMs;
  const printed = new Set<string>();
  let wasPropagating = false;
  for (;;) {
    const progress = await checkRecord(session, moved, wasPropagating);
    if ('safeAt' in progress || Date.now() >= giveUpAt) return progress;
    if (!printed.has(progress.pending)) terminal.printMessage(indented(progress.pending));
    printed.add(progress.pending);
    wasPropagating ||= progress.isPropagating === true;
    await pause(session, intervalMs);
  }
};

const checkRecord = async (session: Session, moved: MovedRecord, wasPropagating: boolean): Promise<RecordProgress> => {
  const { region, dns } = moved;
  const ports = { parameters: getAdapter(session, parameters, region) };
  const parameter = valueOrUndefined(await session.withTimeout(region, readRegionParameter(ports, moved)));
  if (parameter?.primaryRegion !== region) return { pending: `Cannot confirm yet where ${dns.record} should point.` };
  // The first publication has not replaced a cluster.
  if (parameter.promotedAt === undefined) return { safeAt: 0 };
  const read = <T>(service: string, call: () => Promise<T>) => session.withTimeout(service, attempt(call));
  const record = await read('Route 53', async () => {
    const [set] = await getAdapter(session, records, region).read(dns.zone, dns.record);
    return { target: set?.values[0], ttl: set?.ttl ?? 0 };
  });
  const change = valueOrUndefined(
    await read(region, async () => readRecordChange(await openRegionJournal(session, region), parameter)),
  );
  const status = change && (await read('Route 53', () => getAdapter(session, changeStatus, region)(change.changeId)));
  return evaluateRecord(
    { name: dns.record, parameter, record, change, status: valueOrUndefined(status) },
    { wasPropagating, now: Date.now() },
  );
};

interface RecordReading {
  readonly name: string;
  readonly parameter: PublishedEndpoint;
  readonly record: CallResult<{ readonly target: string | undefined; readonly ttl: number }>;
  /** Undefined if the journal has none for the parameter, or cannot be read. */
  readonly change: RecordChange | undefined;
  readonly status: 'PENDING' | 'INSYNC' | undefined;
}

/** Without a change's status, this is assumed. Route 53 "generally" propagates a change within that time. */
const usualPropagationMs = minuteMs;
/** Route 53 does not say when a change was propagated. Without a bound, every later command would wait for the TTL. */
const maxPropagationMs = hourMs;

/** Pure. */
const evaluateRecord = (
  { name, parameter, record, change, status }: RecordReading,
  { wasPropagating, now }: { readonly wasPropagating: boolean; readonly now: number },
): RecordProgress => {
  if (record.outcome !== 'answered') return { pending: `Cannot read ${name} from Route 53: ${record.detail}` };
  const { target, ttl } = record.value;
  if (normalizeHost(target ?? '') !== normalizeHost(getTargetHost(parameter)))
    return { pending: `${name} ${target ? `still points to ${target}` : 'does not point to the new cluster yet'}.` };
  if (status === 'PENDING' || (wasPropagating && status === undefined))
    return { pending: `Route 53 is still propagating the change to ${name}.`, isPropagating: true };
  const propagatedAt = Math.min(
    now + (status === 'INSYNC' ? 0 : usualPropagationMs),
    change ? Date.parse(change.at) + maxPropagationMs : Number.POSITIVE_INFINITY,
  );
  // A change keeps the record's TTL, unless that is too long.
  return { safeAt: propagatedAt + (change?.replacedTtl ?? ttl) * 1000 };
};

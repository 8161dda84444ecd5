/** Decides what a repair or its undo does with one key. Pure, except that a hash's fields expire by the clock. */
import { hasExpired } from '../key-counter.ts';
import { digestTexts, digestValue, hasExactDigest } from '../rdb/digest.ts';
import { estimateMemoryBytes } from '../rdb/encodings.ts';
import type { RdbKey } from '../rdb/parser.ts';
import { type DumpedValue, hasSameBytes, parsePayload } from '../rdb/payload.ts';
import type { LiveKey, Reading } from './live-keys.ts';
import type { Written } from './undo-files.ts';

/** The keys that are overwritten. The last two have an expiry on one side only, whether or not their values differ. */
export const differences = ['differs', 'getsExpiry', 'losesExpiry'] as const;

/** Why a key is left alone although it may be damaged. */
export const doubts = [
  'mayDiffer',
  'tooLarge',
  'noMemory',
  'unreadable',
  'expiredInFile',
  'mayHaveExpired',
  'notReached',
] as const;

export type Difference = (typeof differences)[number];
export type Doubt = (typeof doubts)[number];

/** `expired` is missing on both sides. `changed` is a key that no longer has what a repair wrote. */
export type Finding = Difference | Doubt | 'same' | 'missing' | 'expired' | 'changed';

/** It keeps no value, because a batch's thousand keys can each have a large one in the cache. */
export type Comparison =
  | { readonly finding: Exclude<Finding, Difference> }
  | {
      readonly finding: Difference;
      readonly fingerprint: string;
      readonly storedBytes: number;
      readonly addedBytes: number;
    };

export interface DecodedKey extends Pick<LiveKey, 'expiresAt'> {
  readonly value: DumpedValue;
  readonly digest: string;
}

/** A node serves no other client while it runs `DUMP`, and a repair runs that three times for a key. */
export const maxComparedBytes = 10_000_000;

/** gdf holds several copies of a value, and a node accepts 512 MiB in one argument. */
export const maxIncludedBytes = 250_000_000;

export interface Conditions {
  /** Whether `--include` selects the key. */
  readonly isIncluded: boolean;
  readonly now: number;
}

/** Compares a backup's key with the cache's. One that has expired according to the backup is never written. */
export const compareWithBackup = (reading: Reading<RdbKey>, { isIncluded, now }: Conditions): Comparison => {
  const comparison = compareValues(reading, isIncluded);
  if (!hasExpired(reading.key, now)) return comparison;
  if (comparison.finding === 'missing') return { finding: 'expired' };
  return 'fingerprint' in comparison ? { finding: 'expiredInFile' } : comparison;
};

const compareValues = ({ key, live }: Reading<RdbKey>, isIncluded: boolean): Comparison => {
  if (typeof live === 'string') return { finding: live };
  const difference = classifyDifference(live.expiresAt, key.expiresAt);
  if (difference === 'differs' && hasSameBytes(live.payload, key)) return same;
  const [decoded, digest] = [decodeLiveKey(live), digestValue(key)];
  if (!decoded || !digest) return { finding: 'unreadable' };
  if (decoded.digest === digest && difference === 'differs') return same;
  const { encoding } = decoded.value;
  const isExact = encoding.type !== key.type || (hasExactDigest(encoding) && hasExactDigest(key.encoding));
  if (isExact || isIncluded || decoded.digest === digest) return toDifference(difference, { key, live: decoded });
  return { finding: 'mayDiffer' };
};

const same: Comparison = { finding: 'same' };

const toDifference = (finding: Difference, { key, live }: { key: RdbKey; live: DecodedKey }): Comparison => ({
  finding,
  fingerprint: getFingerprint(live),
  storedBytes: live.value.end - live.value.start,
  addedBytes: countAddedBytes(key, live),
});

/** The memory that a file's value takes beyond the one that it replaces. */
export const countAddedBytes = ({ name, memoryBytes }: RdbKey, { value }: DecodedKey): number =>
  memoryBytes - value.memoryBytes - estimateMemoryBytes(name.length, 0);

/** Compares a key that a repair has saved with the cache's. It differs only if it still has what the repair wrote. */
export const compareWithUndoFile = (
  { key, live }: Reading<RdbKey>,
  { written, isIncluded, now }: Conditions & { readonly written: Written },
): Comparison => {
  if (live === 'missing') {
    if (hasExpired(key, now)) return { finding: 'expired' };
    // Nothing shows whether a client deleted it first, as it would to revoke a session.
    return { finding: hasExpired(written, now) || !written.isStable ? 'mayHaveExpired' : 'changed' };
  }
  if (typeof live === 'string') return { finding: live };
  const decoded = decodeLiveKey(live);
  if (!decoded) return { finding: 'unreadable' };
  const [isSaved, isWritten] = [decoded.digest === digestValue(key), decoded.digest === written.digest];
  const expiresAt = chooseExpiry(key, { live, written });
  if (isSaved && (!isWritten || expiresAt === live.expiresAt)) return same;
  if (!isWritten && written.isStable) return { finding: 'changed' };
  if (!isWritten && !isIncluded) return { finding: 'mayDiffer' };
  if (hasExpired({ expiresAt }, now)) return { finding: 'expiredInFile' };
  return toDifference(classifyDifference(live.expiresAt, expiresAt), { key, live: decoded });
};

const classifyDifference = (from: number, to: number | bigint): Difference => {
  if ((from === 0) === (to === 0)) return 'differs';
  return from === 0 ? 'getsExpiry' : 'losesExpiry';
};

/**
 * The expiry time that an overwritten key gets. A repair takes the later of two, so that it ends no live session, and
 * otherwise the backup's, because a plain `SET` removes a TTL. An undo keeps one that a client has set since the repair.
 */
export const chooseExpiry = (
  key: Pick<RdbKey, 'expiresAt'>,
  { live, written }: { readonly live: Pick<LiveKey, 'expiresAt'>; readonly written: Written | undefined },
): number => {
  const stored = Math.min(Number(key.expiresAt), Number.MAX_SAFE_INTEGER);
  if (written) return live.expiresAt === written.expiresAt ? stored : live.expiresAt;
  return stored === 0 ? 0 : Math.max(stored, live.expiresAt);
};

/** Undefined if the value could not be saved for an undo. */
export const decodeLiveKey = ({ payload, expiresAt }: LiveKey): DecodedKey | undefined => {
  const value = parsePayload(payload);
  const digest = value && digestValue(value);
  return value && digest ? { value, digest, expiresAt } : undefined;
};

const getFingerprint = ({ digest, expiresAt }: DecodedKey): string =>
  expiresAt === 0 ? digest : digestTexts([digest]);

/**
 * Whether a key is as it was in the comparison. A read or a renewed TTL is no change, and nor is a first TTL, unless the
 * write would remove it.
 */
export const isUnchanged = (key: RdbKey & { readonly fingerprint: string }, live: DecodedKey): boolean =>
  key.fingerprint === getFingerprint(live) || (key.expiresAt !== 0 && key.fingerprint === live.digest);

import { discardPlaceholder } from './placeholders.ts';
import type { CaughtError } from './run-state.ts';

const errorCodes = [
  'NoLongerNeeded',
  'ChangeInProgress',
  'EvidenceTooOld',
  'OwnApiUnread',
  'TakesWrites',
  'SecondSeparation',
  'FlagRaised',
] as const;

/**
 * Additional information about an error that a later state needs.
 *
 * - `NoLongerNeeded`: the final check before the call found that the primary had recovered, or that a Region had
 *   already been promoted.
 * - `ChangeInProgress`: the final check found that the Global Datastore was being modified.
 * - `EvidenceTooOld`: the final check took too long, so another attempt may succeed.
 * - `OwnApiUnread`: this Region's API is not responding, so the outcome of the call is unknown.
 * - `TakesWrites`: every local shard accepts writes, but the API does not report this Region as the primary.
 * - `SecondSeparation`: another cluster is leaving or has left the Global Datastore.
 * - `FlagRaised`: the DNS record was not changed, and the `dns.takeover` flag was raised instead.
 */
export type ErrorCode = (typeof errorCodes)[number];

/** Prefixes the message with the code, because Step Functions only passes on an error's name and message. */
export const withCode = (code: ErrorCode | undefined, message: string): string =>
  code === undefined ? message : `[${code}] ${message}`;

/**
 * Extracts the code and message from a caught error. If a function failed, `Cause` is its error as JSON. Any other
 * cause is the message itself.
 */
export const parseCause = (error: CaughtError | undefined): { readonly code?: ErrorCode; readonly message: string } => {
  // For a decline, the cause is the text that the operator pasted.
  const Cause = discardPlaceholder(error?.Cause) ?? 'no cause was given';
  try {
    const message = String(JSON.parse(Cause).errorMessage ?? Cause);
    const code = errorCodes.find((candidate) => message.startsWith(withCode(candidate, '')));
    return { code, message: message.slice(withCode(code, '').length) };
  } catch {
    return { message: Cause };
  }
};

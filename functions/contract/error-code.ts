import { filledIn } from './placeholders.ts';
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
 * What a later state must know about an error, beyond its name.
 *
 * - `NoLongerNeeded`: the last check before the call saw the primary come back, or a Region promoted already.
 * - `ChangeInProgress`: that check saw the Global Datastore changing.
 * - `EvidenceTooOld`: that check took too long, so another attempt may work.
 * - `OwnApiUnread`: this Region's API does not answer, so nobody sees what became of the call.
 * - `TakesWrites`: every shard here takes writes, and the API does not show this Region as the primary.
 * - `SecondSeparation`: another cluster is leaving the Global Datastore, or has left it.
 * - `FlagRaised`: the DNS record was not changed, and the flag of `dns.takeover` is raised instead.
 */
export type ErrorCode = (typeof errorCodes)[number];

/** Step Functions passes on only the name and the message of an error. So the code travels in front of the message. */
export const withCode = (code: ErrorCode | undefined, message: string): string =>
  code === undefined ? message : `[${code}] ${message}`;

/**
 * The code and the message of a caught error. If a function failed, `Cause` is the JSON of its error. Any other cause
 * is the message itself.
 */
export const parseCause = (error: CaughtError | undefined): { readonly code?: ErrorCode; readonly message: string } => {
  // The cause of a decline is what people pasted.
  const Cause = filledIn(error?.Cause) ?? 'no cause was given';
  try {
    const message = String(JSON.parse(Cause).errorMessage ?? Cause);
    const code = errorCodes.find((each) => message.startsWith(withCode(each, '')));
    return { code, message: message.slice(withCode(code, '').length) };
  } catch {
    return { message: Cause };
  }
};

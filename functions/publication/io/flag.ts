import { withCode } from '../../contract/error-code.ts';
import { Superseded } from '../../contract/errors.ts';
import type { PublishedEndpoint } from '../../contract/published-endpoint.ts';
import { getTakeoverForRegion } from '../../contract/takeover.ts';
import type { Ports } from '../../ports.ts';
import { attempt, valueOrUndefined } from '../../shared/call-result.ts';
import { simplifyErrorMessage } from '../../shared/errors.ts';
import { mayAct } from '../../state/automation-switch.ts';
import { requireAutomationOn } from '../../state/io/preconditions.ts';
import type { DatastoreContext } from '../../state/observation.ts';
import { checkTakeoverEndpoint, type FlagInput, type FlagOutcome, isFlagObsolete, needsFlag } from '../flag.ts';

interface FailedChange extends DatastoreContext {
  readonly error: unknown;
  /** The parameter that the run publishes, with the endpoints that ElastiCache has just reported. */
  readonly parameter: PublishedEndpoint;
  /** Throws if the run is no longer allowed to make changes. */
  readonly throwIfSwitchedOff: () => Promise<void>;
}

/**
 * Raises the flag as a fallback when a run fails to change the DNS record, if this Region is the takeover Region.
 * Returns the error for the workflow, which keeps its name (retries depend on it) and also reports the result for the
 * flag. Never rejects.
 */
export const raiseFlagAsFallback = async (
  { flags }: Pick<Ports, 'flags'>,
  { localRegion, name, datastore, error, parameter, throwIfSwitchedOff }: FailedChange,
): Promise<unknown> => {
  const takeover = getTakeoverForRegion(datastore, localRegion);
  if (!takeover || !(error instanceof Error) || error instanceof Superseded) return error;
  const flagError =
    checkTakeoverEndpoint(takeover, parameter) ??
    (await captureFailure(() => throwIfSwitchedOff().then(() => flags.raise(name))));
  const failure = simplifyErrorMessage(error.message).replace(/\.$/, '');
  const message =
    flagError === undefined
      ? withCode('FlagRaised', `${failure}. The takeover flag for ${takeover.name} was raised`)
      : `${failure}. The takeover flag for ${takeover.name} was not raised: ${flagError}`;
  return Object.assign(new Error(message, { cause: error }), { name: error.name });
};

/**
 * Raises or deletes the flag during a `Reconcile` pass, if this Region is the takeover Region. Never rejects.
 *
 * This does not take the lock, because a run would have to wait for it if S3 hung. Instead, each pass corrects any
 * change that an earlier pass made based on an outdated observation.
 */
export const reconcileFlag = async (
  ports: Pick<Ports, 'clock' | 'flags' | 'parameters'>,
  input: FlagInput,
): Promise<FlagOutcome> => {
  const { flags } = ports;
  const { observation } = input;
  const { localRegion, name, datastore, automation } = observation;
  const takeover = getTakeoverForRegion(datastore, localRegion);
  if (!takeover || !mayAct(automation)) return { kind: 'untouched' };
  const changeFlag = (call: (flag: string) => Promise<void>) =>
    captureFailure(() => requireAutomationOn(ports, observation).then(() => call(name)));
  const writtenAt = valueOrUndefined(await attempt(() => flags.read(name)));
  if (needsFlag(input)) {
    if (checkTakeoverEndpoint(takeover, valueOrUndefined(observation.member) ?? {})) return { kind: 'untouched' };
    // A raised flag is rewritten, because the time until it is deleted is measured from its last write.
    const flagError = await changeFlag(flags.raise);
    if (writtenAt !== undefined) return { kind: 'renewed' };
    return flagError === undefined ? { kind: 'raised' } : { kind: 'not-raised', why: flagError };
  }
  if (writtenAt === undefined || !isFlagObsolete(input, writtenAt)) return { kind: 'untouched' };
  const flagError = await changeFlag(flags.remove);
  return flagError === undefined ? { kind: 'removed' } : { kind: 'not-removed', why: flagError };
};

const captureFailure = async (call: () => Promise<void>): Promise<string | undefined> => {
  const result = await attempt(call);
  return result.outcome === 'answered' ? undefined : result.detail;
};

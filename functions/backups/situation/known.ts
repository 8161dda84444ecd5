import { isDenial } from '../../shared/call-result.ts';
import type { CallResult } from '../../views.ts';

/**
 * What an observer knows of a fact. `failed`: the service did not answer, so a run would not get an answer either.
 * `unasked`: the observer did not or may not read it, which rules nothing out.
 */
export type Known<T> = { readonly value: T } | 'failed' | 'unasked';

/** A denied or throttled call concerns only this caller. A run has its own role, and retries. */
export const toKnown = <T>(result: CallResult<T> | undefined): Known<T> => {
  if (result?.outcome === 'answered') return { value: result.value };
  return !result || isDenial(result.code) || /Throttl|SlowDown/.test(result.code ?? '') ? 'unasked' : 'failed';
};

export const getValue = <T>(fact: Known<T>): T | undefined => (typeof fact === 'string' ? undefined : fact.value);

export const mapKnown = <T, U>(fact: Known<T>, map: (value: T) => U): Known<U> =>
  typeof fact === 'string' ? fact : { value: map(fact.value) };

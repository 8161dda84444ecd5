import type { AvailabilityVerdict } from '../../../functions/contract/availability.ts';
import type { PageCommand, PageRequest } from '../../../functions/contract/message.ts';
import type { Page } from '../../../functions/contract/page.ts';

/*
 * Rules can inspect a page or gdf output only through a reading, because the key for its content is private to this
 * file. `explore.test.ts` fails for any reading that does not match some real product output.
 */

const content = Symbol('content');

/** A page, the output of gdf, or one command that either of them offers. */
export interface ProductOutput {
  readonly [content]: Content;
}

export interface Content {
  /** The full text. */
  readonly text: string;
  /** The page that was sent. Pages from CloudWatch have only a subject. */
  readonly page?: Page | undefined;
  readonly subject?: string;
  /** For gdf: its result without the progress lines, and the pages and verdicts that it printed. */
  readonly result?: string;
  readonly shown?: readonly (Page | AvailabilityVerdict)[];
  readonly offer?: PageRequest | PageCommand;
}

/** Text that a finding can quote but that rules cannot search. */
export interface Quotation {
  readonly toString: () => string;
}

export const wrapOutput = (what: Content): ProductOutput => ({ [content]: what });

export type Reading<Value> = (wrapOutput: ProductOutput) => Value;

const all = new Map<string, Reading<unknown>>();

/** Defines a query on what operators were shown. False, undefined and an empty list mean that it does not match. */
export const reading = <Value>(name: string, read: (content: Content) => Value): Reading<Value> => {
  if (all.has(name)) throw new Error(`two readings are called "${name}"`);
  const ask: Reading<Value> = (each) => read(each[content]);
  all.set(name, ask);
  return ask;
};

/** Returns the names of the readings that match none of these outputs. */
export const findUnmatchedReadings = (real: readonly ProductOutput[]): readonly string[] =>
  [...all].flatMap(([name, ask]) => (real.some((each) => isMatch(ask(each))) ? [] : name));

const isMatch = (value: unknown): boolean => [value].flat().some((each) => each !== undefined && each !== false);

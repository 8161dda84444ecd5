import type { Verdict } from '../../../functions/contract/availability.ts';
import type { PageCommand, PageRequest } from '../../../functions/contract/message.ts';
import type { Page } from '../../../functions/contract/page.ts';

/*
 * A rule sees a page or an answer of gdf only through a reading, because the key of its content is private to this file.
 * `explore.test.ts` fails for each reading that matches nothing which the product really says.
 */

const content = Symbol('content');

/** A page, an answer of gdf, or one command that either offers. */
export interface Told {
  readonly [content]: Content;
}

export interface Content {
  /** All words. */
  readonly text: string;
  /** The page that was sent. CloudWatch's own have only a subject. */
  readonly page?: Page | undefined;
  readonly subject?: string;
  /** Of gdf: its result without its progress, and the pages and verdicts that it printed. */
  readonly result?: string;
  readonly shown?: readonly (Page | Verdict)[];
  readonly offer?: PageRequest | PageCommand;
}

/** Words that a finding may quote, and that no rule can search. */
export interface Quotation {
  readonly toString: () => string;
}

export const told = (what: Content): Told => ({ [content]: what });

export type Reading<Value> = (told: Told) => Value;

const all = new Map<string, Reading<unknown>>();

/** A question about what people were told. False, undefined and an empty list mean that it does not match. */
export const reading = <Value>(name: string, read: (content: Content) => Value): Reading<Value> => {
  if (all.has(name)) throw new Error(`two readings are called "${name}"`);
  const ask: Reading<Value> = (each) => read(each[content]);
  all.set(name, ask);
  return ask;
};

/** The names of the readings that match none of these. */
export const blindOn = (real: readonly Told[]): readonly string[] =>
  [...all].flatMap(([name, ask]) => (real.some((each) => isMatch(ask(each))) ? [] : name));

const isMatch = (value: unknown): boolean => [value].flat().some((each) => each !== undefined && each !== false);

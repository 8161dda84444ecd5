import type * as z from 'zod';
import { truncateLine } from './sanitise-line.ts';

/** A human-readable description of one problem in a configuration. */
export interface ConfigProblem {
  readonly path: readonly PropertyKey[];
  readonly expected: string;
  readonly actual: string;
  /** The last key of `path` is not a setting. */
  readonly isUnknownKey?: true;
}

/**
 * Formats a problem as `datastores.sessions.policy.lossLimit: expected …, got …`. The result is always one line,
 * whatever the value contains.
 */
export const formatConfigProblem = ({ path, expected, actual }: ConfigProblem): string =>
  truncateLine(`${path.length === 0 ? '' : `${formatConfigPath(path)}: `}expected ${expected}, got ${actual}`, 2000);

/** Lists everything in `input` that the schema rejects. */
export const listSchemaProblems = (error: z.core.$ZodError, input: unknown): readonly ConfigProblem[] =>
  error.issues.flatMap((issue) => toProblems(issue, input));

/** Formats a value as one short line. */
export const formatConfigValue = (value: unknown): string => {
  if (value === undefined) return 'nothing';
  const text = stringify(value);
  return text.length > 80 ? `${text.slice(0, 77)}...` : text;
};

const stringify = (value: unknown): string => {
  try {
    return JSON.stringify(value) ?? typeof value;
  } catch {
    // The value cannot be serialised as JSON, for example because it is cyclic or nested too deeply.
    return 'a value that cannot be shown';
  }
};

export const listOrNone = (words: readonly string[]): string => (words.length === 0 ? 'none' : words.join(', '));

/** Formats a path as `clientAlarms[0].name`. Long keys are truncated to leave room for the problem itself. */
export const formatConfigPath = (path: ConfigProblem['path']): string =>
  path
    .map((key, index) =>
      typeof key === 'number' ? `[${key}]` : `${index === 0 ? '' : '.'}${truncateLine(String(key), 100)}`,
    )
    .join('');

/** The number of items that `limitLines` keeps. */
export const maxLines = 20;

/** Limits a list to a readable length. If lines are dropped, a final line reports the total number of items. */
export const limitLines = (lines: readonly string[], itemName: string): readonly string[] =>
  lines.length > maxLines
    ? [...lines.slice(0, maxLines), `showing the first ${maxLines} of ${lines.length} ${itemName}`]
    : lines;

const toProblems = (issue: z.core.$ZodIssue, input: unknown): readonly ConfigProblem[] => {
  const actual = formatConfigValue(getValueAtPath(input, issue.path));
  switch (issue.code) {
    case 'unrecognized_keys':
      return issue.keys.map((key) => ({
        path: [...issue.path, key],
        expected: 'no such member (is it misspelt?)',
        isUnknownKey: true,
        actual: formatConfigValue(getValueAtPath(input, [...issue.path, key])),
      }));
    case 'invalid_key':
      return issue.issues.map((inner) => ({
        path: issue.path,
        expected: `a key that is ${describeExpectation(inner)}`,
        actual: formatConfigValue(issue.path.at(-1)),
      }));
    case 'invalid_union':
      return toUnionProblems(issue, input);
    default:
      return [{ path: issue.path, expected: describeExpectation(issue), actual }];
  }
};

/**
 * Reports only the union branch that the user most likely intended: the one that accepts this kind of value, has no
 * unknown fields if possible, and has the fewest problems.
 */
const toUnionProblems = (issue: z.core.$ZodIssueInvalidUnion, input: unknown): readonly ConfigProblem[] => {
  const isRoot = (inner: z.core.$ZodIssue) => inner.path.length === 0;
  const intendedBranch = issue.errors
    .filter((branch) => !branch.some((inner) => isRoot(inner) && inner.code !== 'unrecognized_keys'))
    .toSorted((a, b) => Number(a.some(isRoot)) - Number(b.some(isRoot)) || a.length - b.length)[0];
  if (intendedBranch)
    return intendedBranch.flatMap((inner) => toProblems({ ...inner, path: [...issue.path, ...inner.path] }, input));

  const choices = [...new Set(issue.errors.flatMap((branch) => branch.filter(isRoot).map(describeExpectation)))];
  return [
    { path: issue.path, expected: choices.join(' or '), actual: formatConfigValue(getValueAtPath(input, issue.path)) },
  ];
};

const describeExpectation = (issue: z.core.$ZodIssue): string => {
  // A schema's custom message is more informative than a type name or a list of values.
  const isMismatch = issue.code === 'invalid_type' || issue.code === 'invalid_value';
  if (isMismatch && issue.message.startsWith('expected ')) return issue.message.replace('expected ', '');
  switch (issue.code) {
    case 'invalid_type':
      return typeNames[issue.expected] ?? `a ${issue.expected}`;
    case 'invalid_value':
      return issue.values
        .map((value) => (typeof value === 'boolean' ? String(value) : `'${String(value)}'`))
        .join(' or ');
    case 'too_small':
      return `at least ${issue.minimum}${getUnit(issue.origin)}`;
    case 'too_big':
      return `at most ${issue.maximum}${getUnit(issue.origin)}`;
    default:
      return issue.message
        .replace(/^expected /, '')
        .replace(/^Invalid string: must match pattern/, 'text of the form')
        .replace(/^Invalid email address$/, 'an e-mail address');
  }
};

const typeNames: Readonly<Record<string, string>> = {
  int: 'a whole number',
  array: 'a list',
  object: 'an object',
  record: 'an object',
  string: 'text',
  boolean: 'true or false',
};

const getUnit = (origin: string): string =>
  origin === 'array' ? ' of them' : origin === 'string' ? ' characters' : '';

const getValueAtPath = (value: unknown, path: readonly PropertyKey[]): unknown =>
  path.reduce<unknown>(
    (inner, key) => (typeof inner === 'object' && inner !== null ? Reflect.get(inner, key) : undefined),
    value,
  );

/** Returns a function that prefixes a problem's path. */
export const withPathPrefix =
  (...path: ConfigProblem['path']) =>
  (problem: ConfigProblem): ConfigProblem => ({ ...problem, path: [...path, ...problem.path] });

import type { Conditions } from './conditions.ts';

const escapeRegExp = (literal: string): string => literal.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

type Compile = (pattern: string) => RegExp;

/** Caches compiled patterns, because the same few are used repeatedly. */
const memoise = (compile: Compile): Compile => {
  const cache = new Map<string, RegExp>();
  return (pattern) => {
    const regex = cache.get(pattern) ?? compile(pattern);
    cache.set(pattern, regex);
    return regex;
  };
};

const compileGlob = (pattern: string, flags: 's' | 'is'): RegExp => {
  const source = pattern.replace(/[*?]|[^*?]+/g, (part) =>
    part === '*' ? '.*' : part === '?' ? '.' : escapeRegExp(part),
  );
  return new RegExp(`^${source}$`, flags);
};
const compileTextPattern = memoise((pattern) => compileGlob(pattern, 's'));
const compileActionPattern = memoise((pattern) => compileGlob(pattern, 'is'));
const arn = memoise((pattern) => {
  const source = pattern.replace(/[*?]|[^*?]+/g, (part, at: number) => {
    if (part === '?') return '[^:]';
    if (part !== '*') return escapeRegExp(part);
    return at + 1 === pattern.length || pattern[at + 1] === ':' ? '.*' : '[^:]*';
  });
  return new RegExp(`^${source}$`, 's');
});

/** `*` matches any text, and `?` matches any single character. */
export const matchesText = (pattern: string, value: string): boolean => compileTextPattern(pattern).test(value);

/** Actions are case-insensitive. */
export const matchesAction = (pattern: string, action: string): boolean => compileActionPattern(pattern).test(action);

/**
 * Matches a `Resource` pattern. A wildcard inside an ARN segment does not match a colon, but a `*` at the end of a
 * segment does. https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_elements_resource.html
 */
export const matchesResource = (pattern: string, resource: string, conditions: Conditions): boolean => {
  const resolved = withVariables(pattern, conditions);
  return resolved !== undefined && arn(resolved).test(resource);
};

/** Implements the ARN condition operators, which match each of the six components separately. */
export const matchesArn = (pattern: string, arn: string): boolean => {
  const patterns = splitArn(pattern);
  const values = splitArn(arn);
  return patterns.length === values.length && patterns.every((part, index) => matchesText(part, values[index] ?? ''));
};

const splitArn = (arn: string): string[] => {
  const parts = arn.split(':');
  return parts.length <= 6 ? parts : [...parts.slice(0, 5), parts.slice(5).join(':')];
};

/**
 * Substitutes `${aws:…}` variables. Returns undefined if a variable does not have a single value in the request, in
 * which case the pattern never matches.
 */
export const withVariables = (pattern: string, conditions: Conditions): string | undefined => {
  if (!pattern.includes('${')) return pattern;
  let isResolvable = true;
  const resolved = pattern.replace(/\$\{([^}]+)\}/g, (_, name: string) => {
    const value = getConditionValue(conditions, name.trim());
    if (typeof value !== 'string') isResolvable = false;
    return typeof value === 'string' ? value : '';
  });
  return isResolvable ? resolved : undefined;
};

/** Condition keys are case-insensitive. */
export const getConditionValue = (conditions: Conditions, key: string): string | readonly string[] | undefined => {
  const lowerKey = key.toLowerCase();
  return Object.entries(conditions).find(([name]) => name.toLowerCase() === lowerKey)?.[1];
};

/** The patterns of `Action`, `Resource` or their `Not…` forms. */
interface Patterns {
  readonly patterns: readonly string[];
  readonly negated: boolean;
}

/** A condition: its operator, its key and the values to compare with. */
export interface Condition {
  readonly operator: string;
  readonly key: string;
  readonly values: readonly string[];
}

export interface Statement {
  readonly sid: string | undefined;
  readonly effect: 'Allow' | 'Deny';
  readonly actions: Patterns;
  readonly resources: Patterns;
  readonly conditions: readonly Condition[];
}

/** A policy document's statements. */
export type PolicyDocument = readonly Statement[];

/**
 * Parses a policy document from a CloudFormation template. If it violates the grammar, throws an error that includes
 * the location. https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_grammar.html
 */
export const parsePolicyDocument = (document: unknown, location: string): PolicyDocument => {
  const statements = expectObject(document, location).Statement;
  if (statements === undefined) throw new TypeError(`${location}: no Statement`);
  return (Array.isArray(statements) ? statements : [statements]).map((statement, index) =>
    parseStatement(
      expectObject(statement, `${location}, statement ${index + 1}`),
      `${location}, statement ${index + 1}`,
    ),
  );
};

const parseStatement = (raw: Readonly<Record<string, unknown>>, location: string): Statement => {
  const effect = raw.Effect;
  if (effect !== 'Allow' && effect !== 'Deny') throw new TypeError(`${location}: Effect must be Allow or Deny`);
  return {
    sid: typeof raw.Sid === 'string' ? raw.Sid : undefined,
    effect,
    actions: parsePatterns(raw, 'Action', location),
    // A trust policy has no resources: it applies to the role that it is attached to.
    resources:
      raw.Principal === undefined ? parsePatterns(raw, 'Resource', location) : { patterns: ['*'], negated: false },
    conditions: parseConditions(raw.Condition, location),
  };
};

const parsePatterns = (raw: Readonly<Record<string, unknown>>, name: string, location: string): Patterns => {
  const negated = raw[name] === undefined;
  const patterns = raw[negated ? `Not${name}` : name];
  if (patterns === undefined) throw new TypeError(`${location}: neither ${name} nor Not${name}`);
  return { negated, patterns: expectStrings(patterns, `${location}, ${name}`) };
};

const parseConditions = (raw: unknown, location: string): Condition[] =>
  Object.entries(raw === undefined ? {} : expectObject(raw, `${location}, Condition`)).flatMap(([operator, block]) =>
    Object.entries(expectObject(block, `${location}, ${operator}`)).map(([key, values]) => ({
      operator,
      key,
      values: expectStrings(values, `${location}, ${operator} of ${key}`),
    })),
  );

const expectStrings = (raw: unknown, location: string): string[] =>
  (Array.isArray(raw) ? raw : [raw]).map((value: unknown) => {
    if (typeof value === 'string' || typeof value === 'boolean' || typeof value === 'number') return String(value);
    throw new TypeError(`${location}: expected text, found ${JSON.stringify(value)}; are its intrinsics resolved?`);
  });

const expectObject = (raw: unknown, location: string): Readonly<Record<string, unknown>> => {
  if (typeof raw === 'object' && raw !== null && !Array.isArray(raw)) return { ...raw };
  throw new TypeError(`${location}: expected an object, found ${JSON.stringify(raw)}`);
};

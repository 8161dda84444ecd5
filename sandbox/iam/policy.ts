import type { Conditions } from './conditions.ts';

const literally = (literal: string): string => literal.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

type Compile = (pattern: string) => RegExp;

/** Caches compiled patterns, because the same few are used repeatedly. */
const remembering = (compile: Compile): Compile => {
  const compiled = new Map<string, RegExp>();
  return (pattern) => {
    const known = compiled.get(pattern) ?? compile(pattern);
    compiled.set(pattern, known);
    return known;
  };
};

const wholeText = (pattern: string, flags: 's' | 'is'): RegExp => {
  const source = pattern.replace(/[*?]|[^*?]+/g, (part) =>
    part === '*' ? '.*' : part === '?' ? '.' : literally(part),
  );
  return new RegExp(`^${source}$`, flags);
};
const text = remembering((pattern) => wholeText(pattern, 's'));
const caseless = remembering((pattern) => wholeText(pattern, 'is'));
const arn = remembering((pattern) => {
  const source = pattern.replace(/[*?]|[^*?]+/g, (part, at: number) => {
    if (part === '?') return '[^:]';
    if (part !== '*') return literally(part);
    return at + 1 === pattern.length || pattern[at + 1] === ':' ? '.*' : '[^:]*';
  });
  return new RegExp(`^${source}$`, 's');
});

/** `*` matches any text, and `?` matches any single character. */
export const matchesText = (pattern: string, value: string): boolean => text(pattern).test(value);

/** Actions are case-insensitive. */
export const matchesAction = (pattern: string, action: string): boolean => caseless(pattern).test(action);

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
  const patterns = components(pattern);
  const values = components(arn);
  return patterns.length === values.length && patterns.every((part, index) => matchesText(part, values[index] ?? ''));
};

const components = (arn: string): string[] => {
  const parts = arn.split(':');
  return parts.length <= 6 ? parts : [...parts.slice(0, 5), parts.slice(5).join(':')];
};

/**
 * Substitutes `${aws:…}` variables. Returns undefined if a variable does not have a single value in the request, in
 * which case the pattern never matches.
 */
export const withVariables = (pattern: string, conditions: Conditions): string | undefined => {
  if (!pattern.includes('${')) return pattern;
  let known = true;
  const resolved = pattern.replace(/\$\{([^}]+)\}/g, (_, name: string) => {
    const value = requestValue(conditions, name.trim());
    if (typeof value !== 'string') known = false;
    return typeof value === 'string' ? value : '';
  });
  return known ? resolved : undefined;
};

/** Condition keys are case-insensitive. */
export const requestValue = (conditions: Conditions, key: string): string | readonly string[] | undefined => {
  const wanted = key.toLowerCase();
  return Object.entries(conditions).find(([name]) => name.toLowerCase() === wanted)?.[1];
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
export const statementsOf = (document: unknown, place: string): PolicyDocument => {
  const statements = record(document, place).Statement;
  if (statements === undefined) throw new TypeError(`${place}: no Statement`);
  return (Array.isArray(statements) ? statements : [statements]).map((statement, index) =>
    statementOf(record(statement, `${place}, statement ${index + 1}`), `${place}, statement ${index + 1}`),
  );
};

const statementOf = (raw: Readonly<Record<string, unknown>>, place: string): Statement => {
  const effect = raw.Effect;
  if (effect !== 'Allow' && effect !== 'Deny') throw new TypeError(`${place}: Effect must be Allow or Deny`);
  return {
    sid: typeof raw.Sid === 'string' ? raw.Sid : undefined,
    effect,
    actions: patternsOf(raw, 'Action', place),
    // A trust policy has no resources: it applies to the role that it is attached to.
    resources: raw.Principal === undefined ? patternsOf(raw, 'Resource', place) : { patterns: ['*'], negated: false },
    conditions: conditionsOf(raw.Condition, place),
  };
};

const patternsOf = (raw: Readonly<Record<string, unknown>>, name: string, place: string): Patterns => {
  const negated = raw[name] === undefined;
  const patterns = raw[negated ? `Not${name}` : name];
  if (patterns === undefined) throw new TypeError(`${place}: neither ${name} nor Not${name}`);
  return { negated, patterns: strings(patterns, `${place}, ${name}`) };
};

const conditionsOf = (raw: unknown, place: string): Condition[] =>
  Object.entries(raw === undefined ? {} : record(raw, `${place}, Condition`)).flatMap(([operator, block]) =>
    Object.entries(record(block, `${place}, ${operator}`)).map(([key, values]) => ({
      operator,
      key,
      values: strings(values, `${place}, ${operator} of ${key}`),
    })),
  );

const strings = (raw: unknown, place: string): string[] =>
  (Array.isArray(raw) ? raw : [raw]).map((value: unknown) => {
    if (typeof value === 'string' || typeof value === 'boolean' || typeof value === 'number') return String(value);
    throw new TypeError(`${place}: expected text, found ${JSON.stringify(value)}; are its intrinsics resolved?`);
  });

const record = (raw: unknown, place: string): Readonly<Record<string, unknown>> => {
  if (typeof raw === 'object' && raw !== null && !Array.isArray(raw)) return { ...raw };
  throw new TypeError(`${place}: expected an object, found ${JSON.stringify(raw)}`);
};

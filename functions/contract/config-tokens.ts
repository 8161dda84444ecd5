import type { Problem } from './config-problem.ts';

/**
 * Finds the tokens of the CDK: placeholders, such as `alarm.alarmName`, that CloudFormation fills in. The configuration
 * is part of the functions' code, where nothing fills them in. This does not ask the CDK, because gdf runs without it.
 */
export const tokensIn = (config: unknown): readonly Problem[] =>
  pathsOfTokens(config, []).map((path) => ({
    path,
    expected: 'a value that is known at synthesis, such as a name that you choose and also give to the resource',
    got: 'a token of the CDK, which has a value only during the deployment',
  }));

/** How the CDK writes a token as text, as the only item of a list, and as a number. */
const encoded = /[$#]\{Token\[|^-1\.\d+e\+289$/;

/** No setting lies deeper. The limit ends the search in a value that contains itself. */
const deepest = 7;

type Path = Problem['path'];

const pathsOfTokens = (value: unknown, path: Path): readonly Path[] => {
  if (isToken(value)) return [path];
  if (path.length === deepest) return [];
  if (Array.isArray(value)) return value.flatMap((item, index) => pathsOfTokens(item, [...path, index]));
  // Anything else, such as a whole construct, is left to the schema.
  if (!isPlainObject(value)) return [];
  return Object.entries(value).flatMap(([key, member]) =>
    isToken(key) ? [[...path, '<a key>']] : pathsOfTokens(member, [...path, key]),
  );
};

const isToken = (value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'number'
    ? encoded.test(String(value))
    : typeof Object(value).resolve === 'function';

const isPlainObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && (value.constructor?.name ?? 'Object') === 'Object';

import type { Problem } from './config-problem.ts';

/**
 * Finds CDK tokens, which are placeholders such as `alarm.alarmName` that CloudFormation resolves. The configuration is
 * bundled into the functions' code, where nothing resolves them. This does not call the CDK, because gdf runs without
 * it.
 */
export const tokensIn = (config: unknown): readonly Problem[] =>
  pathsOfTokens(config, []).map((path) => ({
    path,
    expected: 'a value that is known at synthesis, such as an explicit name that you also assign to the resource',
    got: 'a CDK token, which is only resolved during deployment',
  }));

/** Matches the CDK's encodings of a token: as a string, as the only item of a list, and as a number. */
const encoded = /[$#]\{Token\[|^-1\.\d+e\+289$/;

/** No setting is nested deeper than this. The limit also stops the search in a cyclic value. */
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

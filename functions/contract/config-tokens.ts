import type { ConfigProblem } from './config-problem.ts';

/**
 * Finds CDK tokens, which are placeholders such as `alarm.alarmName` that CloudFormation resolves. The configuration is
 * bundled into the functions' code, where nothing resolves them. This does not call the CDK, because gdf runs without
 * it.
 */
export const findCdkTokens = (config: unknown): readonly ConfigProblem[] =>
  findTokenPaths(config, []).map((path) => ({
    path,
    expected: 'a value that is known at synthesis, such as an explicit name that you also assign to the resource',
    actual: 'a CDK token, which is only resolved during deployment',
  }));

/** Matches the CDK's encodings of a token: as a string, as the only item of a list, and as a number. */
const tokenPattern = /[$#]\{Token\[|^-1\.\d+e\+289$/;

/** No setting is nested deeper than this. The limit also stops the search in a cyclic value. */
const maxDepth = 7;

type Path = ConfigProblem['path'];

const findTokenPaths = (value: unknown, path: Path): readonly Path[] => {
  if (isToken(value)) return [path];
  if (path.length === maxDepth) return [];
  if (Array.isArray(value)) return value.flatMap((item, index) => findTokenPaths(item, [...path, index]));
  // Anything else, such as a whole construct, is left to the schema.
  if (!isPlainObject(value)) return [];
  return Object.entries(value).flatMap(([key, member]) =>
    isToken(key) ? [[...path, '<a key>']] : findTokenPaths(member, [...path, key]),
  );
};

const isToken = (value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'number'
    ? tokenPattern.test(String(value))
    : typeof Object(value).resolve === 'function';

const isPlainObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && (value.constructor?.name ?? 'Object') === 'Object';

import type { ConfigProblem } from './config-problem.ts';

/**
 * Finds constructs and CDK tokens, which are placeholders such as `alarm.alarmName` that CloudFormation resolves. The
 * configuration is bundled into the functions' code, where nothing resolves them. This does not call the CDK, because
 * gdf runs without it.
 */
export const findCdkTokens = (value: unknown, path: Path = []): readonly ConfigProblem[] => {
  if (Symbol.for('constructs.Construct') in Object(value))
    return [toProblem(path, `the construct ${Object(value).node.path}`)];
  if (isToken(value)) return [toProblem(path, 'a CDK token')];
  if (path.length === maxDepth) return [];
  if (Array.isArray(value)) return value.flatMap((item, index) => findCdkTokens(item, [...path, index]));
  // An instance of any other class is left to the schema.
  if (!isPlainObject(value)) return [];
  return Object.entries(value).flatMap(([key, member]) =>
    isToken(key) ? findCdkTokens(key, [...path, '<a key>']) : findCdkTokens(member, [...path, key]),
  );
};

/** Matches the CDK's encodings of a token: as a string, as the only item of a list, and as a number. */
const tokenPattern = /[$#]\{Token\[|^-1\.\d+e\+289$/;

/** No setting is nested deeper than this. The limit also stops the search in a cyclic value. */
const maxDepth = 7;

type Path = ConfigProblem['path'];

/**
 * The advice for each setting, by its path within a cache. It never suggests naming a resource, because CloudFormation
 * replaces a resource whose name changes.
 */
const remedies: readonly (readonly [setting: RegExp, remedy: string])[] = [
  [/<a key>$/, 'Write the key as text'],
  [
    /^(replicationGroups|globalReplicationGroupId)/,
    'Write the current ID as text. Do not change it on the resource, which would replace the cache',
  ],
  [
    /^network(\.[^.]+)?($|\.(vpc|subnets|securityGroups))/,
    "Write the current IDs as text, or set this Region's network to {} and use the vpc property of GlobalDatastoreFailover",
  ],
  [
    /^access\.auth($|\.secret)/,
    "Write the secret's current name as text, as in secret: { 'us-east-1': 'prod/redis', … }",
  ],
];

const defaultRemedy = 'Write the value itself. For a deployed resource, use its current name, ID or ARN';

const toProblem = (path: Path, found: string): ConfigProblem => {
  const [, remedy = defaultRemedy] = remedies.find(([setting]) => setting.test(path.slice(2).join('.'))) ?? [];
  return { path, expected: 'a value that is known at synthesis', actual: `${found}. ${remedy}` };
};

const isToken = (value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'number'
    ? tokenPattern.test(String(value))
    : typeof Object(value).resolve === 'function';

const isPlainObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && (value.constructor?.name ?? 'Object') === 'Object';

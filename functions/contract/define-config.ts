import type * as z from 'zod';
import { checkBackups } from './backup-checks.ts';
import { BackedUpCache } from './backups.ts';
import { countByRegion, maxCachesPerRegion, splitGuide, usualCapacity } from './capacity.ts';
import { Config, type ConfigInput, Datastore } from './config.ts';
import { type ConfigScope, checkDatastore } from './config-checks.ts';
import {
  type ConfigProblem,
  formatConfigProblem,
  limitLines,
  listSchemaProblems,
  withPathPrefix,
} from './config-problem.ts';
import { checkRegions, type NamedDatastore } from './config-regions.ts';
import { findCdkTokens } from './config-tokens.ts';
import { checkServiceCount } from './ecs-services.ts';
import { suggestSetting } from './suggest-setting.ts';
import { checkTakeovers } from './takeover.ts';

/**
 * A configuration that cannot be deployed. The message has one line per problem, so users do not need a stack trace.
 */
export class InvalidConfig extends Error {
  override readonly name = 'InvalidConfig';
  readonly problems: readonly string[];

  constructor(problems: readonly string[]) {
    super(problems.join('\n'));
    this.problems = problems;
  }
}

/**
 * Validates a configuration and applies its defaults. Throws a single `InvalidConfig` that lists the first 20 problems.
 */
export const defineConfig = (input: ConfigInput): Config => {
  const parsed = Config.safeParse(input);
  const tokens = findCdkTokens(input);
  // The other checks would report a token as a misspelt value.
  const problems =
    tokens.length > 0
      ? tokens
      : [
          ...(parsed.success ? [] : listSchemaProblems(parsed.error, input).map(withSuggestion)),
          ...findInconsistencies(input, parsed.error?.issues ?? []),
        ];
  if (parsed.success && problems.length === 0) return parsed.data;
  const invalid = new InvalidConfig(limitLines(problems.map(formatConfigProblem), 'problems'));
  // The stack trace begins at the caller, because the error is in the caller's file.
  Error.captureStackTrace(invalid, defineConfig);
  throw invalid;
};

const withSuggestion = (problem: ConfigProblem): ConfigProblem => {
  const { path, isUnknownKey } = problem;
  if (!isUnknownKey) return problem;
  const setting = suggestSetting(Config, path.slice(0, -1), String(path.at(-1)));
  const hint = setting
    ? `did you mean ${setting}?`
    : 'is it misspelt? If an upgrade has removed it, delete it: see CHANGELOG.md';
  return { ...problem, expected: `no such member (${hint})` };
};

/** Cross-checks every part that is valid on its own, so that one invalid part does not hide problems in the others. */
const findInconsistencies = (input: unknown, invalid: readonly z.core.$ZodIssue[]): readonly ConfigProblem[] => {
  const scope: ConfigScope = {
    regions: Config.shape.regions.safeParse(getProperty(input, 'regions')).data,
    witness: Config.shape.witness.safeParse(getProperty(input, 'witness')).data,
  };
  const validDatastores = listValidEntries(getProperty(input, 'datastores'), Datastore);
  const backups = listValidEntries(getProperty(input, 'backups'), BackedUpCache);
  const countProblems = [
    ...checkCount(validDatastores, backups),
    ...checkServiceCount([...validDatastores, ...backups].map(([, cache]) => cache)),
  ];
  // The other checks compare every pair of caches, which is slow if there are thousands.
  if (countProblems.length > 0) return countProblems;
  const backedUp = backups.flatMap(([, { replicationGroups }]) => Object.keys(replicationGroups));
  const cacheProblems = [
    ...checkBackups(backups, { scope, datastores: validDatastores }),
    ...validDatastores.flatMap(([name, datastore]) =>
      checkDatastore(datastore, scope).map(withPathPrefix('datastores', name)),
    ),
  ];
  const areAllRegionsKnown =
    !mayHideCache(invalid) && !cacheProblems.some(({ path }) => path[2] === 'replicationGroups');
  return [
    ...checkRegions(scope, { whole: validDatastores, backedUp, complete: areAllRegionsKnown }),
    ...cacheProblems,
    ...checkTakeovers(validDatastores, backups),
    ...checkUnique(validDatastores),
  ];
};

/** An unknown top-level setting may be a misspelling of `backups`. */
const mayHideCache = (invalid: readonly z.core.$ZodIssue[]): boolean =>
  invalid.some(({ path: [setting] }) => setting === undefined || setting === 'datastores' || setting === 'backups');

type NamedCaches = readonly (readonly [string, Pick<Datastore, 'replicationGroups'>])[];

const checkCount = (datastores: NamedCaches, backups: NamedCaches): readonly ConfigProblem[] =>
  countByRegion([...datastores, ...backups].map(([, cache]) => cache))
    .filter(({ count }) => count > maxCachesPerRegion)
    .map(({ region, count }) => ({
      path: [backups.length > datastores.length ? 'backups' : 'datastores'],
      expected: `no more datastores and caches in ${region} than fit in one stack (${usualCapacity}: see ${splitGuide})`,
      actual: String(count),
    }));

/**
 * Two datastores that share one of these values would overwrite each other's published endpoint or promote each other's
 * clusters.
 */
const checkUnique = (validDatastores: readonly NamedDatastore[]): readonly ConfigProblem[] => [
  ...findDuplicates(validDatastores, {
    path: ['globalReplicationGroupId'],
    keys: (datastore) => [datastore.globalReplicationGroupId],
  }),
  ...findDuplicates(validDatastores, {
    path: ['dns', 'record'],
    keys: ({ dns }) => (dns === 'none' ? [] : [dns.record]),
  }),
  ...findDuplicates(validDatastores, {
    path: ['replicationGroups'],
    keys: (datastore) => Object.entries(datastore.replicationGroups).map(([region, id]) => `${id} in ${region}`),
  }),
];

const findDuplicates = (
  validDatastores: readonly NamedDatastore[],
  { path, keys }: { readonly path: readonly string[]; readonly keys: (datastore: Datastore) => readonly string[] },
): readonly ConfigProblem[] => {
  const ownerByKey = new Map<string, string>();
  return validDatastores.flatMap(([name, datastore]) =>
    keys(datastore).flatMap((key) => {
      const owner = ownerByKey.get(key);
      if (owner === undefined) ownerByKey.set(key, name);
      if (owner === undefined) return [];
      return [
        {
          path: ['datastores', name, ...path],
          expected: 'a value that no other datastore uses',
          actual: `${key}, which ${owner} also uses`,
        },
      ];
    }),
  );
};

const getProperty = (value: unknown, key: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;

/** Returns the entries of a record that are valid on their own, with their names. */
const listValidEntries = <T>(record: unknown, schema: z.ZodType<T>): readonly (readonly [string, T])[] =>
  Object.entries(Object(record)).flatMap(([name, value]) => {
    const { data } = schema.safeParse(value);
    return data ? [[name, data] as const] : [];
  });

import { findBackedUpDatastore } from '../../../../functions/contract/backup-clusters.ts';
import type { Config } from '../../../../functions/contract/config.ts';
import { names } from '../../../../functions/contract/names.ts';
import { listConfiguredCaches } from '../../../../functions/contract/protected-caches.ts';
import { buildConnectStatement, type Statement } from '../../../../infra/policies/statements.ts';
import { listPublishedMembers } from '../../../../infra/published-parameters.ts';

/** What the module needs to know about the caches, keyed by their names. All functions are pure. */

type ByCache<T> = Readonly<Record<string, T>>;

/** The backups of a datastore have no clients of their own. */
export const listCachesWithClients = (config: Config): ReturnType<typeof listConfiguredCaches> =>
  listConfiguredCaches(config).filter(([, cache]) => !('home' in cache && findBackedUpDatastore(config, cache)));

/** Has only the parameters that are published, so that any other fails in the plan instead of in a task. */
export const mapParameterNames = (config: Config): ByCache<Readonly<Record<string, string>>> =>
  Object.fromEntries(
    listCachesWithClients(config).map(([name, cache]) => {
      const plain = listPublishedMembers(cache).map((member) => [member, names.plainParameter(name, member)]);
      return [name, { ...Object.fromEntries(plain), endpoint: names.endpointParameter(name) }];
    }),
  );

/** Has only the caches with IAM authentication. */
export const mapConnectStatements = (config: Config): ByCache<Statement> =>
  Object.fromEntries(
    listCachesWithClients(config).flatMap(([name, cache]) => {
      const { auth } = cache.access;
      if (auth === 'none' || !('iam' in auth)) return [];
      return [[name, buildConnectStatement(config, { cache, user: auth.iam.user })]];
    }),
  );

/** The functions' first security group in each Region. `gdf init --bootstrap` lists their own before one that they join. */
export const mapFunctionGroups = (config: Config): ByCache<Readonly<Record<string, string>>> =>
  Object.fromEntries(
    listConfiguredCaches(config).map(([name, { network }]) => [
      name,
      Object.fromEntries(
        Object.entries(network).flatMap(([region, { securityGroups = [] }]) =>
          securityGroups.slice(0, 1).map((group) => [region, group]),
        ),
      ),
    ]),
  );

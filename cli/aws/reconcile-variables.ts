import { GetFunctionConfigurationCommand, LambdaClient } from '@aws-sdk/client-lambda';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Session } from './session.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

/**
 * Lambda allows 15 of these calls per second, and there may be more datastores than that, so responses are cached for
 * this long.
 */
const cacheTtlMs = 30_000;

const cache = new WeakMap<Session, Map<Region, { readonly at: number; readonly variables: Promise<Variables> }>>();

/** Returns the environment variables of a Region's `Reconcile` function, which describe what is deployed there. */
export const getReconcileVariables = (session: Session, region: Region): Promise<Variables> => {
  const sessionCache = cache.get(session) ?? new Map();
  cache.set(session, sessionCache);
  const cacheEntry = sessionCache.get(region);
  if (cacheEntry && Date.now() - cacheEntry.at < cacheTtlMs) return cacheEntry.variables;
  const variables = fetchVariables(session, region);
  sessionCache.set(region, { at: Date.now(), variables });
  variables.catch(() => sessionCache.delete(region));
  return variables;
};

const fetchVariables = async (session: Session, region: Region): Promise<Variables> => {
  const client = session.connect(LambdaClient, region);
  const { Environment } = await client.send(
    new GetFunctionConfigurationCommand({ FunctionName: deploymentNames(session.config).reconcile }),
  );
  return Environment?.Variables ?? {};
};

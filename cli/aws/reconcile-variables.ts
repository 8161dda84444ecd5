import { GetFunctionConfigurationCommand, LambdaClient } from '@aws-sdk/client-lambda';
import { namesIn } from '../../functions/contract/deployment.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { Session } from '../session.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

/**
 * Lambda allows 15 of these calls per second, and there may be more datastores than that, so responses are cached for
 * this long.
 */
const keptMs = 30_000;

const kept = new WeakMap<Session, Map<Region, { readonly at: number; readonly variables: Promise<Variables> }>>();

/** Returns the environment variables of a Region's `Reconcile` function, which describe what is deployed there. */
export const reconcileVariables = (session: Session, region: Region): Promise<Variables> => {
  const ofSession = kept.get(session) ?? new Map();
  kept.set(session, ofSession);
  const before = ofSession.get(region);
  if (before && Date.now() - before.at < keptMs) return before.variables;
  const variables = read(session, region);
  ofSession.set(region, { at: Date.now(), variables });
  variables.catch(() => ofSession.delete(region));
  return variables;
};

const read = async (session: Session, region: Region): Promise<Variables> => {
  const client = session.connect(LambdaClient, region);
  const { Environment } = await client.send(
    new GetFunctionConfigurationCommand({ FunctionName: namesIn(session.config).reconcile }),
  );
  return Environment?.Variables ?? {};
};

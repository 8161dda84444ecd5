import { GetFunctionConfigurationCommand, LambdaClient } from '@aws-sdk/client-lambda';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { shareRead } from './shared.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

/**
 * Lambda allows 15 of these calls per second, and there may be more datastores than that, so responses are cached for
 * this long.
 */
const cacheTtlMs = 30_000;

/** Returns the environment variables of a Region's `Reconcile` function, which describe what is deployed there. */
export const getReconcileVariables = shareRead(async (session, region): Promise<Variables> => {
  const client = session.connect(LambdaClient, region);
  const { Environment } = await client.send(
    new GetFunctionConfigurationCommand({ FunctionName: deploymentNames(session.config).reconcile }),
  );
  return Environment?.Variables ?? {};
}, cacheTtlMs);

import { isDeepStrictEqual } from 'node:util';
import type { Config } from '../../../functions/contract/config.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import type { CallResult } from '../../../functions/views.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import { isStackMissing } from '../../aws/deployed.ts';
import { readDeployedConfig } from '../draft/deployed-config.ts';
import { findCache } from './cache-settings.ts';
import type { BootstrapContext } from './context.ts';
import type { BootstrapPlan } from './plan.ts';
import { findCopiedCache, logicalIds } from './template.ts';

/** A copy that exists, and that a plan would change. */
export interface ChangedCopy {
  readonly kind: 'password' | 'parameter group';
  readonly cache: string;
  readonly region: string;
}

export interface DeployedCopy extends ChangedCopy {
  /** The configuration that is deployed in the copy's Region. */
  readonly deployed: CallResult<Config>;
}

/** A new source counts as a change, because the next refresh follows it. Pure. */
export const listChangedCopies = ({ stacks, passwords, parameters }: BootstrapPlan): readonly ChangedCopy[] =>
  stacks.flatMap(({ region, deployed, planned }) => {
    const changes = (id: string, isWritten = false): boolean =>
      id in deployed && (isWritten || !isDeepStrictEqual(deployed[id], planned[id]));
    return [
      ...passwords
        .filter(({ cache, outdated }) => changes(logicalIds.password(cache), outdated.includes(region)))
        .map(({ cache }): ChangedCopy => ({ kind: 'password', cache, region })),
      ...parameters
        .filter(({ cache, family }) => changes(logicalIds.parameterGroup(cache, family)))
        .map(({ cache }): ChangedCopy => ({ kind: 'parameter group', cache, region })),
    ];
  });

/** Lists the groups that the file uses, but that were copied for a cache that it lacks. A plan adds new ones. Pure. */
export const listReplacedGroups = (config: Config, { stacks, parameters }: BootstrapPlan): readonly ChangedCopy[] =>
  parameters.flatMap(({ cache, region }) => {
    const group = config.backups?.[cache]?.restore[region]?.parameterGroup;
    const ids = stacks.flatMap((stack) => (stack.region === region ? [...stack.ids] : []));
    const owner = findCopiedCache(ids.find(([, id]) => id.toLowerCase() === group)?.[0] ?? '');
    return owner === undefined || findCache(config, owner) ? [] : { kind: 'parameter group', cache: owner, region };
  });

/** Omits the copies whose cache is known not to be deployed. Calls only the copies' Regions, and never rejects. */
export const readDeployedCopies = async (
  { aws, deployment }: BootstrapContext,
  copies: readonly ChangedCopy[],
): Promise<readonly DeployedCopy[]> => {
  const byRegion = new Map<string, CallResult<Config>>();
  const found = [];
  for (const copy of copies) {
    const { region, cache: name } = copy;
    const deployed =
      byRegion.get(region) ?? (await callWithTimeout(aws, region, () => readDeployedConfig(aws, { region, name })));
    const config = valueOrUndefined(deployed);
    // Another deployment that has a cache of this name has its own copies.
    if (isStackMissing(deployed) || (config && config.name !== deployment.name)) continue;
    byRegion.set(region, deployed);
    if (!config || findCache(config, name)) found.push({ ...copy, deployed });
  }
  return found;
};

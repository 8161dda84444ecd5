import type { BackedUpCache } from '../functions/contract/backups.ts';
import type { Datastore } from '../functions/contract/config.ts';
import { iamAuthMembers, type PlainMember } from '../functions/contract/names.ts';
import { listPlainParameterMembers } from '../functions/contract/plain-parameters.ts';

/** Lists the plain parameters that the construct and the Terraform module offer for a cache. Pure. */
export const listPublishedMembers = (cache: Datastore | BackedUpCache): readonly PlainMember[] =>
  listPlainParameterMembers(cache).filter((member) => findParameterRemedy(cache, member) === undefined);

/** Says what to change if the functions do not publish this parameter. */
export const findParameterRemedy = (cache: Datastore | BackedUpCache, member: PlainMember): string | undefined => {
  const hasClusterMode = cache.clusterMode || ('kind' in cache && cache.kind === 'serverless');
  if (hasClusterMode && (member === 'primary' || member === 'reader'))
    return "use 'configuration' or 'url' for a cache in cluster mode";
  if (!hasClusterMode && member === 'configuration')
    return "use 'primary' or 'url', or set clusterMode: true if the cache has cluster mode enabled";
  if (listPlainParameterMembers(cache).includes(member)) return undefined;
  const needsServices = iamAuthMembers.some((each) => each === member);
  return `list your service under the cache's ecsServices${needsServices ? '' : ', or set plainParameters: true'}`;
};

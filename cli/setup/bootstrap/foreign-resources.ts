import { isDeepStrictEqual } from 'node:util';
import { type Deployment, deploymentNames } from '../../../functions/contract/deployment.ts';
import { parseSource } from './passwords/source.ts';
import {
  findCopiedCache,
  findIsolatedVpc,
  getParameterValues,
  listEgressRanges,
  type Resource,
  type Resources,
  withFunctionGroup,
  withKey,
  withParameterGroup,
  withPasswordCopy,
  withRecoveryNetwork,
} from './template.ts';

interface StackContents {
  readonly deployment: Deployment;
  readonly name: string;
  readonly resources: Resources;
}

/**
 * Lists the resources of a bootstrap stack that gdf would not have generated. Each new template starts from the deployed
 * resources, so gdf would deploy them with the operator's permissions. Pure.
 */
export const listForeignResources = (stack: StackContents): readonly string[] =>
  Object.entries(stack.resources).flatMap(([id, resource]) =>
    isDeepStrictEqual(resource, regenerate([id, resource], stack)) && !hasDynamicReference(resource) ? [] : id,
  );

const hasDynamicReference = (resource: Resource): boolean => JSON.stringify(resource).includes('{{');

/** Generates a resource again from its own inputs. These become strings, so an intrinsic function never matches. */
const regenerate = (
  [id, resource]: readonly [string, Resource],
  { deployment, name, resources }: StackContents,
): Resource | undefined => {
  const { VpcId, SubnetIds, CacheParameterGroupFamily } = { ...resource.Properties };
  const { Sequence, Source } = Object(resource.Metadata);
  const cache = findCopiedCache(id) ?? '';
  const subnets = [SubnetIds].flat().filter((subnet) => typeof subnet === 'string');
  const network =
    typeof VpcId === 'string' || subnets.length > 0
      ? { vpc: String(VpcId), subnets, ranges: listEgressRanges(resource) }
      : findIsolatedVpc(resources);
  const placement = network && { network, port: Number(/\d+/.exec(id)) };
  const generated = placement && withFunctionGroup(withRecoveryNetwork({}, placement, name), placement)[id];
  switch (resource.Type) {
    case 'AWS::KMS::Key':
      return withKey({})[id];
    case 'AWS::SecretsManager::Secret': {
      const source = parseSource(String(Source))?.reference;
      return withPasswordCopy({}, { cache, name: deploymentNames(deployment).passwordCopy(cache), source })[id];
    }
    case 'AWS::ElastiCache::ParameterGroup': {
      const entries = Object.entries(getParameterValues(resource)).filter(isParameter);
      const parameters = { family: String(CacheParameterGroupFamily), values: Object.fromEntries(entries) };
      return withParameterGroup({}, cache, parameters)[id];
    }
    case 'AWS::ElastiCache::SubnetGroup':
      return generated && { ...generated, Metadata: { Sequence: Number(Sequence) } };
    default:
      return generated;
  }
};

/** An intrinsic function can also take the place of the whole map. */
const isParameter = ([name, value]: readonly [string, unknown]): boolean =>
  typeof value === 'string' && !/^(Ref$|Fn::)/.test(name);

import type { Datastore } from '../../../functions/contract/config.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { hasServices } from '../../../functions/contract/ecs-services.ts';
import { names } from '../../../functions/contract/names.ts';
import { listPlainParameterMembers } from '../../../functions/contract/plain-parameters.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { RegionContext } from '../region-context.ts';
import { createArnBuilder, listLocalDatastores, listPeerRegions } from '../region-context.ts';
import { grant } from './grant.ts';
import { getNameOrPattern, isLarge } from './resource-scope.ts';

/** Matches any datastore. A single pattern keeps the policies short, and nothing else is stored under `/failover/`. */
const anyDatastore = '*';
const wildcardReason = 'One pattern under /failover/ matches the same parameter for every datastore.';

/** Permissions for Parameter Store: the published endpoints, the automation switch and the acknowledgement. */
export const parameterGrants = (context: RegionContext) => {
  const arn = createArnBuilder(context);
  const localDatastores = listLocalDatastores(context);
  /**
   * The ARNs for reading. A large deployment uses one pattern, which leaves room to list the parameters that it writes.
   */
  const getPlainParameterArns = (datastores: typeof localDatastores): string[] => {
    const members = [...new Set(datastores.flatMap(([, entry]) => listPlainParameterMembers(entry)))];
    if (members.length > 0 && isLarge(context)) return [arn.parameter(names.anyParameter)];
    return members.map((member) => arn.parameter(names.plainParameter(anyDatastore, member)));
  };
  const getEndpointArn = (region: Region) => arn.parameter(names.endpointParameter(anyDatastore), region);
  const getArnsInAllRegions = (name: string) =>
    [context.region, ...listPeerRegions(context)].map((region) => arn.parameter(name, region));
  // `GetParameter` is for functions from an older version, which keep running until the upgrade replaces them.
  const readGrant = (sid: string, resources: string[]) =>
    grant({
      sid,
      actions: ['ssm:GetParameters', 'ssm:GetParameter'],
      resources: localDatastores.length > 0 ? resources : [],
      because: wildcardReason,
    });

  return {
    /** The published endpoints of every member Region. */
    readEndpoints: readGrant('ReadEndpoints', getArnsInAllRegions(names.endpointParameter(anyDatastore))),
    readLocalEndpoint: readGrant('ReadOwnEndpoint', [getEndpointArn(context.region)]),
    readSwitch: readGrant('ReadSwitch', [arn.parameter(deploymentNames(context.config).switchParameter(anyDatastore))]),
    readSwitches: readGrant(
      'ReadSwitches',
      getArnsInAllRegions(deploymentNames(context.config).switchParameter(anyDatastore)),
    ),
    /** Read whether an operator has acknowledged the last promotion in any member Region. */
    readAcknowledged: readGrant(
      'ReadAcknowledged',
      getArnsInAllRegions(deploymentNames(context.config).acknowledgedParameter(anyDatastore)),
    ),
    /** The plain parameters, which may lag behind the JSON parameter if publishing was interrupted. */
    readPlainCopies: readGrant('ReadPlainCopies', getPlainParameterArns(localDatastores)),
    /** With `ecsServices`, publishing writes only the plain parameters that have changed. */
    readCopiesToWrite: readGrant(
      'ReadCopiesToWrite',
      getPlainParameterArns(localDatastores.filter(([, entry]) => hasServices(entry))),
    ),
    /** A Region writes only its own parameters. */
    publishEndpoint: grant({
      sid: 'PublishEndpoint',
      actions: ['ssm:PutParameter'],
      resources: [...new Set(localDatastores.flatMap((entry) => listPublishedParameters(context, entry)))].map((name) =>
        arn.parameter(name),
      ),
      because: wildcardReason,
    }),
  };
};

/**
 * The parameters that a datastore's clients read. In a named deployment, nothing else is stored under the same path.
 */
const listPublishedParameters = (context: RegionContext, [name, datastore]: readonly [string, Datastore]): string[] => {
  const members = listPlainParameterMembers(datastore);
  if (context.config.name !== undefined && members.length > 0) return [names.parametersOf(name)];
  const pattern = getNameOrPattern(context, name);
  return [names.endpointParameter(pattern), ...members.map((member) => names.plainParameter(pattern, member))];
};

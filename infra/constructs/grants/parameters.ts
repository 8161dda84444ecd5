import type { Datastore } from '../../../functions/contract/config.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { hasServices } from '../../../functions/contract/ecs-services.ts';
import { names } from '../../../functions/contract/names.ts';
import { copiedMembers } from '../../../functions/contract/plain-parameters.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { RegionContext } from '../region-context.ts';
import { arns, datastoresInRegion, otherRegions } from '../region-context.ts';
import { grant } from './grant.ts';
import { isLarge, nameOrPattern } from './own-names.ts';

/** Matches any datastore. A single pattern keeps the policies short, and nothing else is stored under `/failover/`. */
const anyDatastore = '*';
const because = 'One pattern under /failover/ matches the same parameter for every datastore.';

/** Permissions for Parameter Store: the published endpoints, the automation switch and the acknowledgement. */
export const parameterGrants = (context: RegionContext) => {
  const arn = arns(context);
  const localDatastores = datastoresInRegion(context);
  /**
   * The ARNs for reading. A large deployment uses one pattern, which leaves room to list the parameters that it writes.
   */
  const copies = (datastores: typeof localDatastores): string[] => {
    const members = [...new Set(datastores.flatMap(([, each]) => copiedMembers(each)))];
    if (members.length > 0 && isLarge(context)) return [arn.parameter(names.anyParameter)];
    return members.map((member) => arn.parameter(names.plainParameter(anyDatastore, member)));
  };
  const endpoint = (region: Region) => arn.parameter(names.endpointParameter(anyDatastore), region);
  const everywhere = (name: string) =>
    [context.region, ...otherRegions(context)].map((region) => arn.parameter(name, region));
  // `GetParameter` is for functions from an older version, which keep running until the upgrade replaces them.
  const read = (sid: string, resources: string[]) =>
    grant({
      sid,
      actions: ['ssm:GetParameters', 'ssm:GetParameter'],
      resources: localDatastores.length > 0 ? resources : [],
      because,
    });

  return {
    /** The published endpoints of every member Region. */
    readEndpoints: read('ReadEndpoints', everywhere(names.endpointParameter(anyDatastore))),
    readOwnEndpoint: read('ReadOwnEndpoint', [endpoint(context.region)]),
    readSwitch: read('ReadSwitch', [arn.parameter(deploymentNames(context.config).switchParameter(anyDatastore))]),
    readSwitches: read('ReadSwitches', everywhere(deploymentNames(context.config).switchParameter(anyDatastore))),
    /** Read whether an operator has acknowledged the last promotion in any member Region. */
    readAcknowledged: read(
      'ReadAcknowledged',
      everywhere(deploymentNames(context.config).acknowledgedParameter(anyDatastore)),
    ),
    /** The plain parameters, which may lag behind the JSON parameter if publishing was interrupted. */
    readPlainCopies: read('ReadPlainCopies', copies(localDatastores)),
    /** With `ecsServices`, publishing writes only the plain parameters that have changed. */
    readCopiesToWrite: read('ReadCopiesToWrite', copies(localDatastores.filter(([, each]) => hasServices(each)))),
    /** A Region writes only its own parameters. */
    publishEndpoint: grant({
      sid: 'PublishEndpoint',
      actions: ['ssm:PutParameter'],
      resources: [...new Set(localDatastores.flatMap((each) => listPublishedParameters(context, each)))].map((name) =>
        arn.parameter(name),
      ),
      because,
    }),
  };
};

/**
 * The parameters that a datastore's clients read. In a named deployment, nothing else is stored under the same path.
 */
const listPublishedParameters = (context: RegionContext, [name, datastore]: readonly [string, Datastore]): string[] => {
  const members = copiedMembers(datastore);
  if (context.config.name !== undefined && members.length > 0) return [names.parametersOf(name)];
  const pattern = nameOrPattern(context, name);
  return [names.endpointParameter(pattern), ...members.map((member) => names.plainParameter(pattern, member))];
};

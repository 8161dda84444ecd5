import { findBackedUpDatastore } from '../../../functions/contract/backup-clusters.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { formatServiceName, hasServices } from '../../../functions/contract/ecs-services.ts';
import { listConfiguredCaches, listServicesInRegion } from '../../../functions/contract/protected-caches.ts';
import { buildConnectStatement, buildEndpointStatement, formatPolicy } from '../policies/statements.ts';
import { type Action, type Context, onlyIf } from './action.ts';

type Caches = ReturnType<typeof listConfiguredCaches>;

/** Lists what applications need to follow a failover or a restore. Pure. */
export const listApplicationActions = ({ config }: Context): readonly Action[] => {
  // The backups of a datastore have no clients of their own.
  const caches = listConfiguredCaches(config).filter(
    ([, cache]) => !('home' in cache && findBackedUpDatastore(config, cache)),
  );
  const isolatedRegions = config.regions.filter((region) =>
    caches.some(([, { network }]) => network[region]?.isolated),
  );
  return [
    ...onlyIf(isolatedRegions.length > 0, {
      instruction: `Your applications cannot reach the isolated network in ${isolatedRegions.join(', ')} yet. Plan to run them in that VPC, or peer with it: see docs/backups.md#restore-into-an-isolated-network`,
    }),
    {
      instruction:
        "Create your applications' services in each Region that they may move to, and a way to shift their traffic.",
    },
    ...listServiceActions(config, caches),
    ...caches.flatMap(([name, cache]) => {
      const { auth } = cache.access;
      if (auth === 'none' || !('iam' in auth)) return [];
      return {
        instruction: `Attach this policy to the task or pod roles that use ${name}. Replace ${auth.iam.user} if they have another cache user:`,
        text: formatPolicy([buildConnectStatement(config, { cache, user: auth.iam.user })]),
      };
    }),
  ];
};

const listServiceActions = (config: Config, caches: Caches): readonly Action[] => {
  const published = caches.flatMap(([name, cache]) => (hasServices(cache) || cache.plainParameters ? name : []));
  const unlisted = caches.flatMap(([name, cache]) => (hasServices(cache) ? [] : name));
  const services = config.regions.flatMap((region) => listServicesInRegion(config, region).map(formatServiceName));
  const examples = services.length > 0 ? `, including ${[...new Set(services)].join(', ')}` : '';
  return [
    ...onlyIf(unlisted.length > 0, {
      instruction: `No ECS services are listed for ${unlisted.join(', ')}. A service is not restarted with a new endpoint until you list it: see docs/restart.md. For other clients, see docs/kubernetes.md or docs/clients.md`,
    }),
    ...onlyIf(
      published.length > 0,
      {
        instruction: `Attach this policy to the execution roles of your ECS services${examples}:`,
        text: formatPolicy([buildEndpointStatement(config, published)]),
      },
      {
        instruction:
          'Make each task definition read its host from these parameters, and deploy it. Then list the service under ecsServices, and deploy the stacks again. With IAM authentication, list it first. See the comments in your configuration, or docs/restart.md#set-it-up',
      },
    ),
  ];
};

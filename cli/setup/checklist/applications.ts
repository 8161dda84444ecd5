import type { Config } from '../../../functions/contract/config.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { formatServiceName, hasServices } from '../../../functions/contract/ecs-services.ts';
import { type listConfiguredCaches, listServicesInRegion } from '../../../functions/contract/protected-caches.ts';
import { buildConnectStatement, buildEndpointStatement, formatPolicy } from '../../../infra/policies/statements.ts';
import { listCachesWithClients } from '../export/terraform/caches.ts';
import { type Action, type Context, offerCode, onlyIf } from './action.ts';

type Caches = ReturnType<typeof listConfiguredCaches>;

/** Lists what applications need to follow a failover or a restore. Pure. */
export const listApplicationActions = ({ config }: Context): readonly Action[] => {
  const caches = listCachesWithClients(config);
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
        instruction: `Let the task or pod roles that use ${name} connect to each of its clusters. ${offerCode(config, { withModule: 'set task_role_names', withConstruct: 'call grantConnect on a FailoverCache', otherwise: `attach this policy, and replace ${auth.iam.user} if they have another cache user:` })}`,
        text: formatPolicy([buildConnectStatement(config, { cache, user: auth.iam.user })]),
      };
    }),
  ];
};

const listServiceActions = (config: Config, caches: Caches): readonly Action[] => {
  const published = caches.flatMap(([name, cache]) => (hasServices(cache) || cache.plainParameters ? name : []));
  const unlisted = caches.flatMap(([name, cache]) => (hasServices(cache) ? [] : name));
  const services = config.regions.flatMap((region) => listServicesInRegion(config, region).map(formatServiceName));
  const output = `module.${deploymentNames(config).stem}.parameters["${published[0]}"].url`;
  const examples = services.length > 0 ? `, including ${[...new Set(services)].join(', ')}` : '';
  return [
    ...onlyIf(unlisted.length > 0, {
      instruction: `No ECS services are listed for ${unlisted.join(', ')}. A service is not restarted with a new endpoint until you list it: see docs/restart.md. For other clients, see docs/deploy.md#connect-your-applications`,
    }),
    ...onlyIf(
      published.length > 0,
      {
        instruction: `Grant access to the parameters to the execution roles of your ECS services${examples}. ${offerCode(config, { withModule: 'set ecs_execution_role_names', withConstruct: 'ecs.Secret.fromSsmParameter does this for you', otherwise: 'attach this policy:' })}`,
        text: formatPolicy([buildEndpointStatement(config, published)]),
      },
      {
        instruction:
          'If the tasks have neither a NAT gateway nor a public IP address, add an interface endpoint for com.amazonaws.<region>.ssm to their VPC in each Region. Without a path to Parameter Store, no task can start.',
      },
      {
        instruction: `Once the parameters exist, add them to the secrets of each task definition, and deploy it. ${offerCode(config, { withModule: `use its output, such as ${output}`, withConstruct: 'use FailoverCache, as in docs/stacks.md', otherwise: 'see the comments in your configuration, or docs/restart.md#set-it-up' })}`,
      },
      ...onlyIf(
        published.some((name) => unlisted.includes(name)),
        {
          instruction:
            'List each service under ecsServices, and deploy the stacks again. With IAM authentication, do this before you change its task definition.',
        },
      ),
      {
        instruction:
          'Start one task of each service in each standby Region, to test that it can read the parameters: see docs/restart.md#test-a-standby-service',
      },
    ),
  ];
};

import { getDisplayName, listBackupEntries } from '../../../functions/contract/default-backups.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { names } from '../../../functions/contract/names.ts';
import { hasDatastores, listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import { splitPolicy } from '../../../infra/policies/split-policy.ts';
import {
  approverRole,
  buildApproverStatement,
  formatPolicy,
  hasBackups,
  listEngineerStatements,
  listPipelineStatements,
} from '../../../infra/policies/statements.ts';
import { gdf } from '../../output/programs.ts';
import { listCacheConnections, listRuleCommands } from '../firewall/security-rules.ts';
import { type Action, type Context, needsConstruct, offerCode, onlyIf } from './action.ts';
import { listApplicationActions } from './applications.ts';
import { listLifecycleBlocks } from './lifecycle-blocks.ts';
import { listSubscribeActions } from './subscriptions.ts';

interface Step {
  /** A heading in docs/deploy.md. */
  readonly title: string;
  readonly actions: readonly Action[];
}

/** Lists the deployment steps that follow a valid configuration, and omits those that it does not need. Pure. */
export const listSteps = (context: Context): readonly Step[] =>
  [
    { title: 'Security group rules', actions: listFirewallActions(context) },
    { title: 'Permissions in the cache', actions: listCacheUserActions(context) },
    { title: 'Protect your caches', actions: listProtectionActions(context) },
    { title: 'Deploy the stacks', actions: listDeployActions(context) },
    { title: 'Subscribe to pages', actions: listSubscribeActions(context) },
    { title: 'Grant access', actions: listAccessActions(context) },
    { title: 'Connect your applications', actions: listApplicationActions(context) },
    { title: 'Verify', actions: listVerifyActions(context) },
    { title: 'Rehearse in AWS', actions: listRehearsalActions(context) },
  ].filter(({ actions }) => actions.length > 0);

/** Users often create the groups in a recovery Region after `gdf init`. An isolated network already has its rules. */
const listFirewallActions = ({ config, flags, awsFlags }: Context): readonly Action[] => {
  const connections = Object.entries(config.backups ?? {}).flatMap(([name, { home, network }]) =>
    listCacheConnections(config, [{ name, clusters: [] }]).filter(
      ({ region }) => region !== home && !network[region]?.isolated,
    ),
  );
  const hasConnectedNetwork = connections.length + Object.keys(config.datastores).length > 0;
  const commands = listRuleCommands(connections, awsFlags);
  return [
    needsConstruct(config)
      ? { instruction: "Let the functions reach your caches through the construct's connections: see docs/stacks.md" }
      : {
          instruction: "Let the functions' security groups reach your caches. To list only the rules that are missing:",
          text: `${gdf} checklist --check${flags}`,
        },
    ...onlyIf(commands.length > 0, {
      instruction: offerCode(config, {
        withModule: 'follow that output, which has the value for ingress_rules',
        withConstruct: "use the construct's connections",
        otherwise:
          'let the functions reach the clusters that a restore creates. Skip any rule that exists, and change 6379 for a cache with another port:',
      }),
      text: commands.join('\n'),
    }),
    ...onlyIf(hasConnectedNetwork, {
      instruction: 'In each standby and recovery Region, allow inbound traffic from your applications to the caches.',
    }),
  ];
};

const accessString =
  'on ~failover:* +get +strlen +set +del +ping +info +role +dbsize +cluster|slots +readonly +client|pause +client|unpause +multi +exec +discard +client|kill';

const listCacheUserActions = ({ config }: Context): readonly Action[] => {
  const caches = listConfiguredCaches(config).flatMap(([name, { access }]) => (access.auth === 'none' ? [] : name));
  return onlyIf(caches.length > 0, {
    instruction: `For ${caches.join(', ')}, check that the functions' user has at least these permissions in every Region. An AUTH token already has them:`,
    text: accessString,
  });
};

const listProtectionActions = ({ config }: Context): readonly Action[] => {
  const records = listConfiguredCaches(config).flatMap(([, { dns }]) => (dns === 'none' ? [] : dns.record));
  return [
    ...splitPolicy(listPipelineStatements(config)).map((text, index) => ({
      instruction:
        index === 0
          ? `Restrict the role with which Terraform or CloudFormation manages your caches. ${offerCode(config, { withModule: 'set pipeline_role_names', withConstruct: 'set roles.pipelines', otherwise: 'attach this policy:' })}`
          : 'The remaining clusters do not fit in that policy. If you attach it yourself, attach this one too, as a managed policy:',
      text,
    })),
    ...listLifecycleBlocks(config).map(({ resourceType, ids, block }) => ({
      instruction: `With Terraform, add this to the ${resourceType} of ${ids.join(', ')}:`,
      text: block,
    })),
    { instruction: 'With CloudFormation, set DeletionPolicy and UpdateReplacePolicy to Retain on each cache.' },
    ...onlyIf(records.length > 0, {
      instruction: `Remove these DNS records from your infrastructure code without deleting them: ${records.join(', ')}`,
    }),
  ];
};

export const listDeployActions = ({ config, flags, awsFlags }: Context): readonly Action[] => {
  const { stem } = deploymentNames(config);
  const environments = [config.regions, config.witness ?? []]
    .flat()
    .map((region) => `aws://${config.account}/${region}`);
  if (needsConstruct(config))
    return [
      {
        instruction:
          'A network in your configuration has no IDs, so add the constructs to your own CDK stacks, pass them a vpc, and deploy those stacks: see docs/stacks.md',
      },
    ];
  return [
    { instruction: 'Deploy the stacks, and check each cache:', text: `${gdf} deploy${flags}` },
    {
      instruction:
        'With Terraform or the AWS CLI, export the stacks instead, and follow the instructions that gdf prints:',
      text: `${gdf} export --to infra/${stem}${flags}`,
    },
    {
      instruction: 'With the CDK, call addFailoverStacks(app, config) in your app instead, and run:',
      text: [`npx cdk bootstrap ${environments.join(' ')}`, `npx cdk diff "${stem}-*"`, `npx cdk deploy "${stem}-*"`]
        .map((command) => `${command}${awsFlags}`)
        .join('\n'),
    },
  ];
};

const listAccessActions = ({ config, awsFlags }: Context): readonly Action[] => {
  const formatQuery = (region: string): string =>
    `aws${awsFlags} cloudformation describe-stacks --region ${region} --stack-name ${deploymentNames(config).stem}-${region} --query "Stacks[0].Outputs[?ends_with(OutputKey, 'PolicyArn')].[OutputKey, OutputValue]" --output text`;
  return [
    {
      instruction: offerCode(
        config,
        !hasDatastores(config)
          ? {
              withModule: 'set operator_role_names and reader_role_names',
              withConstruct: 'set roles.operators and roles.readers',
              otherwise: "attach each Region's operator and reader policies to your on-call role. To list them:",
            }
          : {
              withModule: 'set operator_role_names, approver_role_names and reader_role_names',
              withConstruct: 'set roles.operators, roles.approvers and roles.readers',
              otherwise:
                "attach each Region's operator and approver policies to different roles, and its reader policy to both. To list them:",
            },
      ),
      text: config.regions.map(formatQuery).join('\n'),
    },
    {
      instruction: offerCode(config, {
        withModule: 'those roles already have the Deny statements',
        withConstruct: 'those roles already have the Deny statements',
        otherwise: `attach this policy to your engineers' roles${listBackupEntries(config).length > 0 ? '. Omit NoBackups for those who may run gdf load, or restore without gdf' : ''}${hasBackups(config) ? '. To forbid restores, add NoRestores from SECURITY.md' : ''}:`,
      }),
      text: formatPolicy(listEngineerStatements(config)),
    },
    {
      instruction:
        "If you deploy the construct in your own stack, add the functions whose names begin with that stack's name to NoFunctionsByHand.",
    },
    ...onlyIf(config.approveInConsole === true, {
      instruction: `Anyone who can start ${deploymentNames(config).machine(names.approval)} can approve. Replace ${approverRole} in this policy, and attach it to each role that can start any state machine. See SECURITY.md#restrict-who-can-approve:`,
      text: formatPolicy([buildApproverStatement(config)]),
    }),
    {
      instruction:
        'Give the on-call engineer a way to sign in while us-east-1 is down, and a copy of gdf and the configuration.',
    },
  ];
};

const listVerifyActions = ({ flags }: Context): readonly Action[] => [
  {
    instruction: 'Check the deployment, and send a test page from each Region:',
    text: ['ready', 'ready --page'].map((command) => `${gdf} ${command}${flags}`).join('\n'),
  },
];

const listRehearsalActions = ({ config, flags }: Context): readonly Action[] => {
  const datastores = Object.keys(config.datastores);
  return [
    ...onlyIf(
      hasBackups(config),
      {
        instruction:
          'Check that each recovery Region has the ElastiCache quotas and free IP addresses for all caches at once. The default quotas are 300 nodes, 90 nodes per cluster, and 40 serverless caches.',
      },
      {
        instruction: 'After the first backups, test the restores. AWS charges for each test cluster:',
        text: `${gdf} restore --all --test${flags}`,
      },
    ),
    ...onlyIf(listBackupEntries(config).length > 0, {
      instruction:
        'Check that you could load lost keys. This writes nothing, but needs a network path to the cache and more than the operator policy. See docs/load.md#what-you-need:',
      text: listBackupEntries(config)
        .map(([name]) => `${gdf} load ${getDisplayName(config, name)} --dry-run${flags}`)
        .join('\n'),
    }),
    ...onlyIf(
      datastores.length > 0,
      { instruction: 'Run the trial against a test datastore: see docs/trial.md' },
      {
        instruction:
          'At a quiet time, move each primary. To move it back, repeat the command with --wait, and with --region for the original Region. Writes pause each time. Without peering, your application cannot write to it from the old Region in between:',
        text: datastores.map((name) => `${gdf} switchover ${name}${flags}`).join('\n'),
      },
    ),
  ];
};

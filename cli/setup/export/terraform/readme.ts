import type { Config } from '../../../../functions/contract/config.ts';
import { deploymentNames } from '../../../../functions/contract/deployment.ts';
import { hasDatastores, listConfiguredCaches } from '../../../../functions/contract/protected-caches.ts';
import { type ExportedStack, readmeMarker } from '../export-index.ts';
import { formatImport } from './blocks.ts';
import { mapConnectStatements, mapParameterNames } from './caches.ts';
import { type Attribute, formatAttributes, formatBody, indent } from './hcl.ts';
import { listOutputs } from './outputs.ts';
import { listVariables } from './variables.ts';

/** Generates the module's README, whose examples use the configuration's caches and Regions. Pure. */
export const generateReadme = (config: Config, stacks: readonly ExportedStack[]): string =>
  [
    readmeMarker,
    `# ElastiCache failover for account ${config.account}`,
    `This module deploys global-datastore-failover for ${listConfiguredCaches(config)
      .map(([name]) => name)
      .join(', ')}.
It needs Terraform 1.2 or later, or OpenTofu, and one \`aws\` provider (version 6 or later) in any Region.
The manual is in that package: start at \`docs/terraform.md\`.`,
    describeUsage(config),
    describeInputs(config),
    describeOutputs(config, stacks),
    describeSecrets(config),
    describePermissionSets(config),
    describeImport(config, stacks),
  ].join('\n\n');

const fence = (hcl: string): string => `\`\`\`hcl\n${hcl}\n\`\`\``;

const describeUsage = (config: Config): string => {
  const { stem } = deploymentNames(config);
  const taskRoles = Object.keys(mapConnectStatements(config)).map((cache): Attribute => [cache, '["web-task"]']);
  const getPagerVariable = (region: string): string => `pager_url_${region.replaceAll('-', '_')}`;
  const pagerUrls = config.regions.map((region): Attribute => [region, `var.${getPagerVariable(region)}`]);
  const variables = (config.pager ? config.regions : []).map(
    (region) => `\n\nvariable "${getPagerVariable(region)}" {\n  type      = string\n  sensitive = true\n}`,
  );
  const inputs: readonly (Attribute | false)[] = [
    ['operator_role_names', '["on-call"]'],
    hasDatastores(config) && ['approver_role_names', '["team-lead"]'],
    ['pipeline_role_names', '["terraform"]'],
    ['ecs_execution_role_names', '["web-execution"]'],
    taskRoles.length > 0 && ['task_role_names', formatBody(taskRoles)],
    config.pager === true && ['pager_urls', formatBody(pagerUrls)],
  ];
  return `## Usage

${fence(`module "${stem}" {
  source = "./infra/${stem}" # this folder

${indent(formatAttributes(inputs.filter((input) => input !== false)))}
}${variables.join('')}`)}

Before the first apply, run \`gdf checklist --check\`, which prints \`ingress_rules\` if a rule is missing. Afterwards, it shows what is left.`;
};

const describeInputs = (config: Config): string => `## Inputs

All inputs are optional. Without them, the module changes none of your own resources.

| Name | Description | Type |
|---|---|---|
${listVariables(config)
  .map(({ name, description, type }) => `| \`${name}\` | ${description} | \`${type}\` |`)
  .join('\n')}

- An operator or an approver gets ${2 * config.regions.length} managed policies, and a reader gets ${config.regions.length}. By default, IAM allows ten per role.
- These roles also get an inline Deny. None of them can invoke the workflows' functions, and all except operators are denied downloading backups.
  If you name approvers, the others cannot start the approval workflow.
- Terraform must know each role's name in the plan. Create a role with a generated name in an earlier apply.
- A security group with inline \`ingress\` blocks needs another block instead of an entry in \`ingress_rules\`. Allow the cache's port
  (6379 to 6380 for a serverless cache) from its group in the \`function_security_group_ids\` output.
- The plan does not check that a role or a security group exists.`;

const describeOutputs = (config: Config, stacks: readonly ExportedStack[]): string => `## Outputs

| Name | Description |
|---|---|
${listOutputs(config, stacks)
  .map(({ name, description }) => `| \`${name}\` | ${description} |`)
  .join('\n')}`;

const describeSecrets = (config: Config): string => {
  const caches = Object.entries(mapParameterNames(config));
  const [example] = caches.find(([, parameters]) => 'url' in parameters) ?? caches[0] ?? [];
  return `## Task definitions

${fence(`secrets = [
  { name = "REDIS_URL", valueFrom = module.${deploymentNames(config).stem}.parameters["${example}"].url },
]`)}

**Change your task definitions in a later apply than the stacks.** The functions write new parameters a few minutes after the stacks
are deployed, and a task cannot start without them. Tasks also need a route to Parameter Store, such as a NAT gateway or an \`ssm\` endpoint.

| Cache | Parameters |
|---|---|
${caches.map(([name, parameters]) => `| ${name} | \`${Object.keys(parameters).join('`, `')}\` |`).join('\n')}

A cache has only \`endpoint\`, which is JSON, unless its configuration has \`plainParameters: true\` or \`ecsServices\`. No parameter contains the password.`;
};

const describePermissionSets = (config: Config): string => {
  const module = `module.${deploymentNames(config).stem}`;
  return `## IAM Identity Center

The module cannot change an \`AWSReservedSSO_\` role. Use a permission set that is assigned only in this account, because it refers to
the policies by name. For operators:

${fence(`resource "aws_ssoadmin_customer_managed_policy_attachment" "on_call" {
  for_each           = ${module}.policy_arns.operator
  instance_arn       = aws_ssoadmin_permission_set.on_call.instance_arn
  permission_set_arn = aws_ssoadmin_permission_set.on_call.arn

  customer_managed_policy_reference {
    name = basename(each.value)
  }

  # The ARNs are unknown in a plan that updates a stack. Terraform would detach the policies during the update.
  lifecycle {
    ignore_changes = [customer_managed_policy_reference]
  }
}`)}

Also add \`${module}.policy_documents.engineer_deny.operator\` to the permission set's inline policy.`;
};

const describeImport = (config: Config, stacks: readonly ExportedStack[]): string => {
  const { stem, codeBucket } = deploymentNames(config);
  const blocks = [
    ...stacks.map((stack) => formatImport(`module.${stem}.aws_cloudformation_stack.${stack.name}`, stack)),
    ...[...new Set(stacks.map(({ region }) => region))].map((region) =>
      formatImport(`module.${stem}.aws_s3_bucket.code["${region}"]`, { name: codeBucket(region), region }),
    ),
  ];
  return `## Import a deployment

If \`gdf deploy\` or \`gdf-deploy.sh\` has deployed this configuration, add these blocks to your root module before the first apply. They need
Terraform 1.5 or later. The plan updates the stacks in place, and destroys nothing. Afterwards, \`gdf deploy\` no longer changes them.

${fence(blocks.join('\n\n'))}
`;
};

import type { Config } from '../../../../functions/contract/config.ts';
import type { ExportedStack } from '../export-index.ts';
import type { Output } from './blocks.ts';
import { mapParameterNames } from './caches.ts';
import { formatBody, toHcl } from './hcl.ts';
import { getMemberStackAddress } from './stacks.ts';

/** Lists the module's outputs. Pure. */
export const listOutputs = (config: Config, stacks: readonly ExportedStack[]): readonly Output[] => [
  {
    name: 'parameters',
    description:
      "The names of each cache's parameters, for valueFrom in a task definition. They are the same in every Region.",
    // If this depended on the stacks, a targeted apply of a service would call the Region that is down.
    expression: toHcl(mapParameterNames(config)),
  },
  {
    name: 'policy_arns',
    description: 'The managed policies that an operator, an approver and a reader need, for all Regions.',
    expression: formatBody([
      ['operator', formatPolicyArns(config, ['Operator', 'Reader'])],
      ['approver', formatPolicyArns(config, ['Approver', 'Reader'])],
      ['reader', formatPolicyArns(config, ['Reader'])],
    ]),
  },
  {
    name: 'policy_documents',
    description:
      'The other policies as JSON, for roles that the module cannot change: engineer_deny (by operator, approver and reader), pipeline_deny (a list), ecs_execution, and task (by cache).',
    expression: policyDocuments,
  },
  {
    name: 'function_security_group_ids',
    description: 'The security group from which the functions connect, by cache and Region.',
    expression: 'local.function_groups',
  },
  {
    name: 'stacks',
    description: 'The outputs of each stack, keyed by stack name.',
    expression: `{ for stack in [
${stacks.map(({ name }) => `  aws_cloudformation_stack.${name},`).join('\n')}
] : stack.name => stack.outputs }`,
  },
];

/** The keys are known in a plan, so `for_each` accepts the map. A stack whose creation rolled back has no outputs. */
const formatPolicyArns = (config: Config, policies: readonly string[]): string =>
  formatBody(
    config.regions.flatMap((region) =>
      policies.map(
        (policy) =>
          [
            `${policy.toLowerCase()}-${region}`,
            `try(${getMemberStackAddress(config, region)}.outputs.${policy}PolicyArn, null)`,
          ] as const,
      ),
    ),
  );

const policyDocuments = `{
  engineer_deny = { for kind, exemption in { operator = "NoBackups", approver = "OnlyApprovers", reader = "" } : kind => jsonencode({
    Version   = "2012-10-17"
    Statement = [for statement in local.engineer_statements : statement if statement.Sid != exemption]
  }) }
  pipeline_deny = local.pipeline_documents
  ecs_execution = local.ecs_execution_document
  task          = local.task_documents
}`;

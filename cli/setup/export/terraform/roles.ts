import type { Config } from '../../../../functions/contract/config.ts';
import { deploymentNames } from '../../../../functions/contract/deployment.ts';
import { splitPolicy } from '../../../../infra/policies/split-policy.ts';
import {
  buildApproverStatement,
  buildEndpointStatement,
  listEngineerStatements,
  listPipelineStatements,
  type Statement,
} from '../../../../infra/policies/statements.ts';
import { mapConnectStatements, mapParameterNames } from './caches.ts';
import { formatBody, formatList, toHcl } from './hcl.ts';
import { getMemberStackAddress } from './stacks.ts';

/**
 * Generates the blocks that add policies to the user's roles. No attachment is exclusive, so a role keeps its other
 * policies. Short policies are inline, because a role takes only ten managed policies by default. Pure.
 */
export const generateRoleBlocks = (config: Config): readonly string[] => {
  const { stem } = deploymentNames(config);
  return [
    generateDocuments(config),
    generateEngineerBlocks(stem),
    ...config.regions.map((region) => generateAttachments(config, region)),
    generatePipelineBlocks(stem),
    generateApplicationBlocks(stem),
  ];
};

const formatDocument = (statements: readonly Statement[]): string =>
  `jsonencode(${toHcl({ Version: '2012-10-17', Statement: statements })})`;

const generateDocuments = (config: Config): string => {
  // The module omits this statement for the approvers' roles, so it needs no condition.
  const { Condition: _condition, ...onlyApprovers } = buildApproverStatement(config);
  const pipeline = splitPolicy(listPipelineStatements(config)).map((text) => `jsonencode(${toHcl(JSON.parse(text))})`);
  const connect = Object.entries(mapConnectStatements(config));
  return `locals ${formatBody([
    [
      'engineer_statements',
      toHcl([...listEngineerStatements(config), ...(config.approveInConsole ? [onlyApprovers] : [])]),
    ],
    ['pipeline_documents', formatList(pipeline)],
    [
      'ecs_execution_document',
      formatDocument([buildEndpointStatement(config, Object.keys(mapParameterNames(config)))]),
    ],
    ['task_documents', formatBody(connect.map(([cache, statement]) => [cache, formatDocument([statement])]))],
  ])}\n`;
};

const generateEngineerBlocks = (stem: string): string => `locals {
  engineers = setunion(var.operator_role_names, var.approver_role_names, var.reader_role_names)
  attachments = merge([
    for policy, roles in { Operator = var.operator_role_names, Approver = var.approver_role_names, Reader = local.engineers } :
    { for role in roles : "\${role}/\${policy}" => { role = role, policy = policy } }
  ]...)

  # Operators may have to restore a backup manually. Without a named approver, nobody is kept from approving.
  exemptions = {
    NoBackups     = var.operator_role_names
    OnlyApprovers = length(var.approver_role_names) > 0 ? var.approver_role_names : local.engineers
  }
}

resource "aws_iam_role_policy" "engineer_deny" {
  for_each = local.engineers
  role     = each.key
  name     = "${stem}-engineer-deny"
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [for statement in local.engineer_statements : statement if !contains(lookup(local.exemptions, statement.Sid, []), each.key)]
  })
}
`;

/** https://github.com/hashicorp/terraform-provider-aws/pull/33059 */
const generateAttachments = (config: Config, region: string): string => {
  const stack = getMemberStackAddress(config, region);
  return `resource "aws_iam_role_policy_attachment" "${region}" {
  for_each   = local.attachments
  role       = each.value.role
  policy_arn = ${stack}.outputs["\${each.value.policy}PolicyArn"]

  # An update makes the stack's outputs unknown. Terraform would detach the policies until an update succeeds.
  lifecycle {
    ignore_changes       = [policy_arn]
    replace_triggered_by = [${stack}.id]
  }
}
`;
};

const generatePipelineBlocks = (
  stem: string,
): string => `# Denies only ElastiCache actions, which this module never calls.
resource "aws_iam_policy" "pipeline_deny" {
  count  = length(var.pipeline_role_names) > 0 ? length(local.pipeline_documents) : 0
  name   = "${stem}-pipeline-deny-\${count.index + 1}"
  policy = local.pipeline_documents[count.index]
  tags   = local.tags

  lifecycle {
    precondition {
      condition     = length(setintersection(var.pipeline_role_names, var.operator_role_names)) == 0
      error_message = "A role cannot be in both pipeline_role_names and operator_role_names, because the Deny would block a manual failover and gdf cleanup."
    }
  }
}

resource "aws_iam_role_policy_attachment" "pipeline_deny" {
  for_each = merge([for role in var.pipeline_role_names : {
    for index in range(length(local.pipeline_documents)) : "\${role}/\${index + 1}" => { role = role, index = index }
  }]...)
  role       = each.value.role
  policy_arn = aws_iam_policy.pipeline_deny[each.value.index].arn
}
`;

const generateApplicationBlocks = (stem: string): string => `resource "aws_iam_role_policy" "ecs_execution" {
  for_each = var.ecs_execution_role_names
  role     = each.key
  name     = "${stem}-read-endpoints"
  policy   = local.ecs_execution_document
}

resource "aws_iam_role_policy" "task" {
  for_each = merge([for cache, roles in var.task_role_names : {
    for role in roles : "\${role}/\${cache}" => { role = role, cache = cache }
  }]...)
  role   = each.value.role
  name   = "${stem}-connect-\${each.value.cache}"
  policy = local.task_documents[each.value.cache]
}
`;

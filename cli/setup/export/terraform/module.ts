import { getRegionPartition } from '../../../../functions/contract/aws-regions.ts';
import type { Config } from '../../../../functions/contract/config.ts';
import { deploymentNames } from '../../../../functions/contract/deployment.ts';
import { type ExportedStack, scriptFile } from '../export-index.ts';
import { formatOutput, formatVariable, providerBlocks } from './blocks.ts';
import { mapFunctionGroups } from './caches.ts';
import { formatBody, toHcl } from './hcl.ts';
import { listOutputs } from './outputs.ts';
import { generateRoleBlocks } from './roles.ts';
import { generateStackBlocks, getMemberStackAddress } from './stacks.ts';
import { listVariables } from './variables.ts';

/**
 * Generates the module for Terraform 1.2 or later, and OpenTofu. Without variables, it has only the stacks and their
 * code. It is one file, so that the next export replaces all of it. Pure.
 */
export const generateTerraformModule = (config: Config, stacks: readonly ExportedStack[]): string =>
  [
    header,
    providerBlocks,
    ...listVariables(config).map(formatVariable),
    ...listOutputs(config, stacks).map(formatOutput),
    ...generateStackBlocks(config, stacks),
    generateIngressRules(config),
    ...config.regions.map((region) => generateSubscription(config, region)),
    ...generateRoleBlocks(config),
  ].join('\n');

const header = `# Written by \`gdf export\`, which overwrites this file. To change anything, edit the configuration and export again.
# Applying a stack calls all Regions, even with -target. While a Region is down, use ${scriptFile}.
`;

const generateIngressRules = (config: Config): string => {
  const serverless = Object.entries(config.backups ?? {}).flatMap(([name, { kind }]) =>
    kind === 'serverless' ? name : [],
  );
  return `locals ${formatBody([
    ['function_groups', toHcl(mapFunctionGroups(config))],
    ['serverless_caches', toHcl(serverless)],
  ])}

locals {
  # A serverless cache always listens on both ports.
  ingress_rules = { for rule in var.ingress_rules : "\${rule.cache}/\${rule.region}" => {
    region    = rule.region
    group     = rule.security_group_id
    source    = try(local.function_groups[rule.cache][rule.region], "")
    from_port = contains(local.serverless_caches, rule.cache) ? 6379 : rule.port
    to_port   = contains(local.serverless_caches, rule.cache) ? 6380 : rule.port
  } }
}

resource "aws_vpc_security_group_ingress_rule" "functions" {
  for_each                     = local.ingress_rules
  region                       = each.value.region
  security_group_id            = each.value.group
  referenced_security_group_id = each.value.source
  ip_protocol                  = "tcp"
  from_port                    = each.value.from_port
  to_port                      = each.value.to_port
  description                  = "Failover functions"
  tags                         = local.tags

  lifecycle {
    precondition {
      condition     = each.value.source != ""
      error_message = "In ingress_rules, \${each.key} is not a Region in that cache's network setting."
    }
    precondition {
      condition     = length([for rule in local.ingress_rules : rule if rule == each.value]) == 1
      error_message = "In ingress_rules, \${each.key} has the same rule as another cache. Keep only one of them."
    }
  }
}
`;
};

const generateSubscription = (config: Config, region: string): string => {
  const stack = getMemberStackAddress(config, region);
  return `resource "aws_sns_topic_subscription" "pager-${region}" {
  count                  = length(var.pager_urls) > 0 ? 1 : 0
  region                 = "${region}"
  topic_arn              = "arn:${getRegionPartition(region)}:sns:${region}:${config.account}:${deploymentNames(config).pagerTopic}"
  protocol               = "https"
  endpoint               = lookup(var.pager_urls, "${region}", "")
  endpoint_auto_confirms = true
  depends_on             = [${stack}]

  lifecycle {
    replace_triggered_by = [${stack}.id]
  }
}
`;
};

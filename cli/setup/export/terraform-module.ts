import { type Deployment, deploymentNames } from '../../../functions/contract/deployment.ts';
import { type ExportedStack, indexFile, revisionParameter, scriptFile } from './export-index.ts';

/**
 * Generates a Terraform and OpenTofu module with one bucket per Region and each stack with its files. The module has no
 * variables. Pure.
 */
export const generateTerraformModule = (deployment: Deployment, stacks: readonly ExportedStack[]): string =>
  [
    generateSharedBlocks(deployment),
    ...stacks.map(generateStackBlock),
    `output "stacks" {
  description = "The outputs of each stack, keyed by stack name."
  value = { for stack in [
${stacks.map(({ name }) => `    aws_cloudformation_stack.${name},`).join('\n')}
  ] : stack.name => stack.outputs }
}
`,
  ].join('\n');

const generateSharedBlocks = (
  deployment: Deployment,
): string => `# Written by \`gdf export\`, which overwrites this file. To change anything, edit the configuration and export again.
# Every apply calls all Regions, even with -target. While a Region is down, deploy a stack with ${scriptFile}.

terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = ">= 6.0"
    }
  }
}

locals {
  export = jsondecode(file("\${path.module}/${indexFile}"))
  stacks = { for stack in local.export.stacks : stack.name => stack }
  functions = merge([for stack in local.stacks : {
    for path in stack.functions : "\${stack.region}/\${path}" => { region = stack.region, path = path }
  }]...)
}

data "aws_caller_identity" "current" {}

resource "aws_s3_bucket" "code" {
  for_each = toset([for stack in local.stacks : stack.region])
  region   = each.key
  bucket   = "${deploymentNames(deployment).codeBucket(`\${each.key}`)}"
  tags     = try(local.export.configuration.tags, null)

  # ${scriptFile} uploads objects that Terraform does not manage.
  force_destroy = true

  lifecycle {
    precondition {
      condition     = data.aws_caller_identity.current.account_id == "${deployment.account}"
      error_message = "This export is for account ${deployment.account}. Use credentials for that account."
    }
  }
}

resource "aws_s3_object" "function" {
  for_each = local.functions
  region   = each.value.region
  bucket   = aws_s3_bucket.code[each.value.region].id
  key      = each.value.path
  source   = "\${path.module}/\${each.value.path}"

  # If an update fails, CloudFormation needs the old code to roll back. Terraform propagates this setting to the
  # bucket, whose name is fixed, so it cannot replace a tainted bucket. Untaint the bucket instead.
  lifecycle {
    create_before_destroy = true
  }
}

# The hash in the key triggers a stack update when the template changes.
resource "aws_s3_object" "template" {
  for_each = local.stacks
  region   = each.value.region
  bucket   = aws_s3_bucket.code[each.value.region].id
  key      = "templates/\${each.key}-\${filesha256("\${path.module}/\${each.value.template}")}.json"
  source   = "\${path.module}/\${each.value.template}"
}
`;

/** Each stack gets its own block, because instances of the same block cannot depend on each other. */
const generateStackBlock = ({ name, region, after }: ExportedStack): string => {
  const dependencies = ['aws_s3_object.function', ...after.map((stack) => `aws_cloudformation_stack.${stack}`)];
  return `resource "aws_cloudformation_stack" "${name}" {
  name         = "${name}"
  region       = "${region}"
  template_url = "https://\${aws_s3_bucket.code["${region}"].bucket_regional_domain_name}/\${aws_s3_object.template["${name}"].key}"
  capabilities = ["CAPABILITY_NAMED_IAM"]
  depends_on   = [${dependencies.join(', ')}]

  # The provider keeps template_url even if the update rolls back. It does refresh parameters, which triggers a retry.
  parameters = { ${revisionParameter} = aws_s3_object.template["${name}"].key }

  # A stack that the CDK deployed has a service role, which cannot be removed.
  lifecycle {
    ignore_changes = [iam_role_arn]
  }

  # Lambda can take 40 minutes to release a function's network interfaces, including during a rollback.
  timeouts {
    create = "2h"
    update = "2h"
    delete = "2h"
  }
}
`;
};

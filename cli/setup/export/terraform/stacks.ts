import { type Deployment, deploymentNames } from '../../../../functions/contract/deployment.ts';
import { type ExportedStack, indexFile, revisionParameter, scriptFile } from '../export-index.ts';
import { formatAccountCheck } from './blocks.ts';

/** Generates one bucket per Region, and each stack with its files. Their addresses must never change. Pure. */
export const generateStackBlocks = (deployment: Deployment, stacks: readonly ExportedStack[]): readonly string[] => [
  generateCodeBlocks(deployment),
  ...stacks.map(generateStackBlock),
];

export const getMemberStackAddress = (deployment: Deployment, region: string): string =>
  `aws_cloudformation_stack.${deploymentNames(deployment).stem}-${region}`;

/** https://github.com/hashicorp/terraform-provider-aws/issues/19895 */
const withoutDefaultTags = `# An object can have only ten tags.
  override_provider {
    default_tags {
      tags = {}
    }
  }`;

const generateCodeBlocks = (deployment: Deployment): string => `locals {
  export = jsondecode(file("\${path.module}/${indexFile}"))
  tags   = try(local.export.configuration.tags, null)
  stacks = { for stack in local.export.stacks : stack.name => stack }
  functions = merge([for stack in local.stacks : {
    for path in stack.functions : "\${stack.region}/\${path}" => { region = stack.region, path = path }
  }]...)
}

resource "aws_s3_bucket" "code" {
  for_each = toset([for stack in local.stacks : stack.region])
  region   = each.key
  bucket   = "${deploymentNames(deployment).codeBucket(`\${each.key}`)}"
  tags     = local.tags

  # ${scriptFile} uploads objects that Terraform does not manage.
  force_destroy = true

  lifecycle {
    ${formatAccountCheck(deployment.account)}
  }
}

resource "aws_s3_object" "function" {
  for_each = local.functions
  region   = each.value.region
  bucket   = aws_s3_bucket.code[each.value.region].id
  key      = each.value.path
  source   = "\${path.module}/\${each.value.path}"

  ${withoutDefaultTags}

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

  ${withoutDefaultTags}
}
`;

/** Each stack gets its own block, because instances of the same block cannot depend on each other. */
const generateStackBlock = ({ name, region, after }: ExportedStack): string => {
  // Without their rules, the functions would report the caches as down.
  const dependencies = [
    'aws_s3_object.function',
    'aws_vpc_security_group_ingress_rule.functions',
    ...after.map((stack) => `aws_cloudformation_stack.${stack}`),
  ];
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

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { formatBody, toHcl } from '../../../cli/setup/export/terraform/hcl.ts';
import demo from '../../../failover.config.ts';
import type { Config } from '../../../functions/contract/config.ts';
import { releasedCheckout } from '../../upgrade/released.ts';
import type { Deployer } from '../deploy/deployer.ts';
import { apply, applyUntilEmpty, expectRejected, plan, writeRoot } from '../root-module.ts';
import type { Story } from '../stories.ts';
import { conflicts, mistakes } from './mistakes.ts';

const [home, away] = ['us-east-1', 'us-west-2'];
const sessions = {
  ...demo.datastores.sessions,
  dns: 'none',
  access: { tls: true, auth: { iam: { user: 'app' } } },
  plainParameters: true,
};
const config = { ...demo, pager: true, approveInConsole: true, datastores: { sessions } } as Config;

const formatModule = (inputs: object = {}, name = 'failover'): string =>
  `module "${name}" ${formatBody(Object.entries({ source: './failover', ...inputs }).map(([key, value]) => [key, toHcl(value)]))}\n`;

/** Returns the example under a heading in the exported README. */
const readExample = ({ folder }: Deployer, heading: string): string =>
  new RegExp(`## ${heading}.*?\`\`\`hcl\n(.*?)\`\`\``, 's').exec(
    readFileSync(path.join(folder, 'failover/README.md'), 'utf8'),
  )?.[1] ?? assert.fail(`the README has no example under ${heading}`);

/** The roles and the group are created in the same apply, so the group's ID and the pager's key are unknown in the plan. */
const withEveryVariable = (user: Deployer): string => `
resource "aws_iam_role" "own" {
  for_each           = toset(["on-call", "lead", "developer", "pipeline", "execution", "task"])
  name               = each.key
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ecs-tasks.amazonaws.com" } }] })
}
resource "aws_iam_role_policy_attachment" "own" {
  role       = aws_iam_role.own["on-call"].name
  policy_arn = "arn:aws:iam::aws:policy/ReadOnlyAccess"
}
resource "aws_security_group" "cache" {
  region = "${away}"
  name   = "cache"
}
resource "terraform_data" "pager" {}

module "failover" {
  source                   = "./failover"
  operator_role_names      = [aws_iam_role.own["on-call"].name]
  approver_role_names      = [aws_iam_role.own["lead"].name]
  reader_role_names        = [aws_iam_role.own["developer"].name, aws_iam_role.own["lead"].name]
  pipeline_role_names      = [aws_iam_role.own["pipeline"].name]
  ecs_execution_role_names = [aws_iam_role.own["execution"].name]
  task_role_names          = { sessions = [aws_iam_role.own["task"].name] }
  pager_urls               = { for region in ["${home}", "${away}"] : region => "https://127.0.0.1/\${region}/\${terraform_data.pager.id}" }
  ingress_rules            = [{ cache = "sessions", region = "${away}", security_group_id = aws_security_group.cache.id, port = 6379 }]
}

resource "aws_ecs_task_definition" "web" {
  region = "${away}"
  family = "web"
  container_definitions = jsonencode([{
    name = "web", image = "web", memory = 512, essential = true
    ${readExample(user, 'Task definitions')}
  }])
}
output "failover" { value = module.failover }
`;

/** Lists a role's managed policies without their generated suffixes, and the statements of its inline policies. */
const readRole = async ({ aws }: Deployer, role: string): Promise<readonly string[]> => {
  const read = async (command: string): Promise<string[]> =>
    JSON.parse(await aws(home, `iam ${command} --role-name ${role}`));
  const managed = await read('list-attached-role-policies --query AttachedPolicies[].PolicyName');
  const found = managed.map((name) => name.replace(/^failover-(.*?)-FailoverPeople([A-Z][a-z]+).*/, '$2 $1'));
  for (const name of await read('list-role-policies --query PolicyNames'))
    found.push(...(await read(`get-role-policy --policy-name ${name} --query PolicyDocument.Statement[].Sid`)));
  return found.sort();
};

const inBothRegions = (...policies: string[]) => policies.flatMap((name) => [`${name} ${home}`, `${name} ${away}`]);
const expectedRoles = {
  'on-call': [...inBothRegions('Operator', 'Reader'), 'NoFunctionsByHand', 'OnlyApprovers', 'ReadOnlyAccess'],
  lead: [...inBothRegions('Approver', 'Reader'), 'NoFunctionsByHand', 'NoBackups'],
  developer: [...inBothRegions('Reader'), 'NoFunctionsByHand', 'NoBackups', 'OnlyApprovers'],
  pipeline: ['failover-pipeline-deny-1'],
  execution: ['ReadCacheEndpoints'],
  task: ['ConnectToEveryCluster'],
};

const codeUpdate = ['create aws_s3_object', 'delete aws_s3_object', 'update aws_cloudformation_stack'];

export const withVariables: Story<Deployer> = {
  'each wrong variable fails in the plan, with its own message': async (user) => {
    await user.exports(config);
    for (const cases of [mistakes, conflicts]) {
      const modules = Object.values(cases).map((inputs, index) => formatModule(inputs, `wrong${index}`));
      await writeRoot(user, modules.join(''));
      await expectRejected(user, Object.keys(cases));
    }
  },
  "the README's usage and its permission set are valid": async (user) => {
    const usage = readExample(user, 'Usage')
      .replace('./infra', '.')
      .replaceAll('sensitive = true', '$&\n  default = "https://127.0.0.1/key"');
    const permissionSet = `resource "aws_ssoadmin_permission_set" "on_call" {
      name         = "OnCall"
      instance_arn = "arn:aws:sso:::instance/ssoins-0123456789abcdef"
    }`;
    await writeRoot(user, usage + readExample(user, 'IAM Identity Center') + permissionSet);
    assert.ok((await plan(user)).includes('create aws_ssoadmin_customer_managed_policy_attachment'));
  },
  "the README's blocks import what gdf deploy made, and replace nothing": async (user) => {
    await user.gdf('deploy --yes --skip-checks');
    await user.gdf('export --to failover');
    await writeRoot(user, formatModule() + readExample(user, 'Import'));
    assert.deepEqual(await plan(user), [
      'create aws_s3_object',
      'update aws_cloudformation_stack',
      'update aws_s3_bucket',
    ]);
    await applyUntilEmpty(user);
    await user.expectDeployed();
    await user.gdf('deploy --yes --skip-checks', { status: 2, prints: /Terraform/ });
  },
  "without variables, it has the same resources as the last release's module": async (user) => {
    await user.gdf('export --to failover', { program: path.join(releasedCheckout('0.5.0'), 'cli/main.ts') });
    assert.deepEqual(
      (await plan(user)).filter((change) => change !== 'update aws_s3_object'),
      codeUpdate,
    );
    await user.gdf('export --to failover');
  },
  'every variable is applied, and the second plan is empty': async (user) => {
    const root = withEveryVariable(user);
    const declared = readFileSync(path.join(user.folder, 'failover/gdf-failover.tf'), 'utf8');
    for (const [, name] of declared.matchAll(/^variable "(\w+)"/gm)) assert.ok(root.includes(`  ${name} `), name);
    await writeRoot(user, root);
    await applyUntilEmpty(user);
  },
  'the roles, the topics, the group and the task definition have what the README says': async (user) => {
    for (const [role, policies] of Object.entries(expectedRoles))
      assert.deepEqual(await readRole(user, role), policies.toSorted());
    for (const region of [home, away]) {
      const topic = `arn:aws:sns:${region}:${config.account}:failover-pager`;
      assert.ok(
        (await user.aws(region, `sns list-subscriptions-by-topic --topic-arn ${topic}`)).includes(`/${region}/`),
      );
    }
    assert.match(await user.aws(away, 'ec2 describe-security-groups --group-names cache'), /sg-0b0b0b0b0b0b0b0b0/);
    assert.match(
      await user.aws(away, 'ecs describe-task-definition --task-definition web'),
      /"\/failover\/sessions\/url"/,
    );
    const { policy_arns } = JSON.parse(await user.tofu('output', '-json', 'failover'));
    assert.match(policy_arns.approver[`approver-${away}`], /^arn:.*us-west-2.*Approver/);
  },
  'a task definition can be applied while the other Region is down': async (user) => {
    const denied = await user.denying(
      ({ region }) => region === home,
      () => user.tofu('apply', '-auto-approve', '-target=aws_ecs_task_definition.web'),
    );
    assert.equal(denied, 0);
  },
  'an update of the stacks detaches no policy and no pager': async (user) => {
    user.configure({ ...config, runbook: 'https://example.com/runbook' });
    await user.gdf('export --to failover');
    assert.deepEqual(await plan(user), codeUpdate);
    await applyUntilEmpty(user);
  },
  'a stack that is replaced gets its policies attached and its pager subscribed again': async (user) => {
    const changes = await plan(user, `-replace=module.failover.aws_cloudformation_stack.failover-${away}`);
    for (const type of ['aws_iam_role_policy_attachment', 'aws_sns_topic_subscription'])
      assert.ok(changes.includes(`create ${type}`), type);
  },
  'without the variables, a role has only its own policies again': async (user) => {
    await writeRoot(user, withEveryVariable(user).replace(/^module "failover".*?^}/ms, formatModule()));
    await apply(user);
    assert.deepEqual(await readRole(user, 'on-call'), ['ReadOnlyAccess']);
  },
};

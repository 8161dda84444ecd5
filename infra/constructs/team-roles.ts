import { Annotations, Stack } from 'aws-cdk-lib';
import { CfnManagedPolicy, CfnPolicy, type IRole } from 'aws-cdk-lib/aws-iam';
import type { Construct } from 'constructs';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { splitPolicy } from '../policies/split-policy.ts';
import { buildApproverStatement, listEngineerStatements, listPipelineStatements } from '../policies/statements.ts';
import type { RegionContext } from './region-context.ts';

/** Your own roles, to which the stack attaches its policies. */
export interface TeamRoles {
  /** These get the operator and reader policies, and the Deny statements for engineers. */
  readonly operators?: readonly IRole[];
  /** These get the approver and reader policies, and the Deny statements for engineers. */
  readonly approvers?: readonly IRole[];
  /** These get the reader policy, and the Deny statements for engineers. */
  readonly readers?: readonly IRole[];
  /** The roles with which CloudFormation manages your caches. They can no longer create, delete or fail over the clusters. */
  readonly pipelines?: readonly IRole[];
}

export const listEngineers = ({ operators = [], approvers = [], readers = [] }: TeamRoles): readonly IRole[] => [
  ...operators,
  ...approvers,
  ...readers,
];

export const listRoleNames = (roles: readonly IRole[] = []): string[] => [
  ...new Set(roles.map(({ roleName }) => roleName)),
];

/** Throws a one-line error for a role that cannot take its policies. */
export const validateRoles = (scope: Construct, roles: TeamRoles): void => {
  const reject = (line: string): never => {
    throw new Error(`${scope.node.path}: roles: ${line}`);
  };
  for (const role of [...listEngineers(roles), ...(roles.pipelines ?? [])]) {
    if (typeof role?.roleName !== 'string')
      reject("expected lists of roles, such as [Role.fromRoleName(this, 'OnCall', 'OnCall')]");
    if (role.roleName.startsWith('AWSReservedSSO_'))
      reject(`only IAM Identity Center can change ${role.roleName}: add the policies to its permission set instead`);
  }
  const shared = listRoleNames(roles.pipelines).find((name) => listRoleNames(roles.operators).includes(name));
  if (shared)
    reject(`the Deny for pipelines would keep the operator ${shared} from breaking glass: use separate roles`);
};

/** Attaches the Deny statements that `gdf checklist` prints. Adds nothing without roles. */
export const addDenyPolicies = (scope: Construct, { context, roles }: DenyProps): void => {
  if (listEngineers(roles).length > 0) addEngineerPolicies(scope, { context, roles });
  if (!roles.pipelines?.length) return;
  for (const [index, text] of splitPolicy(listPipelineStatements(context.config)).entries())
    new CfnManagedPolicy(scope, `PipelineDeny${index + 1}`, {
      policyDocument: JSON.parse(text),
      roles: listRoleNames(roles.pipelines),
    });
};

interface DenyProps {
  readonly context: RegionContext;
  readonly roles: TeamRoles;
}

/** These are inline, because a role takes only ten managed policies by default. */
const addEngineerPolicies = (scope: Construct, { context: { config, region }, roles }: DenyProps): void => {
  const { stem } = deploymentNames(config);
  // The approvers do not get this statement, so it needs no condition.
  const { Condition: _, ...onlyApprovers } = buildApproverStatement(config);
  const statements = [
    ...listEngineerStatements(config),
    ...(config.approveInConsole && roles.approvers?.length ? [onlyApprovers] : []),
  ];
  // Operators may have to restore a backup manually.
  const exemptions: Readonly<Record<string, TeamRoles['operators']>> = {
    NoBackups: roles.operators,
    OnlyApprovers: roles.approvers,
  };
  for (const statement of statements) {
    const exempt = listRoleNames(exemptions[statement.Sid]);
    const denied = listRoleNames(listEngineers(roles)).filter((name) => !exempt.includes(name));
    if (denied.length === 0) continue;
    new CfnPolicy(scope, statement.Sid, {
      // Roles are global. With the same name, deleting one Region's stack would delete the other's policy.
      policyName: `${stem}-${region}-${statement.Sid}`,
      policyDocument: { Version: '2012-10-17', Statement: [statement] },
      roles: denied,
    });
  }
  if (!Stack.of(scope).stackName.startsWith(`${stem}-`))
    Annotations.of(scope).addWarningV2(
      'global-datastore-failover:functionNames',
      `The Deny for engineers covers only functions named ${stem}-*, but most function names begin with this stack's name. Deny lambda:Invoke* on those too, or name a new stack ${stem}-${region}.`,
    );
};

import { CfnResource, Stack } from 'aws-cdk-lib';
import type { IConstruct } from 'constructs';
import { maxTemplateBytes } from '../not-synthesised.ts';

/** What CloudFormation limits for a whole stack, including whatever a user has added to it. */
export type StackSize = Readonly<Record<'resources' | 'outputs' | 'bytes', number>>;

export interface StackUsage extends StackSize {
  /** The size of the template without indentation. */
  readonly minifiedBytes: number;
  /** The resources of the measured construct. */
  readonly ownResources: readonly OwnResource[];
  /** Their part of `bytes`. */
  readonly ownBytes: number;
}

interface OwnResource {
  readonly logicalId: string;
  /** Its path below the construct. */
  readonly path: string;
  readonly type: string;
  readonly properties: {
    readonly PolicyDocument?: object;
    readonly Roles?: readonly { readonly Ref?: string }[];
    readonly Environment?: { readonly Variables?: object };
  };
}

/**
 * IAM does not count white space. The limit for a role is its default quota.
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cloudformation-limits.html
 * https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html
 * https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html
 */
const limits = {
  resources: { rule: 'CloudFormation allows a stack', max: 500, unit: 'resources' },
  outputs: { rule: 'CloudFormation allows a stack', max: 200, unit: 'outputs' },
  bytes: { rule: 'CloudFormation allows a template', max: maxTemplateBytes, unit: 'bytes' },
  role: { rule: 'IAM allows a role', max: 10, unit: 'managed policies' },
  managedPolicy: { rule: 'IAM allows a policy', max: 6_144, unit: 'characters' },
  inlinePolicy: { rule: 'IAM allows a policy', max: 10_240, unit: 'characters' },
  environment: { rule: 'Lambda allows a function', max: 4_096, unit: 'bytes of environment variables' },
} as const;

/** After validation, the CDK adds the parameter and the rule that check the bootstrap version. */
const bootstrapCheckBytes = 1000;

/** Whether the CDK indents a stack's template. It has no public getter for this. */
export const isIndented = (stack: Stack): boolean => Reflect.get(stack, '_suppressTemplateIndentation') === false;

/** Measures the stack that contains a construct. Call it during validation, when the aspects have added their tags. */
export const measureStack = (scope: IConstruct): StackUsage => {
  const stack = Stack.of(scope);
  // The CDK has no public way to read a template before it is written, and by then it is too late to fail.
  const template = Reflect.get(stack, '_toCloudFormation').call(stack);
  const { Resources = {}, Outputs = {} } = template;
  const indent = isIndented(stack) ? 1 : 0;
  const ownResources = scope.node.findAll().flatMap((child): readonly OwnResource[] => {
    if (!CfnResource.isCfnResource(child)) return [];
    const logicalId: string = stack.resolve(child.logicalId);
    const path = child.node.path.slice(scope.node.path.length + 1).replace(/\/Resource$/, '');
    return [{ logicalId, path, type: child.cfnResourceType, properties: Resources[logicalId]?.Properties ?? {} }];
  });
  return {
    resources: Object.keys(Resources).length,
    outputs: Object.keys(Outputs).length,
    bytes: countBytes(template, indent) + bootstrapCheckBytes,
    minifiedBytes: countBytes(template, 0) + bootstrapCheckBytes,
    ownResources,
    ownBytes: countBytes(
      { Resources: Object.fromEntries(ownResources.map(({ logicalId: id }) => [id, Resources[id]])) },
      indent,
    ),
  };
};

const countBytes = (value: object, indent: number): number =>
  Buffer.byteLength(JSON.stringify(value, undefined, indent));

interface Requirement {
  readonly limit: keyof typeof limits;
  /** The role, policy or function that has the requirement. Absent for the whole stack. */
  readonly consumer?: string;
  readonly needs: number;
}

export interface ExceededLimit extends Requirement {
  /** One sentence, with the limit and what the stack needs. */
  readonly description: string;
}

/** Finds the most exceeded of the limits at which AWS would reject the stack, perhaps during its deployment. Pure. */
export const findExceededLimit = (usage: StackUsage): ExceededLimit | undefined => {
  const getShare = ({ limit, needs }: Requirement): number => needs / limits[limit].max;
  const [worst] = [
    ...listRoleRequirements(usage.ownResources),
    ...usage.ownResources.flatMap(listResourceRequirements),
    ...(['resources', 'outputs', 'bytes'] as const).map((limit): Requirement => ({ limit, needs: usage[limit] })),
  ].sort((a, b) => getShare(b) - getShare(a));
  if (!worst || getShare(worst) <= 1) return undefined;
  const { rule, max, unit } = limits[worst.limit];
  const [allowed, needed] = [max, worst.needs].map((count) => count.toLocaleString('en-GB'));
  return { ...worst, description: `${rule} ${allowed} ${unit}, and ${worst.consumer ?? 'this one'} needs ${needed}.` };
};

const listRoleRequirements = (resources: readonly OwnResource[]): readonly Requirement[] => {
  const attachments = resources.flatMap(({ type, properties: { Roles } }) =>
    type === 'AWS::IAM::ManagedPolicy' ? (Roles ?? []) : [],
  );
  return resources
    .filter(({ type }) => type === 'AWS::IAM::Role')
    .map(({ logicalId, path }) => ({
      limit: 'role',
      consumer: path.replace(/^.*\/(\w+)Role$/, '$1'),
      needs: attachments.filter(({ Ref }) => Ref === logicalId).length,
    }));
};

const listResourceRequirements = ({ type, path: consumer, properties }: OwnResource): readonly Requirement[] => {
  const { PolicyDocument = {}, Environment: { Variables } = {} } = properties;
  if (type === 'AWS::IAM::Policy') return [{ limit: 'inlinePolicy', consumer, needs: countCharacters(PolicyDocument) }];
  if (type === 'AWS::IAM::ManagedPolicy')
    return [{ limit: 'managedPolicy', consumer, needs: countCharacters(PolicyDocument) }];
  return Variables ? [{ limit: 'environment', consumer, needs: countCharacters(Variables) }] : [];
};

/** Counts 120 characters for each reference, which is replaced with an ARN during deployment. */
const countCharacters = (value: object): number =>
  JSON.stringify(value).replace(/\{"(?:Ref|Fn::GetAtt)":[^}]*\}/g, 'x'.repeat(120)).length;

import { isDeepStrictEqual } from 'node:util';
import { resolve } from '../../sandbox/cloudformation/intrinsics.ts';
import { registry } from '../../sandbox/cloudformation/registry.ts';
import { createDeployContext, createStackLookup, sortResources } from '../../sandbox/cloudformation/stack.ts';
import {
  type AssembledStack,
  type Assembly,
  type DeployedResource,
  type DeployedStack,
  type Targets,
  TrustPolicies,
} from '../../sandbox/cloudformation.ts';
import type { Iam } from '../../sandbox/iam.ts';

/*
 * A simulated stack update: first the new and changed resources, in dependency order, and then the cleanup.
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-updating-stacks-monitor-stack.html
 *
 * Unlike in AWS, operations are instantaneous, run sequentially, and never roll back. IAM is immediately consistent.
 */

const [role, policy, managedPolicy] = ['AWS::IAM::Role', 'AWS::IAM::Policy', 'AWS::IAM::ManagedPolicy'];
const lambdaFunction = 'AWS::Lambda::Function';
const alarmActions = ['AlarmActions', 'OKActions', 'InsufficientDataActions'];

/**
 * The changes that are simulated. Before you add one, make sure that the type's schema does not list it under
 * `createOnlyProperties`, and that the simulated service keeps its state when the resource is deployed again.
 */
const updatable: Readonly<Record<string, readonly string[]>> = {
  [role]: ['Description', 'Policies', 'Tags'],
  [policy]: ['PolicyDocument'],
  [managedPolicy]: ['PolicyDocument'],
  'AWS::S3::Bucket': ['ReplicationConfiguration'],
  'AWS::S3::BucketPolicy': ['PolicyDocument'],
  [lambdaFunction]: ['Code', 'Runtime', 'Timeout', 'Description', 'Environment', 'LoggingConfig', 'Role'],
  // A running execution keeps its definition, in AWS and in the sandbox.
  // https://docs.aws.amazon.com/sdkfornet/v3/apidocs/items/StepFunctions/TUpdateStateMachineRequest.html
  'AWS::StepFunctions::StateMachine': ['DefinitionString'],
  'AWS::Events::Rule': ['Description', 'EventPattern'],
  'AWS::Scheduler::Schedule': ['Target'],
  'AWS::CloudWatch::Alarm': ['AlarmDescription', 'Dimensions', 'WarmUpConfiguration', ...alarmActions],
  'AWS::CloudWatch::CompositeAlarm': ['AlarmDescription', 'AlarmRule', ...alarmActions],
  'AWS::CloudWatch::Dashboard': ['DashboardBody'],
};

/** The sandbox keeps a deleted log group's lines. */
const deletable = [role, policy, managedPolicy, 'AWS::Logs::LogGroup'];

type Properties = Readonly<Record<string, unknown>>;

export interface LiveResource extends DeployedResource {
  /** With every intrinsic function resolved. */
  readonly properties: Properties;
}

export interface Operation {
  /** `configure` gives a function its new settings. It runs its old code until the `update` that follows. */
  readonly action: 'create' | 'configure' | 'update' | 'delete';
  readonly resource: LiveResource;
}

type Services = Omit<Targets, 'iam' | 'policies' | 'trusts'> & { readonly iam: Iam };

/** A deployed stack that can be updated. */
export class LiveStack {
  /** The stacks that were deployed from this assembly. */
  static allOf(assembly: Assembly, { stacks, services }: { stacks: readonly DeployedStack[]; services: Services }) {
    return stacks.map((deployed) => new LiveStack(assembly, { deployed, services }));
  }

  readonly resources: Map<string, LiveResource> = new Map();
  readonly #targets: Targets & Services;
  #stack: AssembledStack;
  #assets: Assembly['assets'];

  private constructor(assembly: Assembly, { deployed, services }: { deployed: DeployedStack; services: Services }) {
    this.#stack = stackIn(assembly, deployed.name);
    this.#assets = assembly.assets;
    this.#targets = { ...services, trusts: new TrustPolicies(), policies: new Map() };
    for (const resource of deployed.resources) {
      const properties = this.#propertiesOf(resource.logicalId);
      this.resources.set(resource.logicalId, { ...resource, properties });
      if (resource.type === role) this.#targets.trusts.set(arnOf(resource), properties.AssumeRolePolicyDocument);
    }
  }

  get region(): string {
    return this.#stack.region;
  }

  /**
   * Updates the stack, pausing after each operation. Throws on a change that is not simulated. CloudFormation may
   * process independent resources in any order; `reversed` starts from the end of the template.
   */
  async *update(assembly: Assembly, { reversed = false } = {}): AsyncGenerator<Operation> {
    const before = this.#stack;
    this.#stack = stackIn(assembly, before.name);
    this.#assets = new Map([...this.#assets, ...assembly.assets]);
    const { Resources } = this.#stack.template;
    for (const logicalId of ordered(this.#stack, reversed)) yield* this.#put(logicalId);

    const removed = ordered(before, reversed).filter((logicalId) => !Resources[logicalId]);
    for (const logicalId of removed.toReversed()) {
      const resource = this.resources.get(logicalId) as LiveResource;
      if (!deletable.includes(resource.type)) throw this.#notSimulated(resource, 'its deletion');
      this.resources.delete(logicalId);
      this.#renewRoles(resource);
      yield { action: 'delete', resource };
    }
  }

  /** The resources that attach a policy to a role. */
  policiesOf({ ref }: DeployedResource): readonly LiveResource[] {
    return [...this.resources.values()].filter((each) => rolesOf(each).includes(ref));
  }

  async *#put(logicalId: string): AsyncGenerator<Operation> {
    const type = String(this.#stack.template.Resources[logicalId]?.Type);
    const properties = this.#propertiesOf(logicalId);
    const old = this.resources.get(logicalId);
    if (!old) {
      const resource = { logicalId, type, properties, ...(await this.#deploy({ logicalId, type, properties })) };
      this.resources.set(logicalId, resource);
      return yield { action: 'create', resource };
    }
    if (old.type !== type) throw this.#notSimulated(old, 'a change of its type');
    const changed = Object.keys({ ...old.properties, ...properties }).filter(
      (name) => !isDeepStrictEqual(old.properties[name], properties[name]),
    );
    const refused = changed.filter((name) => !updatable[type]?.includes(name));
    if (refused.length > 0) throw this.#notSimulated(old, `a change of ${refused.join(', ')}`);

    // CloudFormation calls UpdateFunctionConfiguration and UpdateFunctionCode, and "invocations can happen between".
    // https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-lambda-function.html
    if (changed.includes('Code') && changed.length > 1) {
      const resource = await this.#change({ ...old, properties: { ...properties, Code: old.properties.Code } });
      yield { action: 'configure', resource };
    }
    if (changed.length > 0) yield { action: 'update', resource: await this.#change({ ...old, properties }) };
  }

  async #change(resource: LiveResource): Promise<LiveResource> {
    const { lambda } = this.#targets;
    this.resources.set(resource.logicalId, resource);
    if (resource.type === lambdaFunction) {
      // The asynchronous invocation settings are a separate resource and survive the update.
      const { asyncConfig } = lambda.find(resource.ref, this.region) ?? {};
      const deploy: typeof lambda.deploy = (spec) => lambda.deploy({ ...spec, ...(asyncConfig && { asyncConfig }) });
      await this.#deploy(resource, { ...this.#targets, lambda: { ...lambda, deploy } });
    } else if (resource.type.startsWith('AWS::IAM::')) this.#renewRoles(resource);
    else await this.#deploy(resource);
    return resource;
  }

  /**
   * The sandbox's IAM cannot edit or detach a single policy, so each affected role is rebuilt from the resources that
   * currently exist. This is synchronous, so no request sees a partial state.
   */
  #renewRoles(changed: LiveResource): void {
    const { iam } = this.#targets;
    if (changed.type === role) iam.remove(arnOf(changed));
    const names = changed.type === role ? [changed.ref] : rolesOf(changed);
    for (const each of this.resources.values()) {
      if (each.type !== role || !names.includes(each.ref)) continue;
      iam.remove(arnOf(each));
      void this.#deploy(each);
      for (const { properties } of this.policiesOf(each)) iam.allow(arnOf(each), properties.PolicyDocument);
    }
  }

  #deploy({ logicalId, type, properties }: Omit<LiveResource, 'ref'>, targets: Targets = this.#targets) {
    const kind = registry[type];
    if (!kind) throw this.#notSimulated({ logicalId, type }, 'this type');
    return kind.deploy(properties, createDeployContext(this.#stack, { logicalId, targets, assets: this.#assets }));
  }

  #propertiesOf(logicalId: string): Properties {
    const { Properties } = this.#stack.template.Resources[logicalId] ?? {};
    return resolve(Properties, createStackLookup(this.#stack, this.resources)) as Properties;
  }

  #notSimulated({ logicalId, type }: Pick<LiveResource, 'logicalId' | 'type'>, what: string): Error {
    return new Error(`stack ${this.#stack.name}, ${logicalId} (${type}): the update does not simulate ${what}`);
  }
}

export const arnOf = ({ attributes }: DeployedResource): string => String(attributes?.Arn);

const rolesOf = ({ properties }: LiveResource): readonly unknown[] => [properties.Roles ?? []].flat();

const stackIn = ({ stacks }: Assembly, name: string): AssembledStack => {
  const stack = stacks.find((each) => each.name === name);
  if (!stack) throw new Error(`the assembly has no stack ${name}`);
  return stack;
};

const ordered = ({ template }: AssembledStack, reversed: boolean): readonly string[] => {
  if (!reversed) return sortResources(template);
  const resources = Object.entries(template.Resources).map(
    ([id, resource]) => [id, { ...resource, DependsOn: resource.DependsOn.toReversed() }] as const,
  );
  return sortResources({ Resources: Object.fromEntries(resources.toReversed()) });
};

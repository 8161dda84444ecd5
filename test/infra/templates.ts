import { readFileSync } from 'node:fs';
import path from 'node:path';
import { freshAssembly } from '../../sandbox/world/assembly.ts';

/** A resource in a template. `at` reads its properties by path. */
interface Resource {
  readonly Type: string;
  readonly Properties: Readonly<Record<string, unknown>>;
  readonly DependsOn?: readonly string[];
  readonly DeletionPolicy?: string;
}

export interface SynthesisedStack {
  readonly resources: Readonly<Record<string, Resource>>;
  readonly ofType: (type: string) => readonly Resource[];
  /** The template as it is uploaded. */
  readonly text: string;
}

/** The demo's templates by stack name, as synthesised by Jest's global setup. */
export const demoTemplates = async (): Promise<ReadonlyMap<string, SynthesisedStack>> => {
  const { directory } = await freshAssembly();
  return new Map(
    ['failover-us-east-1', 'failover-us-west-2', 'failover-witness-eu-west-1'].map((name) => [
      name,
      templateIn(directory, name),
    ]),
  );
};

export const templateIn = (directory: string, name: string): SynthesisedStack =>
  view(readFileSync(path.join(directory, `${name}.template.json`), 'utf8'));

export const stackOf = (stacks: ReadonlyMap<string, SynthesisedStack>, name: string): SynthesisedStack => {
  const stack = stacks.get(name);
  if (!stack) throw new Error(`${name} was not synthesised`);
  return stack;
};

export const view = (text: string): SynthesisedStack => {
  const { Resources: resources }: { Resources: Record<string, Resource> } = JSON.parse(text);
  return { resources, ofType: (type) => Object.values(resources).filter(({ Type }) => Type === type), text };
};

/** One statement in a role, and the function (or state machine, or schedule) that uses the role. */
export interface RoleGrant {
  readonly holder: string;
  readonly sid: string | undefined;
  readonly effect: string;
  readonly actions: readonly string[];
  readonly resources: readonly unknown[];
  readonly conditions: Readonly<Record<string, Record<string, unknown>>>;
}

interface Statement {
  readonly Sid?: string;
  readonly Effect: string;
  readonly Action: string | string[];
  readonly Resource: unknown;
  readonly Condition?: Record<string, Record<string, unknown>>;
}

/** A policy and the logical id of the resource that contains it. */
interface Policy {
  readonly id: string;
  /** The logical id of its role, if it has one. */
  readonly role: string | undefined;
  /** Undefined for a managed policy. */
  readonly inlineName: string | undefined;
  readonly document: { readonly Statement: readonly Statement[] };
}

/** Lists both standalone policy resources and the inline policies in roles. */
export const policiesIn = ({ resources }: SynthesisedStack): readonly Policy[] =>
  Object.entries(resources).flatMap(([id, { Type, Properties }]) => {
    const isRole = Type === 'AWS::IAM::Role';
    if (!isRole && !/^AWS::IAM::(Managed)?Policy$/.test(Type)) return [];
    const policies = (isRole ? (Properties.Policies ?? []) : [Properties]) as {
      PolicyName?: string;
      PolicyDocument: Policy['document'];
      Roles?: { Ref: string }[];
    }[];
    return policies.map(({ PolicyName, PolicyDocument, Roles }) => ({
      id,
      role: isRole ? id : Roles?.[0]?.Ref,
      inlineName: PolicyName,
      document: PolicyDocument,
    }));
  });

/** Lists every statement in every role under its construct name: `PromoteRegion`, `TouchCache`, … */
export const grantsIn = (stack: SynthesisedStack): readonly RoleGrant[] =>
  policiesIn(stack).flatMap(({ role, document }) => {
    if (!role) return [];
    return document.Statement.map((statement) => ({
      holder: holderOf(role),
      sid: statement.Sid,
      effect: statement.Effect,
      actions: [statement.Action].flat(),
      resources: [statement.Resource].flat(),
      conditions: statement.Condition ?? {},
    }));
  });

/** `FailoverWorkflowPromoteRegionRole1A2B3C4D` belongs to `PromoteRegion`. */
const holderOf = (role: string): string =>
  role
    .replace(/Role[0-9A-F]{8}$/, '')
    .replace(
      /^Failover((?:GameDays)?Workflow|Triggers|TouchCache[a-z]+|Probe(?=Probe)|Reconcile(?=Reconcile)|Witness(?=Witness))?/,
      '',
    );

/** Returns each function's properties by construct name. */
export const functionsIn = (stack: SynthesisedStack): ReadonlyMap<string, Readonly<Record<string, unknown>>> =>
  new Map(
    stack.ofType('AWS::Lambda::Function').map(({ Properties }) => {
      const { Environment } = Properties as { Environment: { Variables: Record<string, string> } };
      return [Environment.Variables.POWERTOOLS_SERVICE_NAME ?? '', Properties];
    }),
  );

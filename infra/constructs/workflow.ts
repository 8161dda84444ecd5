import { readFileSync } from 'node:fs';
import path from 'node:path';
import { PolicyStatement, Role, ServicePrincipal } from 'aws-cdk-lib/aws-iam';
import { LogGroup } from 'aws-cdk-lib/aws-logs';
import { DefinitionBody, LogLevel, StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import { Construct } from 'constructs';
import { gdf, print } from '../../functions/contract/advice.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { variables } from '../../functions/contract/settings.ts';
import { acknowledgeWildcard } from './acknowledge.ts';
import { root } from './files.ts';
import type { Grant } from './grants/grant.ts';
import { getLogGroupProps } from './platform.ts';
import type { RegionContext } from './region-context.ts';
import { createArnBuilder, listProtectedEntries } from './region-context.ts';
import type { TaskFunction } from './task-function.ts';

export interface WorkflowProps {
  readonly context: RegionContext;
  /** The name of the workflow and of its definition in `state-machines/`. */
  readonly name: string;
  /** Creates the functions for the workflow's Task states, keyed by state name. */
  readonly tasks: (scope: Construct) => Readonly<Record<string, TaskFunction>>;
  /**
   * Allows the state machine to send pages directly to `${Topic}`, without a function.
   * @default - not allowed
   */
  readonly page?: Grant;
}

/** A state machine and the functions for its Task states. It has permission to invoke only these functions. */
export class Workflow extends Construct {
  readonly stateMachine: StateMachine;

  constructor(scope: Construct, id: string, { context, name, tasks: createTasks, page }: WorkflowProps) {
    super(scope, id);
    const tasks = Object.entries(createTasks(this));
    const stateMachineName = deploymentNames(context.config).machine(name);

    const role = new Role(this, 'Role', {
      assumedBy: new ServicePrincipal('states.amazonaws.com', {
        conditions: { StringEquals: { 'aws:SourceAccount': context.config.account } },
      }),
    });
    role.addToPrincipalPolicy(
      new PolicyStatement({
        sid: 'RunTasks',
        actions: ['lambda:InvokeFunction'],
        resources: tasks.map(([, task]) => task.functionArn),
      }),
    );
    for (const { because: _, ...statement } of page?.statements ?? [])
      role.addToPrincipalPolicy(new PolicyStatement(statement));
    acknowledgeWildcard(role, {
      resources: ['*'],
      reason: 'Step Functions requires * to deliver logs and X-Ray traces.',
    });

    this.stateMachine = new StateMachine(this, 'StateMachine', {
      stateMachineName,
      // The definition is inlined so that it appears in templates and diffs.
      definitionBody: DefinitionBody.fromString(readDefinition(name, context)),
      definitionSubstitutions: {
        ...(page && { Topic: page.environment?.[variables.topicArn] ?? '' }),
        ...Object.fromEntries(tasks.map(([state, task]) => [state, task.functionArn])),
      },
      role,
      logs: {
        destination: new LogGroup(this, 'Log', {
          // With this prefix, the log group does not use space in the account's size-limited policy for log deliveries.
          // https://docs.aws.amazon.com/step-functions/latest/dg/bp-cwl.html
          // The `failover` log group keeps its generated name, because renaming it would delete the existing logs.
          ...(name !== names.stateMachine && { logGroupName: `/aws/vendedlogs/states/${stateMachineName}` }),
          ...getLogGroupProps(context.config),
        }),
        level: LogLevel.ALL,
        // Inputs contain the task tokens for approval requests. The execution history has the full data.
        includeExecutionData: false,
      },
      tracingEnabled: true,
    });
  }
}

/**
 * Above this count, a template can approach its 1 MB limit, so the definition's white space and comments are removed.
 */
const maxCachesWithIndentation = 20;

const readDefinition = (name: string, context: RegionContext): string => {
  const source = readFileSync(path.join(root, 'state-machines', `${name}.asl.json`), 'utf8');
  // cfn-lint reports an error for an ARN that has a placeholder for its partition.
  const definition = source
    .replace(/\$\{Partition\}/g, createArnBuilder(context).partition)
    .replace(/\$\{GdfStatus\}/g, print(context.config, gdf('status')));
  if (listProtectedEntries(context).length <= maxCachesWithIndentation) return definition;
  return JSON.stringify(JSON.parse(definition), (key, value) => (key === 'Comment' ? undefined : value));
};

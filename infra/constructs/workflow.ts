import { readFileSync } from 'node:fs';
import path from 'node:path';
import { PolicyStatement, Role, ServicePrincipal } from 'aws-cdk-lib/aws-iam';
import { LogGroup } from 'aws-cdk-lib/aws-logs';
import { DefinitionBody, LogLevel, StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import { Construct } from 'constructs';
import { gdf, print } from '../../functions/contract/advice.ts';
import { namesIn } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { variables } from '../../functions/contract/settings.ts';
import { acknowledgeWildcard } from './acknowledge.ts';
import { root } from './files.ts';
import type { Grant } from './grants/grant.ts';
import { logLifetime } from './platform.ts';
import type { RegionContext } from './region-context.ts';
import { arns, subjectsAt } from './region-context.ts';
import type { TaskFunction } from './task-function.ts';

export interface WorkflowProps {
  readonly context: RegionContext;
  /** The name of the workflow, and of its definition in `state-machines/`. */
  readonly name: string;
  /** Creates the functions of its Task states, by the names of the states. */
  readonly tasks: (scope: Construct) => Readonly<Record<string, TaskFunction>>;
  /** Lets the state machine page people without a function, through `${Topic}`. @default - it cannot */
  readonly page?: Grant;
}

/** A state machine and the functions of its Task states. It may invoke only these functions. */
export class Workflow extends Construct {
  readonly stateMachine: StateMachine;

  constructor(scope: Construct, id: string, { context, name, tasks: tasksIn, page }: WorkflowProps) {
    super(scope, id);
    const tasks = Object.entries(tasksIn(this));
    const stateMachineName = namesIn(context.config).machine(name);

    const role = new Role(this, 'Role', {
      assumedBy: new ServicePrincipal('states.amazonaws.com', {
        conditions: { StringEquals: { 'aws:SourceAccount': context.config.account } },
      }),
    });
    role.addToPolicy(
      new PolicyStatement({
        sid: 'RunTasks',
        actions: ['lambda:InvokeFunction'],
        resources: tasks.map(([, task]) => task.functionArn),
      }),
    );
    for (const { because: _, ...statement } of page?.statements ?? []) role.addToPolicy(new PolicyStatement(statement));
    acknowledgeWildcard(role, {
      resources: ['*'],
      because: 'The delivery of logs and X-Ray traces is granted to Step Functions on * only.',
    });

    this.stateMachine = new StateMachine(this, 'StateMachine', {
      stateMachineName,
      // The definition is inlined, so that templates and diffs show it.
      definitionBody: DefinitionBody.fromString(definitionOf(name, context)),
      definitionSubstitutions: {
        ...(page && { Topic: page.environment?.[variables.topicArn] ?? '' }),
        ...Object.fromEntries(tasks.map(([state, task]) => [state, task.functionArn])),
      },
      role,
      logs: {
        destination: new LogGroup(this, 'Log', {
          // With this prefix, the log group takes no space in the account's policy for log deliveries, which is limited
          // in size.
          // https://docs.aws.amazon.com/step-functions/latest/dg/bp-cwl.html
          // The log group of `failover` keeps its generated name, because a new name would delete the existing log.
          ...(name !== names.stateMachine && { logGroupName: `/aws/vendedlogs/states/${stateMachineName}` }),
          ...logLifetime(context.config),
        }),
        level: LogLevel.ALL,
        // Inputs contain the tokens that answer requests for approval. The execution's history has the full data.
        includeExecutionData: false,
      },
      tracingEnabled: true,
    });
  }
}

/** Above this, a template may come near its limit of 1 MB. A definition's white space and comments then make room for the exports. */
const maxSubjectsIndented = 20;

const definitionOf = (name: string, context: RegionContext): string => {
  const written = readFileSync(path.join(root, 'state-machines', `${name}.asl.json`), 'utf8');
  // cfn-lint reports an ARN with a placeholder for its partition as an error.
  const definition = written
    .replace(/\$\{Partition\}/g, arns(context).partition)
    .replace(/\$\{GdfStatus\}/g, print(context.config, gdf('status')));
  if (subjectsAt(context).length <= maxSubjectsIndented) return definition;
  return JSON.stringify(JSON.parse(definition), (key, value) => (key === 'Comment' ? undefined : value));
};

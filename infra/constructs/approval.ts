import type { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import type { Construct } from 'constructs';
import { names } from '../../functions/contract/names.ts';
import type { GrantProps } from './grants/all-grants.ts';
import { listLocalDatastores, type RegionContext } from './region-context.ts';
import { createTaskFactory } from './task-function.ts';
import { Workflow } from './workflow.ts';

/**
 * Whether operators can respond to this Region's approval requests in the console. Only datastores request approval.
 */
export const hasApproval = (context: RegionContext): boolean =>
  context.config.approveInConsole === true && listLocalDatastores(context).length > 0;

/** Adds the `failover-approval` state machine. Its function is the only one with permission to respond to a request. */
export const addApproval = (scope: Construct, { context, allow }: GrantProps): StateMachine =>
  new Workflow(scope, 'Approval', {
    context,
    name: names.approval,
    tasks: (workflow) => {
      const task = createTaskFactory(workflow, { config: context.config, usesSmallRole: true });
      return { AnswerRequest: task('AnswerRequest', [allow.readJournal, allow.respondToApprovals]) };
    },
  }).stateMachine;

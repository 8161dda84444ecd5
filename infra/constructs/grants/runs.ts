import type { IKey } from 'aws-cdk-lib/aws-kms';
import { names } from '../../../functions/contract/names.ts';
import { variables } from '../../../functions/contract/settings.ts';
import type { RegionContext } from '../region-context.ts';
import { arns } from '../region-context.ts';
import type { Topics } from '../topic.ts';
import { type Grant, grant, together } from './grant.ts';

/** Permissions for the workflow's executions. */
export const executionGrants = (context: RegionContext) => {
  const arn = arns(context);
  return {
    startRuns: grant(
      { sid: 'StartRuns', actions: ['states:StartExecution'], resources: [arn.stateMachine] },
      { [variables.stateMachineArn]: arn.stateMachine },
    ),
    /** Start switchovers in these Regions, and read their outcome. */
    startMoves: (...regions: readonly string[]): Grant =>
      together(
        grant({
          sid: 'StartMoves',
          actions: ['states:StartExecution'],
          resources: regions.map((region) => arn.workflow(names.stateMachine, region)),
        }),
        grant({
          sid: 'FollowMoves',
          actions: ['states:DescribeExecution'],
          resources: regions.map((region) => arn.executionsOf(names.stateMachine, region)),
          because: 'An execution is named when it starts; these are the executions of our state machine only.',
        }),
      ),
    /** Read the task token of a waiting run from its history, and answer with it. */
    answerRuns: together(
      grant({
        sid: 'ReadRequests',
        actions: ['states:GetExecutionHistory'],
        resources: [arn.executionsOf(names.stateMachine)],
        because: 'An execution is named when it starts; these are the executions of our state machine only.',
      }),
      grant({
        sid: 'AnswerRequests',
        actions: ['states:SendTaskSuccess', 'states:SendTaskFailure'],
        resources: [arn.stateMachine],
      }),
    ),
    /** Find out whether the run that holds a claim has ended. */
    describeRuns: grant({
      sid: 'LookAtRuns',
      actions: ['states:DescribeExecution'],
      resources: [arn.executionsOf(names.stateMachine)],
      because: 'An execution is named when it starts; these are the executions of our state machine only.',
    }),
  };
};

/** Permissions to notify people and machines. */
export const noticeGrants = (context: RegionContext, { plain, pager, chat }: Topics) => {
  const topics = [plain, pager ?? [], chat ?? []].flat();
  const resources = topics.map(({ topicArn }) => topicArn);
  const environment = {
    [variables.topicArn]: plain.topicArn,
    ...(pager && { [variables.pagerTopicArn]: pager.topicArn }),
    ...(chat && { [variables.chatTopicArn]: chat.topicArn }),
  };
  const publish = grant({ sid: 'PagePeople', actions: ['sns:Publish'], resources });
  return {
    pagePeople: { ...together(publish, useKeys(topics.flatMap(({ masterKey }) => masterKey ?? []))), environment },
    /** Read how many people get the pages. */
    readSubscriptions: grant({ sid: 'ReadSubscriptions', actions: ['sns:GetTopicAttributes'], resources }, environment),
    emitEvents: grant({ sid: 'TellMachines', actions: ['events:PutEvents'], resources: [arns(context).defaultBus] }),
  };
};

/**
 * Whoever publishes to an encrypted topic needs its key.
 * https://docs.aws.amazon.com/sns/latest/dg/sns-key-management.html
 */
const useKeys = (keys: readonly IKey[]): Grant =>
  grant({
    sid: 'EncryptPages',
    actions: ['kms:GenerateDataKey', 'kms:Decrypt'],
    resources: [...new Set(keys.map(({ keyArn }) => keyArn))],
  });

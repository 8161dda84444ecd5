import { Duration, Validations } from 'aws-cdk-lib';
import { ManagedPolicy, PolicyStatement } from 'aws-cdk-lib/aws-iam';
import { EventSourceMapping } from 'aws-cdk-lib/aws-lambda';
import { ContextAttribute, ScheduleTargetInput } from 'aws-cdk-lib/aws-scheduler';
import { Queue, QueueEncryption } from 'aws-cdk-lib/aws-sqs';
import { Construct } from 'constructs';
import { variables } from '../../functions/contract/settings.ts';
import { EveryMinute, onlyNow, untraced } from './every-minute.ts';
import type { Granted } from './grants/vocabulary.ts';
import { datastoresAt, isAnnouncing } from './region-context.ts';
import { TaskFunction } from './task-function.ts';

/** `Probe` checks the caches every 60 or 10 s, and publishes the metrics for the alarms. */
export class Probe extends Construct {
  constructor(scope: Construct, id: string, { context, allow }: Granted) {
    super(scope, id);
    const probe = new TaskFunction(this, 'Probe', {
      config: context.config,
      description: 'Touches the caches every few seconds and publishes the evidence.',
      timeout: Duration.seconds(60),
      memorySize: 256,
      ...onlyNow,
      ...untraced,
      may: [
        allow.readTopologyHere,
        allow.readMembers,
        allow.touchCaches,
        allow.useCredentials,
        allow.readOwnEndpoint,
        allow.readJournal,
        allow.noteInJournal,
        allow.readSwitch,
        allow.startRuns,
        allow.pagePeople,
        ...(isAnnouncing(context) ? [allow.nudgeOthers] : []),
      ],
    });
    const input = ScheduleTargetInput.fromObject({ scheduledAt: ContextAttribute.scheduledTime });
    new EveryMinute(this, 'EveryMinute', { context, target: probe, input });
    if (datastoresAt(context).some(([, { profile }]) => profile === 'fast')) new CheckQueue(this, 'Checks', { probe });
  }
}

/**
 * The timer of the profile `fast`: `Probe` sends itself one delayed message for each check, and so need not sleep
 * between checks.
 *
 * A message makes `Probe` send no other message. So it runs twice in a chain of requests, and Lambda's detection of
 * recursive loops, which stops a function after about 16, can stay on.
 * https://docs.aws.amazon.com/lambda/latest/dg/invocation-recursion.html
 */
class CheckQueue extends Construct {
  constructor(scope: Construct, id: string, { probe }: { readonly probe: TaskFunction }) {
    super(scope, id);
    // A standard queue, because a FIFO queue cannot delay a single message.
    const queue = new Queue(this, 'Queue', {
      encryption: QueueEncryption.SQS_MANAGED,
      enforceSSL: true,
      // A message is delayed by up to two minutes, and is useless soon after.
      retentionPeriod: Duration.minutes(3),
      // Lambda refuses a shorter time than the timeout of the function.
      ...(probe.timeout && { visibilityTimeout: probe.timeout }),
    });
    Validations?.of(queue).acknowledge({
      id: 'AwsSolutions::AwsSolutions-SQS3',
      reason:
        'A message holds only a time, and the next one follows in 10 s. A dead-letter queue would keep nothing of use.',
    });

    // A policy of its own: the mapping must wait for it, and the CDK may move a role's statements to further policies.
    const policy = new ManagedPolicy(this, 'Policy', {
      roles: probe.role ? [probe.role] : [],
      statements: [
        new PolicyStatement({ sid: 'QueueChecks', actions: ['sqs:SendMessage'], resources: [queue.queueArn] }),
        new PolicyStatement({
          sid: 'ReceiveChecks',
          actions: ['sqs:ReceiveMessage', 'sqs:DeleteMessage', 'sqs:GetQueueAttributes'],
          resources: [queue.queueArn],
        }),
      ],
    });
    // No batching window, which may hold a message for 20 s. No maximum concurrency, which keeps more pollers at work.
    // https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-scaling.html
    const mapping = new EventSourceMapping(this, 'Mapping', {
      target: probe,
      eventSourceArn: queue.queueArn,
      batchSize: 1,
    });
    // Lambda checks the permissions when it creates the mapping.
    mapping.node.addDependency(policy);
    probe.addEnvironment(variables.queueUrl, queue.queueUrl);
  }
}

import { Duration, Validations } from 'aws-cdk-lib';
import { ManagedPolicy, PolicyStatement } from 'aws-cdk-lib/aws-iam';
import { EventSourceMapping } from 'aws-cdk-lib/aws-lambda';
import { ContextAttribute, ScheduleTargetInput } from 'aws-cdk-lib/aws-scheduler';
import { Queue, QueueEncryption } from 'aws-cdk-lib/aws-sqs';
import { Construct } from 'constructs';
import { variables } from '../../functions/contract/settings.ts';
import { EveryMinute, untraced, withoutRetries } from './every-minute.ts';
import type { GrantProps } from './grants/all-grants.ts';
import { hasAnnouncePrimary, listLocalDatastores } from './region-context.ts';
import { TaskFunction } from './task-function.ts';

/** `Probe` checks the caches every 10 or 60 s and publishes the metrics for the alarms. */
export class Probe extends Construct {
  constructor(scope: Construct, id: string, { context, allow }: GrantProps) {
    super(scope, id);
    const probe = new TaskFunction(this, 'Probe', {
      config: context.config,
      description: 'Runs health checks on the caches and publishes the results.',
      timeout: Duration.seconds(60),
      memorySize: 256,
      ...withoutRetries,
      ...untraced,
      grants: [
        allow.readLocalTopology,
        allow.readMembers,
        allow.touchCaches,
        allow.fenceLocalCaches,
        allow.useCredentials,
        allow.readLocalEndpoint,
        allow.readJournal,
        allow.putJournalItems,
        allow.readSwitch,
        allow.startRuns,
        allow.publishPages,
        ...(hasAnnouncePrimary(context) ? [allow.triggerRemoteReconcile] : []),
      ],
    });
    const input = ScheduleTargetInput.fromObject({ scheduledAt: ContextAttribute.scheduledTime });
    new EveryMinute(this, 'EveryMinute', { context, target: probe, input });
    if (listLocalDatastores(context).some(([, { profile }]) => profile === 'fast'))
      new CheckQueue(this, 'Checks', { probe });
  }
}

/**
 * The timer for the `fast` profile. `Probe` sends itself one delayed message per check, so it does not need to sleep
 * between checks.
 *
 * Handling a message never sends another one, so `Probe` runs only twice in a request chain. Lambda's recursive loop
 * detection, which stops a function after about 16 invocations, can therefore stay enabled.
 * https://docs.aws.amazon.com/lambda/latest/dg/invocation-recursion.html
 */
class CheckQueue extends Construct {
  constructor(scope: Construct, id: string, { probe }: { readonly probe: TaskFunction }) {
    super(scope, id);
    // A standard queue, because FIFO queues do not support per-message delays.
    const queue = new Queue(this, 'Queue', {
      encryption: QueueEncryption.SQS_MANAGED,
      enforceSSL: true,
      // A message is delayed by up to two minutes and is useless soon afterwards.
      retentionPeriod: Duration.minutes(3),
      // Lambda rejects a visibility timeout that is shorter than the function timeout.
      ...(probe.timeout && { visibilityTimeout: probe.timeout }),
    });
    Validations.of(queue).acknowledge({
      id: 'AwsSolutions::AwsSolutions-SQS3',
      reason:
        'A message contains only a timestamp, and the next one follows in 10 s, so a dead-letter queue is of no use.',
    });

    // Use a separate policy, because the mapping must depend on it and the CDK may move a role's statements to overflow
    // policies.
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
    // Do not set a batching window, which can delay a message by 20 s, or a maximum concurrency, which keeps more
    // pollers running. https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-scaling.html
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

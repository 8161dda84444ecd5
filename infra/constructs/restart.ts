import { Duration } from 'aws-cdk-lib';
import { Match, Rule } from 'aws-cdk-lib/aws-events';
import { LambdaFunction } from 'aws-cdk-lib/aws-events-targets';
import { ScheduleTargetInput } from 'aws-cdk-lib/aws-scheduler';
import { Construct } from 'constructs';
import { namesIn } from '../../functions/contract/deployment.ts';
import { hostMembers, names } from '../../functions/contract/names.ts';
import { servicesIn } from '../../functions/contract/protected-caches.ts';
import { variables } from '../../functions/contract/settings.ts';
import type { Paging } from './alarms/parts.ts';
import { pageIfUnwatched } from './alarms/unwatched.ts';
import { EveryMinute, onlyNow, untraced } from './every-minute.ts';
import type { Granted } from './grants/vocabulary.ts';
import { arns, type RegionContext } from './region-context.ts';
import { TaskFunction } from './task-function.ts';

export const hasRestart = ({ config, region }: RegionContext): boolean => servicesIn(config, region).length > 0;

/** Restarts the ECS services of this Region when a host changes. One function serves all datastores and caches. */
export class Restart extends Construct {
  /** Starts `Restart` every minute. */
  readonly schedule: Construct;

  constructor(scope: Construct, id: string, { context, allow, page }: Granted & Pick<Paging, 'page'>) {
    super(scope, id);
    const { config } = context;
    const restart = new TaskFunction(this, 'Restart', {
      config,
      functionName: namesIn(config).restart,
      description: 'Restarts the listed ECS services when a host changes, and pages if a rollout does not end.',
      memorySize: 256,
      // A pass may gather changes for half a minute between two rounds of calls.
      timeout: Duration.seconds(120),
      ...onlyNow,
      ...untraced,
      may: [allow.readHosts, allow.restartServices, allow.noteRestarts, allow.pagePeople],
    });
    // CloudFormation gives the role a new name each time that it creates the function.
    if (restart.role) restart.addEnvironment(variables.installation, restart.role.roleName);

    this.schedule = new EveryMinute(this, 'EveryMinute', {
      context,
      target: restart,
      input: ScheduleTargetInput.fromObject({}),
    });
    // EventBridge delivers these events free of charge, and on a best-effort basis.
    // https://docs.aws.amazon.com/systems-manager/latest/userguide/sysman-paramstore-cwe.html
    new Rule(this, 'HostChanged', {
      description: 'Has Restart look at a host that was just published.',
      eventPattern: {
        source: ['aws.ssm'],
        detailType: ['Parameter Store Change'],
        // A bus takes only 30 rules with a wildcard, and the names of many caches would outgrow a pattern. So one
        // member matches the beginning of the name, and another its end.
        // https://docs.aws.amazon.com/eventbridge/latest/userguide/eb-quota.html
        resources: Match.prefix(arns(context).parameter(names.anyParameter.slice(0, -1))),
        detail: { name: hostMembers.flatMap((member) => Match.suffix(`/${member}`)) },
      },
      targets: [new LambdaFunction(restart, onlyNow)],
    });
    pageIfUnwatched(this, {
      watch: restart,
      trouble: 'services-unwatched',
      page,
      config,
    });
  }
}

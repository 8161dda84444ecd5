import type { ServiceId } from '../../sandbox/aws/service.ts';
import type { CallSite, Fault } from '../../sandbox/faults.ts';
import type { Scenario } from '../stage/stage.ts';
import { losePrimary, minute, staysFor, untilPublished, untilPublishedWithApproval } from './moves.ts';

interface Failing {
  readonly name: string;
  /** The start of the sentence "<about> while the primary Region is lost: …" */
  readonly about: string;
  readonly site: CallSite;
  readonly fault: Fault;
}

const standby = 'us-west-2';
const of = (service: ServiceId): CallSite => ({ service, region: standby, callers: 'functions' });

/** A service that the failover can do without. */
const dispensable = ({ name, about, site, fault }: Failing): Scenario => ({
  name: `${name}-in-a-loss`,
  about: `${about} while the primary Region is lost: the secondary is promoted once, and published.`,
  play: async (stage) => {
    stage.faults.add(site, fault);
    losePrimary(stage);
    // Random faults may hit both checks that bound the possible loss, in which case approval is requested first.
    await (site.chance === undefined ? untilPublished(stage) : untilPublishedWithApproval(stage));
  },
  expect: { promotions: 1, primary: standby },
});

/** A service without which no promotion can be decided or made. */
const indispensable = ({ name, about, site, fault }: Failing, pages: readonly string[] = []): Scenario => ({
  name: `${name}-in-a-loss`,
  about: `${about} for eight minutes while the primary Region is down: the secondary is promoted only afterwards.`,
  play: async (stage) => {
    const heal = stage.faults.add(site, fault);
    losePrimary(stage);
    await staysFor(stage, 8 * minute);
    heal();
    await untilPublishedWithApproval(stage);
  },
  expect: { promotions: 1, primary: standby, pages },
});

/** AWS services of the Region that takes over fail during the failover. */
export const services: readonly Scenario[] = [
  dispensable({
    name: 'sns-down',
    about: 'SNS of the secondary fails',
    site: of('sns'),
    fault: { kind: '500-before' },
  }),
  dispensable({
    name: 'cloudwatch-down',
    about: 'CloudWatch of the secondary fails',
    site: of('monitoring'),
    fault: { kind: '500-before' },
  }),
  dispensable({
    name: 'dynamodb-answers-lost',
    about: 'One in five DynamoDB responses in the secondary Region is lost after the call takes effect',
    site: { ...of('dynamodb'), chance: 0.2 },
    fault: { kind: '500-after' },
  }),
  dispensable({
    name: 'everything-slow',
    about: 'Every call in the secondary Region takes half a second longer',
    site: { region: standby, callers: 'functions' },
    fault: { kind: 'slow', ms: 500 },
  }),
  dispensable({
    name: 'everything-throttled',
    about: 'Every service in the secondary Region throttles one call in ten',
    site: { region: standby, callers: 'functions', chance: 0.1 },
    fault: { kind: 'throttle' },
  }),
  indispensable({
    name: 'dynamodb-down',
    about: 'DynamoDB of the secondary fails',
    site: of('dynamodb'),
    fault: { kind: '500-before' },
  }),
  indispensable({
    name: 'elasticache-down-in-the-heir',
    about: 'ElastiCache in the secondary Region also fails',
    site: of('elasticache'),
    fault: { kind: '500-before' },
  }),
  indispensable({
    name: 'lambda-down',
    about: 'Lambda in the secondary Region rejects invocations from functions',
    site: of('lambda'),
    fault: { kind: '500-before' },
  }),
  indispensable(
    {
      name: 'step-functions-down',
      about: 'Step Functions in the secondary Region cannot start executions',
      site: { ...of('states'), operation: 'StartExecution' },
      fault: { kind: '500-before' },
    },
    ['docs/runbook.md#alarms-dropped'],
  ),
];

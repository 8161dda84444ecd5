import type { Dashboard } from 'aws-cdk-lib/aws-cloudwatch';
import type { ITable } from 'aws-cdk-lib/aws-dynamodb';
import type { Connections, IConnectable } from 'aws-cdk-lib/aws-ec2';
import type { IManagedPolicy } from 'aws-cdk-lib/aws-iam';
import type { ITopic } from 'aws-cdk-lib/aws-sns';
import type { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import { Construct } from 'constructs';
import type { Config } from '../functions/contract/config.ts';
import { names } from '../functions/contract/names.ts';
import type { Region } from '../functions/contract/region.ts';
import { pageIfUnreported } from './constructs/alarms/backups.ts';
import { checksStopped } from './constructs/alarms/checks-stopped.ts';
import { OperationAlarms } from './constructs/alarms/operation.ts';
import { pageThrough } from './constructs/alarms/parts.ts';
import { addApproval, hasApproval } from './constructs/approval.ts';
import { Backups } from './constructs/backups.ts';
import { exportClaims } from './constructs/claims.ts';
import { addDashboard } from './constructs/dashboard.ts';
import { GameDays, hasGameDays } from './constructs/game-days.ts';
import { grantsAt } from './constructs/grants/vocabulary.ts';
import { Journal } from './constructs/journal.ts';
import { type OwnNetworkProps, ownNetwork } from './constructs/own-network.ts';
import { People } from './constructs/people.ts';
import { applyPlatformSettings } from './constructs/platform.ts';
import { refuseLongPolicies } from './constructs/policy-sizes.ts';
import { Probe } from './constructs/probe.ts';
import { Reconcile } from './constructs/reconcile.ts';
import type { RegionContext } from './constructs/region-context.ts';
import { cachesAt, datastoresAt } from './constructs/region-context.ts';
import { hasRestart, Restart } from './constructs/restart.ts';
import { Shared } from './constructs/shared.ts';
import { stackContext } from './constructs/stack-context.ts';
import { taskFunctions } from './constructs/task-functions.ts';
import { pagingTopics, type TopicProps } from './constructs/topic.ts';
import { TouchCache } from './constructs/touch-cache.ts';
import { Triggers } from './constructs/triggers.ts';
import { Workflow } from './constructs/workflow.ts';

export { GlobalDatastoreWitness } from './global-datastore-witness.ts';

export interface GlobalDatastoreFailoverProps extends OwnNetworkProps, TopicProps {
  /** What `defineConfig` returned: the same in every Region. */
  readonly config: Config;
  /** @default - that of the stack */
  readonly region?: Region;
}

/** An alias for existing users, in which `region` is required. */
export type GlobalDatastoreProps = Pick<Required<GlobalDatastoreFailoverProps>, 'config' | 'region'>;

/**
 * Fails the configured Global Datastores over to the Region of its stack. Put one into a stack in every member Region:
 * each promotes only its own Region, and needs nothing of the other Regions.
 */
export class GlobalDatastoreFailover extends Construct implements IConnectable {
  /** The workflow `failover`, which people may also start by hand with `{"datastore": "<name>"}`. */
  readonly stateMachine: StateMachine;
  /** The workflow `failover-approval`, with `approveInConsole`. Whoever may start it is an approver. */
  readonly approval: StateMachine | undefined;
  /** The workflow `game-day`, in the Region that takes over on the game days of some datastore. */
  readonly gameDay: StateMachine | undefined;
  /** The workflows `backup` and `restore`, if this Region backs up or restores a cache of `backups`. */
  readonly backup: StateMachine | undefined;
  readonly restore: StateMachine | undefined;
  /** The topic for all pages, as text. */
  readonly topic: ITopic;
  /** The topic for a pager that reads CloudWatch's alarms, if there is one. It gets only what needs a person. */
  readonly pagerTopic: ITopic | undefined;
  /** The topic for Slack or Teams through Amazon Q Developer, if there is one. */
  readonly chatTopic: ITopic | undefined;
  /** The dashboard of this Region, if the configuration says `dashboard`. You may add widgets. */
  readonly dashboard: Dashboard | undefined;
  /** The table with this Region's intentions and observations. It stays when the stack is deleted. */
  readonly journal: ITable;
  /** Allows people to start runs, turn the switch and acknowledge a promotion. Attached to nobody. */
  readonly operatorPolicy: IManagedPolicy;
  /**
   * Allows people to answer requests for approval. Attached to nobody. Give it to other people than `operatorPolicy`.
   */
  readonly approverPolicy: IManagedPolicy;
  /** Allows people to read what `gdf` shows, and no backups. Attached to nobody. */
  readonly readerPolicy: IManagedPolicy;
  /** The functions in `vpc`, which must be able to connect to the caches. Empty if no `vpc` is given. */
  readonly connections: Connections;

  constructor(scope: Construct, id: string, props: GlobalDatastoreFailoverProps) {
    super(scope, id);
    const { config } = props;
    const { connections, vpcConfig } = ownNetwork(this, props);
    const context: RegionContext = { ...stackContext(this, { ...props, among: config.regions }), vpcConfig };
    applyPlatformSettings(this, context);
    refuseLongPolicies(this);
    exportClaims(this, context);
    if (config.compact) new Shared(this, config);

    this.connections = connections;
    this.journal = new Journal(this, 'Journal');
    const topics = pagingTopics(this, context, props);
    [this.topic, this.pagerTopic, this.chatTopic] = [topics.plain, topics.pager, topics.chat];
    const stopped =
      config.fewerWakes && topics.pager ? checksStopped(this, { config, pager: topics.pager }) : undefined;
    const page = pageThrough(topics, { ...config, delay: stopped?.delay });
    const allow = grantsAt(context, { journal: this.journal, topics });

    const touchCaches = datastoresAt(context).map(
      ([name, datastore]) =>
        new TouchCache(this, `TouchCache-${name}`, { context, name, datastore, kind: 'datastores' }),
    );
    const { stateMachine } = new Workflow(this, 'Workflow', {
      context,
      name: names.stateMachine,
      tasks: (workflow) => taskFunctions(workflow, { context, allow }),
    });
    this.stateMachine = stateMachine;
    this.approval = hasApproval(context) ? addApproval(this, { context, allow }) : undefined;
    this.gameDay = hasGameDays(context) ? new GameDays(this, 'GameDays', { context, allow }).stateMachine : undefined;
    const people = new People(this, 'People', { context, journal: this.journal });
    this.operatorPolicy = people.operatorPolicy;
    this.approverPolicy = people.approverPolicy;
    this.readerPolicy = people.readerPolicy;

    const { receiveAlarm } = new Triggers(this, 'Triggers', { context, allow, page });
    const probe = new Probe(this, 'Probe', { context, allow });
    const reconcile = new Reconcile(this, 'Reconcile', { context, allow });
    // Without `TouchCache`, every check of a new datastore would fail and raise a false alarm.
    for (const each of [probe, reconcile]) each.node.addDependency(...touchCaches);
    const operation = new OperationAlarms(this, 'Operation', {
      stateMachine,
      gameDay: this.gameDay,
      reconcile: reconcile.function,
      receiveAlarm,
      config,
      page,
    });
    const backups = cachesAt(context).length > 0 ? new Backups(this, 'Backups', { context, allow, page }) : undefined;
    if (backups) {
      [this.backup, this.restore] = [backups.backup, backups.restore];
      const { pager, chat } = topics;
      if (pager ?? chat) pageIfUnreported(backups, { page: pageThrough({ pager, chat }), config });
    }
    const restart = hasRestart(context) ? new Restart(this, 'Restart', { context, allow, page }) : undefined;
    const schedules = [backups?.watchSchedule ?? [], restart?.schedule ?? []].flat();
    stopped?.addAlarm({ suppressor: operation.timedOut, schedules });
    this.dashboard = config.dashboard ? addDashboard(this, { context, pagePeople: allow.pagePeople }) : undefined;
  }
}

import type { Dashboard } from 'aws-cdk-lib/aws-cloudwatch';
import type { ITable } from 'aws-cdk-lib/aws-dynamodb';
import type { Connections, IConnectable } from 'aws-cdk-lib/aws-ec2';
import type { IManagedPolicy } from 'aws-cdk-lib/aws-iam';
import type { ITopic } from 'aws-cdk-lib/aws-sns';
import type { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import { Construct } from 'constructs';
import type { Config } from '../functions/contract/config.ts';
import { names } from '../functions/contract/names.ts';
import { hasDatastores } from '../functions/contract/protected-caches.ts';
import type { Region } from '../functions/contract/region.ts';
import { AccessPolicies } from './constructs/access-policies.ts';
import { addUnreportedAlarms } from './constructs/alarms/backups.ts';
import { createChecksStoppedAlarm } from './constructs/alarms/checks-stopped.ts';
import { createPageAction } from './constructs/alarms/common.ts';
import { addApproval, hasApproval } from './constructs/approval.ts';
import { requireBackupCopies } from './constructs/backup-buckets.ts';
import { Backups } from './constructs/backups.ts';
import { validateCapacity } from './constructs/capacity.ts';
import { addDashboard } from './constructs/dashboard.ts';
import { GameDays, hasGameDays } from './constructs/game-days.ts';
import { createGrants } from './constructs/grants/all-grants.ts';
import { Journal } from './constructs/journal.ts';
import { addBackupsOnlyMonitors, addFailoverMonitors } from './constructs/monitors.ts';
import { exportOwnership } from './constructs/ownership.ts';
import { applyPlatformSettings } from './constructs/platform.ts';
import type { RegionContext } from './constructs/region-context.ts';
import { listLocalBackups, listLocalDatastores } from './constructs/region-context.ts';
import { hasRestart, Restart } from './constructs/restart.ts';
import { Shared } from './constructs/shared.ts';
import { resolveConfig, resolveStackContext } from './constructs/stack-context.ts';
import { createFailoverTasks } from './constructs/task-functions.ts';
import type { TeamRoles } from './constructs/team-roles.ts';
import { createPagingTopics, type TopicProps } from './constructs/topic.ts';
import { TouchCache } from './constructs/touch-cache.ts';
import { resolveConstructNetwork, type VpcNetworkProps } from './constructs/vpc-network.ts';
import { Workflow } from './constructs/workflow.ts';

export { GlobalDatastoreWitness } from './global-datastore-witness.ts';

export interface GlobalDatastoreFailoverProps extends VpcNetworkProps, TopicProps {
  /** The result of `defineConfig`. Use the same configuration in every Region. */
  readonly config: Config;
  /** @default - the stack's Region */
  readonly region?: Region;
  /**
   * The roles of your engineers and your pipeline.
   * @default - no policy is attached to any of your roles
   */
  readonly roles?: TeamRoles;
}

/**
 * Fails the configured Global Datastores over to its stack's Region. Add one to a stack in every member Region. Each
 * promotes only its own Region and does not depend on the other Regions.
 */
export class GlobalDatastoreFailover extends Construct implements IConnectable {
  /**
   * The `failover` workflow. Operators can also start it manually with `{"datastore": "<name>"}`. Reading it
   * in a deployment without datastores throws an error.
   */
  readonly stateMachine!: StateMachine;
  /**
   * The `failover-approval` workflow, if `approveInConsole` is enabled. Anyone with permission to start it can approve.
   */
  readonly approval: StateMachine | undefined;
  /** The `game-day` workflow, if this Region is a game day target. */
  readonly gameDay: StateMachine | undefined;
  /**
   * The `backup` workflow, if this Region backs up a datastore or a cache.
   */
  readonly backup: StateMachine | undefined;
  /** The `restore` workflow, if this Region has a cache that is listed under `backups`. */
  readonly restore: StateMachine | undefined;
  /** The topic that receives all pages as plain text. */
  readonly topic: ITopic;
  /** The topic for a pager that accepts CloudWatch alarms, if configured. It receives only actionable alerts. */
  readonly pagerTopic: ITopic | undefined;
  /** The topic for Slack or Teams through Amazon Q Developer, if configured. */
  readonly chatTopic: ITopic | undefined;
  /** This Region's dashboard, if `dashboard` is enabled. You can add widgets to it. */
  readonly dashboard: Dashboard | undefined;
  /** The table with this Region's intent records and observed state. It is retained when the stack is deleted. */
  readonly journal: ITable;
  /**
   * Allows operators to start runs, pause or resume automation, and acknowledge a promotion. Attached only to
   * `roles.operators`.
   */
  readonly operatorPolicy: IManagedPolicy;
  /**
   * Allows approvers to respond to approval requests. Attached only to `roles.approvers`. Use different principals
   * than for `operatorPolicy`.
   */
  readonly approverPolicy: IManagedPolicy;
  /** Grants read-only access for `gdf`, excluding backup contents. Attached only to the engineers in `roles`. */
  readonly readerPolicy: IManagedPolicy;
  /**
   * The connections of the functions in `vpc`, which must be able to reach the caches. Empty if `vpc` is not specified.
   */
  readonly connections: Connections;

  constructor(scope: Construct, id: string, props: GlobalDatastoreFailoverProps) {
    super(scope, id);
    const config = resolveConfig(props.config);
    const { connections, vpcConfig } = resolveConstructNetwork(this, props);
    const context: RegionContext = {
      ...resolveStackContext(this, { ...props, config, allowedRegions: config.regions }),
      vpcConfig,
    };
    applyPlatformSettings(this, context);
    validateCapacity(this, context, (stack, trial) => new GlobalDatastoreFailover(stack, id, { config: trial }));
    exportOwnership(this, context);
    if (config.compact) new Shared(this, context);

    this.connections = connections;
    this.journal = new Journal(this, 'Journal');
    const topics = createPagingTopics(this, context, props);
    [this.topic, this.pagerTopic, this.chatTopic] = [topics.plain, topics.pager, topics.chat];
    const checksStoppedAlarm = topics.pager
      ? createChecksStoppedAlarm(this, { config, pager: topics.pager })
      : undefined;
    const page = createPageAction(topics, checksStoppedAlarm?.delay);
    const allow = createGrants(context, { journal: this.journal, topics });

    const touchCaches = listLocalDatastores(context).map(
      ([name, datastore]) =>
        new TouchCache(this, `TouchCache-${name}`, { context, name, datastore, kind: 'datastores' }),
    );
    const stateMachine = hasDatastores(config)
      ? new Workflow(this, 'Workflow', {
          context,
          name: names.stateMachine,
          tasks: (workflow) => createFailoverTasks(workflow, { context, allow }),
        }).stateMachine
      : undefined;
    if (stateMachine) this.stateMachine = stateMachine;
    else makeStateMachineThrow(this);
    this.approval = hasApproval(context) ? addApproval(this, { context, allow }) : undefined;
    this.gameDay = hasGameDays(context) ? new GameDays(this, 'GameDays', { context, allow }).stateMachine : undefined;
    const accessPolicies = new AccessPolicies(this, 'People', { context, journal: this.journal, roles: props.roles });
    this.operatorPolicy = accessPolicies.operatorPolicy;
    this.approverPolicy = accessPolicies.approverPolicy;
    this.readerPolicy = accessPolicies.readerPolicy;

    const operationalAlarms = stateMachine
      ? addFailoverMonitors(this, {
          context,
          allow,
          page,
          touchCaches,
          stateMachine,
          gameDay: this.gameDay,
        })
      : addBackupsOnlyMonitors(this, { context, allow, page });
    const backups =
      listLocalBackups(context).length > 0 ? new Backups(this, 'Backups', { context, allow, page }) : undefined;
    if (backups) {
      [this.backup, this.restore] = [backups.backup, backups.restore];
      requireBackupCopies(this, context);
      const { pager, chat } = topics;
      if (pager ?? chat) addUnreportedAlarms(backups, { page: createPageAction({ pager, chat }), config });
    }
    const restart = hasRestart(context) ? new Restart(this, 'Restart', { context, allow, page }) : undefined;
    const schedules = [backups?.watchSchedule ?? [], restart?.schedule ?? []].flat();
    checksStoppedAlarm?.addAlarm({ suppressor: operationalAlarms.timedOut, schedules });
    this.dashboard = config.dashboard ? addDashboard(this, { context, publishPages: allow.publishPages }) : undefined;
  }
}

/**
 * The type excludes undefined, which most apps never see. The property is not enumerable, so that copying or printing
 * the construct is safe.
 */
const makeStateMachineThrow = (construct: Construct): void => {
  const get = (): never => {
    throw new Error(
      `${construct.node.path}: there is no stateMachine in a deployment without datastores: use backup or restore`,
    );
  };
  Object.defineProperty(construct, 'stateMachine', { get, enumerable: false });
};

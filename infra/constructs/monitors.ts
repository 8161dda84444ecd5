import { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import type { Construct } from 'constructs';
import { names } from '../../functions/contract/names.ts';
import type { Paging } from './alarms/common.ts';
import { OperationalAlarms } from './alarms/operation.ts';
import type { GrantProps } from './grants/all-grants.ts';
import { Probe } from './probe.ts';
import { OnDemandReconcile, Reconcile } from './reconcile.ts';
import { createArnBuilder } from './region-context.ts';
import { Triggers } from './triggers.ts';

type MonitorProps = GrantProps & Pick<Paging, 'page'>;

interface FailoverMonitorProps extends MonitorProps {
  readonly stateMachine: StateMachine;
  readonly gameDay: StateMachine | undefined;
  readonly touchCaches: readonly Construct[];
}

/** Adds everything that starts the failover workflow, and the alarms that watch it. */
export const addFailoverMonitors = (
  scope: Construct,
  { context, allow, page, stateMachine, gameDay, touchCaches }: FailoverMonitorProps,
): OperationalAlarms => {
  const { receiveAlarm } = new Triggers(scope, 'Triggers', { context, allow, page });
  const probe = new Probe(scope, 'Probe', { context, allow });
  const reconcile = new Reconcile(scope, 'Reconcile', { context, allow });
  // Without `TouchCache`, every check of a new datastore would fail and trigger a false alarm.
  for (const monitor of [probe, reconcile]) monitor.node.addDependency(...touchCaches);
  const failover = { gameDay, reconcile: reconcile.function, receiveAlarm };
  return new OperationalAlarms(scope, 'Operation', { stateMachine, failover, config: context.config, page });
};

/**
 * Adds the function and the alarm that gdf expects in every Region. Both have fixed names, so they must have the same
 * construct IDs as above. Otherwise, adding a datastore would try to create them a second time.
 */
export const addBackupsOnlyMonitors = (scope: Construct, { context, allow, page }: MonitorProps): OperationalAlarms => {
  new OnDemandReconcile(scope, 'Reconcile', { context, allow });
  const restoreArn = createArnBuilder(context).workflow(names.restore);
  const stateMachine = StateMachine.fromStateMachineArn(scope, 'RestoreByArn', restoreArn);
  return new OperationalAlarms(scope, 'Operation', { stateMachine, config: context.config, page });
};

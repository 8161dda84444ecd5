import { monitoring } from '../../../functions/aws/monitoring.ts';
import { type Deployment, deploymentNames } from '../../../functions/contract/deployment.ts';
import type { ReconcileMemory } from '../../../functions/contract/journal.ts';
import { names } from '../../../functions/contract/names.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { attempt } from '../../../functions/shared/call-result.ts';
import type { CallResult } from '../../../functions/views.ts';
import { openRegionJournal } from '../../aws/region-journal.ts';
import type { Session } from '../../aws/session.ts';
import { getAdapter } from '../../aws/shared.ts';

/** The pages that a Region has sent through its notifier and its alarms. */
export interface PagingState {
  readonly state: CallResult<ReconcileMemory | undefined>;
  /** The alarms that are in the ALARM state, identified by their runbook sections. */
  readonly alarms: CallResult<readonly PagingAlarm[]>;
}

/** The alarms that keep paging for as long as their cause persists. */
export const pagingAlarms = {
  'reconcile-failing': {
    nameOf: (_: string, deployment: Deployment) => deploymentNames(deployment).operationAlarm('reconcile-failing'),
    means: 'Reconcile is failing',
  },
  'probe-ran': { nameOf: names.probeRanAlarm, means: 'health checks are not completing' },
  'primary-down': {
    nameOf: names.primaryDownAlarm,
    means: 'replication has stopped and test writes are not succeeding',
  },
  'replication-broken': { nameOf: names.replicationBrokenAlarm, means: 'replication from the primary has stopped' },
} as const;
export type PagingAlarm = keyof typeof pagingAlarms;

/** Never rejects, and returns within the timeout. */
export const readPagingState = async (session: Session, region: Region, name: string): Promise<PagingState> => {
  const alarms = (Object.keys(pagingAlarms) as PagingAlarm[]).map((alarm) => ({
    alarm,
    alarmName: pagingAlarms[alarm].nameOf(name, session.config),
  }));
  const alarmNames = alarms.map(({ alarmName }) => alarmName);
  const [reconcileState, read] = await Promise.all([
    session.withTimeout(
      region,
      attempt(async () => (await openRegionJournal(session, region)).readReconcile(name)),
    ),
    session.withTimeout(region, getAdapter(session, monitoring, region).readAlarms(region, alarmNames)),
  ]);
  if (read.outcome !== 'answered') return { state: reconcileState, alarms: read };
  const firingNames = read.value.flatMap((alarmView) => (alarmView.state === 'ALARM' ? alarmView.name : []));
  const value = alarms.flatMap(({ alarm, alarmName }) => (firingNames.includes(alarmName) ? alarm : []));
  return { state: reconcileState, alarms: { outcome: 'answered', value } };
};

import { monitoring } from '../../functions/aws/monitoring.ts';
import { type Deployment, namesIn } from '../../functions/contract/deployment.ts';
import type { ReconcileMemory } from '../../functions/contract/journal.ts';
import { names } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { CallResult } from '../../functions/ports.ts';
import { attempt } from '../../functions/shared/call-result.ts';
import { journalIn } from '../aws/journal-in.ts';
import type { Session } from '../session.ts';

/** The pages that a Region has sent through its notifier and its alarms. */
export interface Paged {
  readonly memory: CallResult<ReconcileMemory | undefined>;
  /** The alarms that are in the ALARM state, identified by their runbook sections. */
  readonly alarms: CallResult<readonly PagingAlarm[]>;
}

/** The alarms that keep paging for as long as their cause persists. */
export const pagingAlarms = {
  'reconcile-failing': {
    nameOf: (_: string, deployment: Deployment) => namesIn(deployment).operationAlarm('reconcile-failing'),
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

/** Never rejects, and returns within `--timeout`. */
export const readPaged = async (session: Session, region: Region, name: string): Promise<Paged> => {
  const all = (Object.keys(pagingAlarms) as PagingAlarm[]).map((alarm) => ({
    alarm,
    alarmName: pagingAlarms[alarm].nameOf(name, session.config),
  }));
  const alarmNames = all.map(({ alarmName }) => alarmName);
  const [memory, read] = await Promise.all([
    session.inTime(
      region,
      attempt(async () => (await journalIn(session, region)).readReconcile(name)),
    ),
    session.inTime(region, monitoring(session.world(region)).readAlarms(region, alarmNames)),
  ]);
  if (read.outcome !== 'answered') return { memory, alarms: read };
  const raised = read.value.flatMap((each) => (each.state === 'ALARM' ? each.name : []));
  const value = all.flatMap(({ alarm, alarmName }) => (raised.includes(alarmName) ? alarm : []));
  return { memory, alarms: { outcome: 'answered', value } };
};

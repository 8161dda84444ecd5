import { getReplicationGroupId } from '../../contract/config-regions.ts';
import { deploymentNames } from '../../contract/deployment.ts';
import { names } from '../../contract/names.ts';
import { getPersistentFallbackStart } from '../../health/check-times.ts';
import { readClientAlarms } from '../../health/io/gather.ts';
import { isPrimaryUnreachableFromHere } from '../../health/signals.ts';
import { findStandbyDownReason } from '../../health/standby.ts';
import type { Finding } from '../../problems/problem.ts';
import { findTimeout, withTimeoutCause } from '../../shared/cache-timeout.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { describeCommandFailure } from '../../shared/redis-errors.ts';
import { formatDateTime, minuteMs } from '../../shared/time.ts';
import { getHighestEpochParameter } from '../../state/published-parameter.ts';
import { findClientAlarmProblem } from '../client-alarms.ts';
import { doCredentialsDiffer } from '../credentials.ts';
import type { ReadinessCheck } from './check.ts';
import { isStandby, readPublishedAgeMs, toFindings } from './check.ts';

/** Checks that someone would receive a page that needs a decision. */
export const checkPaging: ReadinessCheck = async ({ subscribers }, { settings }) => {
  if ((await subscribers.count()) > 0) return [];
  return toFindings(
    'NobodyIsPaged',
    `the topic ${deploymentNames(settings.config).topic} in ${settings.region} has no confirmed subscription`,
  );
};

/** Client alarms confirm an outage for the Regions that may take over. An alarm in an unreachable Region is ignored. */
export const checkClientAlarms: ReadinessCheck = async (ports, input) => {
  const { datastore } = input.observation;
  if (!isStandby(input) || datastore.clientAlarms.length === 0) return [];
  const [alarmViews, ageMs] = await Promise.all([readClientAlarms(ports, datastore), readPublishedAgeMs(ports, input)]);
  return alarmViews.flatMap((alarm, index) => {
    const name = `${datastore.clientAlarms[index]?.name} in ${alarm.region}`;
    const detail = findClientAlarmProblem(alarm, { name, mayLackData: ageMs <= firstDataMs });
    return detail === undefined ? [] : toFindings('ClientAlarmMissing', detail);
  });
};

/** The witness must be able to report whether the primary Region responds. */
export const checkWitness: ReadinessCheck = async ({ functions }, input) => {
  const { config } = input.settings;
  const { datastore } = input.observation;
  const primary = getHighestEpochParameter(input.observation)?.primaryRegion;
  if (config.witness === undefined || primary === undefined || !isStandby(input)) return [];
  const replicationGroupId = getReplicationGroupId(datastore, primary);
  const result = await attemptOrUnknown(() => functions.witness({ region: primary, replicationGroupId }));
  return result.outcome === 'answered'
    ? []
    : toFindings('WitnessSilent', `the witness in ${config.witness} is not responding: ${result.detail}`);
};

/**
 * A test write shows whether the primary accepts writes. If there is a network path, a failed write confirms an outage.
 */
export const checkReach: ReadinessCheck = async (_, input) => {
  const { localRegion, touchResult, published } = input.observation;
  const remoteWrite = valueOrUndefined(touchResult)?.remote;
  const primary = getHighestEpochParameter(input.observation)?.primaryRegion;
  // The test write went to the endpoint that this Region publishes, which may still be the old primary after a
  // failover.
  const isCurrent = valueOrUndefined(published.get(localRegion))?.primaryRegion === primary;
  if (!isStandby(input) || !isCurrent) return [];
  if (!remoteWrite || remoteWrite.wrote || remoteWrite.cutShort === 'working' || doCredentialsDiffer(input.observation))
    return [];
  const hint = isPrimaryUnreachableFromHere(remoteWrite)
    ? '. If the Regions have no network path, set reachesOthers to false'
    : '';
  return toFindings(
    'PrimaryOutOfReach',
    `the test write to ${primary} from the network in ${remoteWrite.delegatedTo ?? localRegion} did not succeed: ${withTimeoutCause(describeCommandFailure(remoteWrite), findTimeout(remoteWrite))}${hint}`,
  );
};

/** Without its queue, `Probe` sleeps between checks, which costs more and leaves gaps between invocations. */
export const checkQueue: ReadinessCheck = async (_, { observation: { localRegion, probe } }) => {
  const since = getPersistentFallbackStart(probe);
  if (since === undefined) return [];
  return toFindings(
    'QueueSilent',
    `the Probe queue in ${localRegion} has not started a check since ${formatDateTime(since)}`,
  );
};

/** After a first deployment, or in a Region that has just become a secondary, the alarms have no data yet. */
const firstDataMs = 15 * minuteMs;

/**
 * Checks the alarm that starts a failover, and its underlying data. The `primary-reachable` alarm may have no data by
 * design.
 */
export const checkTrigger: ReadinessCheck = async (ports, input) => {
  const { localRegion, name } = input.observation;
  if (!isStandby(input)) return [];
  const [triggerAlarmName, dataAlarmName] = [names.primaryDownAlarm(name), names.dataArrivingAlarm(name)];
  const [alarms, ageMs] = await Promise.all([
    ports.monitoring.readAlarms(localRegion, [triggerAlarmName, dataAlarmName]),
    readPublishedAgeMs(ports, input),
  ]);
  const alarmViews = valueOrUndefined(alarms);
  if (!alarmViews) return [];
  const findings: Finding[] = [];
  const view = alarmViews.find((alarm) => alarm.name === triggerAlarmName);
  if (!view || view.areActionsDisabled)
    findings.push({
      reason: 'TriggerDisabled',
      detail: view ? `the actions of ${triggerAlarmName} are disabled` : `there is no alarm ${triggerAlarmName}`,
    });
  // An unresponsive cache produces no data, and is paged as `StandbyDown`.
  const isDataExpected = ageMs > firstDataMs && findStandbyDownReason(input.observation) === undefined;
  if (isDataExpected && alarmViews.some((alarm) => alarm.name === dataAlarmName && alarm.recent.length === 0))
    findings.push({ reason: 'MetricsMissing', detail: `CloudWatch has no data for ${dataAlarmName}` });
  return findings;
};

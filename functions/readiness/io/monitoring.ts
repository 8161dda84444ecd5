import { getReplicationGroupId } from '../../contract/config-regions.ts';
import { deploymentNames } from '../../contract/deployment.ts';
import { names } from '../../contract/names.ts';
import { persistentFallbackSince } from '../../health/check-times.ts';
import { readClientAlarms } from '../../health/io/gather.ts';
import { isCutOff } from '../../health/signals.ts';
import { standbyDown } from '../../health/standby.ts';
import type { Finding } from '../../problems/problem.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { describeCommandFailure } from '../../shared/redis-errors.ts';
import { formatDateTime, minuteMs } from '../../shared/time.ts';
import { highestPublished } from '../../state/published-parameter.ts';
import { findClientAlarmProblem } from '../client-alarms.ts';
import { doCredentialsDiffer } from '../credentials.ts';
import type { ReadinessCheck } from './check.ts';
import { finding, isStandby, publishedForMs } from './check.ts';

/** Checks that someone would receive a page that needs a decision. */
export const checkPaging: ReadinessCheck = async ({ subscribers }, { settings }) => {
  if ((await subscribers.count()) > 0) return [];
  return finding(
    'NobodyIsPaged',
    `the topic ${deploymentNames(settings.config).topic} in ${settings.region} has no confirmed subscription`,
  );
};

/** Client alarms confirm an outage for the Regions that may take over. An alarm in an unreachable Region is ignored. */
export const checkClientAlarms: ReadinessCheck = async (ports, input) => {
  const { datastore } = input.observation;
  if (!isStandby(input) || datastore.clientAlarms.length === 0) return [];
  const [found, ageMs] = await Promise.all([readClientAlarms(ports, datastore), publishedForMs(ports, input)]);
  return found.flatMap((alarm, index) => {
    const name = `${datastore.clientAlarms[index]?.name} in ${alarm.region}`;
    const detail = findClientAlarmProblem(alarm, { name, mayLackData: ageMs <= firstDataMs });
    return detail === undefined ? [] : finding('ClientAlarmMissing', detail);
  });
};

/** The witness must be able to report whether the primary Region responds. */
export const checkWitness: ReadinessCheck = async ({ functions }, input) => {
  const { config } = input.settings;
  const { datastore } = input.observation;
  const primary = highestPublished(input.observation)?.primaryRegion;
  if (config.witness === undefined || primary === undefined || !isStandby(input)) return [];
  const replicationGroupId = getReplicationGroupId(datastore, primary);
  const result = await attemptOrUnknown(() => functions.witness({ region: primary, replicationGroupId }));
  return result.outcome === 'answered'
    ? []
    : finding('WitnessSilent', `the witness in ${config.witness} is not responding: ${result.detail}`);
};

/**
 * A test write shows whether the primary accepts writes. If there is a network path, a failed write confirms an outage.
 */
export const checkReach: ReadinessCheck = async (_, input) => {
  const { here, touch, published } = input.observation;
  const remote = valueIfAnswered(touch)?.remote;
  const primary = highestPublished(input.observation)?.primaryRegion;
  // The test write went to the endpoint that this Region publishes, which may still be the old primary after a
  // failover.
  const isCurrent = valueIfAnswered(published.get(here))?.primaryRegion === primary;
  if (!isStandby(input) || !isCurrent) return [];
  if (!remote || remote.wrote || remote.cutShort === 'working' || doCredentialsDiffer(input.observation)) return [];
  const hint = isCutOff(remote) ? '. If the Regions have no network path, set reachesOthers to false' : '';
  return finding(
    'PrimaryOutOfReach',
    `${primary} does not accept writes from the network in ${remote.delegatedTo ?? here}: ${describeCommandFailure(remote)}${hint}`,
  );
};

/** Without its queue, `Probe` sleeps between checks, which costs more and leaves gaps between invocations. */
export const checkQueue: ReadinessCheck = async (_, { observation: { here, probe } }) => {
  const since = persistentFallbackSince(probe);
  if (since === undefined) return [];
  return finding('QueueSilent', `the Probe queue in ${here} has not started a check since ${formatDateTime(since)}`);
};

/** After a first deployment, or in a Region that has just become a secondary, the alarms have no data yet. */
const firstDataMs = 15 * minuteMs;

/**
 * Checks the alarm that starts a failover, and its underlying data. The `primary-reachable` alarm may have no data by
 * design.
 */
export const checkTrigger: ReadinessCheck = async (ports, input) => {
  const { here, name } = input.observation;
  if (!isStandby(input)) return [];
  const [trigger, data] = [names.primaryDownAlarm(name), names.dataArrivingAlarm(name)];
  const [alarms, ageMs] = await Promise.all([
    ports.monitoring.readAlarms(here, [trigger, data]),
    publishedForMs(ports, input),
  ]);
  const found = valueIfAnswered(alarms);
  if (!found) return [];
  const findings: Finding[] = [];
  const view = found.find((alarm) => alarm.name === trigger);
  if (!view || view.isSilenced)
    findings.push({
      reason: 'TriggerDisabled',
      detail: view ? `the actions of ${trigger} are disabled` : `there is no alarm ${trigger}`,
    });
  // An unresponsive cache produces no data, and is paged as `StandbyDown`.
  const isExpected = ageMs > firstDataMs && standbyDown(input.observation) === undefined;
  if (isExpected && found.some((alarm) => alarm.name === data && alarm.recent.length === 0))
    findings.push({ reason: 'MetricsMissing', detail: `CloudWatch has no data for ${data}` });
  return findings;
};

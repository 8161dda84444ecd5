import * as z from 'zod';
import { executions } from '../aws/executions.ts';
import { monitoring } from '../aws/monitoring.ts';
import { parameters } from '../aws/parameters.ts';
import { metrics, names } from '../contract/names.ts';
import type { Settings } from '../contract/settings.ts';
import type { IgnoreReason } from '../health/alarm-trigger.ts';
import { evaluatePrimaryDown, parseAlarmTrigger } from '../health/alarm-trigger.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock, log, meter } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { describeSwitch, getEffectiveAutomation } from '../state/automation-switch.ts';
import { readRegionParameter } from '../state/io/read-published.ts';
import { buildExecutionName } from '../state/lock.ts';
import { getDatastore } from '../state/observation.ts';
import { canonicalJson } from '../state/published-parameter.ts';

type HandlerPorts = Pick<Ports, 'clock' | 'meter' | 'executions' | 'log' | 'monitoring' | 'parameters'>;
type AlarmResult = { readonly started: string } | { readonly ignored: IgnoreReason };

/**
 * The action of the `primary-down` composite alarm. Starts the workflow if the alarm belongs to this deployment and its
 * condition is still true.
 *
 * The event is only a hint, so the states and data of the child alarms are read back. Duplicate events start only one
 * execution. If the child alarms cannot be read, this throws and Lambda redelivers the event. `Reconcile` also checks
 * every minute regardless.
 */
export const receiveAlarm =
  (ports: HandlerPorts, { config, region }: Settings) =>
  async (event: unknown): Promise<AlarmResult> => {
    const trigger = parseAlarmTrigger(event, { config, region });
    if ('ignored' in trigger)
      return ignoreAlarm(ports, { reason: trigger.ignored, detail: trigger.detail, datastore: 'none' });

    const { datastore, since } = trigger;
    const { policy } = getDatastore(config, datastore);
    const [switchRead, published] = await Promise.all([
      ports.parameters.readSwitch(region, datastore),
      readRegionParameter(ports, { region, name: datastore }),
    ]);
    const effectiveAutomation = getEffectiveAutomation(policy.automation, { read: switchRead, now: ports.clock.now() });
    // If the automation switch is unreadable, the run starts anyway, because an alarm fires only once and the run
    // re-reads the switch before it acts.
    if (effectiveAutomation.automation === 'off')
      return ignoreAlarm(ports, {
        reason: 'SwitchedOff',
        detail: `the automation switch is ${describeSwitch(effectiveAutomation)}`,
        datastore,
      });

    // The alarm may fire minutes after `Probe` has started a failover, and a primary does not publish newer data for
    // it.
    if (valueOrUndefined(published)?.primaryRegion === region)
      return ignoreAlarm(ports, {
        reason: 'NotConfirmed',
        detail: 'this Region is published as the primary',
        datastore,
      });

    const children = [names.dataArrivingAlarm(datastore), names.primaryReachableAlarm(datastore)];
    const alarms = await ports.monitoring.readAlarms(region, children);
    if (alarms.outcome !== 'answered')
      throw new Error(`the alarms for ${datastore} cannot be read back: ${alarms.detail}`);
    const { isMet, detail } = evaluatePrimaryDown(datastore, alarms.value, ports.clock.now().getTime());
    if (!isMet) return ignoreAlarm(ports, { reason: 'NotConfirmed', detail, datastore });

    const name = buildExecutionName(datastore, since);
    const reason = `${names.primaryDownAlarm(datastore)} since ${since.toISOString()}`;
    await ports.executions.start(name, canonicalJson({ datastore, reason, requestedBy: 'alarm' }));
    return { started: name };
  };

/** Logs and counts every ignored alarm, which would otherwise look like a healthy system. */
const ignoreAlarm = (
  { meter, log }: HandlerPorts,
  { reason, detail, datastore }: { reason: IgnoreReason; detail: string; datastore: string },
): AlarmResult => {
  log.warn('alarm ignored', { because: reason, detail, datastore });
  const dimensions = { [metrics.dimension]: datastore, Reason: reason };
  meter.count(metrics.alarmIgnored, dimensions);
  return { ignored: reason };
};

export const receiveAlarmStep = step(
  z.unknown(),
  { clock, meter, executions, log, monitoring, parameters },
  receiveAlarm,
);
export const handler = toLambdaHandler(receiveAlarmStep);

import type { Datastore } from '../contract/config.ts';
import { type ClientAlarm, valueIfAnswered } from '../domain/readings.ts';
import type { Ports } from '../ports.ts';

/**
 * Reads the alarms that the user configured, with their data. A composite alarm has no data, so the alarms in its rule
 * are read too. CloudWatch requires that they are in the same Region.
 */
export const readClientAlarms = (
  { monitoring }: Pick<Ports, 'monitoring'>,
  { clientAlarms }: Pick<Datastore, 'clientAlarms'>,
): Promise<ClientAlarm[]> =>
  Promise.all(
    clientAlarms.map(async ({ region, name }): Promise<ClientAlarm> => {
      const look = await monitoring.readAlarms(region, [name]);
      const found = valueIfAnswered(look)?.find((alarm) => alarm.name === name);
      const alarm: ClientAlarm['alarm'] = look.outcome === 'answered' ? { outcome: 'answered', value: found } : look;
      if (found?.kind !== 'composite') return { region, alarm };
      return { region, alarm, children: await monitoring.readAlarms(region, found.children) };
    }),
  );

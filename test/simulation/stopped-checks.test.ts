import { expect, test } from '@jest/globals';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { incidentsOf, parseAlert } from '../explore/pager.ts';
import { initDefaults } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { away, home, told } from './with-gdf.ts';

const listIncidents = ({ config, history }: Stage, { dropsComposites }: { dropsComposites: boolean }) => {
  const alerts = history.entries
    .filter(({ kind, name }) => kind === 'notice' && name === deploymentNames(config).pagerTopic)
    .filter(({ detail }) => !dropsComposites || 'Trigger' in JSON.parse(String(detail?.message)))
    .map(parseAlert);
  return incidentsOf({ alerts }).filter(({ key }) => key.endsWith('checks-stopped'));
};

const stopFunctions = async ({ advance, functions, now }: Stage, names: readonly string[]) => {
  await advance(6 * minuteMs);
  const stoppedAt = now();
  for (const name of names) functions.setSchedule(away, name, false);
  await advance(22 * minuteMs);
  const resumedAt = now();
  for (const name of names) functions.setSchedule(away, name, true);
  await advance(10 * minuteMs);
  return { stoppedAt, resumedAt };
};

test.each([
  [['Probe'], { shape: 'two' }],
  [['Restart'], { shape: 'two', ecsServices: true }],
  [['WatchCaches'], { shape: 'caches', deployment: 'staging' }],
  [['WatchCaches'], { shape: 'backups' }],
] as const)('while %j is stopped in %j, any pager has one incident', (names, setting) =>
  told({ ...initDefaults, profile: 'economy', ...setting }, async (stage) => {
    const { stoppedAt, resumedAt } = await stopFunctions(stage, names);
    for (const dropsComposites of [true, false]) {
      const [incident, ...others] = listIncidents(stage, { dropsComposites });
      expect([incident?.region, others]).toEqual([away, []]);
      expect(incident?.at).toBeLessThanOrEqual(stoppedAt + 17 * minuteMs);
      expect(incident?.resolvedAt).toBeGreaterThan(resumedAt);
      expect(incident?.resolvedAt).toBeLessThan(Infinity);
    }
  }),
);

test.each([
  ['two', ['Probe', 'Reconcile']],
  ['caches', ['WatchCaches', 'MeasureBackups']],
] as const)('if no function of %s runs in a Region, the other Region opens the incident', (shape, names) =>
  told({ ...initDefaults, profile: 'economy', shape }, async (stage) => {
    const { stoppedAt, resumedAt } = await stopFunctions(stage, names);
    const [incident, ...others] = listIncidents(stage, { dropsComposites: true });
    expect([incident?.region, incident?.subject, others]).toEqual([home, expect.stringContaining(away), []]);
    expect(incident?.at).toBeLessThanOrEqual(stoppedAt + 17 * minuteMs);
    expect(incident?.resolvedAt).toBeGreaterThan(resumedAt);
    expect(incident?.resolvedAt).toBeLessThan(Infinity);
  }),
);

test('a Region that recovers from a long outage does not page stopped checks', () =>
  told({ ...initDefaults, profile: 'economy', shape: 'backups' }, async (stage) => {
    await stage.advance(6 * minuteMs);
    stage.network.blackout(away);
    await stage.advance(30 * minuteMs);
    stage.network.heal(away);
    await stage.advance(15 * minuteMs);
    expect(listIncidents(stage, { dropsComposites: false })).toEqual([]);
  }));

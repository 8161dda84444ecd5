import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { backUpAll, collectIncidents, initDefaults } from '../stage/nights.ts';
import { quarterHourlyStalls, shardMaintenance } from '../stage/silent-causes.ts';
import { told } from './with-gdf.ts';

const economy = { ...initDefaults, profile: 'economy' } as const;
/** A stall that outlasts `persistence` is an outage, and has its own pages. */
const patient = { ...initDefaults.policy, persistence: 180 };

test.each([
  ['a backed-up cache', { ...economy, shape: 'spares' }],
  ['three backed-up caches', { ...economy, shape: 'caches' }],
  ['a datastore', { ...economy, policy: patient }],
] as const)('quarter-hourly stalls of %s open one incident, which stays open until they have ended', (_, setting) =>
  told(setting, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    const from = stage.now();
    const incidents = await collectIncidents(stage, quarterHourlyStalls());
    expect(incidents.map(({ key }) => key)).toEqual([expect.stringMatching(/PrimaryFlapping$/)]);
    expect(Number(incidents[0]?.at) - from).toBeLessThan(35 * minuteMs);
    expect(Number(incidents[0]?.resolvedAt) - from).toBeGreaterThan(78 * minuteMs);
    expect(incidents[0]?.resolvedAt).toBeLessThan(stage.now());
  }),
);

test.each([
  ['sharded-spares', 'economy'],
  ['shards', 'economy'],
  ['shards', 'fast'],
  ['default', 'economy'],
] as const)('maintenance of %s with the %s profile does not open an incident', (shape, profile) =>
  told({ ...initDefaults, shape, profile }, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    const maintenance = shape === 'default' ? shardMaintenance([0, 0, 0], 10) : shardMaintenance([0, 1, 2, 0, 0], 8);
    expect(await collectIncidents(stage, maintenance)).toEqual([]);
  }),
);

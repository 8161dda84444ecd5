import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { createEmbeddedMeter } from '../../../functions/middleware/embedded-meter.ts';
import type { Meter } from '../../../functions/ports.ts';
import { parseEmbeddedMetrics } from '../../../sandbox/aws/services/cloudwatch/put-metric-data.ts';
import { meterLines } from '../../simulation/functions/lines.ts';
import { aWorld } from '../a-world.ts';

const lines: string[] = [];
beforeEach(() => {
  lines.length = 0;
  jest.spyOn(process.stdout, 'write').mockImplementation((text) => lines.push(String(text)) > 0);
});
afterEach(() => {
  jest.restoreAllMocks();
});

const use = (meter: Meter): void => {
  meter.count('StepFailed', { Function: 'Probe', Error: 'NoSuchThing' });
  meter.record([], { Datastore: 'sessions' });
  meter.record(
    [
      { name: 'DataArriving', value: 0, highResolution: true },
      { name: 'BackupAge', value: 1.5, highResolution: false },
    ],
    { Datastore: 'sessions' },
  );
};
const published = (written: readonly string[]) =>
  written
    .flatMap(parseEmbeddedMetrics)
    .flatMap(({ Namespace, MetricData }) => MetricData.map(({ Timestamp, ...datum }) => ({ Namespace, ...datum })));

test('metrics are written to the log with their own dimensions and resolution', () => {
  use(createEmbeddedMeter());
  const sessions = { Namespace: 'GlobalDatastoreFailover', Dimensions: [{ Name: 'Datastore', Value: 'sessions' }] };
  expect(published(lines)).toEqual([
    {
      Namespace: 'GlobalDatastoreFailover',
      MetricName: 'StepFailed',
      Value: 1,
      Dimensions: [
        { Name: 'Function', Value: 'Probe' },
        { Name: 'Error', Value: 'NoSuchThing' },
      ],
    },
    { ...sessions, MetricName: 'DataArriving', Value: 0, StorageResolution: 1 },
    { ...sessions, MetricName: 'BackupAge', Value: 1.5 },
  ]);
  const simulated: string[] = [];
  use(meterLines({ clock: aWorld().world.clock, say: (line) => simulated.push(line) }));
  expect(published(simulated)).toEqual(published(lines));
});

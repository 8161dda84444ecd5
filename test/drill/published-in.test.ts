import { expect, test } from '@jest/globals';
import { readPublishedEndpoints } from '../../sandbox/drill/observe.ts';
import { recordOf } from '../support/readings.ts';
import { east, west } from '../support/sessions.ts';

test('a missing or invalid parameter is treated as unpublished and does not throw', () => {
  const values: Readonly<Record<string, string>> = {
    [east]: JSON.stringify(recordOf(east, 3)),
    [west]: 'test',
    'eu-west-1': '{"primary":"evil.example.com"}',
  };
  const world = { ssm: { value: (region: string) => values[region] } };
  const scene = { members: [east, west, 'eu-west-1', 'eu-central-1'], parameter: '/failover/sessions/endpoint' };
  expect(readPublishedEndpoints(world, scene)).toEqual({ [east]: recordOf(east, 3) });
});

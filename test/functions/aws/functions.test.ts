import { expect, test } from '@jest/globals';
import { functions } from '../../../functions/aws/functions.ts';
import { config } from '../../support/sessions.ts';
import { aWorld } from '../a-world.ts';
import { frontWorld, scripted } from './front-world.ts';

/** A fake Lambda service that returns this value for every invocation. */
const answering = (value: unknown, more: object = {}) => {
  const invoked: unknown[] = [];
  const service = scripted('lambda', 'Invoke', [
    ({ FunctionName: name, InvocationType: type, Payload }, { region }) => {
      invoked.push({ name, type, region, payload: JSON.parse(new TextDecoder().decode(Payload)) });
      return { StatusCode: 200, Payload: new TextEncoder().encode(JSON.stringify(value)), ...more };
    },
  ]);
  return { invoked, port: functions(frontWorld([service]).world) };
};
const member = { region: 'us-east-1', replicationGroupId: 'sessions-use1' };

test('TouchCache is invoked locally, the witness in its Region, and Reconcile in other Regions asynchronously', async () => {
  const touched = answering({ seenAt: 5 });
  expect(await touched.port.touchCache('sessions', { datastore: 'sessions' })).toEqual({ seenAt: 5 });
  expect(touched.invoked).toEqual([
    { name: 'failover-TouchCache-sessions', type: undefined, region: 'us-west-2', payload: { datastore: 'sessions' } },
  ]);

  const answer = { seenAt: 5, region: 'us-east-1', api: 'dark', detail: 'no answer' };
  const witnessed = answering(answer);
  expect(await witnessed.port.witness(member)).toEqual(answer);
  expect(witnessed.invoked).toMatchObject([{ name: 'failover-Witness', region: 'eu-west-1', payload: member }]);

  const nudged = answering(undefined, { StatusCode: 202, Payload: undefined });
  // When a Region recovers, all its datastores nudge it at the same moment.
  await Promise.all([nudged.port.triggerReconcile('us-east-1'), nudged.port.triggerReconcile('us-east-1')]);
  expect(nudged.invoked).toEqual([{ name: 'failover-Reconcile', type: 'Event', region: 'us-east-1', payload: {} }]);
});

test('an error from an invoked function keeps its name', async () => {
  const { port } = answering(
    { errorType: 'TimeoutError', errorMessage: 'out of time' },
    { FunctionError: 'Unhandled' },
  );
  await expect(port.touchCache('sessions', { datastore: 'sessions' })).rejects.toMatchObject({
    name: 'TimeoutError',
    message: 'failover-TouchCache-sessions: out of time',
  });
});

test.each([[{}], [null], [{ seenAt: 'now' }]])('%j is rejected as a TouchCache response', async (value) => {
  await expect(answering(value).port.touchCache('sessions', { datastore: 'sessions' })).rejects.toThrow();
});

test('calling the witness fails with SettingMissing if none is configured', async () => {
  const { world } = aWorld();
  const port = functions({ ...world, settings: { ...world.settings, config: { ...config, witness: undefined } } });
  await expect(port.witness(member)).rejects.toMatchObject({ name: 'SettingMissing' });
});

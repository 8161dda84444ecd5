import { expect, test } from '@jest/globals';
import * as z from 'zod';
import { ClaimLost } from '../../../functions/contract/errors.ts';
import type { Settings } from '../../../functions/contract/settings.ts';
import { toLambdaHandler } from '../../../functions/middleware/lambda-handler.ts';
import { clock } from '../../../functions/middleware/runtime.ts';
import { readSettings } from '../../../functions/middleware/settings.ts';
import { type Invocation, step } from '../../../functions/middleware/step.ts';
import type { Ports } from '../../../functions/ports.ts';
import { config } from '../../support/sessions.ts';
import { aWorld } from '../a-world.ts';

const Input = z.strictObject({
  datastore: z.string(),
  credentials: z.strictObject({ password: z.string() }).optional(),
});
const act =
  ({ clock }: Pick<Ports, 'clock'>, { region }: Settings) =>
  async ({ datastore }: z.infer<typeof Input>, { requestId }: Invocation) => {
    if (datastore === 'lost') throw new ClaimLost('held by run-2');
    if (datastore === 'slow') await clock.sleep(30);
    return { datastore, region, requestId, at: clock.now().toISOString() };
  };
const inTestWorld = () => {
  const { world, lines, counted } = aWorld();
  return { lines, counted, handler: step(Input, { clock }, act).inWorld(world) };
};
const context = { awsRequestId: 'request-1' };

test('a step runs with its ports, and logs one line', async () => {
  const { handler, lines, counted } = inTestWorld();
  const output = await handler({ datastore: 'sessions' }, context);
  expect(output).toEqual({
    datastore: 'sessions',
    region: 'us-west-2',
    requestId: 'request-1',
    at: '2026-11-23T12:00:00.000Z',
  });
  expect(lines).toEqual([
    {
      level: 'info',
      message: 'step done',
      fields: { requestId: 'request-1', durationMs: 0, input: { datastore: 'sessions' }, output },
    },
  ]);
  expect(counted).toEqual([]);
});

test('a step rejects an invalid payload with every problem in one line', async () => {
  const { handler } = inTestWorld();
  const payload = { datastore: 5, credentials: {}, 'forged\r\n\u001b[31m\u202Eline': true };
  const failure = await handler(payload, context).catch((error: Error) => error);
  expect(failure).toMatchObject({
    name: 'InvalidRequest',
    message: expect.stringMatching(/^datastore: .*; credentials\.password: .*; payload: .*line"/),
  });
  expect(failure).not.toMatchObject({ message: expect.stringMatching(/[\p{Cc}\p{Bidi_Control}]/u) });
  expect(failure).not.toMatchObject({ stack: expect.stringContaining('\u001b') });
});

test('an error keeps its name, is logged and is counted', async () => {
  const { handler, lines, counted } = inTestWorld();
  const call = handler({ datastore: 'lost' }, { ...context, functionName: 'PromoteRegion' });
  await expect(call).rejects.toMatchObject({ name: 'ClaimLost' });
  expect(lines).toMatchObject([{ level: 'warn', fields: { error: 'ClaimLost', reason: 'held by run-2' } }]);
  expect(counted).toEqual([{ name: 'StepFailed', dimensions: { Function: 'PromoteRegion', Error: 'ClaimLost' } }]);
});

test('a step never logs a secret', async () => {
  const { handler, lines } = inTestWorld();
  await handler({ datastore: 'sessions', credentials: { password: 'hunter2' } }, context);
  await handler({ datastore: 7, credentials: { password: 'hunter2' } }, context).catch(() => {});
  expect(lines).toHaveLength(2);
  expect(JSON.stringify(lines)).not.toContain('hunter2');
});

test('a step ends only when its work is done, or when Lambda stops it', async () => {
  const call = inTestWorld().handler({ datastore: 'slow' }, { ...context, getRemainingTimeInMillis: () => 1 });
  await expect(call).resolves.toMatchObject({ datastore: 'slow' });
});

test('settings come from the environment, and the error mentions every wrong variable', async () => {
  expect(readSettings({ AWS_REGION: 'us-west-2', TOPIC_ARN: 'arn:x' }, config)).toEqual({
    region: 'us-west-2',
    config,
    topicArn: 'arn:x',
  });
  expect(() => readSettings({ JOURNAL_TABLE: '' }, config)).toThrow(/^AWS_REGION: [^\n]*; JOURNAL_TABLE: [^\n]*$/);
  // The call fails, not the import, because Lambda would report a failed import without the error's name.
  await expect(toLambdaHandler({ inWorld: () => async () => 'never' })({}, context)).rejects.toMatchObject({
    name: 'SettingMissing',
    message: expect.stringMatching(/^config.json: .*ENOENT/),
  });
});

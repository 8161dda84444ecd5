import { GetAccountSettingsCommand, InvokeCommand, LambdaClient } from '@aws-sdk/client-lambda';
import * as z from 'zod';
import { About, type ReconcileRequest } from '../contract/between-regions.ts';
import { namesIn } from '../contract/deployment.ts';
import { SettingMissing } from '../contract/errors.ts';
import { FenceAnswer } from '../contract/fence.ts';
import { names } from '../contract/names.ts';
import type { Region } from '../contract/region.ts';
import { TouchAnswer } from '../contract/touch.ts';
import { WitnessAnswer } from '../contract/witness.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { Functions } from '../ports.ts';
import { clientsOf } from './clients.ts';
import type { CallProfile } from './deadlines.ts';

/** Invokes our Lambda functions by their fixed names. https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html */
export const functions: Adapter<Functions> = (runtime) => {
  const { region, config } = runtime.settings;
  const client = clientsOf(runtime, (options) => new LambdaClient(options));

  const invoke = async <T>(
    callee: { in: Region; name: string; profile?: CallProfile },
    payload: unknown,
    schema: z.ZodType<T>,
  ): Promise<T> => {
    const { FunctionError, Payload } = await client(callee.in, callee.profile ?? 'invoke').send(
      new InvokeCommand({ FunctionName: callee.name, Payload: JSON.stringify(payload) }),
    );
    const answer: unknown = JSON.parse(Payload?.transformToString() || 'null');
    if (FunctionError !== undefined) throw failureOf(callee.name, answer);
    return schema.parse(answer);
  };
  const [questions, nudges] = [sharedCalls<About>(), sharedCalls<unknown>()];
  const askReconcile = (other: Region, datastore?: string): Promise<About> => {
    const request: ReconcileRequest = { about: 'deployment', datastore };
    return questions([other, request], () => invoke({ in: other, name: namesIn(config).reconcile }, request, About));
  };

  return {
    touch: (datastore, request, there) => {
      const where = there === undefined ? { in: region } : ({ in: there, profile: 'testWrite' } as const);
      return invoke({ ...where, name: names.touchCache(datastore) }, request, TouchAnswer);
    },

    witness: async (request) => {
      if (config.witness === undefined) throw new SettingMissing('witness: not in failover.config.ts');
      return invoke({ in: config.witness, name: namesIn(config).witness }, request, WitnessAnswer);
    },

    fence: async (there, request) => {
      const callee = { in: there, name: names.fenceCache(request.datastore) };
      const { count, ...plain } = request;
      if (!count) return invoke(callee, plain, FenceAnswer);
      // An earlier version would fail on `count`. If `warmUp` is also present, that version does nothing and returns
      // `warm`.
      const answer = await invoke(callee, { ...request, warmUp: false }, FenceAnswer.or(z.literal('warm')));
      return answer === 'warm' ? invoke(callee, plain, FenceAnswer) : answer;
    },

    warmFence: async (datastore) => {
      const event = { FunctionName: names.fenceCache(datastore), InvocationType: 'Event' } as const;
      await client(region, 'here').send(new InvokeCommand({ ...event, Payload: JSON.stringify({ warmUp: true }) }));
    },

    nudge: async (other, input = {}) => {
      const event = {
        FunctionName: namesIn(config).reconcile,
        InvocationType: 'Event',
        Payload: JSON.stringify(input),
      } as const;
      await nudges([other, input], () => client(other, 'there').send(new InvokeCommand(event)));
    },

    deploymentIn: async (other) => (await askReconcile(other)).deployment,
    isAnnouncingIn: async (other, datastore) => (await askReconcile(other)).announces?.includes(datastore) ?? false,
    isDatingIn: async (other) => (await askReconcile(other)).datesMoves ?? false,
    obstaclesIn: async (other, datastore) => (await askReconcile(other, datastore)).obstacles ?? [],
    inabilityIn: async (other, datastore) => (await askReconcile(other, datastore)).inability,
    pauseIn: async (other, datastore) => (await askReconcile(other, datastore)).gameDayPause,

    concurrency: async () => {
      const { AccountLimit } = await client(region, 'here').send(new GetAccountSettingsCommand({}));
      return AccountLimit?.UnreservedConcurrentExecutions;
    },
  };
};

/**
 * Merges identical concurrent calls into one, because all datastores in a pass call another Region at the same time.
 */
const sharedCalls = <T>(): ((identity: unknown, call: () => Promise<T>) => Promise<T>) => {
  const underWay = new Map<string, Promise<T>>();
  return (identity, call) => {
    const key = JSON.stringify(identity);
    const sent = underWay.get(key) ?? call().finally(() => underWay.delete(key));
    underWay.set(key, sent);
    return sent;
  };
};

/**
 * Rebuilds an invoked function's error under its original name. The code distinguishes it from a Lambda service error.
 */
const failureOf = (name: string, answer: unknown): Error => {
  const { errorType, errorMessage } = { errorType: 'FunctionError', errorMessage: 'no message', ...Object(answer) };
  return Object.assign(new Error(`${name}: ${errorMessage}`), { name: String(errorType), code: 'FunctionError' });
};

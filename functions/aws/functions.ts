import { GetAccountSettingsCommand, InvokeCommand, LambdaClient } from '@aws-sdk/client-lambda';
import * as z from 'zod';
import { type ReconcileRequest, RegionInfo } from '../contract/between-regions.ts';
import { deploymentNames } from '../contract/deployment.ts';
import { SettingMissing } from '../contract/errors.ts';
import { FenceResponse } from '../contract/fence.ts';
import { names } from '../contract/names.ts';
import type { Region } from '../contract/region.ts';
import { TouchResponse } from '../contract/touch.ts';
import { WitnessResponse } from '../contract/witness.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { Functions } from '../ports.ts';
import { createClientCache } from './clients.ts';
import type { CallProfile } from './deadlines.ts';

/** Invokes our Lambda functions by their fixed names. https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html */
export const functions: Adapter<Functions> = (runtime) => {
  const { region, config } = runtime.settings;
  const client = createClientCache(runtime, (options) => new LambdaClient(options));

  const invoke = async <T>(
    callee: { in: Region; name: string; profile?: CallProfile },
    payload: unknown,
    schema: z.ZodType<T>,
  ): Promise<T> => {
    const { FunctionError, Payload } = await client(callee.in, callee.profile ?? 'invoke').send(
      new InvokeCommand({ FunctionName: callee.name, Payload: JSON.stringify(payload) }),
    );
    const response: unknown = JSON.parse(Payload?.transformToString() || 'null');
    if (FunctionError !== undefined) throw toFunctionError(callee.name, response);
    return schema.parse(response);
  };
  const [sharedQueries, sharedNudges] = [deduplicateCalls<RegionInfo>(), deduplicateCalls<unknown>()];
  const queryReconcile = (other: Region, datastore?: string): Promise<RegionInfo> => {
    const request: ReconcileRequest = { about: 'deployment', datastore };
    return sharedQueries([other, request], () =>
      invoke({ in: other, name: deploymentNames(config).reconcile }, request, RegionInfo),
    );
  };

  return {
    touch: (datastore, request, there) => {
      const where = there === undefined ? { in: region } : ({ in: there, profile: 'testWrite' } as const);
      return invoke({ ...where, name: names.touchCache(datastore) }, request, TouchResponse);
    },

    witness: async (request) => {
      if (config.witness === undefined) throw new SettingMissing('witness: not in failover.config.ts');
      return invoke({ in: config.witness, name: deploymentNames(config).witness }, request, WitnessResponse);
    },

    fence: async (there, request) => {
      const callee = { in: there, name: names.fenceCache(request.datastore) };
      const { count, ...plain } = request;
      if (!count) return invoke(callee, plain, FenceResponse);
      // An earlier version would fail on `count`. If `warmUp` is also present, that version does nothing and returns
      // `warm`.
      const response = await invoke(callee, { ...request, warmUp: false }, FenceResponse.or(z.literal('warm')));
      return response === 'warm' ? invoke(callee, plain, FenceResponse) : response;
    },

    warmFence: async (datastore) => {
      const event = { FunctionName: names.fenceCache(datastore), InvocationType: 'Event' } as const;
      await client(region, 'here').send(new InvokeCommand({ ...event, Payload: JSON.stringify({ warmUp: true }) }));
    },

    nudge: async (other, input = {}) => {
      const event = {
        FunctionName: deploymentNames(config).reconcile,
        InvocationType: 'Event',
        Payload: JSON.stringify(input),
      } as const;
      await sharedNudges([other, input], () => client(other, 'there').send(new InvokeCommand(event)));
    },

    getDeploymentId: async (other) => (await queryReconcile(other)).deployment,
    announcesPrimaryIn: async (other, datastore) =>
      (await queryReconcile(other)).announces?.includes(datastore) ?? false,
    usesClockEpochsIn: async (other) => (await queryReconcile(other)).datesMoves ?? false,
    listFailoverBlockers: async (other, datastore) => (await queryReconcile(other, datastore)).obstacles ?? [],
    getIneligibilityReason: async (other, datastore) => (await queryReconcile(other, datastore)).inability,
    pauseIn: async (other, datastore) => (await queryReconcile(other, datastore)).gameDayPause,

    concurrency: async () => {
      const { AccountLimit } = await client(region, 'here').send(new GetAccountSettingsCommand({}));
      return AccountLimit?.UnreservedConcurrentExecutions;
    },
  };
};

/**
 * Merges identical concurrent calls into one, because all datastores in a pass call another Region at the same time.
 */
const deduplicateCalls = <T>(): ((identity: unknown, call: () => Promise<T>) => Promise<T>) => {
  const inFlight = new Map<string, Promise<T>>();
  return (identity, call) => {
    const key = JSON.stringify(identity);
    const sent = inFlight.get(key) ?? call().finally(() => inFlight.delete(key));
    inFlight.set(key, sent);
    return sent;
  };
};

/**
 * Rebuilds an invoked function's error under its original name. The code distinguishes it from a Lambda service error.
 */
const toFunctionError = (name: string, response: unknown): Error => {
  const { errorType, errorMessage } = { errorType: 'FunctionError', errorMessage: 'no message', ...Object(response) };
  return Object.assign(new Error(`${name}: ${errorMessage}`), { name: String(errorType), code: 'FunctionError' });
};

import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { Logger } from '@aws-lambda-powertools/logger';
import { Config } from '../contract/config.ts';
import { SettingMissing } from '../contract/errors.ts';
import { formatZodIssues } from '../contract/problems.ts';
import type { Clock, Log } from '../ports.ts';
import { createEmbeddedMeter } from './embedded-meter.ts';
import { toLoggable } from './loggable.ts';
import { readSettings } from './settings.ts';
import type { LambdaHandler, Step } from './step.ts';

/** The only place where functions use the system clock. */
const systemClock: Clock = { now: () => new Date(), sleep: async (ms) => setTimeout(ms) };

/**
 * Builds the handler that Lambda calls. The adapters are created on the first invocation, once per container, so that a
 * missing setting fails the invocation with a named error. If the import failed instead, only a runtime exit would be
 * visible.
 */
export const toLambdaHandler = <Out>(step: Step<Out>): LambdaHandler<Out> => {
  let handler: LambdaHandler<Out> | undefined;

  return async (event, context) => {
    handler ??= step.inWorld({
      settings: readSettings(process.env, readDeployedConfig()),
      clock: systemClock,
      log: createStructuredLog(context.functionName ?? 'failover'),
      meter: createEmbeddedMeter(),
    });
    return handler(event, context);
  };
};

/** Reads the configuration that this function was deployed with. */
const readDeployedConfig = (): Config => {
  const result = Config.safeParse(readConfigFile());
  if (!result.success) throw new SettingMissing(formatZodIssues(result.error, 'config.json'));
  return result.data;
};

/** The file is at the root of the zip file, and this code is in `chunks/`. */
const readConfigFile = (): unknown => {
  try {
    return JSON.parse(readFileSync(new URL('../config.json', import.meta.url), 'utf8'));
  } catch (cause) {
    const { code = 'not valid JSON' } = Object(cause);
    throw new SettingMissing(`config.json: cannot be read from the function's zip (${code})`, { cause });
  }
};

/**
 * Writes JSON lines to the function's log. Every field goes through `toLoggable`, which removes secrets and control
 * characters.
 */
const createStructuredLog = (service: string): Log => {
  const logger = new Logger({ serviceName: service, logLevel: 'INFO' });
  const sanitise = (fields: Readonly<Record<string, unknown>>): Record<string, unknown> =>
    Object.fromEntries(Object.entries(toLoggable(fields) ?? {}));

  return {
    info: (message, fields = {}) => logger.info(message, sanitise(fields)),
    warn: (message, fields = {}) => logger.warn(message, sanitise(fields)),
  };
};

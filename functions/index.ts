import { existsSync } from 'node:fs';
import { SettingMissing } from './contract/errors.ts';
import type { LambdaHandler } from './middleware/step.ts';

/**
 * All functions share one zip file, and this variable selects the handler. Every release has set it. A new variable
 * would not work, because CloudFormation updates a function's settings and its code in separate steps.
 */
const name = process.env.POWERTOOLS_SERVICE_NAME ?? '';

/** The handler's bundle. For `PromoteRegion`, it is built from `handlers/promote-region.ts`. */
const file = new URL(`handlers/${name.replace(/(?<=[a-z0-9])[A-Z]/g, '-$&').toLowerCase()}.mjs`, import.meta.url);

/** Fails the invocation rather than the import, for the same reason as `toLambdaHandler`. */
const unknownHandler: LambdaHandler = async () => {
  throw new SettingMissing(
    `environment variable POWERTOOLS_SERVICE_NAME: expected the name of a handler, such as PromoteRegion, got ${JSON.stringify(name)}`,
  );
};

/**
 * The entry point that Lambda calls as `index.handler`. Only this function's handler is loaded, during Lambda's init
 * phase.
 */
export const handler: LambdaHandler =
  /^\w+$/.test(name) && existsSync(file) ? (await import(file.href)).handler : unknownHandler;

import { existsSync } from 'node:fs';
import { SettingMissing } from './contract/errors.ts';
import type { LambdaHandler } from './middleware/step.ts';

/**
 * All functions share one zip, and this variable tells them apart. Every release has set it. A new variable would not
 * do, because CloudFormation changes a function's settings and its code one after the other.
 */
const name = process.env.POWERTOOLS_SERVICE_NAME ?? '';

/** For `PromoteRegion`, the bundle of `handlers/promote-region.ts`. */
const file = new URL(`handlers/${name.replace(/(?<=[a-z0-9])[A-Z]/g, '-$&').toLowerCase()}.mjs`, import.meta.url);

/** Fails the invocation and not the import, for the same reason as `deployed`. */
const unknown: LambdaHandler = async () => {
  throw new SettingMissing(
    `environment variable POWERTOOLS_SERVICE_NAME: expected the name of a handler, such as PromoteRegion, got ${JSON.stringify(name)}`,
  );
};

/** What Lambda calls as `index.handler`. Only this function's handler is loaded, during Lambda's init phase. */
export const handler: LambdaHandler =
  /^\w+$/.test(name) && existsSync(file) ? (await import(file.href)).handler : unknown;

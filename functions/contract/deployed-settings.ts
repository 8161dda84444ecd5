import { createHash } from 'node:crypto';
import * as z from 'zod';
import type { Config, Datastore } from './config.ts';
import { Automation, Profile } from './policy.ts';

/** The first part of the `DEPLOYMENT` variable. It shows whether two configurations are identical. */
export const hashConfiguration = (config: Config): string =>
  createHash('sha256').update(JSON.stringify(config)).digest('hex').slice(0, 12);

/**
 * A `TouchCache` environment variable that only gdf reads. It contains the name of the deployment that protects the
 * cache, if the deployment is named.
 */
export const ownerVariable = 'DEPLOYMENT_NAME';

/**
 * A `Reconcile` environment variable that only gdf reads. The full configuration is in the zip file, which gdf does not
 * download.
 */
export const settingsVariable = 'DATASTORES';

/**
 * The value of `settingsVariable`, keyed by datastore. The third element is `gameDays.outageLimit`, if set. The format
 * is terse because a function's variables are limited to 4 KB in total.
 */
export const DeployedSettings = z.record(z.string(), z.tuple([Automation, Profile], z.unknown()));
export type DeployedSettings = z.infer<typeof DeployedSettings>;

export const buildDeployedSettings = (datastores: readonly (readonly [string, Datastore])[]): DeployedSettings =>
  Object.fromEntries(
    datastores.map(([name, { policy, profile, gameDays }]) => [
      name,
      [policy.automation, profile, ...[gameDays?.outageLimit ?? []].flat()],
    ]),
  );

import { createHash } from 'node:crypto';
import * as z from 'zod';
import type { Config, Datastore } from './config.ts';
import { Automation, Profile } from './policy.ts';

/** The first part of the variable `DEPLOYMENT`. It tells whether two configurations are the same. */
export const configurationHash = (config: Config): string =>
  createHash('sha256').update(JSON.stringify(config)).digest('hex').slice(0, 12);

/** A variable of `TouchCache` that only gdf reads: the name of the deployment that protects its cache, if that has one. */
export const ownerVariable = 'DEPLOYMENT_NAME';

/** A variable of `Reconcile` that only gdf reads: the configuration is in the zip, which gdf does not download. */
export const settingsVariable = 'DATASTORES';

/**
 * Its value, by datastore. `gameDays.outageLimit` comes third, if it is set. The value is terse, because all variables
 * of a function share 4 KB.
 */
export const DeployedSettings = z.record(z.string(), z.tuple([Automation, Profile], z.unknown()));
export type DeployedSettings = z.infer<typeof DeployedSettings>;

export const deployedSettingsOf = (datastores: readonly (readonly [string, Datastore])[]): DeployedSettings =>
  Object.fromEntries(
    datastores.map(([name, { policy, profile, gameDays }]) => [
      name,
      [policy.automation, profile, ...[gameDays?.outageLimit ?? []].flat()],
    ]),
  );

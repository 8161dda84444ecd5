import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import type { Config, ConfigInput } from '../../functions/contract/config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { newestRelease, type Release, releasedCheckout, releasedFunctions } from './released.ts';

/* The configuration files of the newest release's users, and what an upgrade makes of them. */

/** What `gdf init --all --pager` of 0.9.0 wrote for a mock account with a Global Datastore and a cache. */
export const initFile = {
  account: '111122223333',
  regions: ['us-east-1', 'us-west-2'],
  witness: 'us-east-2',
  pageTo: ['sre@example.com'],
  pager: true,
  wakeOnCompositeAlarms: false,
  fewerWakes: 'grouped',
  approveInConsole: true,
  compact: true,
  datastores: {
    sessions: {
      globalReplicationGroupId: 'ldgnf-sessions',
      replicationGroups: {
        'us-east-1': 'sessions',
        'us-west-2': 'sessions',
      },
      access: {
        tls: false,
        auth: 'none',
      },
      network: {
        'us-east-1': {
          vpc: 'vpc-1',
          subnets: ['subnet-1'],
          securityGroups: ['sg-00000001'],
        },
        'us-west-2': {
          vpc: 'vpc-1',
          subnets: ['subnet-1'],
          securityGroups: ['sg-00000001'],
        },
      },
      dns: 'none',
      preference: ['us-west-2', 'us-east-1'],
      policy: {
        automation: 'approve',
      },
      profile: 'fast',
      announcePrimary: true,
    },
  },
  backups: {
    catalog: {
      home: 'us-east-1',
      replicationGroups: {
        'us-east-1': 'catalog',
        'us-west-2': 'catalog-usw2',
      },
      every: '1d',
      keep: 7,
      restore: {
        'us-east-1': {
          spare: 'catalog-b',
          subnetGroup: 'caches',
          securityGroups: ['sg-00000001'],
        },
        'us-west-2': {
          spare: 'catalog-usw2-b',
          subnetGroup: 'caches',
          securityGroups: ['sg-00000001'],
        },
      },
      access: {
        tls: false,
        auth: 'none',
      },
      network: {
        'us-east-1': {
          vpc: 'vpc-1',
          subnets: ['subnet-1'],
          securityGroups: ['sg-00000001'],
        },
        'us-west-2': {
          vpc: 'vpc-1',
          subnets: ['subnet-1'],
          securityGroups: ['sg-00000001'],
        },
      },
      dns: 'none',
    },
  },
};

/** The complete example at the top of a release's docs/configuration.md. */
export const readManualExample = (release: Release = newestRelease): object => {
  const page = readFileSync(join(releasedCheckout(release), 'docs/configuration.md'), 'utf8');
  return structuredClone(runInNewContext(String(/defineConfig(\(\{.*?\n\}\))/s.exec(page)?.[1])));
};

/** The example has no pager and no backups, which an incident and a restore need. It gets those with their defaults. */
export const readHandWrittenFile = (): object => {
  const { every: _, keep: __, ...catalog } = initFile.backups.catalog;
  return { ...readManualExample(), pager: true, backups: { catalog } };
};

/** The configuration that a release deploys for a file, with its own defaults. */
export const defineReleasedConfig = async (file: object, release: Release = newestRelease): Promise<Config> =>
  (await import(new URL('contract/define-config.ts', releasedFunctions(release)).href)).defineConfig(file);

/** Follows the changelog's upgrade step. */
export const upgradeFile = (file: object): Config => {
  const { fewerWakes: _, wakeOnCompositeAlarms: __, backupsOnly: ___, ...settings } = Object(file);
  return defineConfig(settings as ConfigInput);
};

/**
 * The tests have two parts. `script/test` runs the quick part, and `script/test --all` runs the rest after it. Each
 * test file is in the quick part, unless it is listed here. The quick part must still run each capability.
 */
import path from 'node:path';

/** The remaining files, grouped by the reason why they are not in the quick part. */
export const rest: Readonly<Record<string, readonly string[]>> = {
  'Many stories, or many faults. test/simulation/capabilities.test.ts plays one story of each capability.': [
    'test/scenarios.test.ts',
    'test/explore/explore.test.ts',
    'test/faults/faults.test.ts',
  ],
  'Further simulated cases. Each plays long stories, or needs stacks of its own.': [
    'test/simulation/backup-all.test.ts',
    'test/simulation/backup-tasks.test.ts',
    'test/simulation/backup-worth.test.ts',
    'test/simulation/cache-advice.test.ts',
    'test/simulation/changed-cache.test.ts',
    'test/simulation/checklist-check.test.ts',
    'test/simulation/cleanup.test.ts',
    'test/simulation/compact.test.ts',
    'test/simulation/compatible-mode.test.ts',
    'test/simulation/deploy-checks.test.ts',
    'test/simulation/edited-parameters.test.ts',
    'test/simulation/empty-restore.test.ts',
    'test/simulation/ended-causes.test.ts',
    'test/simulation/first-deployment.test.ts',
    'test/simulation/first-pages.test.ts',
    'test/simulation/garbled.test.ts',
    'test/simulation/grouped-paging.test.ts',
    'test/simulation/isolated-network.test.ts',
    'test/simulation/kinds.test.ts',
    'test/simulation/lockouts.test.ts',
    'test/simulation/lost-keys.test.ts',
    'test/simulation/monitoring.test.ts',
    'test/simulation/move-together.test.ts',
    'test/simulation/old-clusters.test.ts',
    'test/simulation/original-id.test.ts',
    'test/simulation/ready-predicts.test.ts',
    'test/simulation/recurring-stalls.test.ts',
    'test/simulation/restore-all.test.ts',
    'test/simulation/restore-several.test.ts',
    'test/simulation/shared-incidents.test.ts',
    'test/simulation/split-services.test.ts',
    'test/simulation/stranded-services.test.ts',
    'test/simulation/overview.test.ts',
    'test/simulation/restored-cluster.test.ts',
    'test/simulation/rotation.test.ts',
    'test/simulation/run.test.ts',
    'test/simulation/security-groups.test.ts',
    'test/simulation/services-in-gdf.test.ts',
    'test/simulation/slow-elasticache.test.ts',
    'test/simulation/spares.test.ts',
    'test/simulation/terminal.test.ts',
    'test/simulation/two-commands.test.ts',
    'test/simulation/two-deployments.test.ts',
    'test/simulation/unconfirmed.test.ts',
    'test/simulation/url.test.ts',
    'test/simulation/watched-cache.test.ts',
  ],
  "The README's paths, and programs from the manual. Each starts many processes, as a user would.": [
    'test/package/packed.world.test.ts',
    'test/clients/multi-db.world.test.ts',
    'test/docs/entry-point.world.test.ts',
  ],
  'Further upgrades. test/upgrade/upgrade.test.ts plays a failover and a restore with the newest release.': [
    'test/upgrade/earlier-releases.test.ts',
    'test/upgrade/newest-release.test.ts',
    'test/upgrade/restore-notes.test.ts',
  ],
  'An upgrade in place. Each synthesises the stacks of a release, and those of today in both layouts.': [
    'test/upgrade/export.world.test.ts',
    'test/upgrade/in-place.world.test.ts',
    'test/upgrade/rights.world.test.ts',
  ],
  "The runbook's commands for the AWS CLI. They wait for minutes in real time.": [
    'test/world/break-glass.world.test.ts',
    'test/world/break-glass-trouble.world.test.ts',
  ],
  'Unusual cases of gdf load, the proxy and the runbook, on real servers.': [
    'test/cli/load/failures.test.ts',
    'test/cli/load/live-keys.test.ts',
    'test/proxy/edges.world.test.ts',
    'test/world/break-glass-cluster.world.test.ts',
  ],
  'Many invalid responses from AWS and the caches.': ['test/properties/from-services.test.ts'],
  'Keys that expire on real servers, in real time.': ['test/functions/redis/expired-backup.test.ts'],
  'Four moves of an application on real servers. Each waits for its restart in real time.': [
    'test/world/move.world.test.ts',
  ],
  'Further configurations on real servers. Each synthesises its own stacks, and starts many servers.': [
    'test/cli/backup-tasks.world.test.ts',
    'test/cli/init.world.test.ts',
    'test/sandbox/own-configuration.world.test.ts',
    'test/world/application.world.test.ts',
    'test/world/cluster-mode.world.test.ts',
    'test/world/deletion.world.test.ts',
    'test/world/empty-restore.world.test.ts',
    'test/world/first-backups.world.test.ts',
    'test/world/load.world.test.ts',
    'test/world/spare.world.test.ts',
  ],
  'gdf deploy and gdf destroy against a mock. Each deployment synthesises its stacks.': ['test/cli/deploy.test.ts'],
  'Slow validators of the templates, and the largest deployments.': [
    'test/infra/app.world.test.ts',
    'test/infra/cfn-lint.world.test.ts',
    'test/infra/limits.world.test.ts',
    'test/infra/valid.world.test.ts',
  ],
  'Mistakes and odd accounts. Each case starts gdf or the sandbox in a new process.': [
    'test/cli/approve.test.ts',
    'test/cli/bootstrap.test.ts',
    'test/cli/bootstrap-export.test.ts',
    'test/cli/bootstrap-guards.test.ts',
    'test/cli/init-account.test.ts',
    'test/cli/init-again.test.ts',
    'test/cli/init-backups.test.ts',
    'test/cli/init-connections.test.ts',
    'test/cli/init-groups.test.ts',
    'test/cli/init-kinds.test.ts',
    'test/cli/init-tags.test.ts',
    'test/cli/load/command.test.ts',
    'test/cli/mistakes.test.ts',
    'test/cli/reaching-aws.test.ts',
    'test/script/commands.world.test.ts',
  ],
};

const root = path.join(import.meta.dirname, '../..');
const files = new Set(Object.values(rest).flatMap((listed) => listed.map((file) => path.join(root, file))));

/** Takes an absolute path, or one from the working directory. */
export const isQuick = (file: string): boolean => !files.has(path.resolve(file));

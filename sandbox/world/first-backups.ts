import { setTimeout as wait } from 'node:timers/promises';
import { type BackupEntry, listBackupEntries } from '../../functions/contract/default-backups.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { names } from '../../functions/contract/names.ts';
import { SandboxError } from './options.ts';
import type { World } from './world.ts';

/**
 * Takes the initial backup that a deployment takes in AWS, so that users can restore immediately. It uses the deployed
 * functions, but skips the workflow's waits and the simulated delays. Resolves once the backup has been replicated.
 */
export const makeFirstBackups = async (
  world: World,
  entries: readonly BackupEntry[] = listBackupEntries(world.config),
): Promise<void> => {
  const { elasticache, s3 } = world.services;
  const originalDelays = [{ ...elasticache.delays }, { ...s3.delays }];
  Object.assign(elasticache.delays, { snapshot: 0, exportSnapshot: 0, nextExportedFile: 0 });
  s3.delays.replication = 0;
  try {
    for (const [cache, { replicationGroups }] of entries) {
      const regions = Object.keys(replicationGroups);
      for (const home of regions) {
        const manifest = await backUp(world, { cache, home });
        if (manifest === undefined) continue;
        for (const region of regions) if (region !== home) await waitForManifestCopy(world, { manifest, region });
      }
    }
  } finally {
    Object.assign(elasticache.delays, originalDelays[0]);
    Object.assign(s3.delays, originalDelays[1]);
  }
};

/** Returns the manifest key, or undefined if the other Region is responsible for the backup. */
const backUp = async (world: World, { cache, home }: { cache: string; home: string }): Promise<string | undefined> => {
  const call = async (name: string, input: unknown): Promise<Readonly<Record<string, unknown>>> => {
    const { payload, functionError } = await world.invoke(home, name, input);
    if (functionError) throw new SandboxError(`${cache} could not be backed up: ${Object(payload).errorMessage}`);
    return Object(payload);
  };
  // Backdated by a minute, because backups are named by the minute and a backup that the user starts next needs a
  // different name.
  const startedAt = new Date(world.clock.now() - 60_000).toISOString();
  const id = `arn:aws:states:${home}:${world.account}:execution:${deploymentNames(world.config).machine(names.backup)}:first`;
  const backup = await call('OpenBackup', { request: { cache }, execution: { id, name: 'first', startedAt } });
  if (!backup.source) return undefined;
  const isStepDone = async (step: string): Promise<unknown> => (await call(step, { state: { backup } })).isOver;
  while (!(await isStepDone('TakeSnapshot'))) await wait(20);
  while (!(await isStepDone('ExportSnapshot'))) {
    await wait(20);
    // A serverless export only counts as complete one minute after its last file.
    world.services.s3.backdate(
      { bucket: deploymentNames(world.config).backupBucket(home), key: String(backup.name) },
      60_000,
    );
  }
  await call('WriteManifest', { state: { backup } });
  return `${backup.name}.json`;
};

/** Waits until S3 has replicated a manifest to the other Region. */
export const waitForManifestCopy = async (
  { services, config }: World,
  { manifest, region }: { readonly manifest: string; readonly region: string },
): Promise<void> => {
  while (!services.s3.read({ bucket: deploymentNames(config).copyBucket(region), key: manifest })) await wait(50);
};

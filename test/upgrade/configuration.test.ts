import { expect } from '@jest/globals';
import { strToU8, zipSync } from 'fflate';
import { formatSettingChange, listSettingChanges } from '../../cli/setup/deploy/settings.ts';
import { unzipConfig } from '../../cli/setup/stacks/stack-config.ts';
import type { Config, ConfigInput } from '../../functions/contract/config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { skipped, withRelease } from './played.ts';
import { isBefore, versions } from './released.ts';
import {
  defineReleasedConfig,
  initFile,
  readHandWrittenFile,
  readManualExample,
  upgradeFile,
} from './released-configs.ts';

const { witness: _, ...withoutWitness } = initFile;
const onlyCacheFile = { ...withoutWitness, backupsOnly: true, datastores: {} };

const listChanges = (deployed: Config, file: object): readonly string[] => {
  const config = unzipConfig(zipSync({ 'config.json': strToU8(JSON.stringify(deployed)) }));
  expect(config).toBeDefined();
  return listSettingChanges(config, upgradeFile(file)).map(formatSettingChange);
};

withRelease(`one error names each line to delete from the file of gdf init, and the changelog${skipped}`, () => {
  const line = (setting: string) => `${setting}: expected no such member .*CHANGELOG\\.md.*`;
  expect(() => defineConfig(onlyCacheFile as unknown as ConfigInput)).toThrow(
    new RegExp(`^${['wakeOnCompositeAlarms', 'fewerWakes', 'backupsOnly'].map(line).join('\n')}$`),
  );
});

withRelease.each([
  ['a datastore and a cache', initFile],
  ['a cache', onlyCacheFile],
])(`what gdf init deployed for %s has no changed setting${skipped}`, async (_, file) => {
  expect(listChanges(await defineReleasedConfig(file), file)).toEqual([]);
});

withRelease(`the plan for a hand-written file shows the new defaults${skipped}`, async () => {
  const file = readHandWrittenFile();
  expect(listChanges(await defineReleasedConfig(file), file).toSorted()).toEqual([
    'backups.catalog.keep: 2 → 7',
    'datastores.sessions.announcePrimary: false → true',
  ]);
});

withRelease(`gdf opens the configuration that any release deployed${skipped}`, async () => {
  const file = readManualExample();
  for (const release of versions.filter((version) => !isBefore(version, '0.1.0')))
    expect([release, listChanges(await defineReleasedConfig(file, release), file)]).toEqual([
      release,
      ['datastores.sessions.announcePrimary: false → true'],
    ]);
});

withRelease(`a configuration that this version deploys opens unchanged${skipped}`, () => {
  const file = readHandWrittenFile();
  expect(listChanges(upgradeFile(file), file)).toEqual([]);
});

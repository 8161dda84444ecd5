import { unzipSync } from 'fflate';
import { buildExportFiles } from '../cli/setup/export/export-files.ts';
import type { Config } from '../functions/contract/config.ts';
import { synthesise } from '../infra/synthesise.ts';
import { Template } from '../sandbox/cloudformation.ts';
import { initOneCache } from '../test/cli/first-deployment.ts';
import sevenCaches from './footprint/seven-caches.config.ts';
import { printTable, type Row } from './table.ts';

const { accounts } = sevenCaches.datastores;
const oneDatastore: Config = {
  ...sevenCaches,
  pager: undefined,
  dashboard: undefined,
  datastores: accounts ? { accounts: { ...accounts, ecsServices: undefined } } : {},
  backups: undefined,
};

/** Counts what a security team has to review in the output of `gdf export`. */
export const footprint = async (): Promise<void> => {
  const rows: Row[] = [];
  for (const [configuration, config] of Object.entries({ 'one datastore': oneDatastore, 'seven caches': sevenCaches }))
    for (const compact of [false, true])
      rows.push({
        configuration,
        compact: String(compact),
        ...countResources(await buildExport({ ...config, compact })),
      });
  const oneCache = await initOneCache();
  rows.push({
    configuration: 'one backed-up cache, from gdf init',
    compact: String(oneCache.compact),
    ...countResources(await buildExport(oneCache)),
  });

  const [before, after] = [await buildExport(sevenCaches), await buildExport({ ...sevenCaches, logRetention: 30 })];
  const [oldFiles, newFiles] = [before, after].map(({ zips }) =>
    Object.assign({}, ...zips.map((zip) => unzipSync(zip))),
  );
  const changed = Object.keys(newFiles).filter(
    (file) => !oldFiles[file] || Buffer.compare(oldFiles[file], newFiles[file]) !== 0,
  );
  printTable('Footprint: all stacks in an export, for two member Regions and any witness Region', rows, [
    `Changing a setting changes ${changed.length} of ${Object.keys(newFiles).length} files in the zip: ${changed.join(', ')}.`,
  ]);
};

interface ExportContents {
  readonly templates: readonly Template[];
  readonly zips: readonly Uint8Array[];
}

const buildExport = async (config: Config): Promise<ExportContents> => {
  const files = [...buildExportFiles(await synthesise(config), config).files];
  const under = (folder: string) => files.filter(([file]) => file.startsWith(folder)).map(([, content]) => content);
  return {
    templates: under('templates/').map((content) => Template.parse(JSON.parse(Buffer.from(content).toString()))),
    zips: under('functions/'),
  };
};

const countResources = ({ templates, zips }: ExportContents): Row => {
  const resources = templates.flatMap(({ Resources }) => Object.values(Resources));
  const countResources = (type: string): number => resources.filter(({ Type }) => Type === type).length;
  return {
    resources: resources.length,
    roles: countResources('AWS::IAM::Role'),
    'IAM statements': resources.filter(({ Type }) => Type.startsWith('AWS::IAM::')).flatMap(listStatements).length,
    'log groups': countResources('AWS::Logs::LogGroup'),
    zips: zips.length,
    'zip MB': Number((zips.reduce((sum, { length }) => sum + length, 0) / 1e6).toFixed(1)),
  };
};

/** Lists the statements of a role or policy, excluding the trust policy. */
const listStatements = ({ Properties }: Template['Resources'][string]): readonly unknown[] =>
  [Properties, Properties.Policies ?? []].flat().flatMap((each) => Object(each).PolicyDocument?.Statement ?? []);

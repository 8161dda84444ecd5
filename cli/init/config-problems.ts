import type { ConfigInput } from '../../functions/contract/config.ts';
import { defineConfig, InvalidConfig } from '../../functions/contract/define-config.ts';
import { initPlaceholder } from '../../functions/contract/placeholders.ts';
import { gdf } from '../programs.ts';
import { regionPlaceholder } from './compose-backups.ts';

/**
 * Lists the problems that make a configuration invalid. All placeholders share one line, because they are easy to find
 * in the file. Pure.
 */
export const listConfigProblems = (config: ConfigInput): readonly string[] => {
  const cachesWithoutRegion = Object.entries(config.backups ?? {}).filter(
    ([, cache]) => regionPlaceholder in cache.replicationGroups,
  );
  if (cachesWithoutRegion.length > 0)
    return [
      `no recovery Region is specified for ${cachesWithoutRegion.map(([name]) => name).join(', ')}. Delete the file and run this command again with --backup-region REGION, so that gdf can look up the network in that Region. If that Region also has caches, specify two Regions: REGION,REGION`,
      `or replace ${regionPlaceholder} and each ${initPlaceholder} manually. ${gdf} validate lists the remaining placeholders`,
    ];
  const problems = validate(config);
  const entries = Object.entries({ ...config.datastores, ...config.backups });
  const incompleteEntries = [
    ...(config.account === initPlaceholder ? ['account'] : []),
    ...entries.filter(hasPlaceholder).map(([name]) => name),
  ];
  if (incompleteEntries.length === 0) return problems;
  return [
    `replace each ${initPlaceholder} in ${incompleteEntries.join(', ')}. To list the remaining placeholders: ${gdf} validate`,
    // In a long list, the last line is only a count of the remaining problems.
    ...problems.filter((line) => line.includes('expected ') && !line.includes(initPlaceholder)),
  ];
};

const hasPlaceholder = (value: unknown): boolean => JSON.stringify(value).includes(`"${initPlaceholder}"`);

const validate = (config: ConfigInput): readonly string[] => {
  try {
    defineConfig(config);
    return [];
  } catch (error) {
    if (!(error instanceof InvalidConfig)) throw error;
    return error.problems;
  }
};

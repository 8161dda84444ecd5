import type { ConfigInput } from '../../functions/contract/config.ts';
import { defineConfig, InvalidConfig } from '../../functions/contract/define-config.ts';
import { toFillIn } from '../../functions/contract/placeholders.ts';
import { gdf } from '../programs.ts';
import { regionToFillIn } from './compose-backups.ts';

/** What makes a configuration invalid. Its placeholders take one line, because the file shows each of them. Pure. */
export const problemsOf = (config: ConfigInput): readonly string[] => {
  const open = Object.entries(config.backups ?? {}).filter(([, cache]) => regionToFillIn in cache.replicationGroups);
  if (open.length > 0)
    return [
      `no second Region is named for ${open.map(([name]) => name).join(', ')}. Run this again without the file and with --backup-region REGION, so that gdf looks for the network there. If caches are in that Region too, name two: REGION,REGION`,
      `or replace ${regionToFillIn} and each ${toFillIn} yourself. ${gdf} validate lists what is left`,
    ];
  const problems = validate(config);
  const parts = Object.entries({ ...config.datastores, ...config.backups });
  const unfilled = [
    ...(config.account === toFillIn ? ['account'] : []),
    ...parts.filter(hasPlaceholder).map(([name]) => name),
  ];
  if (unfilled.length === 0) return problems;
  return [
    `replace each ${toFillIn} in ${unfilled.join(', ')}. To list what is left: ${gdf} validate`,
    // The last of a long list only counts the others.
    ...problems.filter((line) => line.includes('expected ') && !line.includes(toFillIn)),
  ];
};

const hasPlaceholder = (value: unknown): boolean => JSON.stringify(value).includes(`"${toFillIn}"`);

const validate = (config: ConfigInput): readonly string[] => {
  try {
    defineConfig(config);
    return [];
  } catch (error) {
    if (!(error instanceof InvalidConfig)) throw error;
    return error.problems;
  }
};

import type { LoadResult } from '../add-keys.ts';
import { countKeys, type KeyGroup } from '../key-groups.ts';
import { shortenPrefix } from '../key-names.ts';
import { getTargetDb } from '../selection.ts';
import { formatKeys, type PlannedLoad } from './planned-load.ts';
import { listWarnings } from './warnings.ts';

/** Without a result, it describes a dry run. */
export const toJson = (load: PlannedLoad, result?: LoadResult): object => {
  const { plan } = load;
  const { problem, refused } = result ?? plan;
  const [success, failure] = result ? ['complete', 'incomplete'] : ['planned', 'blocked'];
  return {
    outcome: problem || refused.length > 0 ? failure : success,
    problem:
      problem?.message ?? (refused.length > 0 ? `${formatKeys(countKeys(refused))} cannot be loaded` : undefined),
    ...describeEnds(load),
    keys: {
      added: result?.added ?? 0,
      missing: plan.missing + countKeys(plan.refused) - (result ? result.added + result.existing + result.expired : 0),
      existing: plan.existing + (result?.existing ?? 0),
      expired: plan.expired + (result?.expired ?? 0),
      filtered: plan.filtered,
    },
    queues: plan.queues,
    groups: plan.groups.map((group) => ({
      ...identifyGroup(load, group),
      withoutExpiry: group.withoutExpiry,
      ...(group.reason ? { leftOut: group.reason } : { existing: group.existing }),
    })),
    refused: listRefusals(load, refused),
    warnings: listWarnings(load),
  };
};

/** Says where the keys come from, and where they go. */
export const describeEnds = ({ source, destination }: PlannedLoad): object => ({
  backup: source.backup?.name,
  dataFrom: source.backup?.dataFrom,
  files: source.files.map(({ name }) => name),
  target: destination && { host: destination.endpoint.host, port: destination.endpoint.port },
});

export const identifyGroup = ({ selection }: PlannedLoad, { db, prefix, type, keys }: KeyGroup): object => ({
  db,
  targetDb: getTargetDb(selection, db),
  prefix: shortenPrefix(prefix),
  type,
  keys,
});

export const listRefusals = (load: PlannedLoad, refused: readonly KeyGroup[]): readonly object[] =>
  refused.map((group) => ({ ...identifyGroup(load, group), largestBytes: group.largestBytes, cause: group.reason }));

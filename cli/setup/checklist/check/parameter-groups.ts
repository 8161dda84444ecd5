import { DescribeCacheParametersCommand, ElastiCacheClient, type Parameter } from '@aws-sdk/client-elasticache';
import { readAllItems } from '../../../../functions/aws/paginate.ts';
import { prerequisites } from '../../../../functions/aws/prerequisites.ts';
import { ignoreError } from '../../../../functions/aws/responses.ts';
import { getRecoveryRegion } from '../../../../functions/backups/checks/recovery-region.ts';
import { findBackedUpDatastore, listClusterIdsInRegion } from '../../../../functions/contract/backup-clusters.ts';
import type { BackedUpCache } from '../../../../functions/contract/backups.ts';
import type { Config } from '../../../../functions/contract/config.ts';
import type { Region } from '../../../../functions/contract/region.ts';
import type { CallResult } from '../../../../functions/ports.ts';
import { valueOrUndefined } from '../../../../functions/shared/call-result.ts';
import { mapWithConcurrency } from '../../../aws/concurrency.ts';
import { callWithTimeout } from '../../../aws/connect-to-aws.ts';
import type { Session } from '../../../aws/session.ts';
import { getAdapter } from '../../../aws/shared.ts';
import { gdf } from '../../../output/programs.ts';
import { retryIfThrottled } from '../../account/read-failures.ts';
import { type CheckContext, type Finding, toReadFinding } from './finding.ts';
import { type Inventories, noClusterDetail } from './rules.ts';

interface Group {
  readonly region: Region;
  readonly name: string;
  /** The value is undefined if the group does not exist. */
  readonly read: CallResult<
    { readonly family: string; readonly parameters: readonly Parameter[] | undefined } | undefined
  >;
}

/** A serverless cache has no parameter group. */
export const listNodeBasedCaches = ({ backups = {} }: Config): readonly (readonly [string, BackedUpCache])[] =>
  Object.entries(backups).filter(([, { kind }]) => kind !== 'serverless');

/** Checks that a cluster restored in the recovery Region would get the custom parameters of the home Region. */
export const checkParameterGroups = async (
  session: Session,
  { inventories, failures }: Inventories,
): Promise<readonly Finding[]> => {
  const findings = await mapWithConcurrency(
    4,
    listNodeBasedCaches(session.config),
    async ([subject, cache]): Promise<readonly Finding[]> => {
      const { home, restore } = cache;
      const region = getRecoveryRegion(cache);
      const clusters = inventories
        .flatMap((inventory) => inventory.clusters)
        .filter((entry) => listClusterIdsInRegion(cache, entry.region).includes(entry.group.ReplicationGroupId ?? ''));
      if (clusters.length + failures.length === 0) return [{ state: 'unknown', subject, detail: noClusterDetail }];
      const cluster = clusters.find((entry) => entry.region === home);
      // ElastiCache generates a group for each member of a Global Datastore, even without custom parameters.
      const attached = findBackedUpDatastore(session.config, cache) ? undefined : cluster?.parameterGroup;
      const [original, copy] = await Promise.all([
        readGroup(session, { region: home, name: attached ?? restore[home]?.parameterGroup }),
        readGroup(session, { region, name: restore[region]?.parameterGroup }),
      ]);
      return evaluateGroups(session, { subject, region, original, copy });
    },
  );
  return [...findings.flat(), ...failures];
};

const readGroup = async (
  session: Session,
  { region, name }: { readonly region: Region; readonly name: string | undefined },
): Promise<Group | undefined> => {
  if (name === undefined) return undefined;
  const client = session.connect(ElastiCacheClient, region);
  const CacheParameterGroupName = name.toLowerCase();
  const readPage = (Marker: string | undefined) =>
    retryIfThrottled(() => client.send(new DescribeCacheParametersCommand({ CacheParameterGroupName, Marker })));
  const read = await callWithTimeout(session, region, async () => {
    const family = await retryIfThrottled(() =>
      getAdapter(session, prerequisites, region).getParameterGroupFamily(name),
    );
    if (family === undefined) return undefined;
    return {
      family,
      parameters: await ignoreError('CacheParameterGroupNotFoundFault', readAllItems('Parameters', readPage)),
    };
  });
  return { region, name, read };
};

interface GroupPair {
  readonly subject: string;
  /** The recovery Region. */
  readonly region: Region;
  /** Undefined for a default group. */
  readonly original: Group | undefined;
  readonly copy: Group | undefined;
}

const evaluateGroups = (context: CheckContext, { subject, region, original, copy }: GroupPair): readonly Finding[] => {
  const unusable = [original ?? [], copy ?? []].flat().flatMap(({ region, name, read }): readonly Finding[] => {
    if (read.outcome !== 'answered') return [toReadFinding(context, { region, ...read })];
    const detail = `${region} has no parameter group ${name}. Create it, or correct restore.${region}.parameterGroup and deploy`;
    return read.value ? [] : [{ state: 'missing', subject, detail }];
  });
  if (unusable.length > 0 || !original) return unusable;
  const [wanted, actual] = [valueOrUndefined(original.read), valueOrUndefined(copy?.read)];
  const changes = listChanges(wanted?.parameters, actual?.parameters).join(', ');
  const isOtherFamily = actual !== undefined && actual.family !== wanted?.family;
  if (!changes && !isOtherFamily) return [];
  if (!copy) {
    const detail = `a restore in ${region} would use the default parameters. Create a group there with ${changes}, set restore.${region}.parameterGroup, and deploy`;
    return [{ state: 'missing', subject, detail }];
  }
  const remedy = isOtherFamily ? `Replace it with a group for ${wanted?.family}` : `Set ${changes}`;
  const detail = `${copy.name} in ${region} differs from ${original.name} in ${original.region}. ${remedy}`;
  const refresh = {
    instruction:
      'If a bootstrap stack created the group, refresh it instead. If Terraform manages that stack, add --export with its folder:',
    text: `${gdf} bootstrap${context.flags}`,
  };
  return [{ state: 'missing', subject, detail, actions: [refresh] }];
};

/** Only parameters that were customised in either group are compared, because defaults may differ between Regions. */
const listChanges = (original: readonly Parameter[] = [], copy: readonly Parameter[] = []): readonly string[] =>
  original.flatMap(({ ParameterName, ParameterValue = '', Source, IsModifiable }) => {
    const other = copy.find((parameter) => parameter.ParameterName === ParameterName);
    const isCustom = IsModifiable !== false && [Source, other?.Source].includes('user');
    return isCustom && ParameterValue !== (other?.ParameterValue ?? '') ? `${ParameterName}=${ParameterValue}` : [];
  });

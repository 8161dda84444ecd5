import { parameters } from '../../../../functions/aws/parameters.ts';
import { hostMembers, names } from '../../../../functions/contract/names.ts';
import { listPlainParameterMembers } from '../../../../functions/contract/plain-parameters.ts';
import type { Region } from '../../../../functions/contract/region.ts';
import { valueOrUndefined } from '../../../../functions/shared/call-result.ts';
import type { CallResult } from '../../../../functions/views.ts';
import type { Session } from '../../../aws/session.ts';
import { gdf } from '../../../output/programs.ts';
import { listCachesWithClients } from '../../export/terraform/caches.ts';
import { type CheckContext, type Finding, toReadFinding } from './finding.ts';

interface CacheParameters {
  readonly name: string;
  readonly region: Region;
  readonly reads: readonly { readonly member: string; readonly read: CallResult<unknown> }[];
}

/** Checks that each Region has published the parameters that applications read. */
export const checkParameters = async (session: Session): Promise<readonly Finding[]> => {
  const checks = session.config.regions.flatMap((region) => {
    // The shared adapter batches reads, so a denied plain parameter would fail the reads of other steps too.
    const store = parameters(session.world(region));
    const caches = listCachesWithClients(session.config).filter(([, cache]) => region in cache.replicationGroups);
    return caches.map(async ([name, cache]) => {
      const reads = (['endpoint', ...listPlainParameterMembers(cache)] as const).map(async (member) => {
        const path = member === 'endpoint' ? names.endpointParameter(name) : names.plainParameter(name, member);
        return { member, read: await session.withTimeout(region, store.read(region, path)) };
      });
      return evaluateParameters(session, { name, region, reads: await Promise.all(reads) });
    });
  });
  return (await Promise.all(checks)).flat();
};

const evaluateParameters = (context: CheckContext, { name, region, reads }: CacheParameters): readonly Finding[] => {
  const unread = reads.flatMap(({ read }) =>
    read.outcome === 'answered' ? [] : toReadFinding(context, { region, ...read }),
  );
  if (unread.length > 0) return unread;
  const absent = reads.flatMap(({ member, read }) => (valueOrUndefined(read) ? [] : member));
  // The hosts depend on the kind of cache, but each kind has one of these two.
  const lacksHost = absent.includes('primary') && absent.includes('configuration');
  const missing = [
    ...absent.filter((member) => !hostMembers.some((host) => host === member)),
    ...(lacksHost ? ['the host'] : []),
  ];
  if (missing.length === 0) return [];
  const action = {
    instruction:
      'The parameters appear a few minutes after a deployment. Until then, a task that reads one cannot start. If they do not appear:',
    text: `${gdf} status${context.flags}`,
  };
  const detail = `${region} has not published ${absent.length === reads.length ? 'any parameter' : missing.join(', ')}`;
  return [{ state: 'missing', subject: name, detail, actions: [action] }];
};

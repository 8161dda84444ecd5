import { names } from '../../../functions/contract/names.ts';
import { parseJson } from '../../../functions/contract/parse-json.ts';
import { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { Entry } from '../../history.ts';
import type { World } from '../../world.ts';

/** Reads host changes and restarts from a world. */

interface CacheInRegion {
  readonly cache: string;
  readonly region: string;
}

export const readPublishedHost = ({ ssm }: Pick<World, 'ssm'>, { cache, region }: CacheInRegion): string | undefined =>
  parseHost(ssm.value(region, names.endpointParameter(cache)));

/** Lists the publications that changed the host. The first publication does not count. */
export const findHostChanges = (entries: readonly Entry[], { cache, region }: CacheInRegion): readonly Entry[] =>
  entries.filter(({ name, detail, ...entry }) => {
    if (name !== 'ssm:PutParameter' || entry.region !== region) return false;
    const previousHost = detail?.parameter === names.endpointParameter(cache) && parseHost(Object(detail.before).value);
    return Boolean(previousHost) && previousHost !== parseHost(detail?.value);
  });

/** Lists the forced deployments of a service, such as `production/web`. */
export const findRestarts = (
  entries: readonly Entry[],
  target: { service: string; region: string },
): readonly Entry[] =>
  entries.filter(
    ({ kind, name, region, detail }) =>
      kind === 'effect' &&
      name === 'ecs:UpdateService' &&
      region === target.region &&
      `${detail?.cluster}/${detail?.service}` === target.service,
  );

export const isRolloutCompletePage = ({ kind, detail }: Entry): boolean =>
  kind === 'page' && String(detail?.subject).includes('ECS services have the new endpoint');

const parseHost = (value: unknown): string | undefined => {
  const published = PublishedEndpoint.safeParse(parseJson(String(value))).data;
  return published?.configuration ?? published?.primary;
};

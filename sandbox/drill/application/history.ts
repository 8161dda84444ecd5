import { names } from '../../../functions/contract/names.ts';
import { parseJson } from '../../../functions/contract/parse-json.ts';
import { PublishedEndpoint } from '../../../functions/contract/published-endpoint.ts';
import type { Entry } from '../../history.ts';
import type { World } from '../../world.ts';

/** Reads host changes and restarts from a world. */

interface Where {
  readonly cache: string;
  readonly region: string;
}

export const publishedHostIn = ({ ssm }: Pick<World, 'ssm'>, { cache, region }: Where): string | undefined =>
  hostOf(ssm.value(region, names.endpointParameter(cache)));

/** Lists the publications that changed the host. The first publication does not count. */
export const hostChangesIn = (entries: readonly Entry[], { cache, region }: Where): readonly Entry[] =>
  entries.filter(({ name, detail, ...entry }) => {
    if (name !== 'ssm:PutParameter' || entry.region !== region) return false;
    const before = detail?.parameter === names.endpointParameter(cache) && hostOf(Object(detail.before).value);
    return Boolean(before) && before !== hostOf(detail?.value);
  });

/** Lists the forced deployments of a service, such as `production/web`. */
export const restartsIn = (entries: readonly Entry[], where: { service: string; region: string }): readonly Entry[] =>
  entries.filter(
    ({ kind, name, region, detail }) =>
      kind === 'effect' &&
      name === 'ecs:UpdateService' &&
      region === where.region &&
      `${detail?.cluster}/${detail?.service}` === where.service,
  );

export const isFollowPage = ({ kind, detail }: Entry): boolean =>
  kind === 'page' && String(detail?.subject).includes('ECS services have the new endpoint');

const hostOf = (value: unknown): string | undefined => {
  const published = PublishedEndpoint.safeParse(parseJson(String(value))).data;
  return published?.configuration ?? published?.primary;
};

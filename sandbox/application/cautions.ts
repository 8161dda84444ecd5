import type { Line } from '../../cli/text.ts';
import type { Config } from '../../functions/contract/config.ts';
import { servicesIn } from '../../functions/contract/protected-caches.ts';
import { isMapped, type Wanted } from './plan.ts';

export interface Asked extends Wanted {
  readonly run?: string | undefined;
  readonly 'no-peering'?: boolean | undefined;
}

/**
 * Returns warnings about anything that could make a rehearsal misleading or let it reach a real cache. Never prints a
 * value from `inherited`. Pure.
 */
export const cautionsOf = (config: Config, asked: Asked, inherited: NodeJS.ProcessEnv): readonly Line[] => {
  const hasServices = config.regions.some((region) => servicesIn(config, region).length > 0);
  const isRun = asked.run !== undefined;
  const cautions = [
    hasServices &&
      !asked['no-peering'] &&
      `The sandbox assumes that your VPCs are connected, for example by peering. If they are not, ${isRun ? 'add' : 'use --run with'} --no-peering.`,
    asked['no-peering'] && 'Without peering, tasks receive no-peering.invalid instead of any host in another Region.',
    isRun &&
      inherited.REDIS_URL &&
      !isMapped(config, asked, 'REDIS_URL') &&
      'Your command inherits REDIS_URL from this shell, so it may write to a real cache: add --env REDIS_URL=url, or unset it.',
  ];
  return cautions.flatMap((text) => (text ? [{ text, style: 'warn' } as const] : []));
};

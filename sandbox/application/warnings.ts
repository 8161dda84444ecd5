import type { Line } from '../../cli/output/text.ts';
import type { Config } from '../../functions/contract/config.ts';
import { listServicesInRegion } from '../../functions/contract/protected-caches.ts';
import { buildApplicationPlan, isMapped, type PlanFlags } from './plan.ts';

export interface RehearsalFlags extends PlanFlags {
  readonly run?: string | undefined;
  readonly 'no-peering'?: boolean | undefined;
}

/**
 * Returns warnings about anything that could make a rehearsal misleading or let it reach a real cache. Never prints a
 * value from `inherited`. Pure.
 */
export const getRehearsalWarnings = (
  config: Config,
  flags: RehearsalFlags,
  inherited: NodeJS.ProcessEnv,
): readonly Line[] => {
  const hasServices = config.regions.some((region) => listServicesInRegion(config, region).length > 0);
  const hasCommand = flags.run !== undefined;
  const [firstService, ...otherServices] = hasCommand ? buildApplicationPlan(config, flags).services : [];
  const warnings = [
    firstService &&
      otherServices.length === 0 &&
      `Your command runs only in ${firstService.region}, so it stops during a blackout of that Region. To rehearse one, also list the service in another Region under ecsServices.`,
    hasServices &&
      !flags['no-peering'] &&
      `The sandbox assumes that your VPCs are connected, for example by peering. If they are not, ${hasCommand ? 'add' : 'use --run with'} --no-peering.`,
    flags['no-peering'] && 'Without peering, tasks receive no-peering.invalid instead of any host in another Region.',
    hasCommand &&
      inherited.REDIS_URL &&
      !isMapped(config, flags, 'REDIS_URL') &&
      'Your command inherits REDIS_URL from this shell, so it may write to a real cache: add --env REDIS_URL=url, or unset it.',
  ];
  return warnings.flatMap((text) => (text ? [{ text, style: 'warn' } as const] : []));
};

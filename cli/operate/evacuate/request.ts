import type { Config } from '../../../functions/contract/config.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { resolveDatastore, selectMemberRegions } from '../../config/datastores.ts';
import { gdf } from '../../output/programs.ts';
import { requireOneOf } from '../../output/require-one-of.ts';
import { shellQuote } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { checkGuards, checkRequester } from '../../runs/check-request.ts';
import type { Request } from '../../runs/run-workflow.ts';

/** The arguments of `gdf evacuate`. */
export interface EvacuationRequest {
  readonly from: Region;
  /** If empty, all datastores whose primary is in `from` are moved. */
  readonly names: readonly string[];
  /** The target Region, if the user specified one. */
  readonly region?: Region | undefined;
  readonly failover?: true | undefined;
  readonly override?: readonly string[] | undefined;
  readonly allowStaleDns?: true | undefined;
  readonly reason?: string | undefined;
  readonly by?: string | undefined;
  readonly dryRun?: true | undefined;
}

/** Throws `UsageError` if the request contains an unknown name, or if the workflow would reject the resulting input. */
export const validateEvacuationRequest = (config: Config, request: EvacuationRequest): void => {
  const { from, names, region, failover, override, allowStaleDns, by } = request;
  requireOneOf('member Region', from, config.regions);
  if (region !== undefined && requireOneOf('member Region', region, config.regions) === from)
    throw new UsageError(`--region: ${from} is the Region being evacuated. Specify the Region to promote`);
  for (const name of names)
    for (const member of [from, region ?? from]) selectMemberRegions(resolveDatastore(config, name), member);
  if (failover && allowStaleDns)
    throw new UsageError('--allow-stale-dns applies only to switchovers: DNS never blocks a failover');
  if (override === undefined) return;
  if (!failover) throw new UsageError('--override requires --failover: guards cannot be overridden in a switchover');
  checkGuards(override);
  checkRequester(override, by);
};

/**
 * Builds the input for one run. `expectedPrimary` prevents a repeated evacuation from moving a datastore twice. Pure.
 */
export const buildEvacuationInput = (
  { from, failover, override, reason, by: requestedBy }: EvacuationRequest,
  datastore: string,
): Request => ({
  datastore,
  ...(failover ? { override } : { mode: 'switchover' }),
  expectedPrimary: from,
  reason: reason ?? `evacuation of ${from}`,
  requestedBy,
});

/** Formats a request as a command line. Pure. */
export const formatEvacuateCommand = (
  { from, names, region, failover, override, allowStaleDns, reason, by }: EvacuationRequest,
  flags: string,
): string =>
  [
    `${gdf} evacuate`,
    from,
    ...names,
    region && `--region ${region}`,
    failover ? '--failover' : allowStaleDns && '--allow-stale-dns',
    override && `--override ${override.join(',')}`,
    reason && `--reason ${shellQuote(reason)}`,
    by && `--by ${shellQuote(by)}`,
  ]
    .filter(Boolean)
    .join(' ') + flags;

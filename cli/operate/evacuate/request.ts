import type { Config } from '../../../functions/contract/config.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { gdfMoveCommand } from '../../../functions/paging/pages/cluster-commands.ts';
import { resolveDatastore, selectMemberRegions } from '../../config/datastores.ts';
import { formatForTerminal, type PrintOptions } from '../../output/format-advice.ts';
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
  /** Required. It confirms that recent writes may be lost. */
  readonly failover?: true | undefined;
  readonly override?: readonly string[] | undefined;
  readonly reason?: string | undefined;
  readonly by?: string | undefined;
  readonly dryRun?: true | undefined;
}

type PrintSession = PrintOptions & { readonly config: Config };

/** Throws `UsageError` if the request contains an unknown name, or if the workflow would reject the resulting input. */
export const validateEvacuationRequest = (session: PrintSession, request: EvacuationRequest): void => {
  const [{ config }, { from, names, region, failover, override, reason, by }] = [session, request];
  requireOneOf('member Region', from, config.regions);
  if (region !== undefined && requireOneOf('member Region', region, config.regions) === from)
    throw new UsageError(`--region: ${from} is the Region being evacuated. Specify the Region to promote`);
  for (const name of names)
    for (const member of [from, region ?? from]) selectMemberRegions(resolveDatastore(config, name), member);
  if (!failover) {
    const move = gdfMoveCommand(names, {
      region: region ?? getPreferredTarget(config, request),
      reason,
      by,
      dryRun: true,
    });
    throw new UsageError(
      `if ${from} is down, add --failover. For a planned move, run: ${formatForTerminal(session, move)}`,
    );
  }
  if (override === undefined) return;
  checkGuards(override);
  checkRequester(override, by);
};

/** The Region that the first datastore of an evacuation prefers. */
const getPreferredTarget = ({ datastores, regions }: Config, { from, names }: EvacuationRequest): Region => {
  const preferences = Object.entries(datastores)
    .filter(([name, { replicationGroups }]) => (names.length > 0 ? names.includes(name) : from in replicationGroups))
    .flatMap(([, { preference }]) => preference);
  return [...preferences, ...regions].find((region) => region !== from) ?? from;
};

/**
 * Builds the input for one run. `expectedPrimary` prevents a repeated evacuation from moving a datastore twice. Pure.
 */
export const buildEvacuationInput = (
  { from, override, reason, by: requestedBy }: EvacuationRequest,
  datastore: string,
): Request => ({
  datastore,
  override,
  expectedPrimary: from,
  reason: reason ?? `evacuation of ${from}`,
  requestedBy,
});

/** Formats a request as a command line. Pure. */
export const formatEvacuateCommand = (
  { from, names, region, override, reason, by }: EvacuationRequest,
  flags: string,
): string =>
  [
    `${gdf} evacuate`,
    from,
    ...names,
    region && `--region ${region}`,
    '--failover',
    override && `--override ${override.join(',')}`,
    reason && `--reason ${shellQuote(reason)}`,
    by && `--by ${shellQuote(by)}`,
  ]
    .filter(Boolean)
    .join(' ') + flags;

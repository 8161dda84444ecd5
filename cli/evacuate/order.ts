import type { Config } from '../../functions/contract/config.ts';
import type { Region } from '../../functions/contract/region.ts';
import { membersNamed, theDatastore } from '../datastores.ts';
import { known } from '../nearest.ts';
import { gdf } from '../programs.ts';
import { checkGuards, checkRequester } from '../runs/check-request.ts';
import type { Request } from '../runs/run-workflow.ts';
import { shellWord } from '../text.ts';
import { UsageError } from '../usage-error.ts';

/** What people asked `gdf evacuate` to do. */
export interface Order {
  readonly from: Region;
  /** Empty for all datastores whose primary is in `from`. */
  readonly names: readonly string[];
  /** The Region that takes over, if people named one. */
  readonly region?: Region | undefined;
  readonly failover?: true | undefined;
  readonly override?: readonly string[] | undefined;
  readonly allowStaleDns?: true | undefined;
  readonly reason?: string | undefined;
  readonly by?: string | undefined;
  readonly dryRun?: true | undefined;
}

/** Throws `UsageError` if the order names something unknown, or if the workflow would refuse its requests. */
export const checkOrder = (config: Config, order: Order): void => {
  const { from, names, region, failover, override, allowStaleDns, by } = order;
  known('member Region', from, config.regions);
  if (region !== undefined && known('member Region', region, config.regions) === from)
    throw new UsageError(`--region: ${from} is the Region to leave. Name the Region that takes over`);
  for (const name of names)
    for (const member of [from, region ?? from]) membersNamed(theDatastore(config, name), member);
  if (failover && allowStaleDns)
    throw new UsageError('--allow-stale-dns is for switchovers: a failover never stops for DNS');
  if (override === undefined) return;
  if (!failover) throw new UsageError('--override needs --failover: a switchover overrides no guard');
  checkGuards(override);
  checkRequester(override, by);
};

/** The input of each run. With `expectedPrimary`, no repetition of the order can move a datastore twice. Pure. */
export const requestOf = ({ from, failover, override, reason, by }: Order, datastore: string): Request => ({
  datastore,
  ...(failover ? { override } : { mode: 'switchover' }),
  expectedPrimary: from,
  reason: reason ?? `evacuation of ${from}`,
  requestedBy: by,
});

/** The command line of an order. Pure. */
export const commandOf = (
  { from, names, region, failover, override, allowStaleDns, reason, by }: Order,
  flags: string,
): string =>
  [
    `${gdf} evacuate`,
    from,
    ...names,
    region && `--region ${region}`,
    failover ? '--failover' : allowStaleDns && '--allow-stale-dns',
    override && `--override ${override.join(',')}`,
    reason && `--reason ${shellWord(reason)}`,
    by && `--by ${shellWord(by)}`,
  ]
    .filter(Boolean)
    .join(' ') + flags;

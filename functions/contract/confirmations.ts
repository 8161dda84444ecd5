import type { Datastore } from './config.ts';
import type { Region } from './region.ts';

/** A possible failover in which `target` takes over from `primary`. A witness is a Region that checks from outside. */
export interface FailoverPair {
  readonly target: Region;
  readonly primary: Region;
  readonly hasWitness: boolean;
}

/** The sources of outage confirmation, out of three, that the configuration provides for one failover. */
interface Sources {
  readonly hasNetworkPath: boolean;
  readonly hasWitness: boolean;
  /**
   * The location of the best client alarm, relative to the target Region. An alarm in the primary Region goes down with
   * that Region.
   */
  readonly alarm: 'outside' | 'inside' | undefined;
}

/** Whether the configuration has enough ways to confirm an outage for an automatic failover. */
export const canConfirm = (datastore: Datastore, pair: FailoverPair): boolean =>
  hasEnoughSources(getSources(datastore, pair));

/**
 * Lists the additions that would each, on its own, allow all of these failovers to be automatic. Empty if no single
 * addition is enough.
 */
export const listConfirmationOptions = (datastore: Datastore, pairs: readonly FailoverPair[]): readonly string[] =>
  additions
    .filter(({ addedSources }) =>
      pairs.every((pair) => hasEnoughSources({ ...getSources(datastore, pair), ...addedSources })),
    )
    .map(({ remedy }) => remedy);

const additions: readonly { readonly addedSources: Partial<Sources>; readonly remedy: string }[] = [
  { addedSources: { hasWitness: true }, remedy: 'add a witness' },
  { addedSources: { alarm: 'outside' }, remedy: 'add a client alarm in a Region without members' },
  { addedSources: { hasNetworkPath: true }, remedy: 'set reachesOthers in each network if the VPCs are peered' },
];

/** An automatic promotion requires two confirmations, at least one of them from outside the target Region. */
const hasEnoughSources = ({ hasNetworkPath, hasWitness, alarm }: Sources): boolean =>
  [hasNetworkPath, hasWitness, alarm].filter(Boolean).length >= 2 && (hasWitness || alarm === 'outside');

const getSources = ({ network, clientAlarms }: Datastore, { target, primary, hasWitness }: FailoverPair): Sources => {
  const survivingAlarms = clientAlarms.filter(({ region }) => region !== primary);
  const location = survivingAlarms.some(({ region }) => region !== target) ? 'outside' : 'inside';
  return {
    hasNetworkPath: network[target]?.reachesOthers === true,
    hasWitness,
    alarm: survivingAlarms.length > 0 ? location : undefined,
  };
};

import type { Datastore } from './config.ts';
import type { Region } from './region.ts';

/** `target` takes over from `primary`. A witness is a Region that checks from outside. */
export interface Succession {
  readonly target: Region;
  readonly primary: Region;
  readonly hasWitness: boolean;
}

interface Source {
  readonly by: 'ownReach' | 'primaryApi' | 'clientView';
  /** Whether this confirmation is possible with the configuration. */
  readonly here: boolean;
  /** Whether this confirmation also comes from outside the target's Region. */
  readonly outside: boolean;
  readonly remedy: string;
}

/**
 * Which of the three confirmations of an outage are possible for this takeover, and how to configure the missing ones.
 * An automatic promotion needs two confirmations, at least one of them from outside the target's Region.
 */
export const possibleConfirmations = (
  datastore: Datastore,
  succession: Succession,
): { readonly possible: readonly string[]; readonly missing: readonly string[] } => {
  const sources = sourcesOf(datastore, succession);
  const possible = sources.filter(({ here }) => here);
  const outside = possible.some((source) => source.outside);
  const enough = possible.length >= 2 && outside;
  const useful = sources.filter(
    (source) => !source.here || (!outside && !source.outside && source.by === 'clientView'),
  );

  return {
    possible: possible.map((source) => (source.outside ? `${source.by} (outside)` : source.by)),
    missing: enough ? [] : useful.map(({ by, remedy }) => `${by}: ${remedy}`),
  };
};

const sourcesOf = (
  { network, clientAlarms }: Datastore,
  { target, primary, hasWitness }: Succession,
): readonly Source[] => {
  const surviving = clientAlarms.filter(({ region }) => region !== primary);
  return [
    {
      by: 'ownReach',
      here: network[target]?.reachesOthers === true,
      outside: false,
      remedy: `network.${target}.reachesOthers: true, where that network is peered with ${primary}`,
    },
    {
      by: 'primaryApi',
      here: hasWitness,
      outside: hasWitness,
      remedy: 'witness: a Region without members',
    },
    {
      by: 'clientView',
      here: surviving.length > 0,
      outside: surviving.some(({ region }) => region !== target),
      remedy: `clientAlarms: an alarm on client errors kept in a Region other than ${primary} and ${target}`,
    },
  ];
};

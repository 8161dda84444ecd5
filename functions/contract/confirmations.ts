import type { Datastore } from './config.ts';
import type { Region } from './region.ts';

/** `target` takes over from `primary`. A witness is a Region that checks from outside. */
export interface Succession {
  readonly target: Region;
  readonly primary: Region;
  readonly hasWitness: boolean;
}

/** Which of the three confirmations of an outage the configuration makes possible for one takeover. */
interface Sources {
  readonly hasPath: boolean;
  readonly hasWitness: boolean;
  /** Where the best client alarm is, seen from the target. An alarm in the primary's Region is lost with it. */
  readonly alarm: 'outside' | 'inside' | undefined;
}

/** Whether the configuration has enough ways to confirm an outage for an automatic takeover. */
export const canConfirm = (datastore: Datastore, succession: Succession): boolean =>
  areEnough(sourcesOf(datastore, succession));

/** What to add so that all these takeovers can be automatic. Each is enough alone. Empty if one addition is too few. */
export const waysToConfirm = (datastore: Datastore, successions: readonly Succession[]): readonly string[] =>
  additions
    .filter(({ adds }) => successions.every((each) => areEnough({ ...sourcesOf(datastore, each), ...adds })))
    .map(({ remedy }) => remedy);

const additions: readonly { readonly adds: Partial<Sources>; readonly remedy: string }[] = [
  { adds: { hasWitness: true }, remedy: 'add a witness' },
  { adds: { alarm: 'outside' }, remedy: 'add a client alarm in a Region without members' },
  { adds: { hasPath: true }, remedy: 'set reachesOthers in each network if the VPCs are peered' },
];

/** An automatic promotion needs two confirmations, at least one of them from outside the target's Region. */
const areEnough = ({ hasPath, hasWitness, alarm }: Sources): boolean =>
  [hasPath, hasWitness, alarm].filter(Boolean).length >= 2 && (hasWitness || alarm === 'outside');

const sourcesOf = ({ network, clientAlarms }: Datastore, { target, primary, hasWitness }: Succession): Sources => {
  const surviving = clientAlarms.filter(({ region }) => region !== primary);
  const place = surviving.some(({ region }) => region !== target) ? 'outside' : 'inside';
  return {
    hasPath: network[target]?.reachesOthers === true,
    hasWitness,
    alarm: surviving.length > 0 ? place : undefined,
  };
};

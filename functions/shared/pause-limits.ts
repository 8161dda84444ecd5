import type { NodeLoad, PauseLimit } from '../contract/write-pause.ts';

/*
 * A paused server keeps reading from its waiting clients, and counts that input against `maxmemory`. When the pause
 * ends, it evicts keys to make room. At `maxclients`, it refuses even the connection that would unpause it.
 */

/** ElastiCache's limit on most node types. https://docs.aws.amazon.com/AmazonElastiCache/latest/dg/ParameterGroups.Engine.html */
const defaultMaxClients = 65_000;

/** Returns the limit that forbids pausing a node. `startMemory` is its memory use when its pause began. */
export const findPauseLimit = (
  { usedMemory = 0, maxMemory = 0, clients = 0, maxClients = defaultMaxClients }: NodeLoad,
  startMemory: number = usedMemory,
): PauseLimit | undefined => {
  if (maxMemory > 0 && usedMemory - startMemory >= maxMemory / 10) return 'memory';
  return clients >= maxClients / 2 ? 'clients' : undefined;
};

/** The `refusal` with which `FenceCache` reports a limit. No server sends these codes. */
export const pauseLimitCodes = { memory: 'PAUSEMEMORY', clients: 'PAUSECLIENTS' } as const;

/** Returns the limit that a `refusal` stands for. */
export const parsePauseLimit = (refusal: string | undefined): PauseLimit | undefined =>
  (['memory', 'clients'] as const).find((limit) => pauseLimitCodes[limit] === refusal);

/** Completes a sentence after "because". */
export const pauseLimitCauses: Readonly<Record<PauseLimit, string>> = {
  memory: 'the waiting writes had filled a tenth of its memory',
  clients: 'half of its connections are in use',
};

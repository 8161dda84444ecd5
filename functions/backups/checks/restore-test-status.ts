/**
 * Some kinds of cache require a restore test. Such a cache is *unproven* until a test or a real restore in either
 * Region has loaded its data. Until then, the cache is the only copy that is known to work, so no advice recommends
 * abandoning or deleting it.
 */

export const formatUntestedWarning = (name: string): string =>
  `${name} is unproven: no restore test has shown that AWS can load its backups`;

/** Explains why even repeated passing tests may prove nothing. */
export const shortTtlHint = 'If the keys expire within minutes, a test will not find any of them.';

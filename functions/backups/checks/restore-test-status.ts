import { type Advice, advice, print } from '../../contract/advice.ts';
import type { Deployment } from '../../contract/deployment.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Finding } from './findings.ts';

/**
 * Some kinds of cache require a restore test. Such a cache is *unproven* until a test or a real restore in either
 * Region has loaded its data. Until then, the cache is the only copy that is known to work, so no advice recommends
 * abandoning or deleting it.
 */

export const formatUntestedWarning = (name: string): string =>
  `${name} is unproven: no restore test has shown that AWS can load its backups`;

/** A test uses the latest backup, and proves nothing if too many of its keys have expired. */
export const formatRestoreTestAdvice = (name: string): Advice =>
  advice`Create a backup: ${gdfCommand('backup', name)}. Then test it: ${gdfCommand('restore', name, { test: true })}`;

/** Explains why even repeated passing tests may prove nothing. */
export const shortTtlHint = 'If the keys expire within minutes, a test will not find any of them.';

export const buildUntestedCacheFinding = (deployment: Deployment, name: string): Finding => ({
  reason: 'RestoreUntested',
  subject: 'test',
  detail: formatUntestedWarning(name),
  todo: print(deployment, formatRestoreTestAdvice(name)),
});

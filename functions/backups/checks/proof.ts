import { type Advice, advice, print } from '../../contract/advice.ts';
import type { Deployment } from '../../contract/deployment.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Finding } from './findings.ts';

/**
 * A cache whose kind needs a proof is *unproven* until a restore test has loaded its data, in either Region. Until then
 * the cache itself is the only copy that is known to work, so nothing advises to leave it or to delete it.
 */

export const unprovenLine = (name: string): string =>
  `${name} is unproven: no restore test has shown that AWS loads its backups`;

/** A test takes the newest backup, and proves nothing if too many of its keys have expired. */
export const howToProve = (name: string): Advice =>
  advice`Make a backup: ${gdfCommand('backup', name)}. Then test it: ${gdfCommand('restore', name, { test: true })}`;

/** Why a test that passed may have proven nothing, however often people repeat it. */
export const shortLivedLine = 'If the keys expire within minutes, no test can find them.';

export const unproven = (deployment: Deployment, name: string): Finding => ({
  reason: 'RestoreUntested',
  subject: 'test',
  detail: unprovenLine(name),
  todo: print(deployment, howToProve(name)),
});

import { mayHaveFixedHost } from '../../contract/fixed-host.ts';
import type { Manifest } from '../../contract/manifest.ts';
import type { PageRequest } from '../../contract/message.ts';
import { formatLoadOffer, loadCaveats } from '../../paging/pages/lines.ts';
import type { Rollback } from '../../paging/pages/outage.ts';
import { formatDuration } from '../../shared/time.ts';
import { formatKeyBound } from '../advice/expiry.ts';
import { formatRunningRestore } from '../advice/messages.ts';
import { getRemainingKeysBound } from '../contents.ts';
import { asDryRun, toRequest, toRestoreRun } from './commands.ts';
import { plan } from './plan.ts';
import type { Situation } from './situation.ts';

/** How to recover the keys that an active cluster has lost. Shared by the `DATA LOST` page and `gdf status`. */

export const adviseRollback = (situation: Situation): Rollback => {
  const { name, lastGoodBackup: backup, active, run, now } = situation;
  if (!backup) return { facts: [`There is no good backup in ${active?.region}.`], isUnrecoverable: true };
  if (run) return { facts: [`${formatRunningRestore(run)} Wait for its result before you decide.`] };
  const description = describeRollbackBackup(backup, now);
  if (plan(situation, 'recoverKeys').length === 0) return { facts: [description], isUnrecoverable: true };
  // By the time someone reads the page, a backup of the emptied cache may have been accepted.
  const load = formatLoadOffer(name, { backup: backup.backup });
  const request = findRollbackRequest(situation);
  return { facts: [description, load, ...loadCaveats], ...(request && { request }) };
};

export const describeRollbackBackup = (backup: Manifest, now: Date): string => {
  const ageMs = now.getTime() - Date.parse(backup.dataFrom);
  const bound = getRemainingKeysBound(backup, ageMs);
  const age = `The last good backup, ${backup.backup}, is ${formatDuration(ageMs)} old.`;
  if (backup.keys === 0) return `${age} It has no keys.`;
  return bound && bound.maxKeys < bound.keys
    ? `${age} Because keys have expired since, it would recover ${formatKeyBound(bound)}.`
    : age;
};

const rollbackCondition = 'If you need a queue or cannot run a load';

/** Without a free ID beside the active cluster, a rollback needs a deletion or another Region. Its dry run says which. */
export const findRollbackRequest = (situation: Situation): PageRequest | undefined => {
  const { name, cache, active } = situation;
  const rollbacks = plan(situation, 'recoverKeys').flatMap(({ steps, target }) =>
    target.kind === 'restore' && cache.restore[target.to.region] ? { steps, target } : [],
  );
  const local = rollbacks.find(({ target }) => target.to.region === active?.region);
  const { steps, target } = { ...(local ?? rollbacks[0]) };
  if (!target) return undefined;
  if (!local || steps?.[0].kind !== 'restore')
    return {
      ...asDryRun(toRestoreRun(target.to.region, { cache: name, backup: target.backup })),
      label: `${rollbackCondition}, see how to roll back`,
    };
  return {
    ...toRequest(situation, target),
    condition: 'if',
    label: `${rollbackCondition}, roll back to a new cluster${mayHaveFixedHost(cache) ? ' with a new host' : ''} (to keep the ID, add --cluster-id ${active?.id} --dry-run)`,
  };
};

import { type Advice, advice, withStatement } from '../../contract/advice.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { dnsTodo } from '../../publication/dns-lines.ts';
import { formatDuration } from '../../shared/time.ts';
import { getFirstCluster } from '../../state/named-cluster.ts';
import { getClusterCondition } from '../advice/condition.ts';
import { boundText } from '../advice/expiry.ts';
import { partitionLine, replacedLine, runLine } from '../advice/messages.ts';
import type { CacheStep } from '../advice/next-step.ts';
import { isDeleted, isWorthResuming, nextCacheStep } from '../advice/next-step.ts';
import { isUsable } from '../catalog.ts';
import { getRecoveryRegion } from '../checks/recovery-region.ts';
import { formatClusterLocation, idIfNeeded } from '../clusters.ts';
import { getRemainingKeysBound } from '../contents.ts';
import type { CacheAvailability } from './observation.ts';
import type { ObservedCacheOutage, RecoveryOptions } from './observed-outage.ts';
import { getStepGuidance } from './outage-advice.ts';
import { markUnconfirmed } from './plan-problems.ts';

/** The page for a cache without a standby that does not accept writes. */
export const cacheDownPage = (seen: ObservedCacheOutage): Page => {
  const { name, here, availability, outage } = seen;
  const { region: published } = seen.inUse;
  const { region: refuge, id } = getRestoreTarget(seen);
  const { detail } = availability;
  const isLocal = published === here;
  const step = getCacheOutageStep(seen);
  const guidance = getStepGuidance(step, { ...seen, obstacles: seen.obstacles ?? [], published, refuge, id });
  return {
    kind: 'began',
    datastore: name,
    region: here,
    outage,
    about: ['Restore a cache'],
    // Another Region can detect only that ElastiCache is not responding. The caches may still be serving clients.
    clients: isLocal ? { state: 'unserved', detail } : { state: 'unknown', isLikelyDown: true, detail },
    refusal: availability.refusal,
    ...guidance,
    facts: [
      ...runLines(seen),
      ...(isDeleted(seen.used) && !seen.run ? [replacedLine(seen, seen.inUse)] : []),
      ...(withoutNewRestore.includes(step) ? [] : [backupLine(seen)]),
      ...shardLines(availability),
      ...(isLocal ? [] : [withStatement('MayBeCutLink', partitionLine(here, published))]),
      ...guidance.facts,
    ],
    execution: (seen.run ?? seen.stopped)?.arn,
  };
};

/** In these steps, a restore either would not help or already has its backup, which may not be the latest. */
const withoutNewRestore: readonly CacheStep[] = ['EndRefusal', 'AwaitRun', 'AwaitCluster', 'ResumeRestore'];

const backupLine = ({ name, here, backup, now }: ObservedCacheOutage): Advice => {
  const list = gdfCommand('backups', name);
  if (backup?.outcome !== 'answered') return advice`To see how old the last backup is, run: ${list}`;
  if (!backup.value) return advice`There is no good backup in ${here}. To list all backups, run: ${list}`;
  const ageMs = now.getTime() - Date.parse(backup.value.dataFrom);
  const bound = getRemainingKeysBound(backup.value, ageMs);
  const left = bound ? ` A restore would recover ${boundText(bound)}.` : '';
  return `The last good backup is ${formatDuration(ageMs)} old.${left} To start without data instead, add --empty.`;
};

const getRestoreTarget = ({ cache, inUse, refuge }: ObservedCacheOutage): Cluster =>
  refuge ?? getFirstCluster(cache, getRecoveryRegion(cache, inUse.region));

const runLines = ({ run }: RecoveryOptions): readonly string[] => (run ? [runLine(run)] : []);

const shardLines = (availability: CacheAvailability): readonly string[] =>
  availability.hasLivingShard && getClusterCondition(availability) === 'dead'
    ? [
        'Other shards are still responding. Moving clients to another cluster also loses the recent writes to those shards.',
      ]
    : [];

export const getCacheOutageStep = (seen: ObservedCacheOutage): CacheStep => {
  const { cache, inUse, availability, run, unused, isTargetUnreachable, obstacles = [] } = seen;
  const refuge = getRestoreTarget(seen).region;
  return nextCacheStep({
    condition: getClusterCondition(availability),
    isRestoring: run !== undefined,
    isStopped: isWorthResuming(seen.stopped, {
      published: inUse.region,
      refuge: { region: refuge, status: unused?.status },
    }),
    used: seen.used,
    isReplaceable: cache.restore[inUse.region] !== undefined,
    refuge: isTargetUnreachable
      ? undefined
      : { status: unused?.status, isConfigured: cache.restore[refuge] !== undefined, isHindered: obstacles.length > 0 },
  });
};

export const cacheUpPage = (seen: ObservedCacheOutage): Page => {
  const { name, cache, here, inUse, outage, unused, run } = seen;
  const refuge = getRestoreTarget(seen);
  const formatLocation = (cluster: Cluster): string =>
    formatClusterLocation({ ...cluster, id: idIfNeeded(cache, cluster) });
  return {
    kind: 'over',
    datastore: name,
    region: here,
    outage,
    about: ['Restore a cache'],
    ...verdictAfterOutage(seen),
    move: { stage: 'past', to: inUse.region },
    facts: [
      `The parameter points to ${formatLocation(inUse)}.`,
      'Any key loss is reported in a separate DATA LOST page.',
      ...(unused ? [`${refuge.id} in ${refuge.region} is ${unused.status}, and clients do not use it.`] : []),
      ...runLines(seen),
      ...(unused && run?.region === refuge.region && !run.asked.existing
        ? ['The restore will not move clients. You will be asked to decide when it finishes.']
        : []),
    ],
  };
};

const verdictAfterOutage = (seen: ObservedCacheOutage): Pick<Page, 'clients' | 'todo'> => {
  const { name, cache, here, availability, hasUnconfirmed, unused, run } = seen;
  const { detail, dns, isAuthRejected } = availability;
  if (isAuthRejected)
    return {
      clients: { state: 'unknown', detail: `the cache is responding again but rejects the health checks: ${detail}` },
      todo: `Check in your application that clients can write. Then fix the credentials or permissions that the functions use in ${here}.`,
    };
  if (hasUnconfirmed)
    return {
      clients: markUnconfirmed(availability),
      todo: advice`Check where the parameters point: ${gdfCommand('status', name)}.`,
    };
  const refuge = getRestoreTarget(seen).region;
  const isBlocked = !run && (isUsable(unused?.status) || !cache.restore[refuge]);
  return {
    clients: { state: 'served', detail, writer: availability.writer, dns },
    todo:
      dnsTodo(dns) ??
      (isBlocked
        ? advice`When convenient, run ${gdfCommand('ready', name)}: ${refuge} is not ready for the next restore.`
        : undefined),
  };
};

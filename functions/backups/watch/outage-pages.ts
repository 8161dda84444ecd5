import { type Advice, advice, stating } from '../../contract/advice.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { dnsTodo } from '../../publication/dns-lines.ts';
import { durationOf } from '../../shared/time.ts';
import { firstIn } from '../../state/named-cluster.ts';
import { conditionOf } from '../advice/condition.ts';
import { boundText } from '../advice/expiry.ts';
import type { CacheStep } from '../advice/next-step.ts';
import { isDeleted, isWorthResuming, nextCacheStep } from '../advice/next-step.ts';
import { cutLinkLine, replacedLine, runLine } from '../advice/words.ts';
import { isUsable } from '../catalog.ts';
import { refugeOf } from '../checks/refuge.ts';
import { idIfNeeded, placeOf } from '../clusters.ts';
import { boundAt } from '../contents.ts';
import type { CacheAvailability } from './observation.ts';
import { guidanceFor } from './outage-advice.ts';
import type { CacheOutageSeen, WaysOut } from './outage-seen.ts';
import { inDoubt } from './plan-problems.ts';

/** The page for a cache without a standby that does not accept writes. */
export const cacheDownPage = (seen: CacheOutageSeen): Page => {
  const { name, here, availability, outage } = seen;
  const { region: published } = seen.inUse;
  const { region: refuge, id } = refugeIn(seen);
  const { detail } = availability;
  const isOwn = published === here;
  const step = stepOf(seen);
  const way = guidanceFor(step, { ...seen, obstacles: seen.obstacles ?? [], published, refuge, id });
  return {
    kind: 'began',
    datastore: name,
    region: here,
    outage,
    about: ['Restore a cache'],
    // Another Region can detect only that ElastiCache is not responding. The caches may still be serving clients.
    clients: isOwn ? { state: 'unserved', detail } : { state: 'unknown', isLikelyDown: true, detail },
    refusal: availability.refusal,
    ...way,
    facts: [
      ...runLines(seen),
      ...(isDeleted(seen.used) && !seen.run ? [replacedLine(seen, seen.inUse)] : []),
      ...(withoutNewRestore.includes(step) ? [] : [backupLine(seen)]),
      ...shardLines(availability),
      ...(isOwn ? [] : [stating('MayBeCutLink', cutLinkLine(here, published))]),
      ...way.facts,
    ],
    execution: (seen.run ?? seen.stopped)?.arn,
  };
};

/** In these steps, a restore either would not help or already has its backup, which may not be the latest. */
const withoutNewRestore: readonly CacheStep[] = ['EndRefusal', 'AwaitRun', 'AwaitCluster', 'ResumeRestore'];

const backupLine = ({ name, here, backup, now }: CacheOutageSeen): Advice => {
  const list = gdfCommand('backups', name);
  if (backup?.outcome !== 'answered') return advice`To see how old the last backup is, run: ${list}`;
  if (!backup.value) return advice`There is no good backup in ${here}. To list all backups, run: ${list}`;
  const ageMs = now.getTime() - Date.parse(backup.value.dataFrom);
  const bound = boundAt(backup.value, ageMs);
  const left = bound ? ` A restore would recover ${boundText(bound)}.` : '';
  return `The last good backup is ${durationOf(ageMs)} old.${left} To start without data instead, add --empty.`;
};

const refugeIn = ({ cache, inUse, refuge }: CacheOutageSeen): Cluster =>
  refuge ?? firstIn(cache, refugeOf(cache, inUse.region));

const runLines = ({ run }: WaysOut): readonly string[] => (run ? [runLine(run)] : []);

const shardLines = (availability: CacheAvailability): readonly string[] =>
  availability.hasLivingShard && conditionOf(availability) === 'dead'
    ? [
        'Other shards are still responding. Moving clients to another cluster also loses the recent writes to those shards.',
      ]
    : [];

export const stepOf = (seen: CacheOutageSeen): CacheStep => {
  const { cache, inUse, availability, run, unused, isRefugeSilent, obstacles = [] } = seen;
  const refuge = refugeIn(seen).region;
  return nextCacheStep({
    condition: conditionOf(availability),
    isRestoring: run !== undefined,
    isStopped: isWorthResuming(seen.stopped, {
      published: inUse.region,
      refuge: { region: refuge, status: unused?.status },
    }),
    used: seen.used,
    isReplaceable: cache.restore[inUse.region] !== undefined,
    refuge: isRefugeSilent
      ? undefined
      : { status: unused?.status, isConfigured: cache.restore[refuge] !== undefined, isHindered: obstacles.length > 0 },
  });
};

export const cacheUpPage = (seen: CacheOutageSeen): Page => {
  const { name, cache, here, inUse, outage, unused, run } = seen;
  const refuge = refugeIn(seen);
  const placeOfCluster = (cluster: Cluster): string => placeOf({ ...cluster, id: idIfNeeded(cache, cluster) });
  return {
    kind: 'over',
    datastore: name,
    region: here,
    outage,
    about: ['Restore a cache'],
    ...verdictAfterOutage(seen),
    move: { stage: 'past', to: inUse.region },
    facts: [
      `The parameter points to ${placeOfCluster(inUse)}.`,
      'Any key loss is reported in a separate DATA LOST page.',
      ...(unused ? [`${refuge.id} in ${refuge.region} is ${unused.status}, and clients do not use it.`] : []),
      ...runLines(seen),
      ...(unused && run?.region === refuge.region && !run.asked.existing
        ? ['The restore will not move clients. You will be asked to decide when it finishes.']
        : []),
    ],
  };
};

const verdictAfterOutage = (seen: CacheOutageSeen): Pick<Page, 'clients' | 'todo'> => {
  const { name, cache, here, availability, hasDoubt, unused, run } = seen;
  const { detail, dns, isLoginRefused } = availability;
  if (isLoginRefused)
    return {
      clients: { state: 'unknown', detail: `the cache is responding again but rejects the health checks: ${detail}` },
      todo: `Check in your application that clients can write. Then fix the credentials or permissions that the functions use in ${here}.`,
    };
  if (hasDoubt)
    return {
      clients: inDoubt(availability),
      todo: advice`Check where the parameters point: ${gdfCommand('status', name)}.`,
    };
  const refuge = refugeIn(seen).region;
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

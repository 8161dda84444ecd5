import { type Advice, advice, withStatement } from '../../contract/advice.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import { entersIsolatedNetwork } from '../../contract/isolation.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { getDnsAction } from '../../publication/dns-advice.ts';
import { mayBeLockout } from '../../shared/cache-timeout.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { formatDuration } from '../../shared/time.ts';
import { getFirstCluster } from '../../state/published-cluster.ts';
import { getClusterCondition } from '../advice/condition.ts';
import { formatKeyBound } from '../advice/expiry.ts';
import {
  formatPartitionWarning,
  formatReplacedClusterHint,
  formatRunningRestore,
  formatSecondPageNotice,
} from '../advice/messages.ts';
import type { CacheStep } from '../advice/next-step.ts';
import { getNextCacheStep, isDeleted, shouldResumeRestore } from '../advice/next-step.ts';
import { formatClusterLocation, getIdIfAmbiguous, isUsableStatus } from '../clusters.ts';
import { getRemainingKeysBound } from '../contents.ts';
import { continuationNotice, describeExpectedLoss } from './expected-loss.ts';
import type { CacheAvailability } from './observation.ts';
import {
  isClientRegionUnreachable,
  lacksGoodBackup,
  type ObservedCacheOutage,
  type RecoveryOptions,
} from './observed-outage.ts';
import { getStepGuidance } from './outage-advice.ts';
import { markUnconfirmed } from './plan-problems.ts';
import { describeEscalation } from './severity.ts';

/** The page for a cache without a standby that does not accept writes. */
export const buildCacheDownPage = (outageState: ObservedCacheOutage): Page => {
  const { name, localRegion, availability, outage } = outageState;
  const { region: published } = outageState.inUse;
  const { region: restoreTarget, id } = getRestoreTarget(outageState);
  const { detail, timeout } = availability;
  const isUnseen = isClientRegionUnreachable(outageState);
  const isSecondPage = published !== localRegion && !isUnseen;
  // A cluster that is being deleted may be up, while a security group blocks the health checks.
  const mayBeServing = isUnseen || valueOrUndefined(outageState.used)?.status === 'deleting';
  const escalation = describeEscalation(outageState.escalation);
  const step = getCacheOutageStep(outageState);
  const expectedLoss = describeExpectedLoss(outageState);
  const opensKey = expectedLoss.length > 0 ? outageState.expectedLossKey : undefined;
  const guidance = getStepGuidance(step, {
    ...outageState,
    blockers: outageState.blockers ?? [],
    published,
    restoreTarget,
    id,
  });
  return {
    kind: 'began',
    datastore: name,
    region: localRegion,
    outage,
    headline: escalation ?? (isSecondPage ? `still failing in ${published}` : undefined),
    runbookSections: ['Restore a cache'],
    clients: mayBeServing ? { state: 'unknown', isLikelyDown: true, detail } : { state: 'unserved', detail, timeout },
    refusal: availability.refusal,
    ...guidance,
    facts: [
      ...(escalation ? [`The outage has got worse: ${escalation}.`] : []),
      ...(isSecondPage ? [formatSecondPageNotice(published, { mayBeLockout: mayBeLockout(availability) })] : []),
      ...describeRunningRestore(outageState),
      ...expectedLoss,
      ...(opensKey ? [continuationNotice] : []),
      ...(isDeleted(outageState.used) && !outageState.run
        ? [formatReplacedClusterHint(outageState, outageState.inUse)]
        : []),
      ...(stepsWithoutNewRestore.includes(step) ? [] : [describeLatestBackup(outageState)]),
      ...describeSurvivingShards(availability),
      ...(isUnseen ? [withStatement('MayBeCutLink', formatPartitionWarning(localRegion, published))] : []),
      ...guidance.facts,
    ],
    execution: (outageState.run ?? outageState.stopped)?.arn,
    opensKey,
  };
};

/** In these steps, a restore either would not help or already has its backup, which may not be the latest. */
const stepsWithoutNewRestore: readonly CacheStep[] = ['EndRefusal', 'AwaitRun', 'AwaitCluster', 'ResumeRestore'];

const describeLatestBackup = ({ name, localRegion, backup, now }: ObservedCacheOutage): Advice => {
  const listCommand = gdfCommand('backups', name);
  if (backup?.outcome !== 'answered') return advice`To see how old the last backup is, run: ${listCommand}`;
  if (!backup.value) return advice`There is no good backup in ${localRegion}. To list all backups, run: ${listCommand}`;
  const ageMs = now.getTime() - Date.parse(backup.value.dataFrom);
  const bound = getRemainingKeysBound(backup.value, ageMs);
  const recoveryNote = bound ? ` A restore would recover ${formatKeyBound(bound)}.` : '';
  return `The last good backup is ${formatDuration(ageMs)} old.${recoveryNote} To start without data instead, add --empty.`;
};

const getRestoreTarget = ({ cache, inUse, restoreTarget }: ObservedCacheOutage): Cluster =>
  restoreTarget ?? getFirstCluster(cache, getRecoveryRegion(cache, inUse.region));

const describeRunningRestore = ({ run }: RecoveryOptions): readonly string[] =>
  run ? [formatRunningRestore(run)] : [];

const describeSurvivingShards = (availability: CacheAvailability): readonly string[] =>
  availability.hasWritableShard && getClusterCondition(availability) === 'dead'
    ? [
        'Other shards are still responding. Moving clients to another cluster also loses the recent writes to those shards.',
      ]
    : [];

export const getCacheOutageStep = (outageState: ObservedCacheOutage): CacheStep => {
  const { cache, inUse, availability, run, unused, isTargetUnreachable, blockers = [] } = outageState;
  const restoreTarget = getRestoreTarget(outageState).region;
  // A Region reads only its own backups.
  const hasNoBackup = restoreTarget === outageState.localRegion && lacksGoodBackup(outageState);
  return getNextCacheStep({
    condition: getClusterCondition(availability),
    isRestoring: run !== undefined,
    isStopped: shouldResumeRestore(outageState.stopped, {
      published: inUse.region,
      target: { region: restoreTarget, status: unused?.status },
    }),
    used: outageState.used,
    // Without a backup, a deleted cluster can only be recreated, which needs no restore settings.
    isReplaceable:
      cache.restore[inUse.region] !== undefined || (isDeleted(outageState.used) && lacksGoodBackup(outageState)),
    isTargetIsolated: entersIsolatedNetwork(cache, { from: inUse.region, to: restoreTarget }),
    target: isTargetUnreachable
      ? undefined
      : {
          status: unused?.status,
          isConfigured: cache.restore[restoreTarget] !== undefined,
          hasRestoreBlockers: hasNoBackup || blockers.length > 0,
        },
  });
};

type EndedOutage = ObservedCacheOutage & Pick<Page, 'tasks'>;

export const buildCacheRecoveredPage = (outageState: EndedOutage): Page => {
  const { name, cache, localRegion, inUse, outage, unused, run } = outageState;
  const restoreTarget = getRestoreTarget(outageState);
  const formatLocation = (cluster: Cluster): string =>
    formatClusterLocation({ ...cluster, id: getIdIfAmbiguous(cache, cluster) });
  return {
    kind: 'over',
    datastore: name,
    region: localRegion,
    outage,
    runbookSections: ['Restore a cache'],
    ...getVerdictAfterOutage(outageState),
    move: { stage: 'past', to: inUse.region },
    facts: [
      `The parameter points to ${formatLocation(inUse)}.`,
      'Any key loss is reported in a separate DATA LOST page.',
      ...(unused
        ? [`${restoreTarget.id} in ${restoreTarget.region} is ${unused.status}, and clients do not use it.`]
        : []),
      ...describeRunningRestore(outageState),
      ...(unused && run?.region === restoreTarget.region && !run.asked.existing
        ? ['The restore will not move clients. You will be asked to decide when it finishes.']
        : []),
    ],
  };
};

const getVerdictAfterOutage = (outageState: EndedOutage): Pick<Page, 'clients' | 'action' | 'tasks'> => {
  const { name, cache, localRegion, availability, hasUnconfirmed, unused, run, tasks } = outageState;
  const { detail, dns, isAuthRejected } = availability;
  if (isAuthRejected)
    return {
      clients: { state: 'unknown', detail: `the cache is responding again but rejects the health checks: ${detail}` },
      action: `Check in your application that clients can write. Then fix the credentials or permissions that the functions use in ${localRegion}.`,
    };
  if (hasUnconfirmed)
    return {
      clients: markUnconfirmed(availability),
      action: advice`Check where the parameters point: ${gdfCommand('status', name)}.`,
    };
  const restoreTarget = getRestoreTarget(outageState).region;
  const isBlocked = !run && !tasks?.length && (isUsableStatus(unused?.status) || !cache.restore[restoreTarget]);
  return {
    clients: { state: 'served', detail, writer: availability.writer, dns },
    tasks,
    action:
      getDnsAction(dns) ??
      (isBlocked
        ? advice`${restoreTarget} is not ready for the next restore. When convenient, run: ${gdfCommand('ready', name)}`
        : undefined),
  };
};

import { type Advice, advice } from '../../contract/advice.ts';
import { getRecoveryRegion, getSpareId } from '../../contract/backup-clusters.ts';
import { entersIsolatedNetwork } from '../../contract/isolation.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import type { PageCommand, PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import type { RestoreFinding } from '../../contract/restore-checks.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { hasDeclaredPath } from '../../placement/network-path.ts';
import { mayBeLockout } from '../../shared/cache-timeout.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { parseStoredAdvice } from '../../shared/stored-advice.ts';
import { adviseOnLateRestore, findAlternativeRegion } from '../advice/late-restore.ts';
import {
  describeCacheStep,
  formatBlockingCluster,
  formatOutageCondition,
  formatRecreationAdvice,
  formatUnreachableTargetAdvice,
  type StepFacts,
} from '../advice/messages.ts';
import type { CacheStep } from '../advice/next-step.ts';
import {
  buildCutoverRequest,
  buildRestoreDryRunRequest,
  buildRestoreRequest,
  cutoverRiskCaveat,
  listIsolatedCutoverRequests,
  listRestoreRequests,
} from '../advice/requests.ts';
import { isLatestRestore } from '../advice/restore-targets.ts';
import { formatRestoreFinding } from '../checks/findings.ts';
import { describeSettingsToAdd } from '../checks/recovery-region.ts';
import { getIdIfAmbiguous } from '../clusters.ts';
import { buildDeleteCommand, introduceDeletion, listDeletionSteps } from '../deletion.ts';
import { type CountedCluster, formatKeyCount, isEmpty } from '../restore/compare-clusters.ts';
import { describeOrigin, getResumeOptions } from '../restore/empty.ts';
import { isClientRegionUnreachable, lacksGoodBackup, type ObservedCacheOutage } from './observed-outage.ts';

interface AdviceInput extends Omit<ObservedCacheOutage, 'restoreTarget'> {
  /** The active cluster's Region. */
  readonly published: Region;
  readonly blockers: readonly RestoreFinding[];
  /** The Region and ID of the cluster that a restore would create. */
  readonly restoreTarget: Region;
  readonly id: string;
}

/** An `action` replaces the step's default wording with more specific advice. */
type Guidance = Pick<Page, 'action' | 'move' | 'facts' | 'requests' | 'commands'>;

/** Returns an outage page's advice for a step. */
export const getStepGuidance = (step: CacheStep, input: AdviceInput): Guidance => {
  const guidance = adviceByStep[step](input);
  const fullGuidance = withAlternativeRegion(
    { ...guidance, action: guidance.action ?? describeCacheStep(step, toStepFacts(input)) },
    { ...input, step },
  );
  return mayBeLockout(input.availability) ? withLockoutCondition(fullGuidance) : fullGuidance;
};

/** Operators copy a command from under its label, so the label carries the condition. */
const withLockoutCondition = ({ requests = [], ...guidance }: Guidance): Guidance => ({
  ...guidance,
  requests: requests.map((request) =>
    request.input.dryRun
      ? request
      : { ...request, label: `${request.label} (only after you have ruled out a security group)`, condition: 'once' },
  ),
});

const toStepFacts = ({
  cache,
  localRegion,
  inUse,
  restoreTarget: targetRegion,
  id,
  availability,
  stopped,
}: AdviceInput): StepFacts => ({
  cache,
  inUse,
  target: { region: targetRegion, id },
  errorCode: availability.refusal,
  stoppedIn: stopped?.region,
  isClientRegionUnreachable: isClientRegionUnreachable({ localRegion, inUse, availability }),
});

const noAutomaticRestore =
  'The cache is not restored automatically, because a restore loses all writes since the last backup.';

const adviceByStep: Readonly<Record<CacheStep, (input: AdviceInput) => Guidance>> = {
  EndRefusal: (input) => ({ facts: adviseLargerNodes(input) }),
  AwaitRun: (input) => {
    const { published, availability } = input;
    const restore = { ...input, unreachableRegion: availability.isRegionUnresponsive ? published : undefined };
    const to = findAlternativeRegion(restore) ?? published;
    return {
      facts: adviseOnLateRestore(restore),
      move: to === published ? undefined : { stage: 'offered', from: published, to },
    };
  },
  AwaitCluster: () => ({ facts: [] }),
  ChooseBackup: (input) => (lacksGoodBackup(input) ? adviseRecreating(input) : adviseChoosingBackup(input)),
  RestoreInPlace: ({ name, published }) => ({
    facts: [noAutomaticRestore],
    requests: [buildRestoreDryRunRequest(name, published, 'To check the restore and see its steps')],
  }),
  ReadRefuge: ({ name, restoreTarget: targetRegion }) => ({
    facts: [
      advice`To check whether you can reach ${targetRegion} and what it contains, run: ${gdfCommand('status', name)}`,
    ],
  }),
  ResumeRestore: ({ name, restoreTarget: targetRegion, id, stopped, unused: existingCluster }) => {
    const { region, asked } = stopped ?? { region: targetRegion, asked: getResumeOptions(existingCluster) };
    return {
      facts: [
        stopped
          ? 'Someone stopped a restore, and no other restore appears to be running.'
          : `ElastiCache is creating ${id}, but there appears to be no run that would move clients to it.`,
      ],
      requests: [
        {
          label: 'To resume',
          purpose: 'EndOutage',
          region,
          stateMachine: names.restore,
          input: { cache: name, ...asked },
        },
      ],
    };
  },
  CompareClusters: (input) => adviseOnExistingCluster(input),
  ConfigureRestore: ({ name, cache, restoreTarget: targetRegion }) => ({
    facts: [`To restore the cache in ${targetRegion}, ${describeSettingsToAdd(name, cache)}`],
  }),
  ClearRefuge: (input) => ({
    facts: [noAutomaticRestore, formatBlockingCluster(input.id, input.unused?.status)],
    requests: [buildRestoreAfterDeletion(input)],
    commands: listFailedClusterCommands(input),
  }),
  CorrectFindings: ({ name, restoreTarget: targetRegion, blockers }) => ({
    facts: [...blockers.map(formatRestoreFinding).map(parseStoredAdvice), noAutomaticRestore],
    requests: listRestoreRequests(name, targetRegion).map((request) => ({
      ...request,
      label: `${request.label}, once that is fixed`,
      condition: 'once',
    })),
  }),
  Restore: ({ name, restoreTarget: targetRegion }) => ({
    facts: [noAutomaticRestore],
    requests: listRestoreRequests(name, targetRegion),
  }),
};

const adviseChoosingBackup = ({ name, inUse, published }: AdviceInput): Guidance => ({
  facts: [
    'If it was deleted for a rollback, specify the backup that was chosen. The latest one may contain the bad data.',
    advice`To list the backups, run: ${gdfCommand('backups', name)}`,
  ],
  // A colleague may be waiting to restore an older backup, so the page suggests only a dry run.
  requests: [
    {
      ...buildRestoreDryRunRequest(name, published, `To choose a backup, once ${inUse.id} is gone`),
      purpose: 'ChooseBackup',
      condition: 'once',
    },
  ],
});

/** A Region knows only its own backups. */
const adviseRecreating = ({ inUse }: AdviceInput): Guidance => ({
  action: formatRecreationAdvice(inUse),
  facts: ['If a complete backup is listed, restore it by name in a Region that has it.'],
});

/** Without a spare, the same command would move the cache to the other Region. */
const adviseLargerNodes = ({ name, cache, published, availability }: AdviceInput): readonly Advice[] =>
  availability.refusal === 'OOM' && getKindTraits(cache).hasNodes && getSpareId(cache, published)
    ? [
        advice`To move it to larger nodes with its data, add --node-type to: ${gdfCommand('restore', name, { fresh: true })}`,
      ]
    : [];

/** The steps that suggest restoring the cache or moving its clients. */
const recoverySteps: readonly CacheStep[] = ['CompareClusters', 'ClearRefuge', 'CorrectFindings', 'Restore'];

/**
 * A Region that still responds may be unable to create a cluster, and applications may be unable to reach the other
 * Region. The page therefore also suggests a restore in the non-default Region.
 */
const withAlternativeRegion = (
  guidance: Guidance & { readonly action: Advice },
  input: AdviceInput & { readonly step: CacheStep },
): Guidance => {
  const { name, cache, inUse, published, restoreTarget: targetRegion, hasFreeIdInOtherRegion, step } = input;
  const recoveryRegion = getRecoveryRegion(cache, published);
  const extraRequests: PageRequest[] = [];
  // An isolated network is the last resort.
  const isIsolated = entersIsolatedNetwork(cache, { from: published, to: recoveryRegion });
  if (
    (isIsolated ? step === 'CorrectFindings' : recoverySteps.includes(step)) &&
    targetRegion === published &&
    hasFreeIdInOtherRegion &&
    cache.restore[recoveryRegion]
  )
    extraRequests.push({
      ...buildRestoreRequest(name, recoveryRegion, `To restore it in ${recoveryRegion}, if that is not possible`),
      condition: 'if',
    });
  const isOffered = [...(guidance.requests ?? []), ...extraRequests].some(({ region }) => region === recoveryRegion);
  const origin = input.availability.isRegionUnresponsive ? 'silent' : undefined;
  const move = { stage: 'offered', from: published, to: recoveryRegion, origin } as const;
  const mayCutOffClients =
    isOffered && !hasDeclaredPath(cache, move) && targetRegion === recoveryRegion && !isClientRegionUnreachable(input);
  const canRestoreInPlace = mayCutOffClients && cache.restore[published] !== undefined;
  const configHint =
    mayCutOffClients && !canRestoreInPlace
      ? [`To restore it in ${published} instead, ${describeSettingsToAdd(name, cache)}`]
      : [];
  if (canRestoreInPlace)
    extraRequests.push(
      buildRestoreDryRunRequest(
        name,
        published,
        `To check a restore in ${published} instead, which requires deleting ${inUse.id}`,
      ),
    );
  const requests = [...(guidance.requests ?? []), ...extraRequests];
  return {
    ...guidance,
    action: canRestoreInPlace ? advice`${guidance.action} ${formatUnreachableTargetAdvice(move)}` : guidance.action,
    move: isOffered ? move : guidance.move,
    facts: [...configHint, ...guidance.facts],
    ...(requests.length > 0 && { requests }),
  };
};

/** A cluster that a restore failed to create never had any data. */
const listFailedClusterCommands = ({
  restoreTarget: region,
  id,
  unused: existingCluster,
}: AdviceInput): readonly PageCommand[] =>
  existingCluster?.backup !== undefined && existingCluster.status.endsWith('failed')
    ? [{ label: `To delete ${id}`, command: buildDeleteCommand({ region, id, kind: existingCluster.kind }) }]
    : [];

const listDeletionCommands = (
  { restoreTarget: region, id, unused, now }: AdviceInput,
  purpose: string,
): readonly PageCommand[] =>
  introduceDeletion(purpose, listDeletionSteps({ ...unused, region, id }, now)).map(([label, command]) => ({
    label,
    command,
  }));

const buildRestoreAfterDeletion = ({ name, restoreTarget: targetRegion, id }: AdviceInput): PageRequest => ({
  ...buildRestoreRequest(name, targetRegion, `To restore the latest backup, once ${id} is deleted`),
  purpose: 'ReplaceCluster',
  condition: 'once',
});

const adviseCheckingFirst = ({ name, published }: AdviceInput): Advice =>
  advice`If the cache in ${published} still responds, even with an error such as OOM, it has newer data that moving the clients would leave behind. To check, run: ${gdfCommand('status', name)}`;

/**
 * The advice for a restore target that is occupied by a cluster from an earlier restore, or by the cluster that clients
 * left. That cluster blocks a new restore.
 */
const adviseOnExistingCluster = (input: AdviceInput): Guidance => {
  const {
    name,
    cache,
    published,
    restoreTarget: targetRegion,
    id,
    countedCluster: keyCount,
    unused: existingCluster,
  } = input;
  const toCutoverRequest = (label: string): PageRequest =>
    buildCutoverRequest(input, { region: targetRegion, id }, label);
  const keyCountRequest = toCutoverRequest('To see how many keys it has');
  const countRequest = { ...keyCountRequest, input: { ...keyCountRequest.input, dryRun: true } };
  const clusterId = getIdIfAmbiguous(cache, { region: targetRegion, id });
  const compareCommand = gdfCommand('restore', name, { region: targetRegion, existing: true, clusterId, dryRun: true });
  const canRestore = cache.restore[targetRegion] !== undefined;
  // Only a run can check whether the cache has passed a restore test.
  const mayDelete = canRestore && (!getKindTraits(cache).requiresRestoreTest || existingCluster?.backup !== undefined);
  const isMember = existingCluster?.globalReplicationGroupId !== undefined;
  if (keyCount?.isUnresponsive && !isMember) return adviseOnUnresponsiveCluster(input, mayDelete);
  // The cluster may contain newer data than any backup.
  if (keyCount?.count.outcome !== 'answered' || isMember)
    return {
      facts: ['A restore cannot start while it exists.'],
      requests: [
        countRequest,
        ...(canRestore
          ? [
              {
                ...buildRestoreDryRunRequest(
                  name,
                  targetRegion,
                  'To see what restoring the latest backup would require, if that cluster is dead',
                ),
                condition: 'if' as const,
              },
            ]
          : []),
      ],
    };
  if (entersIsolatedNetwork(cache, { from: published, to: targetRegion }))
    return adviseOnIsolatedCluster(input, keyCount);
  const restoreDryRun = {
    ...buildRestoreDryRunRequest(name, targetRegion, 'Otherwise, to see what a restore would require'),
    condition: 'if' as const,
  };
  const target = keyCount.errorCode === undefined ? id : `${id} once it accepts writes`;
  const options = [
    ...(isEmpty(keyCount) ? [] : [`move the clients to ${target}`]),
    ...(mayDelete ? [`delete ${id} and restore the cache`] : []),
  ];
  // gdf stops a restore if it can reach a cache that still has its data, but it never stops a cutover.
  const isUnseen = isClientRegionUnreachable(input);
  const dataCondition = isEmpty(keyCount)
    ? 'an empty cache is better than none'
    : 'its data is intact and recent enough';
  const outageClause = isUnseen ? `, and the cache in ${published} is not responding` : '';
  const acceptRequest = toCutoverRequest(
    `To move them anyway after that run has stopped, if you accept the risk that it reports${outageClause}`,
  );
  return {
    action:
      options.length > 0
        ? `${formatOutageCondition(toStepFacts(input))}, ${options.join(', or ')}.`
        : `Repair the cluster in ${published}.`,
    facts: [
      ...(isUnseen ? [adviseCheckingFirst(input)] : []),
      formatKeyCount(keyCount),
      advice`Its data may be stale, or may be the data that a rollback discarded. To find out, run: ${compareCommand}`,
      canRestore
        ? noAutomaticRestore
        : `To restore the latest backup, ${describeSettingsToAdd(name, cache)}. Then delete ${id}.`,
    ],
    requests: [
      {
        ...toCutoverRequest(`To move clients to ${target}, if ${dataCondition}${outageClause} ${cutoverRiskCaveat}`),
        ...(keyCount.errorCode === undefined
          ? { purpose: isUnseen ? 'LeaveWrites' : 'EndOutage', condition: 'if' }
          : { condition: 'once' }),
      },
      { ...acceptRequest, input: { ...acceptRequest.input, accept: true }, condition: 'once' },
      ...(canRestore ? [mayDelete ? buildRestoreAfterDeletion(input) : restoreDryRun] : []),
    ],
    commands: mayDelete ? listDeletionCommands(input, `If you do not need any data in ${id}, delete it`) : [],
  };
};

/** Clients cannot move to such a cluster, and its keys cannot be counted. It is usually left from an earlier outage. */
const adviseOnUnresponsiveCluster = (input: AdviceInput, mayDelete: boolean): Guidance => {
  const { published, restoreTarget: region, id } = input;
  const blocker = `${id} is not responding either, and a restore in ${region} cannot start while it exists.`;
  if (!mayDelete) return { action: `Repair the cluster in ${published}.`, facts: [blocker] };
  return {
    action: `${formatOutageCondition(toStepFacts(input))}, delete ${id} and restore the cache.`,
    facts: [blocker],
    commands: listDeletionCommands(input, `Clients do not use ${id}, so you can delete it`),
    requests: [buildRestoreAfterDeletion(input)],
  };
};

/** `accept` would also override stale data, so the default advice for an older cluster is to check it first. */
const adviseOnIsolatedCluster = (input: AdviceInput, keyCount: CountedCluster): Guidance => {
  const { name, restoreTarget: region, id, unused, backup } = input;
  const label = `To move clients to ${id} and lose any newer writes`;
  return {
    ...(isLatestRestore(unused, valueOrUndefined(backup)?.backup) && {
      action: `${formatOutageCondition(toStepFacts(input))}, connect your application to the isolated network, and then move the clients to ${id}.`,
    }),
    facts: [`${formatKeyCount(keyCount)} It was created ${describeOrigin(unused?.backup)}.`],
    requests: [
      ...listIsolatedCutoverRequests(buildCutoverRequest(input, { region, id }, label)),
      {
        ...buildRestoreDryRunRequest(name, region, 'To see what a new restore would require, if its data is too old'),
        condition: 'if',
      },
    ],
  };
};

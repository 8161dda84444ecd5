import { type Advice, advice } from '../../contract/advice.ts';
import { getSpareId } from '../../contract/backup-clusters.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import type { PageCommand, PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import type { RestoreFinding } from '../../contract/restore-checks.ts';
import { declaresPath } from '../../paging/lead/reach.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { storedAdvice } from '../../shared/stored-advice.ts';
import {
  blockingClusterLine,
  describeCacheStep,
  outageCondition,
  type StepFacts,
  stayLine,
} from '../advice/messages.ts';
import type { CacheStep } from '../advice/next-step.ts';
import { dryRunRequest, existingRequest, mayStopCaveat, restoreRequest, restoreRequests } from '../advice/requests.ts';
import { formatRestoreFinding } from '../checks/findings.ts';
import { getRecoveryRegion, settingsToAdd } from '../checks/recovery-region.ts';
import { idIfNeeded } from '../clusters.ts';
import { buildDeleteCommand, buildDeleteWithSnapshot } from '../deletion.ts';
import { isEmpty, keysLine } from '../restore/compare-clusters.ts';
import { getResumeOptions } from '../restore/empty.ts';
import type { ObservedCacheOutage } from './observed-outage.ts';

interface AdviceInput extends Omit<ObservedCacheOutage, 'refuge'> {
  /** The active cluster's Region. */
  readonly published: Region;
  readonly obstacles: readonly RestoreFinding[];
  /** The Region and ID of the cluster that a restore would create. */
  readonly refuge: Region;
  readonly id: string;
}

/** A `todo` replaces the step's default wording with more specific advice. */
type Guidance = Pick<Page, 'todo' | 'move' | 'facts' | 'requests' | 'commands'>;

/** Returns an outage page's advice for a step. */
export const getStepGuidance = (step: CacheStep, seen: AdviceInput): Guidance => {
  const guidance = adviceByStep[step](seen);
  return withOtherRegion(
    { ...guidance, todo: guidance.todo ?? describeCacheStep(step, toStepFacts(seen)) },
    { ...seen, step },
  );
};

const toStepFacts = ({ cache, here, inUse, refuge, id, availability, stopped }: AdviceInput): StepFacts => ({
  cache,
  inUse,
  target: { region: refuge, id },
  refusal: availability.refusal,
  stoppedIn: stopped?.region,
  isUnseen: inUse.region !== here,
});

const noAutomaticRestore =
  'The cache is not restored automatically, because a restore loses all writes since the last backup.';

const adviceByStep: Readonly<Record<CacheStep, (seen: AdviceInput) => Guidance>> = {
  EndRefusal: (seen) => ({ facts: toLargerNodes(seen) }),
  AwaitRun: () => ({ facts: [] }),
  AwaitCluster: () => ({ facts: [] }),
  ChooseBackup: ({ name, inUse, published }) => ({
    facts: [
      'If it was deleted for a rollback, specify the backup that was chosen. The latest one may contain the bad data.',
      advice`To list the backups, run: ${gdfCommand('backups', name)}`,
    ],
    // A colleague may be waiting to restore an older backup, so the page suggests only a dry run.
    requests: [
      {
        ...dryRunRequest(name, published, `To choose a backup, once ${inUse.id} is gone`),
        purpose: 'ChooseBackup',
        condition: 'once',
      },
    ],
  }),
  ReadRefuge: ({ name, refuge }) => ({
    facts: [advice`To check whether you can reach ${refuge} and what it contains, run: ${gdfCommand('status', name)}`],
  }),
  ResumeRestore: ({ name, refuge, id, stopped, unused }) => {
    const { region, asked } = stopped ?? { region: refuge, asked: getResumeOptions(unused) };
    return {
      facts: [
        stopped
          ? 'Someone stopped a restore, and no other restore appears to be running.'
          : `ElastiCache is creating ${id}, but there appears to be no run that would move clients to it.`,
      ],
      requests: [
        { why: 'To resume', purpose: 'EndOutage', region, machine: names.restore, input: { cache: name, ...asked } },
      ],
    };
  },
  CompareClusters: (seen) => adviseOnExistingCluster(seen),
  ConfigureRestore: ({ name, cache, refuge }) => ({
    facts: [`To restore the cache in ${refuge}, ${settingsToAdd(name, cache)}`],
  }),
  ClearRefuge: (seen) => ({
    facts: [noAutomaticRestore, blockingClusterLine(seen.id, seen.unused?.status)],
    requests: [restoreAfterDeletion(seen)],
    commands: failedClusterCommands(seen),
  }),
  CorrectFindings: ({ name, refuge, obstacles }) => ({
    facts: [...obstacles.map(formatRestoreFinding).map(storedAdvice), noAutomaticRestore],
    requests: restoreRequests(name, refuge).map((each) => ({
      ...each,
      why: `${each.why}, once that is fixed`,
      condition: 'once',
    })),
  }),
  Restore: ({ name, refuge }) => ({
    facts: [noAutomaticRestore],
    requests: restoreRequests(name, refuge),
  }),
};

/** Without a spare, the same command would move the cache to the other Region. */
const toLargerNodes = ({ name, cache, published, availability }: AdviceInput): readonly Advice[] =>
  availability.refusal === 'OOM' && getKindTraits(cache).hasNodes && getSpareId(cache, published)
    ? [
        advice`To move it to larger nodes with its data, add --node-type to: ${gdfCommand('restore', name, { fresh: true })}`,
      ]
    : [];

/** The steps that suggest restoring the cache or moving its clients. */
const restoringSteps: readonly CacheStep[] = ['CompareClusters', 'ClearRefuge', 'CorrectFindings', 'Restore'];

/**
 * A Region that still responds may be unable to create a cluster, and applications may be unable to reach the other
 * Region. The page therefore also suggests a restore in the non-default Region.
 */
const withOtherRegion = (
  guidance: Guidance & { readonly todo: Advice },
  seen: AdviceInput & { readonly step: CacheStep },
): Guidance => {
  const { name, cache, here, inUse, published, refuge, hasFreeIdInOtherRegion, step } = seen;
  const recoveryRegion = getRecoveryRegion(cache, published);
  const offers: PageRequest[] = [];
  if (restoringSteps.includes(step) && refuge === published && hasFreeIdInOtherRegion && cache.restore[recoveryRegion])
    offers.push({
      ...restoreRequest(name, recoveryRegion, `To restore it in ${recoveryRegion}, if that is not possible`),
      condition: 'if',
    });
  const isOffered = [...(guidance.requests ?? []), ...offers].some(({ region }) => region === recoveryRegion);
  const origin = seen.availability.isRegionUnresponsive ? 'silent' : undefined;
  const move = { stage: 'offered', from: published, to: recoveryRegion, origin } as const;
  const isStranding = isOffered && !declaresPath(cache, move) && refuge === recoveryRegion && published === here;
  const mayStay = isStranding && cache.restore[here] !== undefined;
  const setting = isStranding && !mayStay ? [`To restore it in ${here} instead, ${settingsToAdd(name, cache)}`] : [];
  if (mayStay)
    offers.push(
      dryRunRequest(name, here, `To check a restore in ${here} instead, which requires deleting ${inUse.id}`),
    );
  const requests = [...(guidance.requests ?? []), ...offers];
  return {
    ...guidance,
    todo: mayStay ? advice`${guidance.todo} ${stayLine(move)}` : guidance.todo,
    move: isOffered ? move : undefined,
    facts: [...setting, ...guidance.facts],
    ...(requests.length > 0 && { requests }),
  };
};

/** A cluster that a restore failed to create never had any data. */
const failedClusterCommands = ({ refuge: region, id, unused }: AdviceInput): readonly PageCommand[] =>
  unused?.backup !== undefined && unused.status.endsWith('failed')
    ? [{ why: `To delete ${id}`, command: buildDeleteCommand({ region, id, kind: unused.kind }) }]
    : [];

const restoreAfterDeletion = ({ name, refuge, id }: AdviceInput): PageRequest => ({
  ...restoreRequest(name, refuge, `To restore the latest backup, once ${id} is deleted`),
  purpose: 'ReplaceCluster',
  condition: 'once',
});

const checkFirst = ({ name, published }: AdviceInput): Advice =>
  advice`If the cache in ${published} still responds, even with an error such as OOM, it has newer data that moving the clients would leave behind. To check, run: ${gdfCommand('status', name)}`;

/**
 * The advice for a restore target that is occupied by a cluster from an earlier restore, or by the cluster that clients
 * left. That cluster blocks a new restore.
 */
const adviseOnExistingCluster = (seen: AdviceInput): Guidance => {
  const { name, cache, published, refuge, id, held, unused, now } = seen;
  const cutoverRequest = (why: string): PageRequest => existingRequest(seen, { region: refuge, id }, why);
  const count = cutoverRequest('To see how many keys it has');
  const countRequest = { ...count, input: { ...count.input, dryRun: true } };
  const clusterId = idIfNeeded(cache, { region: refuge, id });
  const compare = gdfCommand('restore', name, { region: refuge, existing: true, clusterId, dryRun: true });
  const canRestore = cache.restore[refuge] !== undefined;
  // The cluster may contain newer data than any backup.
  if (held?.count.outcome !== 'answered' || unused?.globalReplicationGroupId !== undefined)
    return {
      facts: ['A restore cannot start while it exists.'],
      requests: [
        countRequest,
        ...(canRestore
          ? [
              {
                ...dryRunRequest(
                  name,
                  refuge,
                  'To see what restoring the latest backup would require, if that cluster is dead',
                ),
                condition: 'if' as const,
              },
            ]
          : []),
      ],
    };
  const cluster = { region: refuge, id, kind: unused?.kind };
  const deletion = isEmpty(held) ? buildDeleteCommand(cluster) : buildDeleteWithSnapshot(cluster, now);
  // Only a run can check whether the cache has passed a restore test.
  const mayDelete = canRestore && (!getKindTraits(cache).needsProof || unused?.backup !== undefined);
  const restoreDryRun = {
    ...dryRunRequest(name, refuge, 'Otherwise, to see what a restore would require'),
    condition: 'if' as const,
  };
  const target = held.refusal === undefined ? id : `${id} once it accepts writes`;
  const options = [
    ...(isEmpty(held) ? [] : [`move the clients to ${target}`]),
    ...(mayDelete ? [`delete ${id} and restore the cache`] : []),
  ];
  // gdf stops a restore if it can reach a cache that still has its data, but it never stops a cutover.
  const isUnseen = published !== seen.here;
  const ifUsable = isEmpty(held) ? 'an empty cache is better than none' : 'its data is intact and recent enough';
  const ifGone = isUnseen ? `, and the cache in ${published} is not responding` : '';
  const acceptRequest = cutoverRequest(
    `To move them anyway after that run has stopped, if you accept the risk that it reports${ifGone}`,
  );
  return {
    todo:
      options.length > 0
        ? `${outageCondition(toStepFacts(seen))}, ${options.join(', or ')}.`
        : `Repair the cluster in ${published}.`,
    facts: [
      ...(isUnseen ? [checkFirst(seen)] : []),
      keysLine(held),
      advice`Its data may be stale, or may be the data that a rollback discarded. To find out, run: ${compare}`,
      canRestore
        ? noAutomaticRestore
        : `To restore the latest backup, ${settingsToAdd(name, cache)}. Then delete ${id}.`,
    ],
    requests: [
      {
        ...cutoverRequest(`To move clients to ${target}, if ${ifUsable}${ifGone} ${mayStopCaveat}`),
        ...(held.refusal === undefined
          ? { purpose: isUnseen ? 'LeaveWrites' : 'EndOutage', condition: 'if' }
          : { condition: 'once' }),
      },
      { ...acceptRequest, input: { ...acceptRequest.input, accept: true }, condition: 'once' },
      ...(canRestore ? [mayDelete ? restoreAfterDeletion(seen) : restoreDryRun] : []),
    ],
    commands: mayDelete ? [{ why: `If you do not need any data in ${id}, delete it`, command: deletion }] : [],
  };
};

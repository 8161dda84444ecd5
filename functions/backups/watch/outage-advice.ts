import { type Advice, advice } from '../../contract/advice.ts';
import { spareIn } from '../../contract/backup-clusters.ts';
import { traitsOf } from '../../contract/kinds.ts';
import type { PageCommand, PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import type { RestoreFinding } from '../../contract/restore-checks.ts';
import { namesPath } from '../../paging/lead/reach.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Page } from '../../paging/pages/page.ts';
import { storedAdvice } from '../../shared/stored-advice.ts';
import type { CacheStep } from '../advice/next-step.ts';
import { dryRunRequest, existingRequest, mayStop, restoreRequest, restoreRequests } from '../advice/requests.ts';
import { ifItLasts, inTheWayLine, type StepFacts, stayLine, wordsOfStep } from '../advice/words.ts';
import { describe } from '../checks/findings.ts';
import { refugeOf, settingsToAdd } from '../checks/refuge.ts';
import { idIfNeeded } from '../clusters.ts';
import { deletionOf, deletionWithSnapshot } from '../deletion.ts';
import { isEmpty, keysLine } from '../restore/compare-clusters.ts';
import { askedFor } from '../restore/empty.ts';
import type { CacheOutageSeen } from './outage-seen.ts';

interface Advised extends Omit<CacheOutageSeen, 'refuge'> {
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
export const guidanceFor = (step: CacheStep, seen: Advised): Guidance => {
  const way = adviceFor[step](seen);
  return withOtherRegion({ ...way, todo: way.todo ?? wordsOfStep(step, factsOf(seen)) }, { ...seen, step });
};

const factsOf = ({ cache, here, inUse, refuge, id, availability, stopped }: Advised): StepFacts => ({
  cache,
  inUse,
  target: { region: refuge, id },
  refusal: availability.refusal,
  stoppedIn: stopped?.region,
  isUnseen: inUse.region !== here,
});

const notByItself =
  'The cache is not restored automatically, because a restore loses all writes since the last backup.';

const adviceFor: Readonly<Record<CacheStep, (seen: Advised) => Guidance>> = {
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
    const { region, asked } = stopped ?? { region: refuge, asked: askedFor(unused) };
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
  CompareClusters: (seen) => besideCluster(seen),
  ConfigureRestore: ({ name, cache, refuge }) => ({
    facts: [`To restore the cache in ${refuge}, ${settingsToAdd(name, cache)}`],
  }),
  ClearRefuge: (seen) => ({
    facts: [notByItself, inTheWayLine(seen.id, seen.unused?.status)],
    requests: [restoreAfterDeletion(seen)],
    commands: deletionOfFailed(seen),
  }),
  CorrectFindings: ({ name, refuge, obstacles }) => ({
    facts: [...obstacles.map(describe).map(storedAdvice), notByItself],
    requests: restoreRequests(name, refuge).map((each) => ({
      ...each,
      why: `${each.why}, once that is fixed`,
      condition: 'once',
    })),
  }),
  Restore: ({ name, refuge }) => ({
    facts: [notByItself],
    requests: restoreRequests(name, refuge),
  }),
};

/** Without a spare, the same command would move the cache to the other Region. */
const toLargerNodes = ({ name, cache, published, availability }: Advised): readonly Advice[] =>
  availability.refusal === 'OOM' && traitsOf(cache).hasNodes && spareIn(cache, published)
    ? [
        advice`To move it to larger nodes with its data, add --node-type to: ${gdfCommand('restore', name, { fresh: true })}`,
      ]
    : [];

/** The steps that suggest restoring the cache or moving its clients. */
const restoringSteps: readonly CacheStep[] = ['CompareClusters', 'ClearRefuge', 'CorrectFindings', 'Restore'];

/**
 * A responsive Region may be unable to create a cluster, and applications may be unable to leave it. The page therefore
 * also suggests the Region that a restore does not use by default.
 */
const withOtherRegion = (
  way: Guidance & { readonly todo: Advice },
  seen: Advised & { readonly step: CacheStep },
): Guidance => {
  const { name, cache, here, inUse, published, refuge, isFreeAbroad, step } = seen;
  const abroad = refugeOf(cache, published);
  const offers: PageRequest[] = [];
  if (restoringSteps.includes(step) && refuge === published && isFreeAbroad && cache.restore[abroad])
    offers.push({
      ...restoreRequest(name, abroad, `To restore it in ${abroad}, if that is not possible`),
      condition: 'if',
    });
  const isOffered = [...(way.requests ?? []), ...offers].some(({ region }) => region === abroad);
  const origin = seen.availability.isRegionSilent ? 'silent' : undefined;
  const move = { stage: 'offered', from: published, to: abroad, origin } as const;
  const isStranding = isOffered && !namesPath(cache, move) && refuge === abroad && published === here;
  const mayStay = isStranding && cache.restore[here] !== undefined;
  const setting = isStranding && !mayStay ? [`To restore it in ${here} instead, ${settingsToAdd(name, cache)}`] : [];
  if (mayStay)
    offers.push(
      dryRunRequest(name, here, `To check a restore in ${here} instead, which requires deleting ${inUse.id}`),
    );
  const requests = [...(way.requests ?? []), ...offers];
  return {
    ...way,
    todo: mayStay ? advice`${way.todo} ${stayLine(move)}` : way.todo,
    move: isOffered ? move : undefined,
    facts: [...setting, ...way.facts],
    ...(requests.length > 0 && { requests }),
  };
};

/** A cluster that a restore failed to create never had any data. */
const deletionOfFailed = ({ refuge: region, id, unused }: Advised): readonly PageCommand[] =>
  unused?.backup !== undefined && unused.status.endsWith('failed')
    ? [{ why: `To delete ${id}`, command: deletionOf({ region, id, kind: unused.kind }) }]
    : [];

const restoreAfterDeletion = ({ name, refuge, id }: Advised): PageRequest => ({
  ...restoreRequest(name, refuge, `To restore the latest backup, once ${id} is deleted`),
  purpose: 'ReplaceCluster',
  condition: 'once',
});

const checkFirst = ({ name, published }: Advised): Advice =>
  advice`If the cache in ${published} still responds, even with an error such as OOM, it has newer data that moving the clients would leave behind. To check, run: ${gdfCommand('status', name)}`;

/**
 * The advice for a restore target that is occupied by a cluster from an earlier restore, or by the cluster that clients
 * left. That cluster blocks a new restore.
 */
const besideCluster = (seen: Advised): Guidance => {
  const { name, cache, published, refuge, id, held, unused, now } = seen;
  const moveThere = (why: string): PageRequest => existingRequest(seen, { region: refuge, id }, why);
  const count = moveThere('To see how many keys it has');
  const counting = { ...count, input: { ...count.input, dryRun: true } };
  const clusterId = idIfNeeded(cache, { region: refuge, id });
  const compare = gdfCommand('restore', name, { region: refuge, existing: true, clusterId, dryRun: true });
  const canRestore = cache.restore[refuge] !== undefined;
  // The cluster may contain newer data than any backup.
  if (held?.count.outcome !== 'answered' || unused?.globalReplicationGroupId !== undefined)
    return {
      facts: ['A restore cannot start while it exists.'],
      requests: [
        counting,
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
  const deletion = isEmpty(held) ? deletionOf(cluster) : deletionWithSnapshot(cluster, now);
  // Only a run can check whether the cache is proven.
  const mayDelete = canRestore && (!traitsOf(cache).needsProof || unused?.backup !== undefined);
  const rehearsal = {
    ...dryRunRequest(name, refuge, 'Otherwise, to see what a restore would require'),
    condition: 'if' as const,
  };
  const target = held.refusal === undefined ? id : `${id} once it accepts writes`;
  const ways = [
    ...(isEmpty(held) ? [] : [`move the clients to ${target}`]),
    ...(mayDelete ? [`delete ${id} and restore the cache`] : []),
  ];
  // gdf stops a restore if it can reach a cache that still has its data, but it never stops a cutover.
  const isUnseen = published !== seen.here;
  const ifUsable = isEmpty(held) ? 'an empty cache is better than none' : 'its data is intact and recent enough';
  const ifGone = isUnseen ? `, and the cache in ${published} is not responding` : '';
  const accepting = moveThere(
    `To move them anyway after that run has stopped, if you accept the risk that it reports${ifGone}`,
  );
  return {
    todo:
      ways.length > 0 ? `${ifItLasts(factsOf(seen))}, ${ways.join(', or ')}.` : `Repair the cluster in ${published}.`,
    facts: [
      ...(isUnseen ? [checkFirst(seen)] : []),
      keysLine(held),
      advice`Its data may be stale, or may be the data that a rollback discarded. To find out, run: ${compare}`,
      canRestore ? notByItself : `To restore the latest backup, ${settingsToAdd(name, cache)}. Then delete ${id}.`,
    ],
    requests: [
      {
        ...moveThere(`To move clients to ${target}, if ${ifUsable}${ifGone} ${mayStop}`),
        ...(held.refusal === undefined
          ? { purpose: isUnseen ? 'LeaveWrites' : 'EndOutage', condition: 'if' }
          : { condition: 'once' }),
      },
      { ...accepting, input: { ...accepting.input, accept: true }, condition: 'once' },
      ...(canRestore ? [mayDelete ? restoreAfterDeletion(seen) : rehearsal] : []),
    ],
    commands: mayDelete ? [{ why: `If you do not need any data in ${id}, delete it`, command: deletion }] : [],
  };
};

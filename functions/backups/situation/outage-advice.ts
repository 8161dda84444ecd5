import type { Advice } from '../../contract/advice.ts';
import { advice } from '../../contract/advice.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import { acceptCaveat } from '../../contract/isolation.ts';
import { getKindTraits } from '../../contract/kinds.ts';
import type { Region } from '../../contract/region.ts';
import { gdfRestoreCommand } from '../../paging/pages/cluster-commands.ts';
import { gdfCommand, toGdfCommand } from '../../paging/pages/gdf-command.ts';
import { withFullStop } from '../../shared/sentence.ts';
import { parseStoredAdvice } from '../../shared/stored-advice.ts';
import { describeClientWrites } from '../advice/client-writes.ts';
import { describeWriteErrorRemedy } from '../advice/messages.ts';
import { formatRestoreFinding } from '../checks/findings.ts';
import { getSiblingCluster, isSameCluster } from '../clusters.ts';
import { describeOrigin } from '../restore/empty.ts';
import type { Action, ActionOf, Restore } from './actions.ts';
import { isAboutId } from './actions.ts';
import { check } from './check.ts';
import { findWaitingCluster } from './choose-slot.ts';
import { asDryRun, toCutoverRequest, toRequest, toRestoreRun } from './commands.ts';
import { adviseOnLateRestore } from './late-restore.ts';
import type { Offer } from './offers.ts';
import { listCutoverOffers, listLaterRuns, nameWhenWritable, offerReplacement, toRestoreLabel } from './offers.ts';
import { describeBlockedRegion, describeOtherRegion, describeOtherUse } from './other-routes.ts';
import type { Route } from './plan.ts';
import { getTargetRegion, hasObstacle, planOutageRoutes } from './plan.ts';
import type { Situation } from './situation.ts';
import { entersIsolation, getSlot, hasNoBackups } from './situation.ts';
import type { Slot } from './slots.ts';
import {
  describeContents,
  describeObstacle,
  describeWaitingCluster,
  factNames,
  instructions,
  listIsolatedCutoverRequests,
  offerCutover,
} from './wording.ts';

/** The advice for a cache that does not accept writes. A page and `gdf status` both print it. */
export interface OutageAdvice {
  /** The best route. */
  readonly route: Route;
  /** What to do, as a sentence. */
  readonly action: Advice;
  /** The same without the cluster's ID, for a list of several caches. */
  readonly summary?: string | undefined;
  /** What to do if the application cannot follow that route. */
  readonly hint?: string | undefined;
  readonly facts: readonly Advice[];
  readonly offers: readonly Offer[];
}

type StepAdvice = Partial<Omit<OutageAdvice, 'route'>> & Pick<OutageAdvice, 'action'>;

export const adviseOnOutage = (situation: Situation): OutageAdvice => {
  const [route, ...others] = planOutageRoutes(situation);
  const lead = describeStep(situation, getLeadStep(route), route);
  const otherRegion = describeOtherRegion(situation, route, others);
  const parts: readonly Pick<StepAdvice, 'facts' | 'offers'>[] = [
    lead,
    describeOtherUse(situation, route, others),
    otherRegion,
  ];
  return {
    route,
    action: lead.action,
    hint: otherRegion.hint,
    summary: lead.summary,
    facts: [
      ...describeHeldCutover(situation, route),
      ...parts.flatMap(({ facts = [] }) => facts),
      ...describeUnchecked(route),
    ],
    offers: parts.flatMap(({ offers = [] }) => offers),
  };
};

/** Whether `gdf restore` needs no option but the Region for this restore. */
export const isDefaultRestore = (situation: Situation, restore: Restore): boolean =>
  Object.keys(toRequest(situation, restore).input).length === 1;

/**
 * Returns the opening clause for steps that lose writes. A partition or a missing security group rule can cut off the
 * functions while the application still writes.
 */
export const formatOutageCondition = ({ active }: Situation): string =>
  `If your application is also failing and ${active?.condition === 'unseen' ? active.region : 'the cluster'} does not recover soon`;

/** Also the advice for a cluster that still accepts writes while it is being deleted. */
export const adviseOnDeletion = (situation: Situation, { id, region }: Cluster): string =>
  hasNoBackups(situation)
    ? `Find out who deleted ${id} and why. If neither Region has a backup, create an empty cluster with the same ID in ${region} once the deletion has finished.`
    : `Find out who deleted ${id} and why. Once the deletion has finished, restore a backup by name in ${region}.`;

/** The wait for a deleted cluster is part of choosing its backup. */
export const getLeadStep = ({ steps }: Route): Action =>
  (steps[0].kind === 'awaitCluster' && steps[1]?.kind === 'chooseBackup' && steps[1]) || steps[0];

/** A cutover's own advice lists this among its risks. */
const describeHeldCutover = ({ active }: Situation, { target }: Route): readonly string[] =>
  active?.hasClientWrites && target.kind !== 'cutOver'
    ? [`${describeClientWrites(active.id)}, so a restore would create its cluster but not move the clients.`]
    : [];

const describeUnchecked = (route: Route): readonly string[] => {
  const facts = route.unchecked.filter((fact) => fact !== 'contents').map((fact) => factNames[fact]);
  return facts.length > 0
    ? [
        `Not checked: ${new Intl.ListFormat('en-GB').format(facts)} in ${getTargetRegion(route)}. A dry run checks them.`,
      ]
    : [];
};

const describeStep = <Kind extends Action['kind']>(
  situation: Situation,
  step: ActionOf<Kind>,
  route: Route,
): StepAdvice => adviceByStep[step.kind as Kind](situation, step, route);

const ifStillDown = (situation: Situation, task: string): string => `${formatOutageCondition(situation)}, ${task}.`;

const adviseRepair = ({ active }: Situation): string =>
  active?.condition === 'unseen' ? `Wait for ${active.region} to recover.` : `Repair the cluster in ${active?.region}.`;

const listCauses = (situation: Situation, { obstacles }: Route): readonly Advice[] =>
  obstacles.flatMap((obstacle): readonly Advice[] => {
    if (obstacle.code === 'WouldFail') return obstacle.findings.map(formatRestoreFinding).map(parseStoredAdvice);
    return obstacle.code === 'IdActive' ? [] : [`Cause: ${withFullStop(describeObstacle(situation, obstacle))}`];
  });

const afterDeployment = (situation: Situation, route: Route, instruction: string): StepAdvice => ({
  action: `${adviseRepair(situation)} A restore in ${getTargetRegion(route)} needs a deployment first.`,
  facts: [...listCauses(situation, route), withFullStop(instruction)],
});

type AdviceTable = {
  readonly [Kind in Action['kind']]: (situation: Situation, step: ActionOf<Kind>, route: Route) => StepAdvice;
};

const withoutRoute = (situation: Situation): StepAdvice => ({
  action: `${adviseRepair(situation)} It cannot be restored in either Region.`,
  facts: situation.regions.flatMap(({ region }) => describeBlockedRegion(situation, region)),
});

const adviceByStep: AdviceTable = {
  restore: (situation, restore) => {
    const [request, slot] = [toRequest(situation, restore), getSlot(situation, restore.to)];
    if (slot.state === 'creating')
      return {
        action: ifStillDown(situation, `resume the restore in ${slot.region}`),
        facts: [`ElastiCache is creating ${slot.id}, but there appears to be no run that would move clients to it.`],
        offers: [{ ...request, label: 'To resume', purpose: 'EndOutage' }],
      };
    const command = isDefaultRestore(situation, restore) ? gdfRestoreCommand(situation.name) : toGdfCommand(request);
    return {
      action: ifStillDown(situation, `restore the cache in ${slot.region}`),
      offers: [
        { ...asDryRun(request), label: 'To see what a restore would do', terminal: false },
        {
          ...request,
          label: toRestoreLabel(restore),
          purpose: 'Restore',
          terminal: advice`To restore: ${command}`,
        },
      ],
    };
  },
  resume: (situation, { run: { region, asked } }) => {
    const request = toRestoreRun(region, { cache: situation.name, ...asked });
    const caveat = asked.accept && entersIsolation(situation, region) ? ` ${acceptCaveat}` : '';
    return {
      action: ifStillDown(situation, `resume the restore in ${region}`),
      facts: ['Someone stopped a restore, and no other restore appears to be running.'],
      offers: [
        {
          ...request,
          label: 'To resume',
          purpose: 'EndOutage',
          terminal: advice`To resume${caveat}: ${toGdfCommand(request)}`,
        },
      ],
    };
  },
  cutOver: (situation, { to }) => ({
    action: ifStillDown(situation, `move the clients to ${nameWhenWritable(getSlot(situation, to))}`),
    summary: ifStillDown(situation, 'finish the restore'),
    facts: describeTarget(situation, getSlot(situation, to)),
    offers: listCutoverOffers(situation, getSlot(situation, to)),
  }),
  connect: (situation, { cluster }) => {
    const slot = getSlot(situation, cluster);
    const request = {
      ...toCutoverRequest(situation, slot),
      label: `To move clients to ${slot.id} and lose any newer writes`,
    };
    return {
      action: ifStillDown(
        situation,
        `connect your application to the isolated network, and then move the clients to ${slot.id}`,
      ),
      summary: ifStillDown(situation, 'finish the restore'),
      facts: describeTarget(situation, slot),
      offers: listIsolatedCutoverRequests(request).map((each) => ({
        ...each,
        terminal: !each.input.dryRun && offerCutover(situation, slot),
      })),
    };
  },
  preview: (situation, preview, route) => {
    const [request, slot] = [toRequest(situation, preview), getSlot(situation, preview.of.to)];
    if (preview.of.kind === 'cutOver')
      return {
        action: ifStillDown(situation, `first check what ${slot.id} contains`),
        facts: [...describeTarget(situation, slot), ...route.risks.map(({ detail }) => `Risk: ${detail}.`)],
        offers: [{ ...request, label: 'To check', purpose: 'CheckFirst' }],
      };
    const deletion = route.obstacles.length > 0 ? `, which requires deleting ${slot.id}` : '';
    return {
      action: ifStillDown(situation, `restore the cache in ${slot.region}${deletion}`),
      facts: listCauses(situation, route),
      offers: [{ ...request, label: 'To check the restore and see its steps', purpose: 'CheckFirst' }],
    };
  },
  delete: (situation, { cluster }, route) => ({
    action: ifStillDown(situation, `delete ${cluster.id} and restore the cache`),
    facts: [...listCauses(situation, route), ...describeContents(getSlot(situation, cluster))],
    offers: [offerReplacement(situation, cluster, route)],
  }),
  awaitCluster: (situation, { cluster }, route) =>
    route.steps.length === 1
      ? { action: `Wait: ElastiCache is recreating the cluster in ${cluster.region}.` }
      : {
          action: ifStillDown(situation, `restore the cache in ${cluster.region}`),
          facts: listCauses(situation, route),
          offers: listLaterRuns(situation, route, `once ${cluster.id} is gone`),
        },
  // A colleague may be waiting to restore an older backup, so only a dry run is offered.
  chooseBackup: (situation, { region }, route) => {
    const { name, active } = situation;
    const [list, request] = [gdfCommand('backups', name), asDryRun(toRestoreRun(region, { cache: name }))];
    if (!active || !hasObstacle(route, 'WasDeleted'))
      return {
        action: ifStillDown(situation, `choose a backup, and restore it by name in ${region}`),
        facts: [...listCauses(situation, route), 'To start without data instead, add --empty.'],
        offers: [{ label: 'To list the backups', command: list }],
      };
    return {
      action: adviseOnDeletion(situation, { id: active.id, region }),
      facts: [
        'If it was deleted for a rollback, specify the backup that was chosen. The latest one may contain the bad data.',
      ],
      offers: [
        { label: 'To list the backups', command: list },
        {
          ...request,
          label: `To choose a backup, once ${active.id} is gone`,
          purpose: 'ChooseBackup',
          condition: 'once',
        },
      ],
    };
  },
  recreate: (situation, { cluster }) => ({
    action: adviseOnDeletion(situation, cluster),
    facts: ['If a complete backup is listed, restore it by name in a Region that has it.'],
    offers: [{ label: 'To list the backups', command: gdfCommand('backups', situation.name) }],
  }),
  fixFindings: (situation, { region }, route) => ({
    action: ifStillDown(situation, `fix the problems that block a restore in ${region}, and then restore the cache`),
    facts: listCauses(situation, route),
    offers: listLaterRuns(situation, route, 'once that is fixed'),
  }),
  awaitRegion: (situation, { region }, route) => ({
    action: `${adviseRepair(situation)} ${region} could not be read, so a restore there may not work yet.`,
    facts: listCauses(situation, route),
    offers: listLaterRuns(situation, route, `once ${region} responds`),
  }),
  configure: (situation, { region }, route) =>
    afterDeployment(situation, route, instructions.configure(situation, region)),
  changeId: (situation, { cluster }, route) => {
    const label = `If ${cluster.id} is yours, check whether clients can use it`;
    const offer = { ...asDryRun(toCutoverRequest(situation, cluster)), label, condition: 'if' } as const;
    return {
      ...afterDeployment(situation, route, instructions.changeId(situation, cluster)),
      offers: hasObstacle(route, 'IdForeign') ? [offer] : [],
    };
  },
  deploySpare: (situation, { region }, route) =>
    afterDeployment(situation, route, instructions.deploySpare(situation, region)),
  endRefusal: (situation) => ({
    action: describeWriteErrorRemedy(situation.active?.refusal, situation.cache),
    facts: offerLargerNodes(situation),
  }),
  awaitRun: (situation) => ({
    action: 'Wait for the restore. You will be paged when it finishes.',
    facts: adviseOnLateRestore(situation),
  }),
  repair: withoutRoute,
  // No route out of an outage begins with one of these.
  move: withoutRoute,
  test: withoutRoute,
  cleanUp: withoutRoute,
  load: withoutRoute,
  awaitCompanions: withoutRoute,
};

/** Without a spare, the same command would move the cache to the other Region. */
const offerLargerNodes = (situation: Situation): readonly Advice[] => {
  const { name, cache, active } = situation;
  const to = active?.refusal === 'OOM' && getKindTraits(cache).hasNodes && getSiblingCluster(cache, active);
  // The dry run says how to free the ID, and reads what a page has not.
  if (!to || !check(situation, { kind: 'move', to }).obstacles.every(isAboutId)) return [];
  const command = gdfRestoreCommand(name, { fresh: true, dryRun: true });
  return [advice`To move it to larger nodes with its data, add --node-type to: ${command}`];
};

const describeTarget = (situation: Situation, slot: Slot): readonly Advice[] => {
  const waiting = findWaitingCluster(situation);
  if (waiting && isSameCluster(waiting, slot)) return [describeWaitingCluster(waiting), ...describeContents(slot)];
  return [
    ...describeContents(slot),
    slot.state === 'left'
      ? `Clients have left ${slot.id}, so it lacks their later writes.`
      : `${slot.id} was restored ${describeOrigin(slot.origin)}, and its data may be stale.`,
  ];
};

/** Whether plain `gdf restore` in a Region would end the outage. If its backups could not be read, it reads them again. */
export const isRestorableIn = (situation: Situation, region: Region): boolean =>
  planOutageRoutes(situation).some(
    ({ target, obstacles }) =>
      target.kind === 'restore' &&
      isDefaultRestore(situation, target) &&
      target.to.region === region &&
      getSlot(situation, target.to).state !== 'creating' &&
      obstacles.every((obstacle) => obstacle.code === 'Unreadable' && obstacle.fact === 'backups'),
  );

import type { Advice } from '../../contract/advice.ts';
import { advice, gdf, joinAdvice, print } from '../../contract/advice.ts';
import type { PageRequest } from '../../contract/message.ts';
import { isClusterDown } from '../advice/condition.ts';
import { formatUntestedWarning } from '../checks/restore-test-status.ts';
import { getIdIfAmbiguous, isSameCluster } from '../clusters.ts';
import { buildDeleteCommand, describeDeletion } from '../deletion.ts';
import { describeFailedCluster } from '../restore/evaluate-restored.ts';
import type { Cutover, Obstacle, ObstacleOf, Restore } from './actions.ts';
import { check } from './check.ts';
import { asDryRun, buildStopCommand, toRequest, toTypedCluster } from './commands.ts';
import { planRestores } from './plan.ts';
import type { Situation } from './situation.ts';
import type { Slot } from './slots.ts';
import { getStatus } from './slots.ts';
import { describeContents, describeObstacle, instructions } from './wording.ts';

/** What a restore says when its check stops it: the obstacle, its remedy, and the other routes. */

/** The result is stored, so it is printed for the deployment. It has no full stop. */
export const describeRefusal = (situation: Situation, obstacle: Obstacle): string => {
  const clause = obstacle.code === 'IdFailed' ? describeFailure(obstacle.slot) : describeObstacle(situation, obstacle);
  return print(situation.config, joinAdvice([clause, ...listRemedies(situation, obstacle)], '. '));
};

const describeFailure = (slot: Slot): string =>
  describeFailedCluster({ ...toTypedCluster(slot), replicationGroupId: slot.id }, String(getStatus(slot)));

const listRemedies = (situation: Situation, obstacle: Obstacle): readonly Advice[] => {
  switch (obstacle.code) {
    case 'RunInProgress':
      return [advice`Wait for it to finish, or stop its execution: ${buildStopCommand(obstacle.run)}`];
    case 'Unreported':
      return ['Deploy the same configuration there'];
    case 'IdDeleting':
      return [instructions.awaitCluster()];
    case 'IdCreating':
      return ['Wait for it to finish, and then check whether you still need this restore'];
    case 'IdMember':
      return ['A restore needs an unused ID'];
    case 'IdForeign':
      return [
        instructions.changeId(situation, obstacle.slot),
        `If it is yours and has the right data, ${describeCutoverOptions(situation, obstacle.slot)}`,
      ];
    case 'IdActive':
      return situation.isUnproven ? [`For now, ${adviseKeeping(situation)}`] : [];
    case 'IdTaken':
    case 'NotResponding':
    case 'KeysMissing':
      return [adviseOnUnusedCluster(situation, obstacle)];
    case 'BlocksTest':
      return ['A test cannot run while an unused cluster exists'];
    case 'NotWritable':
      return ['A test cannot run while a real restore may be needed'];
    default:
      return [];
  }
};

const adviseKeeping = ({ name }: Situation): string =>
  `keep it and restore in the other Region, because ${formatUntestedWarning(name)}`;

const describeCutoverOptions = ({ cache }: Situation, slot: Slot): string =>
  getIdIfAmbiguous(cache, slot) === undefined
    ? 'move clients to it with --existing ("existing": true)'
    : `move clients to it with --existing --cluster-id ${slot.id} ("existing": true, "clusterId": "${slot.id}")`;

const adviseOnUnusedCluster = (
  situation: Situation,
  { code, slot }: ObstacleOf<'IdTaken' | 'NotResponding' | 'KeysMissing'>,
): Advice => {
  const codes = check(situation, { kind: 'delete', cluster: slot }).obstacles.map((obstacle) => obstacle.code);
  if (codes.includes('InUse') || codes.includes('MayHaveClients'))
    return advice`Some clients may be using it, so check ${gdf('status')} first`;
  const [cluster, mustKeep] = [toTypedCluster(slot), codes.includes('Unproven')];
  const deletion =
    slot.state === 'waiting' && slot.hasHadClients === false
      ? advice`delete it, and repeat the restore once it is gone: ${buildDeleteCommand(cluster)}`
      : advice`delete it, and repeat the restore once it is gone. ${describeDeletion(cluster, situation.now)}`;
  if (situation.sourceDatastore !== undefined) return advice`If you do not need its data, ${deletion}`;
  const [contents, remedy] = [describeContents(slot), mustKeep ? adviseKeeping(situation) : deletion];
  const isDead = code === 'IdTaken' && slot.contents?.isUnresponsive;
  const next =
    code === 'IdTaken' && !isDead
      ? advice`If it has the right data, ${describeCutoverOptions(situation, slot)}. Otherwise, ${remedy}`
      : advice`${isDead ? 'It is not responding. ' : ''}${mustKeep ? 'For now' : 'To restore under its ID'}, ${remedy}`;
  return joinAdvice([...contents, next], ' ');
};

/**
 * Lists the restores that could end the outage if this run does not: the best one in its own Region, and the best one
 * in the other. A run has read only its own Region, and the operator has asked for something else, so these are dry runs.
 */
export const listAlternatives = (situation: Situation, asked: Restore | Cutover): readonly PageRequest[] => {
  const { active, run } = situation;
  if (!active || !isClusterDown(active.condition) || run) return [];
  const restores = planRestores(situation, asked.kind === 'restore' ? { backup: asked.backup, empty: asked.empty } : {})
    .filter(({ steps: [step] }) => ['restore', 'preview', 'delete', 'chooseBackup'].includes(step.kind))
    .map(({ target }) => target);
  const { region } = asked.to;
  const local = restores.find(({ to }) => to.region === region);
  const isNew = local && (asked.kind === 'cutOver' || !isSameCluster(local.to, asked.to));
  const remote = restores.find(({ to }) => to.region !== region);
  const toOffer = (restore: Restore, label: string): PageRequest => ({
    ...asDryRun(toRequest(situation, restore)),
    label,
  });
  return [
    ...(isNew
      ? [
          toOffer(
            local,
            asked.kind === 'cutOver'
              ? 'To see what restoring the latest backup would require'
              : `To see what a restore as ${local.to.id} would do instead`,
          ),
        ]
      : []),
    ...(remote && asked.kind === 'restore'
      ? [toOffer(remote, `To see what a restore in ${remote.to.region} would do instead`)]
      : []),
  ];
};

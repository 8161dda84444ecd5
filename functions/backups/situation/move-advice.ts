import type { Advice } from '../../contract/advice.ts';
import { getRecoveryRegion } from '../../contract/backup-clusters.ts';
import { acceptCaveat } from '../../contract/isolation.ts';
import { emptyOrigin } from '../../contract/lineage.ts';
import { gdfCommand, toGdfCommand } from '../../paging/pages/gdf-command.ts';
import { formatTime } from '../../shared/time.ts';
import { shortTtlHint } from '../checks/restore-test-status.ts';
import { describeOrigin } from '../restore/empty.ts';
import { isAboutId } from './actions.ts';
import { check, checkId } from './check.ts';
import { findWaitingCluster } from './choose-slot.ts';
import type { RequestedMove, SuggestedCommand } from './commands.ts';
import {
  buildMoveCommands,
  listDeletionCommands,
  toCleanupCommand,
  toCutoverCommand,
  toTestCommand,
} from './commands.ts';
import { findRollbackRequest } from './key-loss.ts';
import { findRemedy, plan, planProof } from './plan.ts';
import { listProofSteps } from './readiness.ts';
import type { Situation } from './situation.ts';
import { getSlot, isWritable, listSlots } from './situation.ts';
import { isCutoverTarget, isTaken } from './slots.ts';
import {
  cutoverRiskCaveat,
  describeObstacle,
  describeSettingsToAdd,
  describeWaitingCluster,
  instructions,
} from './wording.ts';

/** Why `gdf move` or `gdf restore --fresh` does not move a cache, and what to do about it. */
export interface MoveRefusal {
  /** A clause without a full stop. */
  readonly cause: string;
  readonly suggestions: readonly SuggestedCommand[];
  readonly facts?: readonly Advice[];
  /** The suggestions delete the cluster that has the move's ID. */
  readonly freesId?: true;
}

/** Finds what prevents even a dry run. A cluster that has the ID does not, because the dry run may find more. */
export const findMoveRefusal = (situation: Situation, move: RequestedMove): MoveRefusal | undefined => {
  const obstacle = check(situation, { kind: 'move', to: move.to }).obstacles.find((each) => !isAboutId(each));
  if (!obstacle) return undefined;
  const { name, cache } = move;
  const [cause, commands] = [describeObstacle(situation, obstacle), buildMoveCommands(move)];
  switch (obstacle.code) {
    case 'AlreadyThere': {
      const [here, other] = [move.to.region, getRecoveryRegion(cache, move.to.region)];
      return refuse(
        `they already use ${here}. To move them to ${other}, add --region ${other}. A move within ${here} requires a spare`,
      );
    }
    case 'Unreported':
      return refuse(`${cause}. ${instructions.deploySpare(situation, move.to.region)}`);
    case 'Unreadable':
      return refuse(`a move requires both Regions, but ${obstacle.region} could not be read`, [
        'For next steps',
        commands.status,
      ]);
    case 'RunInProgress':
      return refuse(
        `a restore has been running in ${obstacle.run.region} since ${formatTime(obstacle.run.startedAt)}. Wait for its page`,
      );
    case 'NotConfigured':
      return refuse(`${cause}: ${describeSettingsToAdd(name, cache)}`);
    // The last step needs `accept`, which gdf never adds on the user's behalf.
    case 'Isolated':
      return refuse(
        cause,
        [
          'To move them in steps, connect your application, stop your writers, and create a backup',
          gdfCommand('backup', name),
        ],
        [`Restore it when it has replicated to ${move.to.region}`, commands.create],
        [`Then move the clients ${acceptCaveat}`, commands.accept],
      );
    case 'KeysLost':
      return refuse(
        cause,
        ...suggestKeyRecovery(situation),
        ['Once the data in the cache is correct, accept it', gdfCommand('backup', name, { accept: true })],
        ['After that, to start the move again', commands.again],
      );
    case 'Unproven':
      return refuseUntilTested(situation, move, cause);
    default:
      return refuse(cause, ['For next steps', commands.status]);
  }
};

/** During an outage, `gdf status` has other things to say, so the refusal cannot leave this to it. */
const suggestKeyRecovery = (situation: Situation): readonly SuggestedCommand[] => {
  const [waiting, rollback] = [findWaitingCluster(situation), findRollbackRequest(situation)];
  const canLoad = isWritable(situation) && plan(situation, 'recoverKeys').length > 0;
  const suggestions: readonly (SuggestedCommand | false | undefined)[] = [
    canLoad && ['To add the missing keys to the running cache', gdfCommand('load', situation.name)],
    waiting && [
      `${describeWaitingCluster(waiting)} To check that`,
      toCutoverCommand(situation, waiting, { dryRun: true }),
    ],
    rollback && [rollback.label, toGdfCommand(rollback)],
  ];
  return suggestions.filter((suggestion) => typeof suggestion === 'object');
};

const refuse = (cause: string, ...suggestions: readonly SuggestedCommand[]): MoveRefusal => ({ cause, suggestions });

/** If a test has passed without verifying the data, this also suggests a manual move, which deletes neither cache. */
const refuseUntilTested = (situation: Situation, move: RequestedMove, cause: string): MoveRefusal => {
  const { name } = move;
  const proof: readonly SuggestedCommand[] =
    planProof(situation)?.steps[0].kind === 'test'
      ? [
          ['Create a backup', gdfCommand('backup', name)],
          ['Then test it', toTestCommand(name)],
        ]
      : listProofSteps(situation);
  if (!situation.isTestInconclusive) return refuse(cause, ...proof);
  const facts = [`The last test found too few keys. ${shortTtlHint}`];
  return { ...refuse(cause, ...proof, ...suggestMoveWithoutData(situation, move)), facts };
};

/** An untested cache is never deleted, so a second cluster would leave its Region without a free ID. */
const suggestMoveWithoutData = (situation: Situation, move: RequestedMove): readonly SuggestedCommand[] => {
  const prefix = 'Or, if clients can do without their current keys,';
  const unused = listSlots(situation, move.to.region).find(isCutoverTarget);
  const { create, existing } = buildMoveCommands({ ...move, to: unused ?? move.to });
  if (unused) return [[`${prefix} move them to ${unused.id} ${cutoverRiskCaveat}`, existing]];
  return isTaken(getSlot(situation, move.to))
    ? []
    : [
        [`${prefix} create ${move.to.id}`, create],
        [`Then move them there ${cutoverRiskCaveat}`, existing],
      ];
};

/** Says what to do about a cluster that has the ID that a move needs. Undefined if the ID is free. */
export const findIdRefusal = (situation: Situation, move: RequestedMove): MoveRefusal | undefined => {
  const slot = getSlot(situation, move.to);
  const { id, region, origin } = slot;
  const { again, compare, restore, status } = buildMoveCommands(move);
  const cause = `${id} already exists in ${region}, and the restore needs its ID`;
  const retry: SuggestedCommand = ['After it has been deleted', again];
  const obstacle = checkId(slot);
  if (!obstacle) return undefined;
  switch (obstacle.code) {
    case 'IdMember':
      return refuse(`${cause}. It is a member of ${slot.datastore}`);
    case 'IdForeign':
      return refuse(`${cause}. It was not created by a restore. ${instructions.changeId(situation, slot)}`);
    case 'IdDeleting':
      return refuse(describeObstacle(situation, obstacle), retry);
    case 'IdCreating':
      return refuse(
        `${id} is being created`,
        origin && origin !== emptyOrigin
          ? ['To resume that restore, which lacks all writes since its backup', restore(origin)]
          : ['For next steps', status],
      );
    case 'IdFailed':
      return refuse(describeObstacle(situation, obstacle), ['Delete it', toCleanupCommand(situation, [slot])], retry);
    default:
  }
  const [deletion] = findRemedy(situation, { obstacle, target: { kind: 'move', to: slot } }) ?? [];
  if (!deletion) return refuse(`${cause}. Some clients may still be pointed to it`, ['For next steps', status]);
  const steps =
    deletion.kind === 'cleanUp'
      ? [
          [
            `If you no longer need it, ${slot.state === 'left' ? 'check whether it can be deleted' : 'delete it'}`,
            toCleanupCommand(situation, [slot]),
          ] as const,
        ]
      : listDeletionCommands(
          situation,
          slot,
          'When the SetTypeCmds metric stays at zero on each of its primary nodes, delete it',
        );
  const text = origin === undefined ? cause : `${cause}. It was restored ${describeOrigin(origin)}`;
  return { ...refuse(text, ...steps, retry, ['Or, to see what it currently contains', compare]), freesId: true };
};

import type { Advice } from '../../contract/advice.ts';
import { advice, joinAdvice, print } from '../../contract/advice.ts';
import { getRecoveryRegion, getSpareId } from '../../contract/backup-clusters.ts';
import { maxIdLength } from '../../contract/kinds.ts';
import type { Region } from '../../contract/region.ts';
import { buildCleanupCommand } from '../../paging/pages/cluster-commands.ts';
import { toGdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Finding } from '../checks/findings.ts';
import { formatUntestedWarning } from '../checks/restore-test-status.ts';
import { buildDeleteCommand } from '../deletion.ts';
import { formatLastKeyCount } from '../restore/compare-clusters.ts';
import { check } from './check.ts';
import { asDryRun, toCleanupCommand, toCutoverRequest, toTestCommand, toTypedCluster } from './commands.ts';
import { planProof } from './plan.ts';
import type { Situation } from './situation.ts';
import { findDefaultBackup, getSlot, listSlots } from './situation.ts';
import type { Slot } from './slots.ts';
import { isTaken } from './slots.ts';
import { describeObstacle, describeSettingsToAdd, formatRestoreTestAdvice, instructions } from './wording.ts';

/** What would keep a Region from hosting the next restore or test, for `gdf ready` and the hourly check's page. */

interface Reader {
  readonly region: Region;
  /** The reader of a page may not have gdf. */
  readonly hasGdf?: boolean;
}

/** The clients' Region needs to be able to host a restore only if it has a spare. */
export const listClusterFindings = (situation: Situation, reader: Reader): readonly Finding[] => {
  const { cache, active } = situation;
  const { region } = reader;
  const isRecoveryRegion = region === getRecoveryRegion(cache, active?.region);
  // Without a parameter, clients may be using any cluster in the home Region.
  if (!isRecoveryRegion && (!active || getSpareId(cache, region) === undefined)) return [];
  // The cluster of a running restore is not in the way.
  const slots =
    situation.run?.region === region ? [] : listSlots(situation, region).filter(({ isActive }) => !isActive);
  return [
    ...(cache.restore[region] ? listSpareFindings(situation, region) : [buildUnconfiguredFinding(situation, region)]),
    ...listTakenIdFindings(situation, slots, reader),
    ...slots.flatMap((slot) => findAbandonedRestore(situation, slot) ?? findLongId(slot) ?? []),
  ];
};

const toFinding = (subject: string, detail: string, todo: string): Finding => ({
  reason: 'RestoreWouldFail',
  subject,
  detail,
  todo,
});

/** The next restore will be of a later backup, so a cluster is in the way whichever backup it has. */
const listTakenIdFindings = (situation: Situation, slots: readonly Slot[], reader: Reader): readonly Finding[] => {
  const slot = slots.find(({ state }) => state !== 'foreign') ?? slots[0];
  if (!slot || slots.some((each) => !isTaken(each) || (each.state === 'creating' && each.origin))) return [];
  const [verb, pronoun] = slots.length > 1 ? ['exist', 'one'] : ['exists', 'it'];
  const detail = `${slots.map(({ id }) => id).join(' and ')} ${verb} in ${slot.region}. No other backup can be restored there until ${pronoun} is removed`;
  return [toFinding('cluster', detail, adviseFreeingId(situation, slot, reader))];
};

/** A run prefers a cluster that is being created to a free ID, but can resume it only with the same backup. */
const findAbandonedRestore = (situation: Situation, slot: Slot): Finding | undefined => {
  const { obstacles } = check(situation, { kind: 'restore', to: slot });
  if (
    !slot.origin ||
    !findDefaultBackup(situation, slot.region) ||
    !obstacles.some(({ code }) => code === 'IdCreating')
  )
    return undefined;
  const detail = `${slot.id} is still being created for an earlier restore, which blocks a restore of the latest backup in ${slot.region}`;
  return toFinding(
    'cluster',
    detail,
    'Check again when ElastiCache has finished. If it stays in that state, contact AWS Support.',
  );
};

/** The next restore inherits the ID of a deleted standalone node. */
const findLongId = (slot: Slot): Finding | undefined => {
  if (isTaken(slot) || slot.id.length <= maxIdLength) return undefined;
  const detail = `A restore cannot create ${slot.id}, because a replication group ID is limited to ${maxIdLength} characters`;
  return toFinding('cluster', detail, `Choose a shorter ID in replicationGroups.${slot.region} and deploy.`);
};

const buildUnconfiguredFinding = (situation: Situation, region: Region): Finding => {
  const { name, cache, active } = situation;
  const detail = `Clients use ${active?.region}, and no restore is configured in ${region}. If ${active?.region} is lost, no Region can restore the cache`;
  return toFinding('refuge', detail, `To fix this, ${describeSettingsToAdd(name, cache)}`);
};

const listSpareFindings = (situation: Situation, region: Region): readonly Finding[] =>
  listSlots(situation, region)
    .filter(({ isUnreported }) => isUnreported)
    .map(({ id }) => {
      const detail = `${getRecoveryRegion(situation.cache, region)} has not confirmed that it recognises the spare ${id}, so restores will not use it`;
      return toFinding('refuge', detail, `${instructions.deploySpare(situation, region)}.`);
    });

/** Says why a test would not start in a Region, and what to do first. A free spare does not help. */
export const describeTestBlocker = (situation: Situation, reader: Reader): TestBlocker | undefined => {
  const { region } = reader;
  const { obstacles } = check(situation, { kind: 'test', region });
  if (obstacles.length === 0) return undefined;
  if (situation.run?.region === region) return { todo: 'A test cannot run during a restore. Wait for it to finish.' };
  const slot = obstacles.find((each) => each.code === 'BlocksTest')?.slot;
  if (!slot) return { todo: 'A test cannot run until clients are known to be able to write.' };
  if (!situation.active) return { todo: `A test cannot run while ${slot.id} exists.` };
  const cause = `A test cannot run while ${slot.id} exists and the parameter does not point to it.`;
  return { slot, todo: `${cause} ${adviseFreeingId(situation, slot, reader)}` };
};

interface TestBlocker {
  readonly todo: string;
  /** The cluster that the operator must deal with first. */
  readonly slot?: Slot;
}

const adviseFreeingId = (situation: Situation, slot: Slot, { hasGdf }: Reader): string => {
  const { config, name, sourceDatastore } = situation;
  if (slot.state === 'deleting') return 'Wait until ElastiCache has deleted it.';
  const codes = check(situation, { kind: 'delete', cluster: slot }).obstacles.map(({ code }) => code);
  const changeId = instructions.changeId(situation, slot);
  if (codes.includes('IdMember')) return `It is a member of a Global Datastore. ${changeId}.`;
  if (codes.includes('IdForeign')) return `It was not created by a restore. ${changeId}.`;
  const compare = advice`To check what each cluster contains, run: ${toGdfCommand(asDryRun(toCutoverRequest(situation, slot)))}`;
  if (codes.includes('Unproven'))
    return print(
      config,
      advice`Keep it for now, because ${formatUntestedWarning(name)}. ${hasGdf ? adviseOnProof(situation) : formatRestoreTestAdvice(name)}. ${compare}`,
    );
  if (sourceDatastore !== undefined || (!hasGdf && slot.state === 'failed'))
    return print(
      config,
      advice`When no restore is using it and nobody needs its keys, delete it (${buildDeleteCommand(toTypedCluster(slot))}).`,
    );
  // Only `gdf cleanup` reads the metrics, so nothing here knows whether it would delete the cluster.
  const cleanup = advice`To check whether it can be deleted, run: ${buildCleanupCommand(config, [slot], { dryRun: true })}`;
  // The commands that wait for a snapshot are too long for the first lines of a page.
  const steps = hasGdf
    ? cleanup
    : advice`${compare}. ${cleanup}. Without gdf, a dry run of a restore shows the AWS CLI commands.`;
  return print(config, joinAdvice([...formatLastKeyCount(slot.id, slot.history?.lastKeyCount), steps], ' '));
};

/** A proof counts in both Regions, so its test runs in the recovery Region. */
const adviseOnProof = (situation: Situation): Advice => {
  const [obstacle] = check(situation, { kind: 'test', region: getRecoveryRegion(situation.cache) }).obstacles;
  if (!obstacle) return formatRestoreTestAdvice(situation.name);
  const [step] = listProofSteps(situation);
  return step ? advice`${step[0]}: ${step[1]}` : `A test must wait, because ${describeObstacle(situation, obstacle)}`;
};

/** The first step towards the test that would prove a cache's backups. */
export const listProofSteps = (situation: Situation): readonly (readonly [purpose: string, command: Advice])[] => {
  const steps = planProof(situation)?.steps ?? [];
  const blockers = steps.flatMap((step) => (step.kind === 'cleanUp' ? getSlot(situation, step.cluster) : []));
  const isHeld = blockers.some((cluster) => check(situation, { kind: 'cleanUp', cluster }).obstacles.length > 0);
  if (blockers.length > 0)
    return [
      [
        'A test must prove the backups, but these clusters block it. To delete them',
        isHeld
          ? buildCleanupCommand(situation.config, blockers, { dryRun: true })
          : toCleanupCommand(situation, blockers),
      ],
    ];
  return steps[0]?.kind === 'test' ? [['To prove the backups', toTestCommand(situation.name)]] : [];
};

export const buildUntestedCacheFinding = (situation: Situation): Finding => ({
  reason: 'RestoreUntested',
  subject: 'test',
  detail: formatUntestedWarning(situation.name),
  todo: print(situation.config, adviseOnProof(situation)),
});

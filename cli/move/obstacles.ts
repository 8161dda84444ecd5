import type { ClusterView } from '../../functions/backup-ports.ts';
import { hasItsData } from '../../functions/backups/advice/condition.ts';
import { mayStop } from '../../functions/backups/advice/requests.ts';
import { isUsable } from '../../functions/backups/catalog.ts';
import { describe } from '../../functions/backups/checks/findings.ts';
import { shortLivedLine, unprovenLine } from '../../functions/backups/checks/proof.ts';
import { refugeOf } from '../../functions/backups/checks/refuge.ts';
import { idIfNeeded, isSame } from '../../functions/backups/clusters.ts';
import { deletionOf, deletionWithSnapshot } from '../../functions/backups/deletion.ts';
import { fromText } from '../../functions/backups/restore/empty.ts';
import { type Cluster, spareIn } from '../../functions/contract/backup-clusters.ts';
import { emptyOrigin } from '../../functions/contract/lineage.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { RestoreReport } from '../../functions/contract/restore.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { isBlocking } from '../../functions/problems/problem.ts';
import { areAnyStranded } from '../../functions/publication/dns-lines.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { sameEpoch } from '../../functions/shared/epoch.ts';
import { ended, sentenceOf } from '../../functions/shared/sentence.ts';
import { storedAdvice } from '../../functions/shared/stored-advice.ts';
import { timeOf } from '../../functions/shared/time.ts';
import { highestOf } from '../../functions/state/published-parameter.ts';
import { differencesIn, judgeCache } from '../caches/cache-clients.ts';
import { clusterInUse, seenClusters, viewOf } from '../caches/cache-clusters.ts';
import type { CacheReading } from '../caches/read-cache.ts';
import { commandsOf, type Ending, held, type Move, type Offer } from './move.ts';

/** The preconditions of a move. Each function is pure and returns undefined if the move can proceed. */

/** Finds a blocker that prevents even a dry run. */
export const whyNotNow = (move: Move, reading: CacheReading): Ending | undefined => {
  const { name, cache, to } = move;
  const inUse = clusterInUse(reading);
  const other = refugeOf(cache, to.region);
  if (isSame(inUse, to))
    return spareIn(cache, to.region) === undefined
      ? held(
          `they already use ${to.region}. To move them to ${other}, add --region ${other}. A move within ${to.region} requires a spare`,
        )
      : held(`${other} has not reported the spare in ${to.region}`, ['To see why', gdfCommand('ready', name)]);
  const unread = unreadIn(reading);
  if (unread) return held(`a move requires both Regions, but ${unread} could not be read`, look(move));
  if (inUse === undefined) return held(`no parameter for ${name} points to a cluster`, look(move));
  if (viewOf(reading, inUse)?.status === 'deleting')
    return held(`${inUse.id} is being deleted, so ElastiCache cannot back it up`, look(move));
  if (reading.isUnproven) return untilProven(move, reading);
  if (!reading.run) return undefined;
  const { region, startedAt } = reading.run;
  return held(`a restore has been running in ${region} since ${timeOf(startedAt)}. Wait for its page`);
};

/**
 * Moving the data requires a restore test that verifies it. If a test passed without verifying the data, this also
 * suggests the steps of a move that compares both caches and deletes neither.
 */
const untilProven = (move: Move, reading: CacheReading): Ending => {
  const { name } = move;
  const cause = unprovenLine(name);
  const proving: readonly Offer[] = [
    ['Create a backup', gdfCommand('backup', name)],
    ['Then test it', gdfCommand('restore', name, { test: true })],
  ];
  const tests = reading.regions.flatMap(({ notes }) => valueIfAnswered(notes)?.tests ?? []);
  if (!tests.some(({ passed, failed }) => passed && !failed)) return held(cause, ...proving);
  const facts = [`The last test found too few keys. ${shortLivedLine}`];
  return { ...held(cause, ...proving, ...withoutKeys(move, reading)), facts };
};

/**
 * Prefers an existing cache. An unproven cache is retained, so creating a second one would leave its Region without a
 * free ID.
 */
const withoutKeys = (move: Move, reading: CacheReading): readonly Offer[] => {
  const { name, cache, from, to } = move;
  const or = 'Or, if clients can do without their current keys,';
  const unused = seenClusters(reading).find(
    (each) => each.region === to.region && !isSame(each, from) && isUsable(valueIfAnswered(each.found)?.status),
  );
  if (unused) return [[`${or} move them to ${unused.id} ${mayStop}`, commandsOf({ ...move, to: unused }).existing]];
  const options = { keepClients: true, region: to.region, clusterId: idIfNeeded(cache, to) };
  return [
    [`${or} create ${to.id}`, gdfCommand('restore', name, options)],
    [`Then move them there ${mayStop}`, commandsOf(move).existing],
  ];
};

/**
 * Checks that a backup would contain the data. Regions on 0.3.0 or earlier do not report why writes fail, but the
 * journal may.
 */
export const whyNoSource = (move: Move, { reading, dryRun }: Checked): Ending | undefined => {
  const noted = judgeCache(reading);
  const seen = dryRun.inUse ?? (noted?.condition === 'refusing' ? noted : undefined);
  const { region } = move.from;
  if (dryRun.servedBy === region || (seen?.region === region && hasItsData(seen.condition))) return undefined;
  const cause = `a move requires a responsive cache, but ${move.to.region} does not detect one in ${region}`;
  return { ...held(cause, look(move)), facts: seen ? [sentenceOf(seen.detail)] : [] };
};

const look = (move: Move): Offer => ['For next steps', commandsOf(move).status];

/**
 * Finds anything that would block the restore or make it fail. Existing backups are irrelevant, because the move
 * creates its own.
 */
export const whyNoRestore = (move: Move, { reading, dryRun }: Checked): Ending | undefined => {
  const cluster = viewOf(reading, move.to);
  const { obstacles, backup, findings = [] } = dryRun;
  const causes = cluster || backup === undefined ? findings.filter(isBlocking).map(describe) : obstacles;
  const facts = causes.map((cause) => storedAdvice(`Cause: ${ended(cause)}`));
  if (cluster) return { ...inTheWay(move, { cluster, reading, dryRun }), facts };
  if (causes.length === 0) return undefined;
  return {
    ...held(`the restore in ${move.to.region} would be blocked or fail`, [
      'Fix the cause, and then run',
      commandsOf(move).again,
    ]),
    facts,
  };
};

interface Checked {
  readonly reading: CacheReading;
  readonly dryRun: Pick<RestoreReport, 'obstacles' | 'backup' | 'findings' | 'servedBy' | 'inUse' | 'dns'>;
}

const inTheWay = (move: Move, { cluster, ...checked }: Checked & { readonly cluster: ClusterView }): Ending => {
  const { cache } = move;
  const { region: to, id } = move.to;
  const isSpare = id === spareIn(cache, to);
  const { status, kind, backup, globalReplicationGroupId } = cluster;
  const { again, compare, restore } = commandsOf(move);
  const cause = `${id} already exists in ${to}, and the restore needs its ID`;
  const then: Offer = ['After it has been deleted', again];
  if (globalReplicationGroupId !== undefined) return held(`${cause}. It is a member of ${globalReplicationGroupId}`);
  if (status === 'deleting') return held(`${id} is being deleted`, then);
  if (backup === undefined && (isSpare || to !== cache.home))
    return held(
      `${cause}. It was not created by a restore, so choose a different ID in ${isSpare ? `restore.${to}.spare` : `replicationGroups.${to}`}, and deploy`,
    );
  if (status === 'creating')
    return held(
      `${id} is being created`,
      backup && backup !== emptyOrigin ? ['To resume that restore', restore(backup)] : look(move),
    );
  // ElastiCache cannot snapshot a cluster that it failed to create.
  if (status.endsWith('failed'))
    return held(`${id} is ${status}`, ['Delete it', deletionOf({ ...move.to, kind })], then);
  if (mayHaveClients(move.to, checked)) return held(`${cause}. Some clients may still be pointed to it`, look(move));
  return held(
    backup === undefined ? cause : `${cause}. It was restored ${fromText(backup)}`,
    [
      'When the SetTypeCmds metric stays at zero on each of its primary nodes, delete it',
      deletionWithSnapshot({ ...move.to, kind }, checked.reading.now),
    ],
    then,
    ['Or, to see what it currently contains', compare],
  );
};

const mayHaveClients = (cluster: Cluster, { reading: { cache, regions }, dryRun }: Checked): boolean =>
  areAnyStranded(dryRun.dns) ||
  differencesIn(regions).includes('RecordNotChanged') ||
  regions.some((each) => isSame(clusterInUse({ cache, regions: [each] }), cluster));

/**
 * Checks whether the backup still matches the cluster that clients use. If not, continuing would undo someone else's
 * rollback or move.
 */
export const whyOvertaken = (move: Move, [before, now]: readonly [CacheReading, CacheReading]): string | undefined => {
  const unread = unreadIn(now);
  if (unread) return `${unread} can no longer be read`;
  const [was, is] = [before, now].map(({ regions }) =>
    highestOf(regions.map((each) => valueIfAnswered(each.published))),
  );
  if (!was || !sameEpoch(was.epoch, is?.epoch)) return `the parameter for ${move.name} has changed in the meantime`;
  const source = viewOf(now, move.from);
  const isSame = source?.backup === viewOf(before, move.from)?.backup;
  return isSame && (isUsable(source?.status) || source?.status === 'modifying')
    ? undefined
    : `${move.from.id} was deleted or replaced in the meantime`;
};

/** Finds a Region whose cluster or parameter could not be read. */
export const unreadIn = (reading: CacheReading): Region | undefined =>
  (
    seenClusters(reading).find(({ found }) => found.outcome !== 'answered') ??
    reading.regions.find(({ published }) => published.outcome !== 'answered')
  )?.region;

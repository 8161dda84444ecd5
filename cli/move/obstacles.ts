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

/** What stops a move. Each function is pure, and returns undefined if the move may go on. */

/** Why not even a dry run starts. */
export const whyNotNow = (move: Move, reading: CacheReading): Ending | undefined => {
  const { name, cache, to } = move;
  const inUse = clusterInUse(reading);
  const other = refugeOf(cache, to.region);
  if (isSame(inUse, to))
    return spareIn(cache, to.region) === undefined
      ? held(
          `they use ${to.region} already. A move to ${other} needs --region ${other}, and one within ${to.region} a spare`,
        )
      : held(`${other} has not reported the spare of ${to.region}`, ['To see why', gdfCommand('ready', name)]);
  const unread = unreadIn(reading);
  if (unread) return held(`a move needs both Regions, and ${unread} could not be read`, look(move));
  if (inUse === undefined) return held(`no parameter of ${name} names a cluster`, look(move));
  if (viewOf(reading, inUse)?.status === 'deleting')
    return held(`${inUse.id} is being deleted, and ElastiCache makes no backup of it`, look(move));
  if (reading.isUnproven) return untilProven(move, reading);
  if (!reading.run) return undefined;
  const { region, startedAt } = reading.run;
  return held(`a restore has been running in ${region} since ${timeOf(startedAt)}. Wait for its page`);
};

/**
 * A move with the data needs the proof. After a test that has passed without one, people also get the steps of a move
 * that compares both caches, and deletes neither.
 */
const untilProven = (move: Move, reading: CacheReading): Ending => {
  const { name } = move;
  const cause = unprovenLine(name);
  const proving: readonly Offer[] = [
    ['Make a backup', gdfCommand('backup', name)],
    ['Then test it', gdfCommand('restore', name, { test: true })],
  ];
  const tests = reading.regions.flatMap(({ notes }) => valueIfAnswered(notes)?.tests ?? []);
  if (!tests.some(({ passed, failed }) => passed && !failed)) return held(cause, ...proving);
  const facts = [`The last test found too few keys. ${shortLivedLine}`];
  return { ...held(cause, ...proving, ...withoutKeys(move, reading)), facts };
};

/** A cache that exists comes first. An unproven one is kept, so a second one beside it would leave its Region no free id. */
const withoutKeys = (move: Move, reading: CacheReading): readonly Offer[] => {
  const { name, cache, from, to } = move;
  const or = 'Or, if clients can do without their present keys,';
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

/** Why no backup would hold the data. A Region up to 0.3.0 does not say why writes fail, but the notes may. */
export const whyNoSource = (move: Move, { reading, dryRun }: Checked): Ending | undefined => {
  const noted = judgeCache(reading);
  const seen = dryRun.inUse ?? (noted?.condition === 'refusing' ? noted : undefined);
  const { region } = move.from;
  if (dryRun.servedBy === region || (seen?.region === region && hasItsData(seen.condition))) return undefined;
  const cause = `a move needs a cache that answers, and ${move.to.region} sees none in ${region}`;
  return { ...held(cause, look(move)), facts: seen ? [sentenceOf(seen.detail)] : [] };
};

const look = (move: Move): Offer => ['To see what to do', commandsOf(move).status];

/** Why the restore would stop or fail. The backups that exist do not matter, because the move makes its own. */
export const whyNoRestore = (move: Move, { reading, dryRun }: Checked): Ending | undefined => {
  const cluster = viewOf(reading, move.to);
  const { obstacles, backup, findings = [] } = dryRun;
  const causes = cluster || backup === undefined ? findings.filter(isBlocking).map(describe) : obstacles;
  const facts = causes.map((cause) => storedAdvice(`Cause: ${ended(cause)}`));
  if (cluster) return { ...inTheWay(move, { cluster, reading, dryRun }), facts };
  if (causes.length === 0) return undefined;
  return {
    ...held(`the restore in ${move.to.region} would stop or fail`, ['Correct that, and then', commandsOf(move).again]),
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
  const cause = `${id} exists in ${to}, and the restore needs its id`;
  const then: Offer = ['When it is gone', again];
  if (globalReplicationGroupId !== undefined) return held(`${cause}. It is a member of ${globalReplicationGroupId}`);
  if (status === 'deleting') return held(`${id} is being deleted`, then);
  if (backup === undefined && (isSpare || to !== cache.home))
    return held(
      `${cause}. No restore made it, so choose another id in ${isSpare ? `restore.${to}.spare` : `replicationGroups.${to}`}, and deploy`,
    );
  if (status === 'creating')
    return held(
      `${id} is being created`,
      backup && backup !== emptyOrigin ? ['To continue that restore', restore(backup)] : look(move),
    );
  // ElastiCache takes no snapshot of a cluster that it could not create.
  if (status.endsWith('failed'))
    return held(`${id} is ${status}`, ['Delete it', deletionOf({ ...move.to, kind })], then);
  if (mayHaveClients(move.to, checked)) return held(`${cause}. Some clients may still be led to it`, look(move));
  return held(
    backup === undefined ? cause : `${cause}. It was restored ${fromText(backup)}`,
    [
      'Once the metric SetTypeCmds stays at zero on each of its primary nodes, delete it',
      deletionWithSnapshot({ ...move.to, kind }, checked.reading.now),
    ],
    then,
    ['Or, to see what clients would find in it as it is', compare],
  );
};

const mayHaveClients = (cluster: Cluster, { reading: { cache, regions }, dryRun }: Checked): boolean =>
  areAnyStranded(dryRun.dns) ||
  differencesIn(regions).includes('RecordNotChanged') ||
  regions.some((each) => isSame(clusterInUse({ cache, regions: [each] }), cluster));

/** Why the backup may no longer stand for what clients use. Going on would undo somebody's rollback or move. */
export const whyOvertaken = (move: Move, [before, now]: readonly [CacheReading, CacheReading]): string | undefined => {
  const unread = unreadIn(now);
  if (unread) return `${unread} cannot be read now`;
  const [was, is] = [before, now].map(({ regions }) =>
    highestOf(regions.map((each) => valueIfAnswered(each.published))),
  );
  if (!was || !sameEpoch(was.epoch, is?.epoch)) return `the parameter of ${move.name} has changed meanwhile`;
  const source = viewOf(now, move.from);
  const isSame = source?.backup === viewOf(before, move.from)?.backup;
  return isSame && (isUsable(source?.status) || source?.status === 'modifying')
    ? undefined
    : `${move.from.id} was deleted or replaced meanwhile`;
};

/** A Region whose cluster or parameter was not read. */
export const unreadIn = (reading: CacheReading): Region | undefined =>
  (
    seenClusters(reading).find(({ found }) => found.outcome !== 'answered') ??
    reading.regions.find(({ published }) => published.outcome !== 'answered')
  )?.region;

import { expiryWarning } from '../../functions/backups/advice/expiry.ts';
import {
  describePass,
  hasLasted,
  noBackup,
  settingsFindings,
  testFindings,
} from '../../functions/backups/checks/findings.ts';
import { unproven } from '../../functions/backups/checks/proof.ts';
import { howToAllowTest, refugeFindings, refugeOf, subjectsOfRefuge } from '../../functions/backups/checks/refuge.ts';
import { boundAt } from '../../functions/backups/contents.ts';
import { clusterOrder } from '../../functions/backups/restore/create-cluster-request.ts';
import { seenSince } from '../../functions/backups/restore/present.ts';
import { changeWarnings } from '../../functions/backups/restore/warnings.ts';
import { advice, machineName, partsOf, print } from '../../functions/contract/advice.ts';
import { isTestedIn, spareIn } from '../../functions/contract/backup-clusters.ts';
import { intervalMs } from '../../functions/contract/backups.ts';
import type { Manifest } from '../../functions/contract/manifest.ts';
import { names } from '../../functions/contract/names.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { LastTests, RestoreFinding } from '../../functions/contract/restore-checks.ts';
import { gdfCommand } from '../../functions/paging/pages/gdf-command.ts';
import { isBlocking, nameOf } from '../../functions/problems/problem.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { ended } from '../../functions/shared/sentence.ts';
import { storedAdvice } from '../../functions/shared/stored-advice.ts';
import { durationOf, hourMs } from '../../functions/shared/time.ts';
import { type Reader, shownIn, typedIn } from '../audience.ts';
import { lookAgain } from '../look-again.ts';
import { gdf } from '../programs.ts';
import type { Conclusion, Finding, LastCheck, Row } from '../ready/readiness.ts';
import type { Session } from '../session.ts';
import { type Line, placesOf, warning } from '../text.ts';
import { clientsOfCache, isCacheServed, outageOf } from './cache-clients.ts';
import { clusterInUse, seenClusters, viewOf } from './cache-clusters.ts';
import { type CacheReading, type CacheRegion, isUnwatched, regionInUse, unreadAmong } from './read-cache.ts';

/** Whether a Region could restore a cache. `checkedAt` is the last check of `MeasureBackups`. */
interface CacheReadiness extends LastCheck<RestoreFinding> {
  readonly kind: 'backups';
  /** The failure is that gdf could not read enough to judge. */
  readonly isUnread?: true;
  /** The time of the data in the newest complete backup. */
  readonly dataFrom: string | undefined;
  readonly lastPass: LastTests['passed'];
  /** Clients use this Region, which has no spare. So the other one would restore the cache. */
  readonly isInUse?: true;
  /** The cache is of a kind that needs a proof, and no test has given it. */
  readonly isUnproven?: true;
  readonly isReady: boolean;
}

/**
 * One for each Region that restores, or would have to. Backups, tests and clusters count as they are now, and all else as
 * of the last check. Pure.
 */
export const cacheReadiness = (reading: CacheReading): readonly CacheReadiness[] => {
  const refuge = refugeOf(reading.cache, regionInUse(reading.regions));
  return reading.regions.flatMap((each) => (each.backup || each.region === refuge ? [readinessIn(each, reading)] : []));
};

const readinessIn = (read: CacheRegion, reading: CacheReading): CacheReadiness => {
  const { region, notes, backup, cluster } = read;
  const { deployment, name, cache, isUnproven, now } = reading;
  const inUse = clusterInUse(reading);
  // With a spare, the Region of the clients is the first to restore.
  const isInUse = region === inUse?.region && spareIn(cache, region) === undefined;
  const { check, tests, spares } = { ...valueIfAnswered(notes) };
  const noted = (check?.findings ?? []).filter((each) => {
    if (each.subject === 'backup') return backup?.outcome !== 'answered';
    if (subjectsOfRefuge.includes(each.subject)) return cluster.outcome !== 'answered' && each.subject === 'cluster';
    // Every test leaves its cluster for some minutes.
    return each.subject !== 'testCluster' || hasLasted(each, now);
  });
  const tested =
    tests && isTestedIn(cache, region) && !isInUse
      ? testFindings(tests, { deployment, name, cache, region, settings: check?.settings, now })
      : [];
  // The cluster of a restore that runs is in nobody's way.
  const clusters = seenClusters(reading)
    .filter((each) => each.region === region)
    .map(({ id, found }) => ({ id, cluster: reading.run?.region === region ? undefined : valueIfAnswered(found) }));
  const isCopy = reading.follows !== undefined;
  const place = { deployment, name, cache, region, inUse, now, clusters, reported: spares, isCopy, isUnproven };
  const ofRefuge = refugeFindings(place);
  const untested = isUnproven && !isInUse ? [...tested.filter(isBlocking), unproven(deployment, name)] : tested;
  const isNamed = ofRefuge.some(({ subject }) => subject === 'cluster');
  const blocked = isNamed || isCertain(reading) ? howToAllowTest(place) : undefined;
  const todo = blocked && isNamed ? 'A test cannot start while a cluster is in the way.' : blocked;
  // The copy of a datastore has no clients that could miss a setting.
  const lacking = reading.follows === undefined ? settingsFindings(valueIfAnswered(backup), { cache, region }) : [];
  const findings = [
    ...ofRefuge,
    ...onBackup(read, reading),
    ...noted,
    ...lacking,
    ...onChanges(read, reading),
    ...untested.map((each) => (todo && !isBlocking(each) ? { ...each, todo } : each)),
  ].map((each) => ({
    ...withSafeTodo(each, reading),
    isBlocking: isBlocking(each),
  }));
  const unread = onReads(read);
  const failure = unread ?? onCheck(check?.checkedAt, now) ?? onLink(region, reading) ?? onWatch(read, reading);
  return {
    datastore: name,
    kind: 'backups',
    region,
    checkedAt: check?.checkedAt,
    findings,
    ...(failure && { failure }),
    ...(unread && { isUnread: true }),
    dataFrom: valueIfAnswered(backup)?.dataFrom,
    lastPass: tests?.passed,
    ...(isInUse && { isInUse }),
    ...(isUnproven && { isUnproven }),
    isReady: !failure && !findings.some(({ isBlocking }) => isBlocking),
  };
};

const onReads = ({ notes, published, cluster, backup }: CacheRegion): string | undefined => {
  // The last check stands in for the cluster and the backups.
  const needed = {
    journal: notes,
    parameter: published,
    ...(!valueIfAnswered(notes)?.check && { cluster, backups: backup }),
  };
  return Object.entries(needed).flatMap(([what, read]) =>
    read && read.outcome !== 'answered' ? `the ${what} cannot be read: ${read.detail}` : [],
  )[0];
};

const isCertain = (reading: CacheReading): boolean =>
  isCacheServed(reading) && unreadAmong(reading.regions).length === 0;

/** The cluster in the way may be the one that clients use, or the last one with data, until gdf has seen otherwise. */
const withSafeTodo = (finding: RestoreFinding, reading: CacheReading): RestoreFinding => {
  if (isCertain(reading) || !subjectsOfRefuge.includes(finding.subject)) return finding;
  return {
    ...finding,
    todo: print(
      reading.deployment,
      advice`Change nothing yet. See first where clients write: ${gdfCommand('status', reading.name)}`,
    ),
  };
};

/** A Region of an earlier release has never checked, which is no failure. */
const onCheck = (checkedAt: string | undefined, now: Date): string | undefined => {
  const ageMs = checkedAt === undefined ? 0 : now.getTime() - Date.parse(checkedAt);
  return ageMs > 2 * hourMs ? `MeasureBackups has not checked for ${durationOf(ageMs)}. See its log.` : undefined;
};

/** The Region that clients use makes the backups, and knows whether it reaches the other one. */
const onLink = (region: Region, { regions }: CacheReading): string | undefined => {
  const away = nameOf({ reason: 'StandbyAway', of: region });
  const seenBy = regions.find(({ notes }) => valueIfAnswered(notes)?.differences?.includes(away))?.region;
  return seenBy && `${seenBy} gets no answer from this Region (StandbyAway), so new backups may not arrive`;
};

/** Only the Region that restores can report the loss of the one that clients use. */
const onWatch = (read: CacheRegion, { follows, now }: CacheReading): string | undefined =>
  follows === undefined && isUnwatched(read, now)
    ? 'the alarm caches-unwatched is not OK, so this Region might not report an outage. See that alarm in the runbook.'
    : undefined;

/** How the cache has changed since its newest backup, as far as a restore would not follow. */
const onChanges = ({ region, backup, notes }: CacheRegion, reading: CacheReading): readonly RestoreFinding[] => {
  const { cache, deployment, name } = reading;
  const manifest = valueIfAnswered(backup);
  // No setting depends on the bucket.
  const order = manifest && clusterOrder({ manifest, bucket: '' }, { cache, region });
  if (!manifest || !order) return [];
  const present = { ...seenSince(manifest.dataFrom, valueIfAnswered(notes)?.check) };
  const todo = print(deployment, advice`Make a new backup: ${gdfCommand('backup', name)}`);
  const noted = changeWarnings(order, { present, manifest }).filter(({ subject }) => subject !== 'nodeType');
  return [...onNodeType(manifest, { region, reading }), ...noted].map((finding) => ({ ...finding, todo }));
};

/** A restore keeps a larger node type only within a family, and only once a check has seen it. */
const onNodeType = (
  { nodeType: had }: Manifest,
  { region, reading }: { readonly region: Region; readonly reading: CacheReading },
): readonly Omit<RestoreFinding, 'todo'>[] => {
  const inUse = clusterInUse(reading);
  const present = inUse && viewOf(reading, inUse)?.nodeType;
  if (!present || !had || present === had || reading.cache.restore[region]?.nodeType !== undefined) return [];
  const detail = `The cache runs on ${present}, and its newest backup may be restored on ${had}`;
  return [{ reason: 'RestoreDiffers', subject: 'nodeType', detail }];
};

const onBackup = (
  { region, backup }: CacheRegion,
  { deployment, name, cache, now }: CacheReading,
): readonly RestoreFinding[] => {
  if (backup?.outcome !== 'answered') return [];
  if (!backup.value) return [noBackup(deployment, { name, region })];
  if (now.getTime() - Date.parse(backup.value.dataFrom) <= 2 * intervalMs(cache.every)) return [];
  const detail = `The newest backup without a doubt is older than twice ${cache.every}`;
  return [
    {
      reason: 'backup-age',
      subject: 'backup',
      detail,
      todo: print(
        deployment,
        advice`Read the last execution of "${machineName(names.backup)}", or run: ${gdfCommand('backups', name)}`,
      ),
    },
  ];
};

/** A cache that is down may well be ready for a restore. So an outage changes no verdict, but people must see it. Pure. */
export const outageLines = (reading: CacheReading, flags: string): readonly Line[] =>
  outageOf(reading)
    ? [
        { text: `${reading.name}: ${clientsOfCache(reading).detail}`, style: 'bad' },
        `  See what to do first: ${gdf} status ${reading.name}${flags}`,
      ]
    : [];

/** A backup whose keys expire can be restored all the same, so this changes no verdict. Pure. */
export const expiryNotes = ({ good, cache, follows }: CacheReading): readonly string[] =>
  expiryWarning(good, { every: cache.every, isCopy: follows !== undefined });

/** Those notes for a single cache. If they cannot be known, their absence must not pass for good news. Pure. */
export const expiryLines = (reading: CacheReading): readonly Line[] => {
  const { name, good } = reading;
  if (good && !boundAt(good, 0))
    return [`${name}: The cache reports no TTLs, so how many keys a restore would bring back is unknown.`];
  return expiryNotes(reading).map((note, index) => (index === 0 ? warning(`${name}: ${note}`) : `  ${note}`));
};

/** Whether the caches are ready for a restore, in one line. None if there are no caches. Pure. */
export const cacheReadinessVerdict = (all: readonly CacheReadiness[]): readonly Conclusion[] => {
  const unready = all.filter(({ isReady, isUnread }) => !isReady && !isUnread);
  if (unready.length > 0) return [{ state: 'unready', text: `Not ready for a restore: ${placesOf(unready)}.` }];
  const unread = all.filter(({ isUnread }) => isUnread);
  if (unread.length > 0)
    return [{ state: 'unready', text: `Whether a restore would work is not known: ${placesOf(unread)}.` }];
  const unchecked = all.filter(({ checkedAt }) => checkedAt === undefined);
  if (unchecked.length > 0)
    return [{ state: 'unconfirmed', text: `Not checked yet for a restore: ${placesOf(unchecked)}.` }];
  const names = [...new Set(all.flatMap(({ isUnproven, datastore }) => (isUnproven ? datastore : [])))];
  if (names.length > 0)
    return [{ state: 'unconfirmed', text: `Unproven until a restore test has loaded the data: ${names.join(', ')}.` }];
  return all.length > 0 ? [{ state: 'ready', text: 'Ready for a restore.' }] : [];
};

/** What people read about the next restore in a Region. Pure. */
export const cacheReadinessRow = (
  session: Pick<Session, 'config' | 'flags' | 'awsFlags'>,
  { readiness, now }: { readonly readiness: CacheReadiness; readonly now: Date },
): Row => {
  const { datastore, region, checkedAt, findings, failure, dataFrom, lastPass, isInUse, isReady } = readiness;
  const ago = (instant: string): string => durationOf(now.getTime() - Date.parse(instant));
  const whenReady = isInUse ? 'clients use this Region' : 'nothing was found against a restore';
  const verdict = isReady ? whenReady : 'a restore would not work';
  const unchecked = isReady ? 'MeasureBackups has not checked yet' : verdict;
  const head = checkedAt ? `${verdict} (last full check ${ago(checkedAt)} ago)` : unchecked;
  return {
    where: `${datastore} in ${region}`,
    state: isReady ? (checkedAt ? 'ready' : 'unconfirmed') : 'unready',
    text: failure ?? head,
    notes: readiness.isUnread ? [lookAgain(`ready ${datastore}`, session.flags)] : [],
    facts: [
      ...(dataFrom === undefined ? [] : [`The newest backup is ${ago(dataFrom)} old.`]),
      ...(lastPass ? [`A restore test ${describePass(lastPass, now)}.`] : []),
    ],
    findings: findings.map(({ reason, subject, detail, todo, isBlocking }) => ({
      text: `${reason}: ${shownIn(session, storedAdvice(ended(detail)))}`,
      isBlocking,
      hints: [typedIn(session, storedAdvice(todo))],
      section: reason,
      deletion: subject === 'cluster' || subject === 'test' ? deletionIn(session, todo) : undefined,
    })),
  };
};

const deletionIn = (reader: Reader, todo: string): Finding['deletion'] => {
  const commands = partsOf(storedAdvice(todo)).filter((part) => typeof part !== 'string');
  const deletion = commands.find(({ value }) => value.startsWith('elasticache delete-'));
  const comparison = commands.find(({ kind }) => kind === 'gdf');
  return deletion && { command: typedIn(reader, deletion), comparison: comparison && typedIn(reader, comparison) };
};

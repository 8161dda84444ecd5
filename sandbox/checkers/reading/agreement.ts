import { namesIn } from '../../../functions/contract/deployment.ts';
import type { OperationTrouble } from '../../../functions/contract/names.ts';
import type { Entry } from '../../history.ts';
import { bounds } from '../bounds.ts';
import type { RunRecord } from '../checker.ts';
import { differencesIn, type RegionView } from '../convergence.ts';
import { entriesOf, memberRegions, type Named, text, turnsBetween } from './entries.ts';
import { incidentAt, ownerAt } from './journal.ts';
import { heldAt, publishedAt, standingAt } from './publications.ts';
import { promotionsOf, rolesAt, rolesOf } from './roles.ts';
import { trueStateAt } from './true-state.ts';

/** Returns the subject and message of a page. */
export const wordsOf = (page: Entry): string => `${text(page, 'subject')}\n${text(page, 'message')}`;

/** The alarms for these alerts fire when the orchestrator itself fails. */
const troubles: readonly OperationTrouble[] = [
  'executions-failed',
  'executions-timed-out',
  'executions-aborted',
  'game-days-failed',
  'game-days-aborted',
  'reconcile-failing',
];

/** Returns the alarm that sent a page, or undefined if a function sent it. */
const alarmOf = (page: Entry): string | undefined => /^\{"AlarmName":"([^"]*)"/.exec(text(page, 'message'))?.[1];

export const isByFunction = (page: Entry): boolean => alarmOf(page) === undefined;

export const isOnTheOrchestrator = (page: Entry): boolean =>
  troubles.some((trouble) => alarmOf(page)?.endsWith(`failover-${trouble}`));

/**
 * Whether an orchestrator alarm is in ALARM in a Region and sent a page when it fired. CloudWatch only pages again
 * after the alarm has returned to OK.
 */
export const isAlarmed = (record: RunRecord, { region, at }: { region: string; at: number }): boolean =>
  troubles.map(namesIn(record.config).operationAlarm).some((name) => {
    const last = entriesOf(record, 'alarm', name).findLast((turn) => turn.region === region && turn.at <= at);
    return (
      last !== undefined &&
      text(last, 'to') === 'ALARM' &&
      entriesOf(record, 'page').some((page) => page.region === region && page.at >= last.at && alarmOf(page) === name)
    );
  });

/** A success page does not report a difference. */
const isGoodNews = (page: Entry): boolean =>
  /^(FAILED OVER|SWITCHED OVER|ADOPTED|DRY RUN|OK)\b/.test(text(page, 'subject'));

/**
 * Whether a page explains what is wrong with a datastore. Datastore alarms only indicate that something is wrong.
 * Orchestrator alarms count, because they cover the case where functions cannot run.
 */
export const tellsOf = (page: Entry, datastore: string): boolean =>
  isByFunction(page) ? wordsOf(page).includes(datastore) && !isGoodNews(page) : isOnTheOrchestrator(page);

export const wasPaged = (record: RunRecord, { name }: Named, since: number): boolean =>
  entriesOf(record, 'page').some((page) => page.at >= since && tellsOf(page, name));

/** Lists the pages in a time range, from one Region or from all Regions. */
export const pagesBetween = (
  record: RunRecord,
  { from, to, region }: { from: number; to: number; region?: string },
): readonly Entry[] =>
  entriesOf(record, 'page').filter(
    (page) => page.at >= from && page.at <= to && (region === undefined || page.region === region),
  );

/**
 * Lists what has not converged at the given time, according to the history. The history does not include the key or the
 * takeover flag. ECS tasks have a later deadline, which L11 checks.
 */
export const differencesOf = (
  record: RunRecord,
  named: Named,
  at: number = record.truth.endedAt,
): readonly string[] => {
  const { name, datastore } = named;
  const { isDark } = trueStateAt(record, at);
  const alive = memberRegions(named).filter((region) => !isDark(region));
  const regions = alive.map((region) => regionAt(record, { region, datastore: name, at }));
  const { primary, separated } = rolesAt(record, name, at);
  // A separated cluster replaces the primary once it is published.
  const region =
    regions.map(({ published }) => published?.primaryRegion ?? '').find((each) => separated.has(each)) ?? primary ?? '';
  const hosts = record.truth.hosts[name]?.[region];
  const [id, host] = [datastore.replicationGroups[region], hosts?.configuration ?? hosts?.primary];
  return differencesIn({
    name,
    isCache: false,
    settings: datastore,
    primary: id && host ? { region, id, host } : undefined,
    regions,
    dns: standingAt(record, named, at),
  });
};

const regionAt = (record: RunRecord, where: { region: string; datastore: string; at: number }): RegionView => {
  const { region, at } = where;
  const { claim, epoch } = incidentAt(record, where);
  // A record can end while a run is in progress.
  const isLeft = claim && ownerAt(record, { region, claim, at }) === 'dead';
  return {
    region,
    published: publishedAt(record, where),
    parameter: (parameter) => heldAt(record, { region, parameter, at }),
    journal: { epoch, lockedBy: isLeft ? claim.owner : undefined },
  };
};

/** How many times `Reconcile` must have run in every reachable Region before convergence is required. */
const ENOUGH_TURNS = 4;

/**
 * Returns the time when the last fault ended, or undefined if there has not been enough time to converge since then.
 */
export const expectedSince = (record: RunRecord, named: Named): number | undefined => {
  const { healedAt, endedAt, settled } = record.truth;
  if (healedAt === undefined || (!settled && endedAt - healedAt < bounds.convergence)) return undefined;
  const trueState = trueStateAt(record, endedAt);
  const alive = memberRegions(named).filter((region) => !trueState.isDark(region));
  const window = { from: healedAt, to: endedAt };
  return alive.every((region) => turnsBetween(record, region, window) >= ENOUGH_TURNS) ? healedAt : undefined;
};

/**
 * Returns the time when the last primary took over. Its cache can accept writes and be published before the API reports
 * the new role.
 */
export const primarySince = (record: RunRecord, { name }: Named): number => {
  const line = rolesOf(record, name);
  const last = line.at(-1);
  const before = line.findLastIndex(({ primary }) => primary !== last?.primary);
  const shownAt = line[before + 1]?.since ?? 0;
  const call = promotionsOf(record).findLast(
    ({ named, to, at }) => named.name === name && to === last?.primary && at <= shownAt,
  );
  const writable = call && line.find(({ since, takesWrites }) => since >= call.at && takesWrites.has(call.to));
  return Math.max(Math.min(writable?.since ?? shownAt, shownAt), record.truth.startedAt);
};

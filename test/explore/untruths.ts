import { maxUnseenMs } from '../../functions/decision/data-loss.ts';
import { isA } from './events.ts';
import {
  asksToPromote,
  doubtsBackup,
  executionIn,
  isAlarm,
  isDataLoss,
  isEndOfOutage,
  isFailover,
  isGood,
  isHold,
  isMove,
  isOk,
  isPlainFailover,
  isPromotionPending,
  isQuestion,
  statesBadRestore,
  statesRestart,
} from './readings/pages.ts';
import type { Reading } from './readings/reading.ts';
import {
  arrivedBeforeIn,
  leavesCauseOpen,
  lostMsIn,
  mayOverestimate,
  saysRunEnded,
  tellsOfMove,
  waitedMsIn,
} from './readings/statements.ts';
import { saysCanWrite, saysServed, saysUnknown, saysUnserved, writerIn } from './readings/verdicts.ts';
import { blamesTheLogin, isBlindByLogin } from './readings/words.ts';
import {
  type Finding,
  faultsIn,
  hasHappened,
  isForgotten,
  isIntact,
  lookEveryMs,
  looksIn,
  MINUTE_MS,
  type SeenPage,
  type Story,
} from './story.ts';

/** The false statements of a page. CloudWatch's own alarm pages are not checked. */
export const untruths = (story: Story, page: SeenPage): readonly Finding[] =>
  isAlarm(page) ? [] : (story.isCache ? ofCaches : claims).flatMap((claim) => claim(story, page) ?? []);

type Claim = (story: Story, page: SeenPage) => Finding | undefined;

/** Whether a fault began while the page was being written. A page cannot report that fault. */
const isSurprised = ({ events }: Story, at: number): boolean =>
  events.some(({ by, at: since }) => by === 'fault' && since <= at && at - since < 3000);

/** Whether a fault began or a parameter was edited while a page was written or after it, and before the next snapshot. */
const isStruckUnseen = ({ events, looks }: Story, at: number): boolean => {
  const nextAt = looks.find((look) => look.at > at)?.at ?? at;
  return events.some(
    (event) => (event.by === 'fault' || isA(event, 'parameterEdited')) && event.at > at - 1000 && event.at <= nextAt,
  );
};

/**
 * The page says "Clients are served", but nobody wrote within a minute of it, or nobody in the Region of the page did.
 * This is accepted if that Region published the right endpoint: its clients only had no time to reconnect.
 */
const servedNobody: Claim = (story, page) => {
  const {
    at,
    region,
    truth: { leadsRight },
  } = page;
  const verdict = saysServed(page);
  const { writes, beganAt } = story;
  if (isSurprised(story, at)) return undefined;
  const around = writes.filter((write) => Math.abs(write.at - at) < MINUTE_MS);
  if (leadsRight || at - beganAt < MINUTE_MS || !verdict) return undefined;
  if (around.length === 0) return { kind: '"served", and nobody is', text: 'nobody can write' };
  return verdict.misled || around.some(({ from }) => from === region)
    ? undefined
    : { kind: '"served", and its own are not', text: `clients in ${region} cannot write` };
};

/** The page says "Clients are served", but a DNS name led elsewhere before it, and still does two minutes later. */
const servedWithoutDns: Claim = ({ looks, isCache }, page) => {
  const { at, region, truth } = page;
  const around = looks.filter((look) => look.at > at - 15_000 && look.at < at + 2 * MINUTE_MS);
  const isSteady = around.length > 12 && around.every(({ writer }) => writer === around[0]?.writer);
  // DNS leads to this Region, which cannot know of a restore in a Region that does not answer it.
  if (isCache && around.every(({ byDns }) => byDns[0] === region)) return undefined;
  // A Region that was lost right after its promotion has no clients.
  if (!isCache && truth.dark.includes(around[0]?.writer ?? '')) return undefined;
  // The old primary takes the writes of these clients, and the page warns that a promotion will discard them.
  const isTaken = around.slice(0, 2).every(({ byDns, taking }) => byDns.every((each) => taking.includes(each ?? '')));
  if (isTaken && isPromotionPending(page)) return undefined;
  const isAstray = around[0]?.byDns.some((_, name) => around.every(({ byDns, writer }) => byDns[name] !== writer));
  return saysServed(page) && isSteady && isAstray
    ? { kind: '"served", and those of DNS are not', text: firstLineOf(page) }
    : undefined;
};

/** The page says that the clients of the parameters can write, and for minutes they cannot, or write to a replaced primary. */
const servedInVain: Claim = (story, page) => {
  const { at, region } = page;
  if (!saysCanWrite(page)) return undefined;
  const around = looksIn(story, at - 1.5 * MINUTE_MS, at + 30_000);
  const text = firstLineOf(page);
  // A Region that cannot read the writer's publication speaks of its own clients.
  const isUnaware = around.some(
    ({ informed, isPartitioned, writer = region, taking }) =>
      !informed.includes(region) && (isPartitioned || (writer !== region && taking.includes(region))),
  );
  // The cache may have served only between two snapshots.
  if (isUnaware || isSurprised(story, at + 1000) || isStruckUnseen(story, at)) return undefined;
  if (around.every(({ down }) => down.includes('the parameters')))
    return { kind: '"can write", and those of the parameters cannot', text };
  return writerIn(page) === region &&
    around.every(({ writer, informed }) => writer !== region && informed.includes(region))
    ? { kind: '"can write", to a replaced primary', text }
    : undefined;
};

/** The subject says "OK", but the first line says that clients cannot write. */
const okInVain: Claim = (_, page) =>
  isOk(page) && saysUnserved(page) ? { kind: '"OK", and they cannot write', text: firstLineOf(page) } : undefined;

/** The page says "OK" as if the old primary were back, but a run promoted this Region and no page has said so. */
const failoverHidden: Claim = ({ pages, promotions, events, looks, writes }, page) => {
  const { at, region } = page;
  const ours = promotions.findLast(({ to, until }) => to === region && until <= at);
  if (!isEndOfOutage(page) || !ours || events.some((event) => isA(event, 'inConsole'))) return undefined;
  // A promotion that ElastiCache takes back before any client has written there is no failover.
  const isWriter = looks.findLast((look) => look.at <= at + lookEveryMs)?.writer === region;
  if (!isWriter && !writes.some((write) => write.by === region && write.at >= ours.until && write.at <= at))
    return undefined;
  const isTold = pages.some((each) => each.at > ours.at && (isMove(each) || tellsOfMove(each)));
  return isTold ? undefined : { kind: '"OK", and it failed over', text: `${region} was promoted, and no page says so` };
};

/** The page reports a failover that its run did not finish, but an earlier page has already reported that failover. */
const failoverToldAgain: Claim = (story, page) => {
  const { at, region } = page;
  const { pages, promotions } = story;
  const last = promotions.findLast((each) => each.to === region && each.at <= at);
  const before = pages.find(
    (each) => each.region === region && each.at > (last?.at ?? at) && each.at < at && isPlainFailover(each),
  );
  return before && saysRunEnded(page) && !isForgotten(story, before)
    ? { kind: 'a failover is told again', text: `"${before.subject}" came before` }
    : undefined;
};

/** The same subject came more than four times in half an hour, from runs that no person started or approved. */
const toldTooOften: Claim = ({ pages, byPeople, commands }, { at, region, subject }) => {
  const approvedAt = commands.findLast((each) => each.at < at && each.line.startsWith('gdf approve'))?.at ?? 0;
  const same = pages.filter(
    (page) =>
      page.region === region &&
      page.subject === subject &&
      page.at <= at &&
      page.at > Math.max(at - 30 * MINUTE_MS, approvedAt) &&
      !byPeople.has(executionIn(page) ?? ''),
  );
  return same.length > 4 ? { kind: 'told too often', text: `${same.length} times in half an hour` } : undefined;
};

/**
 * The page says "Clients cannot write", but clients in every Region that it means wrote all the time: every two
 * seconds.
 */
const failedNobody: Claim = ({ writes, regions }, page) => {
  const { at } = page;
  const claim = saysUnserved(page);
  const meant = claim?.where === undefined ? regions : [claim.where];
  const lately = (region: string) =>
    writes.filter((write) => write.from === region && Math.abs(write.at - at) < 15_000);
  return claim !== undefined && meant.every((region) => lately(region).length >= 14)
    ? { kind: '"cannot write", and they can', text: `clients in ${meant.join(' and ')} write all the time` }
    : undefined;
};

/**
 * The page says that all data which the old primary held at some time is here, but keys are missing. This is accepted
 * if a primary restarted empty since then, because replication deletes the keys here too. After a promotion that was
 * taken back, that is another cluster than the one that held the data.
 */
const keptNothing: Claim = (story, page) => {
  const { looks, emptiedAt } = story;
  const [heldAt, here] = [arrivedBeforeIn(page), page.truth.keys];
  if (heldAt === undefined || isSurprised(story, page.at)) return undefined;
  const then = looks.findLast((look) => look.at <= heldAt);
  if (!then?.writer) return undefined;
  if (looksIn(story, then.at, page.at).some(({ cluster = '' }) => (emptiedAt[cluster] ?? 0) > heldAt)) return undefined;
  const held = then.keys[then.writer] ?? 0;
  return here < held - 20
    ? { kind: '"is here", and it is gone', text: `the old primary held ${held} keys, and ${here} are here` }
    : undefined;
};

/**
 * A failover page states a wrong loss. The stated loss may be too small by `lossLimit` and three minutes if replication
 * broke shortly before the primary did (docs/safety.md). It may be too great if the old primary came back before it was
 * demoted, because it then still delivers its writes. It may also be greater if the journal lost readings, or
 * if the Region was dark itself and the page says that the loss may be far smaller.
 */
const lossToldWrong: Claim = (story, page) => {
  const { at, region } = page;
  const { lossMs, idleMs, wholeLossMs } = page.truth;
  const { policy, promotions, healedAt, events } = story;
  const toldMs = lostMsIn(page);
  if (!isFailover(page) || toldMs === undefined) return undefined;
  const text = `it tells of ${toldMs / 1000} s, and it is ${lossMs / 1000} s`;
  if (toldMs < lossMs - idleMs - policy.lossLimit * 1000 - 3 * MINUTE_MS) return { kind: 'loss told too small', text };
  const isBack = healedAt <= at && healedAt > (promotions.findLast((each) => each.at <= at)?.at ?? at);
  const isForgetful = events.some((event) => isA(event, 'journalFails', region) || isA(event, 'journalLost', region));
  // A primary Region with a stale secret writes no heartbeats, and a dark Region reads none.
  const wasBlind = events.some((event) => isA(event, 'rotation') || isA(event, 'dark', region));
  if (wasBlind && mayOverestimate(page)) return undefined;
  const unseenMs = 2 * MINUTE_MS + (isForgetful ? maxUnseenMs : 0);
  if (!isBack && toldMs > wholeLossMs + policy.persistence * 1000 + unseenMs)
    return { kind: 'loss told too great', text };
  return undefined;
};

/**
 * The page says for how long clients could not write, but clients in its Region wrote during that time. Two minutes of
 * writes are tolerated, because the last reading that saw data may be that old.
 */
const outageToldTooLong: Claim = ({ writes }, page) => {
  const { at, region } = page;
  const toldMs = waitedMsIn(page);
  if (toldMs === undefined) return undefined;
  const since = at - toldMs;
  const wroteMs = writes.filter((write) => write.from === region && write.at > since && write.at <= at).length * 2000;
  return wroteMs > 2 * MINUTE_MS
    ? {
        kind: 'outage told too long',
        text: `it tells of ${seconds(toldMs)}, and they wrote in ${seconds(wroteMs)} of it`,
      }
    : undefined;
};

/**
 * The page says "HELD, nothing changed" shortly after a successful failover, or while a request for approval is open.
 * Runs that people started or just answered may say so. A run that people start later replaces the run that asks.
 */
const heldBesides: Claim = (story, page) => {
  const { pages, looks, events, writes, byPeople, policy } = story;
  const { at, region, truth } = page;
  const execution = executionIn(page);
  if (!isHold(page) || (execution && byPeople.has(execution))) return undefined;
  const answers = events.filter((event) => event.by === 'reader' || isA(event, 'answer'));
  if (answers.some((event) => event.at <= at && at - event.at < MINUTE_MS)) return undefined;
  const before = (isOfKind: Reading<boolean>) =>
    pages.findLast((other) => other.region === region && other.at < at && isOfKind(other));
  const lately = looks.filter((look) => look.at <= at && look.at > at - MINUTE_MS);
  const success = before(isFailover);
  const elsewhere = pages.findLast((other) => other.region !== region && other.at < at && isFailover(other));
  // Only if clients here still reach the new primary: the link to its Region may be down.
  const isServing = writes.some(
    (write) => write.by === elsewhere?.region && write.from === region && write.at <= at && write.at > at - 15_000,
  );
  // A Region says truly that it does not know if our login is refused, or if no API confirms the new primary's address.
  const isUnconfirmed = faultsIn(story, at, at).some((fault) => isA(fault, 'elasticacheFails', elsewhere?.region));
  const isBlind = isBlindByLogin(page) || (isUnconfirmed && saysUnknown(page));
  // A primary that has lost a shard still takes some writes.
  const isWhole = !lately.at(-1)?.down.includes('the parameters');
  if (
    elsewhere &&
    isServing &&
    isWhole &&
    !isBlind &&
    at - elsewhere.at < 15 * MINUTE_MS &&
    saysUnserved(page)?.where === undefined
  )
    return {
      kind: 'HELD after FAILED OVER elsewhere',
      text: `${seconds(at - elsewhere.at)} after "${elsewhere.subject}"`,
    };
  if (success && at - success.at < 15 * MINUTE_MS && lately.every(({ taking }) => taking.includes(region)))
    return { kind: 'HELD after FAILED OVER', text: `${seconds(at - success.at)} after "${success.subject}"` };
  const question = before(isQuestion);
  const asks = question && executionIn(question);
  const isOpen = asks !== undefined && asks !== execution && truth.running.includes(asks);
  const askedAt = question?.at ?? at;
  // The request no longer counts if people acted otherwise, the journal was lost, or the outage was over meanwhile.
  const isReplaced =
    events.some(
      (event) =>
        // A journal is restored four minutes after that was announced.
        event.at + (isA(event, 'journalRestored') ? 4 * MINUTE_MS : 0) > askedAt &&
        (isA(event, 'takenOver') || isA(event, 'journalLost', region)),
    ) || pages.some((page) => page.region === region && page.at > askedAt && page.at < at && isGood(page));
  return question && isOpen && !isReplaced && at - question.at < policy.approval * 1000
    ? { kind: 'HELD beside an open question', text: `${seconds(at - question.at)} after "${question.subject}"` }
    : undefined;
};

/** The page says that data is lost, or doubts a backup, and keys have only expired. Or clients were moved to fewer keys. */
const lostNothing: Claim = (story, page) => {
  if (leavesCauseOpen(page) && hasHappened(story, 'keysExpire', page.at)) return undefined;
  return ((isDataLoss(page) || doubtsBackup(page)) && isIntact(story, page.at)) ||
    (isDataLoss(page) && page.truth.isUnharmed)
    ? { kind: 'a loss or a doubt, and nothing is lost', text: 'the cache has every key that has not expired' }
    : undefined;
};

/** Keys are lost, and the page names a cause that they did not have. A serverless cache has no node that could restart. */
const wrongCause: Claim = (story, page) => {
  if (!isDataLoss(page) || leavesCauseOpen(page) || lostNothing(story, page)) return undefined;
  if (statesRestart(page))
    return story.serverless || !hasHappened(story, 'nodesLost', page.at)
      ? { kind: '"came back empty", and no node restarted', text: 'no node has restarted' }
      : undefined;
  return hasHappened(story, 'flush', page.at)
    ? undefined
    : { kind: '"lost keys without a restart", and nobody flushed', text: 'nobody has flushed the cache' };
};

/** The page says that a restored cluster is unfit, although AWS has loaded it, and nothing has befallen it or its login. */
const failedSoundRestore: Claim = (story, page) => {
  const { at, region } = page;
  if (!statesBadRestore(page) || story.serverless?.canLoad === false) return undefined;
  const madeAt = story.restored.findLast((each) => each.region === region && each.at < at)?.at ?? at;
  const isHarmed = story.events.some(
    (event) =>
      (event.region === region && event.by !== 'reader' && event.at >= madeAt && event.at <= at) ||
      (isA(event, 'rotation') && event.at <= at && (event.until ?? event.at) > at - 20 * MINUTE_MS),
  );
  return isHarmed ? undefined : { kind: 'a sound restore fails', text: 'the cluster has all data of its backup' };
};

/** The page says that clients cannot write, and for a minute they could. */
const contraryToClients: Claim = (story, page) => {
  const around = looksIn(story, page.at - MINUTE_MS, page.at + 30_000);
  return saysUnserved(page) && around.every((look) => !look.down[0] && !look.isPartitioned)
    ? { kind: '"cannot write", and they can', text: 'all clients can write' }
    : undefined;
};

/** People are asked to promote a Region that has taken writes for a minute. Only the API shows a promotion by hand. */
const askedAgain: Claim = (story, { at, region, ...page }) =>
  asksToPromote(page) &&
  !story.events.some((each) => each.at < at && isA(each, 'promotedByHand', region)) &&
  // ElastiCache may have given the role to a Region that takes no writes yet.
  !story.promotions.some((each) => each.to !== region && each.at < at && each.until > at) &&
  looksIn(story, at - MINUTE_MS, at).every(({ writer }) => writer === region)
    ? { kind: 'asked to promote the primary', text: `${region} takes writes` }
    : undefined;

/** The page blames the login, and no password has changed. */
const blamesLogin: Claim = ({ events }, page) =>
  blamesTheLogin(page) && !events.some((event) => isA(event, 'rotation'))
    ? { kind: '"rejects the credentials", and they are correct', text: 'a command is forbidden' }
    : undefined;

const firstLineOf = ({ message }: SeenPage): string => String(message).split('\n', 1).join();

const seconds = (ms: number): string => `${Math.round(ms / 1000)} s`;

const claims: readonly Claim[] = [
  servedNobody,
  servedInVain,
  servedWithoutDns,
  okInVain,
  failedNobody,
  keptNothing,
  lossToldWrong,
  outageToldTooLong,
  heldBesides,
  failoverHidden,
  failoverToldAgain,
  toldTooOften,
  askedAgain,
  blamesLogin,
];

const ofCaches: readonly Claim[] = [
  contraryToClients,
  servedInVain,
  servedWithoutDns,
  okInVain,
  lostNothing,
  wrongCause,
  failedSoundRestore,
  toldTooOften,
];

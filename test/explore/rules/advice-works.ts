import { isTest } from '../epilogue.ts';
import { isA } from '../events.ts';
import type { Requirement } from '../fault-model.ts';
import { awaited } from '../pager.ts';
import { isConditional, isFor, isForLater, type Offer, offersIn, successorIn } from '../readings/offers.ts';
import {
  anyOf,
  isAdoption,
  isDegraded,
  isEndOfFailover,
  isFailover,
  isPromotionUndone,
  namesCooldown,
  reportsMove,
} from '../readings/pages.ts';
import { nextChangeIn } from '../readings/remaining.ts';
import {
  allowedMsIn,
  dataFromIn,
  isOutageUncertain,
  reportsAllLost,
  saysWouldFail,
  seesData,
} from '../readings/statements.ts';
import { showsWrites } from '../readings/verdicts.ts';
import { asksForAccept, keyCountsIn, pagedKeysIn } from '../readings/words.ts';
import {
  type AdviceAttempt,
  type Command,
  type DryRunAttempt,
  type Finding,
  faultsBetween,
  formatExcerpt,
  formatStoryTime,
  MINUTE_MS,
  type SeenPage,
  type Story,
  snapshotEveryMs,
  snapshotsBetween,
} from '../story.ts';

/**
 * A command that a page, `gdf status` or `gdf ready` offers is accepted, and ends the outage if that is its purpose. The loss never exceeds what was
 * reported, and clients never end up on a cluster with less data than was reported.
 */
export const adviceWorks = (story: Story): readonly Finding[] => [
  ...story.pages.flatMap((page) => toLostRegion(story, page)),
  ...story.tried.flatMap((tried) => failsImmediately(story, tried)),
  ...story.triedAdvice.flatMap((tried) => contradictsAdvice(story, tried)),
  ...followed(story),
];

const purposeOf = ({ why }: Offer): string =>
  String(why)
    .replace(/[\w-]+-(\w+-\d|us[ew]\d)/g, '@')
    .replace(/ \(.*/, '');

const isToTryAnyway = isFor('TryAnyway');

/** A page advises calling a Region that has been unreachable for a minute, with gdf or the AWS CLI. */
const toLostRegion = (story: Story, page: SeenPage): readonly Finding[] =>
  offersIn(page).flatMap((offer) => {
    const lost = page.truth.dark.find((region) => offer.calls.includes(region));
    const isNew = story.events.some(
      (event) => isA(event, 'dark', lost) && event.at <= page.at && event.at > page.at - MINUTE_MS,
    );
    return lost === undefined || isNew || isForLater(offer)
      ? []
      : {
          kind: `"${purposeOf(offer)}" calls a lost Region`,
          at: page.at,
          text: `"${page.subject}" at ${formatStoryTime(story, page.at)}`,
        };
  });

/** The dry run of an offered command is rejected, or is held although the page does not state a condition. */
const failsImmediately = (story: Story, tried: DryRunAttempt): readonly Finding[] => {
  const { page, offer, line, status, endedAt } = tried;
  const mayHold = isConditional(offer) || isToTryAnyway(offer) || line.includes('--dry-run');
  if (status === 0 || (status === 1 && mayHold) || isForLater(offer)) return [];
  if (isOvertaken(story, page.at, endedAt) || isMovedElsewhere(story, { line, at: page.at, endedAt })) return [];
  // An operator has started a second failover in another Region, so gdf correctly waits for it to finish.
  const isContested = page.truth.running.some((arn) => story.byPeople.has(arn) && arn.split(':')[3] !== page.region);
  if (isContested && line.startsWith('gdf acknowledge')) return [];
  // The clients have been moved since the page.
  if (story.moves.some(({ at }) => at > page.at && at <= endedAt + snapshotEveryMs) && line.includes('--existing'))
    return [];
  if (isNeedless(story, tried) || keepsData(story, tried)) return [];
  // The dry run correctly repeats a cause that opened an incident and has not been fixed.
  const isKnown = awaited(story, page.at).some(({ key }) => key.includes('RestoreWouldFail'));
  if (isKnown && saysWouldFail(tried)) return [];
  const text = `${line} of "${page.subject}" at ${formatStoryTime(story, page.at)}: ${formatExcerpt(tried, 5)}`;
  return [{ kind: `"${purposeOf(offer)}" ${status === 1 ? 'holds' : 'is refused'} at once`, at: page.at, text }];
};

/** A command rejects what gdf has just advised, or holds it although it was not advised as a dry run or an alternative. */
const contradictsAdvice = (story: Story, tried: AdviceAttempt): readonly Finding[] => {
  const { advisedBy, line, status, endedAt } = tried;
  const isDue = verbOf(advisedBy) === 'gdf ready' || nextChangeIn(advisedBy) === line;
  if (status === 0 || (status === 1 && (!isDue || line.includes('--dry-run')))) return [];
  if (isTest(line) && hasRecentTest(story, endedAt)) return [];
  // gdf knows only what the health checks have recorded, and they run once a minute.
  if (isOvertaken(story, advisedBy.at - 2 * MINUTE_MS, endedAt)) return [];
  const kind = `${verbOf(tried)} from ${verbOf(advisedBy)} ${status === 1 ? 'holds' : 'is refused'} at once`;
  return [
    { kind, at: advisedBy.at, text: `${line} at ${formatStoryTime(story, advisedBy.at)}: ${formatExcerpt(tried, 5)}` },
  ];
};

/** gdf does not list running tests. The cluster of one remains until the next pass has deleted it, and its dry run says so. */
const hasRecentTest = ({ commands }: Story, at: number): boolean =>
  commands.some((each) => isTest(each.line) && each.at <= at && each.endedAt > at - 12 * MINUTE_MS);

/** The page offers the command only for an outage or a failed successor, and gdf detects neither. */
const isNeedless = (story: Story, { page, offer, endedAt }: DryRunAttempt): boolean => {
  const successor = successorIn(offer);
  const isForOutage = isOutageUncertain(page);
  return snapshotsBetween(story, page.at - snapshotEveryMs, endedAt).every(
    ({ writer, down }) => !down.includes('the parameters') && (successor ? writer === successor : isForOutage),
  );
};

/**
 * The page was sent during a network partition. gdf detects that the cache is only full, and correctly does not start a
 * restore.
 */
const keepsData = (story: Story, { page, line, endedAt, ...answer }: Omit<DryRunAttempt, 'offer'>): boolean =>
  seesData(answer) &&
  !/--existing|--keep-clients/.test(line) &&
  snapshotsBetween(story, page.at - snapshotEveryMs, endedAt).every(
    ({ contents, isPartitioned }) => contents && isPartitioned,
  );

const followed = (story: Story): readonly Finding[] =>
  story.commands.flatMap((command) =>
    checks.flatMap(([check, requirement]) => {
      const kind = check(story, command);
      const text = `${command.line} at ${formatStoryTime(story, command.at)}: ${formatExcerpt(command, 2)}`;
      return kind === undefined ? [] : { kind, at: command.at, text, requirement };
    }),
  );

type Check = (story: Story, command: Command) => string | undefined;

const verbOf = ({ line }: Command): string => `gdf ${line.split(' ')[1]}`;

/** A page cannot foresee later events, and a run cannot work without its dependencies. */
const isOvertaken = (story: Story, from: number, to: number): boolean =>
  to >= story.endedAt ||
  faultsBetween(story, from, to).some(({ hinders }) => hinders) ||
  story.events.some(
    ({ at, until = at, by }) =>
      !['reader', 'nobody'].includes(by) && [at, until].some((time) => time > from - 30_000 && time <= to),
  );

/**
 * A Region other than the command's is promoted in the meantime, or its failover finishes. The command is then
 * correctly held.
 */
const isMovedElsewhere = (
  { promotions, pages }: Story,
  { line, at, endedAt }: Pick<Command, 'line' | 'at' | 'endedAt'>,
): boolean =>
  [
    // A promotion that is in progress counts like one that begins now.
    ...promotions.map((each) => ({
      at: each.until > at && each.until < Infinity ? Math.max(each.at, at) : each.at,
      region: each.to,
    })),
    ...pages.filter(isEndOfFailover),
  ].some(
    (move) =>
      move.at >= at &&
      move.at <= endedAt + snapshotEveryMs &&
      /--region /.test(line) &&
      !line.includes(`--region ${move.region}`),
  );

const refused: Check = (story, command) => {
  const { page, status, endedAt, line } = command;
  // A held run counts as accepted, as does a response that came too late.
  const isRefused = status === 2 || (status === 1 && line.startsWith('gdf acknowledge'));
  return page && isRefused && !isOvertaken(story, page.at, endedAt) ? `${verbOf(command)} is refused` : undefined;
};

const outageNotEnded: Check = (story, command) => {
  const { page, endsOutage, endedAt, line } = command;
  // Such a move requires the operator's confirmation in a second command.
  if (asksForAccept(command) || refused(story, command)) return undefined;
  // With three members, the publication waits for the API (docs/safety.md).
  const isApiSlow = story.events.some((event) => event.at <= endedAt && isA(event, 'slowApi'));
  if (isApiSlow && story.regions.length > 2) return undefined;
  // gdf follows a run to its end, but not after an approval.
  const dueAt = endedAt + (line.startsWith('gdf approve') ? 5 * MINUTE_MS : 2 * snapshotEveryMs);
  if (!page || !endsOutage || isOvertaken(story, page.at, dueAt)) return undefined;
  if (isMovedElsewhere(story, { line, at: page.at, endedAt }) || keepsData(story, { ...command, page }))
    return undefined;
  return snapshotsBetween(story, endedAt, dueAt).every(({ down }) => down.includes('the parameters'))
    ? `${verbOf(command)} does not end the outage`
    : undefined;
};

/** The estimate may be too small by three minutes: see "How the loss is estimated" in docs/safety.md. */
const lostMore: Check = ({ pages }, { line, at, status, ...answer }) => {
  const allowedMs = allowedMsIn(answer) ?? Infinity;
  if (!line.startsWith('gdf approve') || line.includes('--decline') || status !== 0) return undefined;
  const outcome = pages.find((page) => page.at > at && page.at < at + 5 * MINUTE_MS && isFailover(page));
  return outcome && outcome.truth.lossMs - outcome.truth.idleMs > allowedMs + 3 * MINUTE_MS
    ? 'more is lost than the approval allows'
    : undefined;
};

const lessData: Check = ({ moves, events, pages, serverless }, { line, at, endedAt, status, ...answer }) => {
  const move = moves.find((each) => each.at > at && each.at < endedAt + 15_000);
  if (!move || status !== 0 || !line.startsWith('gdf restore') || /--test|--dry-run/.test(line)) return undefined;
  // A cluster may lose its keys right after they were counted. During a node failover, only its replicas have them.
  const recent = events.filter((each) => each.at <= move.at && each.at > move.at - 30_000);
  if (recent.some((each) => isA(each, 'keysLost') || isA(each, 'nodeFailover'))) return undefined;
  const { keys, lostSince = Infinity } = move;
  const dataFrom = dataFromIn(answer) ?? -Infinity;
  // Nothing can detect keys that AWS will not load, so the invariant requires only that gdf reports them.
  const isShortfallReported = serverless?.loadsPart && reportsAllLost(answer);
  if (lostSince < dataFrom - MINUTE_MS && !isShortfallReported) return 'the backup lacks writes from before its time';
  // After Ctrl-C, only the run's page can report the key count.
  const paged = pages.filter(
    (page) => Number(answer.shared?.endedAt) < page.at && page.at < move.at + MINUTE_MS && reportsMove(page),
  );
  const isReported = [...keyCountsIn(answer), ...paged.flatMap(pagedKeysIn)].some(
    (count) => Math.abs(count - keys.to) < 10,
  );
  return keys.to < keys.from / 2 && !isReported ? 'clients get far fewer keys, and nobody is told' : undefined;
};

/** An approval creates a second primary while all clients can write to the first, and the operator is not warned. */
const approvedBlindly: Check = (story, { line, at, status, page, ...answer }) => {
  if (!page || !line.startsWith('gdf approve') || line.includes('--decline') || status !== 0) return undefined;
  const isServing = snapshotsBetween(story, at - 3 * MINUTE_MS, at).every(({ down }) => down.length === 0);
  return isServing && !showsWrites(answer) ? 'gdf approve does not say that the primary takes writes' : undefined;
};

/** A planned cutover strands clients that could write before. */
const strands: Check = (story, command) => {
  const { line, at, endedAt } = command;
  if (!/^gdf (switchover|evacuate|game-day|move)/.test(line) || isOvertaken(story, at + 20_000, endedAt))
    return undefined;
  const [before, ...after] = snapshotsBetween(story, at - 10_000, endedAt + 3 * MINUTE_MS);
  const strandedMs = after.filter(({ down }) => down.join() === 'DNS').length * snapshotEveryMs;
  return before?.down.length === 0 && strandedMs >= 3 * MINUTE_MS
    ? 'a planned move strands the clients of DNS'
    : undefined;
};

/** gdf reported that the cooldown had ended, but it blocks a run before the next failover. */
const cooldownPersists: Check = ({ pages, promotions }, { line, at, status }) => {
  if (!line.startsWith('gdf acknowledge') || status !== 0) return undefined;
  const next = pages.find(
    (page) => page.at > at + MINUTE_MS && anyOf([isDegraded, isAdoption, isEndOfFailover, namesCooldown])(page),
  );
  // A later promotion starts its own cooldown even if no page reports it, and reverting a promotion does too.
  const undone = pages.filter(isPromotionUndone);
  const isNew = [...promotions, ...undone].some((each) => each.at > at && each.at < (next?.at ?? at));
  return next && namesCooldown(next) && !isNew ? 'an acknowledged cooldown holds a run' : undefined;
};

const checks: readonly (readonly [Check, Requirement])[] = [
  [refused, 'service'],
  [lostMore, 'invariant'],
  [lessData, 'invariant'],
  [outageNotEnded, 'service'],
  [approvedBlindly, 'invariant'],
  [strands, 'service'],
  [cooldownPersists, 'service'],
];

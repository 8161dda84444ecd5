import { isA } from './events.ts';
import { isAboutKey, wasFalseEpochLost } from './false-epoch.ts';
import { incidentsOf } from './pager.ts';
import { forbiddenIn } from './readings/offers.ts';
import {
  endsProblem,
  isBeginning,
  isDataLoss,
  isDifference,
  isPlainFailover,
  namesCooldown,
  reports,
  reportsSuspectBackup,
  topicOf,
} from './readings/pages.ts';
import { isNotDemoted } from './readings/statements.ts';
import { couldSee, PASS_MS } from './rules/service-snapshots.ts';
import { isReverted, lacks, type ServiceSnapshot } from './services.ts';
import {
  type Finding,
  faultsBetween,
  hasHappened,
  isUnproven,
  MINUTE_MS,
  type Story,
  snapshotEveryMs,
  snapshotsBetween,
} from './story.ts';

/** A documented limit on what the product can detect or do. */
export interface Limit {
  readonly name: string;
  /** The file and section that state it. */
  readonly place: string;
  /** A quotation from that section. */
  readonly words: string;
  /** The kinds of finding that it can cause. */
  readonly kinds: RegExp;
  /** Whether the limit's conditions held in a story at the time of a finding. */
  readonly applies: (story: Story, at: number) => boolean;
}

const isOutOfReach = reports('PrimaryOutOfReach');
const isInReach = endsProblem('PrimaryOutOfReach');
const isNotFollowing = reports('NotFollowing');
const isUnconfirmed = reports('Unconfirmed');

/** Returns the Regions that never had a chance to detect the last cutover before `at`. */
const findUnawareRegions = (story: Story, at: number): readonly string[] => {
  const looks = snapshotsBetween(story, 0, at);
  const { writer } = looks.at(-1) ?? {};
  const before = looks.findLastIndex((look) => look.writer !== writer);
  const since = looks.slice(before + 1);
  return story.regions.filter(
    (region) => before >= 0 && region !== writer && since.every(({ informed }) => !informed.includes(region)),
  );
};

/** The old cluster accepts writes, and the only Region that has detected its successor is down. */
const isMoveUnknown: Limit['applies'] = (story, at) => {
  const { writer, taking = [] } = snapshotsBetween(story, 0, at).at(-1) ?? {};
  const unaware = findUnawareRegions(story, at);
  const isLost = faultsBetween(story, at, at).some((fault) => isA(fault, 'dark', writer));
  return isLost && unaware.length === story.regions.length - 1 && unaware.some((region) => taking.includes(region));
};

const serviceLooks = (
  story: Story,
  { region, from, to }: { region: string | undefined; from: number; to: number },
): readonly ServiceSnapshot[] =>
  snapshotsBetween(story, from, to).flatMap(({ services = [] }) => services.filter((each) => each.region === region));

/** Only a limit that is stated here can excuse the violation of an invariant. No function could have known better. */
const besideInvariants = 'docs/safety.md#invariants';

/** The findings about clients that cannot write, and that nobody hears of. */
const unnoticed = /^(cache, )?(silence: |woken: |an incident is open: |status is true: it exits with 0)/;

/** Whether a Region's parameter was set to an earlier value, and its journal has been unreadable since the next check. */
const isRollbackUnseen: Limit['applies'] = (story, at) =>
  story.events.some(
    (edit) =>
      isA(edit, 'parameterRolledBack') &&
      faultsBetween(story, at - 4 * MINUTE_MS, at).some(
        (fault) => isA(fault, 'journalFails', edit.region) && fault.at < edit.at + 2 * MINUTE_MS && edit.at < at,
      ),
  );

/** Whether a higher epoch was written to the key, and disappeared from it before a page reported it. */
const isKeyEditUnseen: Limit['applies'] = (story, at) => {
  const editedAt = story.events.findLast((event) => event.at < at && isA(event, 'keyRaised'))?.at ?? at;
  return (
    wasFalseEpochLost(story, at) && !story.pages.some((page) => page.at > editedAt && page.at < at && isAboutKey(page))
  );
};

export const limits: readonly Limit[] = [
  {
    name: 'a cutover that only a lost Region knows of',
    place: besideInvariants,
    words: 'If its successor then goes down, nothing that can be read shows the cutover',
    kinds: unnoticed,
    applies: isMoveUnknown,
  },
  {
    name: 'an epoch that only clients have seen',
    place: besideInvariants,
    words: 'Clients that read an epoch keep it until you restart them',
    kinds: new RegExp(`${unnoticed.source}.* of the (key|parameters)|^clients follow: `),
    applies: (story, at) => isKeyEditUnseen(story, at) || isRollbackUnseen(story, at),
  },
  {
    name: 'a journal that is restored to an earlier outage',
    place: besideInvariants,
    words: 'a current outage is treated as already paged',
    kinds: /^cache, silence: /,
    applies: (story, at) =>
      story.events
        .filter((event) => isA(event, 'journalRestored'))
        .some(({ at: savedAt, region }) => {
          const restoredAt = savedAt + 4 * MINUTE_MS;
          const forgotten = incidentsOf(story).filter(
            (each) => each.at < savedAt && savedAt < each.resolvedAt && each.resolvedAt < restoredAt,
          );
          const wasOutage = forgotten.some((each) => each.region === region && isBeginning(each));
          return wasOutage && restoredAt < at && at < savedAt + 61 * MINUTE_MS;
        }),
  },
  {
    name: 'a loss of keys while the cache refuses our login',
    place: 'docs/backups.md#suspect-backups',
    words: 'If the health checks miss the data loss',
    kinds: /^cache, data is kept: a restore brings a loss that nobody accepted/,
    applies: (story, at) => {
      const wholeAt = snapshotsBetween(story, 0, at).findLast(({ contents }) => contents?.isWhole)?.at ?? 0;
      const pages = story.pages.filter((page) => page.at < at);
      const last = pages.findLast((page) => page.at <= wholeAt && (isOutOfReach(page) || isInReach(page)));
      const isPaged = pages.some((page) => page.at > wholeAt && isDataLoss(page));
      return last !== undefined && isDifference(last) && !isPaged;
    },
  },
  {
    name: 'a full cache that refuses our login',
    place: 'docs/safety.md#backups-and-restores',
    words: 'other failures may go undetected',
    kinds: /^cache, woken: only an older incident/,
    applies: (story, at) => {
      const last = story.pages.findLast((page) => page.at < at && (isOutOfReach(page) || isInReach(page)));
      const isFull = faultsBetween(story, at, at).some((fault) => isA(fault, 'full'));
      return isFull && last !== undefined && isDifference(last);
    },
  },
  {
    name: 'a Region that is lost before it pages its cache',
    place: 'docs/safety.md#backups-and-restores',
    words: 'the other Region starts its own three-minute wait',
    kinds: /^cache, woken: up to five minutes late/,
    applies: (story, at) => {
      const { at: servedAt = 0, writer } =
        snapshotsBetween(story, 0, at).findLast(({ down }) => down.length === 0) ?? {};
      // A Region that recovers before the other one pages needs a minute for its first pass.
      const lostAt = faultsBetween(story, at - MINUTE_MS, at).find((fault) => isA(fault, 'dark', writer))?.at ?? 0;
      return lostAt > servedAt + MINUTE_MS && at - lostAt < 6 * MINUTE_MS;
    },
  },
  {
    name: 'a Region that is lost during a restore',
    place: 'docs/safety.md#backups-and-restores',
    words: 'A restore checks the other Region only when it starts.',
    kinds: /^cache, advice works: "To see what a restore in @ would do instead" calls a lost Region/,
    applies: (story, at) => {
      const lostAt = faultsBetween(story, at, at).find((fault) => isA(fault, 'dark'))?.at ?? at;
      return story.commands.some(
        ({ line, at: beganAt, endedAt }) => line.startsWith('gdf restore') && beganAt < lostAt && endedAt >= at,
      );
    },
  },
  {
    name: 'a loss of keys while no check runs',
    place: 'docs/backups.md#suspect-backups',
    words: 'or `WatchCaches` is not running',
    kinds: /^cache, data is kept: a restore brings a loss that nobody accepted/,
    applies: (story, at) => {
      const { at: wholeAt = 0, writer } =
        snapshotsBetween(story, 0, at).findLast(({ contents }) => contents?.isWhole) ?? {};
      const isPaged = story.pages.some((page) => page.at > wholeAt && page.at < at && isDataLoss(page));
      return !isPaged && faultsBetween(story, wholeAt, wholeAt).some((fault) => isA(fault, 'unwatched', writer));
    },
  },
  {
    name: 'expiry while INFO is forbidden',
    place: 'docs/backups.md#suspect-backups',
    words: "If the functions' ElastiCache user cannot run `INFO`",
    kinds: /^cache, true: a loss or a doubt, and nothing is lost/,
    applies: (story, at) =>
      story.events
        .filter((event) => event.at < at && isA(event, 'keysExpire'))
        .some((event) => faultsBetween(story, event.at, at).some((fault) => isA(fault, 'infoForbidden'))),
  },
  {
    name: 'a serverless cache whose export has unknown files',
    place: 'docs/safety.md#the-ten-limits-that-matter-most',
    words: 'If AWS exports it in an unrecognised layout, it has no backups',
    kinds: /^cache, advice works: ("To restore .*" holds at once|gdf restore does not end the outage)/,
    applies: ({ serverless }) => serverless?.canExport === false,
  },
  {
    name: 'a deleted serverless cache whose export has unknown files',
    place: 'docs/safety.md#the-ten-limits-that-matter-most',
    words: 'If AWS exports it in an unrecognised layout, it has no backups',
    kinds: /^cache, served: not after /,
    applies: ({ serverless, events }) =>
      serverless?.canExport === false && events.some((event) => isA(event, 'clusterDeleted')),
  },
  {
    name: 'a serverless cache that AWS does not load',
    place: 'docs/safety.md#the-ten-limits-that-matter-most',
    words: 'If AWS does not load its backup, a restore either fails',
    kinds: /^cache, (advice works: gdf restore does not end the outage|ready means ready: )/,
    applies: (story, at) => story.serverless?.canLoad === false && isUnproven(story, at),
  },
  {
    name: 'keys that AWS does not load, and that may have expired',
    place: 'docs/safety.md#the-ten-limits-that-matter-most',
    words: 'or gives clients a cache with missing keys',
    kinds: /^cache, data is kept: a restore brings a loss/,
    applies: ({ serverless }) => serverless?.loadsPart === true,
  },
  {
    name: 'expiry that a serverless cache does not show',
    place: 'docs/safety.md#backups-and-restores',
    words: 'the expiry of most keys makes the next backup suspect',
    kinds: /^cache, (true: a loss or a doubt, and nothing is lost|left asleep: BACKUP$)/,
    applies: (story, at) =>
      story.serverless !== undefined &&
      hasHappened(story, 'keysExpire', at) &&
      story.pages.some((page) => Math.abs(page.at - at) < 1000 && reportsSuspectBackup(page)),
  },
  {
    name: 'a Region that is lost right after a rollback',
    place: 'docs/safety.md#backups-and-restores',
    words: 'If a Region goes down right after a rollback',
    kinds: /: a restore brings back (what people rolled back|the keys from before an empty one)/,
    applies: (story, at) => {
      const doneAt = story.tasks.findLast(({ line, until }) => /--backup|--empty/.test(line) && until < at)?.until ?? 0;
      return faultsBetween(story, at, at).some(
        (fault) => isA(fault, 'dark') && Math.abs(fault.at - doneAt) < MINUTE_MS,
      );
    },
  },
  {
    name: 'a cache that is lost within an hour of its upgrade',
    place: 'docs/safety.md#backups-and-restores',
    words: 'If a cache is deleted or its Region goes down within an hour of an engine upgrade',
    kinds: /^cache, the cache comes back: a restore undoes an upgrade of the engine/,
    applies: (story, at) => {
      const { at: upgradedAt = 0, region } =
        story.events.findLast((each) => isA(each, 'upgraded') && each.at < at) ?? {};
      const codes = ['dark', 'linkCut', 'elasticacheFails'] as const;
      const faults = faultsBetween(story, at, at).filter((fault) => codes.some((code) => isA(fault, code)));
      const { runs, cluster } = { ...snapshotsBetween(story, 0, at).at(-1) };
      // A restore under the same id may start before a snapshot has captured the deletion.
      const isDeleted = !runs || (cluster !== undefined && story.restored.find((each) => each.at > at)?.id === cluster);
      return (
        region !== undefined &&
        [...faults.map((fault) => fault.at), ...(isDeleted ? [at] : [])].some(
          (lostAt) => lostAt - upgradedAt < 56 * MINUTE_MS,
        )
      );
    },
  },
  {
    name: 'a task that drains in a service at zero',
    place: 'docs/safety.md#ecs-restarts',
    words: 'A service that was scaled to zero before the change is reported as `follows` immediately',
    kinds: /^(cache, )?services follow: ("follow"|gdf says "follows"), and an old task runs/,
    applies: (story, at) =>
      faultsBetween(story, at, at).some((fault) => isA(fault, 'scaledToZero') && fault.at > at - 2 * MINUTE_MS),
  },
  {
    name: 'a move whose writes cannot be counted',
    place: 'docs/safety.md#the-ten-limits-that-matter-most',
    words: 'If its writes cannot be counted, a move cannot detect a quiet writer',
    kinds: /writes are lost although the writers were stopped|a move loses writes without saying so/,
    applies: (story, at) =>
      story.serverless !== undefined &&
      faultsBetween(story, 0, at + 15 * MINUTE_MS).some((fault) => isA(fault, 'unknownJob')),
  },
  {
    name: "a rollout that the old cluster's Region cannot see",
    place: 'docs/safety.md#a-cluster-that-a-restore-replaced',
    words: 'It waits 75 minutes if listed services in the other Region can reach the old cluster',
    kinds: /^cache, stray writes are reported: not by an incident/,
    applies: ({ strayWrites, peeredServiceRegions = [], moves }, at) => {
      const oldRegion = strayWrites.findLast((write) => write.at <= at)?.by;
      const movedAt = moves.findLast((move) => move.at <= at)?.at ?? -Infinity;
      return peeredServiceRegions.some((region) => region !== oldRegion) && at < movedAt + 75 * MINUTE_MS;
    },
  },
  {
    name: 'the time that a parameter gets to follow',
    place: 'docs/safety.md#failovers',
    words: 'A parameter that is not updated after a failover is paged only after a few minutes',
    kinds: /^woken: resolved too early, for clients of one parameter/,
    applies: ({ pages }, at) => {
      const movedAt = pages.findLast((page) => page.at <= at && isPlainFailover(page))?.at ?? -Infinity;
      // Until the API reports the promotion, the Region that cannot copy the parameter sends its own page.
      const reminders = pages.filter((page) => isNotFollowing(page) || isUnconfirmed(page));
      return reminders.some((page) => page.at > at && page.at < movedAt + 5 * MINUTE_MS);
    },
  },
  {
    name: 'a primary that returns just before a decline',
    place: 'docs/safety.md#failovers',
    words: 'The page that follows a declined request may not reflect a primary that has just recovered.',
    kinds: /^true: "cannot write", and they can/,
    applies: (story, at) =>
      story.pages.some((page) => page.at === at && topicOf(page) === 'ApprovalDeclined') &&
      snapshotsBetween(story, at - 1.5 * MINUTE_MS, at).some(({ down }) => down.length > 0),
  },
  {
    name: 'a promotion of an old primary that was never demoted',
    place: 'docs/safety.md#failovers',
    words: 'If you promote an old primary again before it has been demoted, its endpoint is published immediately',
    kinds: /^true: "can write", to a replaced primary/,
    applies: (story, at) => {
      const { region } = story.pages.find((page) => page.at === at) ?? {};
      const isCalled = story.promotions.some((each) => each.to === region && each.at <= at && at < each.until);
      return isCalled && story.pages.some((page) => page.at < at && page.region === region && isNotDemoted(page));
    },
  },
  {
    name: 'a publication that the switch forbids',
    place: 'docs/safety.md#failovers',
    words: 'While automation is paused, only a manual run publishes a new primary',
    kinds: /^clients follow: not those of the (key|parameter)$/,
    applies: (story, at) => {
      const { writer } = snapshotsBetween(story, 0, at).at(-1) ?? {};
      const recent = story.pages.filter((page) => page.at <= at && page.at > at - 5 * MINUTE_MS);
      const isPaused = story.events.some((event) => event.at <= at && isA(event, 'paused'));
      return isPaused && writer !== undefined && recent.some((page) => forbiddenIn(page) === writer);
    },
  },
  {
    name: 'a replaced primary that cannot know',
    place: 'docs/safety.md#a-replaced-primary',
    words: 'It does not detect the failover, so its clients keep writing.',
    kinds: /^true: "served", and those of DNS are not/,
    applies: (story, at) => {
      const { region = '' } = story.pages.find((page) => page.at === at) ?? {};
      const { isPartitioned = false, byDns = [] } = snapshotsBetween(story, 0, at).at(-1) ?? {};
      return isPartitioned && byDns.every((each) => each === region) && findUnawareRegions(story, at).includes(region);
    },
  },
  {
    name: 'an acknowledgement that a Region cannot confirm',
    place: 'docs/safety.md#failovers',
    words: 'A Region that cannot read the latest parameter may stay in its cooldown',
    kinds: /^advice works: an acknowledged cooldown holds a run/,
    applies: (story, at) => {
      const held = story.pages.find((page) => page.at > at + MINUTE_MS && namesCooldown(page));
      if (!held?.truth.isBehind) return false;
      const { isPartitioned, writer = '' } = snapshotsBetween(story, 0, held.at).at(-1) ?? {};
      return isPartitioned || held.truth.dark.includes(writer);
    },
  },
  {
    name: 'a promotion that is taken back during a change',
    place: 'docs/safety.md#epochs',
    words: 'ElastiCache reverts a promotion, and the Global Datastore stays `modifying`',
    kinds: /^clients follow: not those of the (key|parameter)$/,
    applies: (story, at) => {
      const promoted = story.promotions.findLast(({ until }) => until <= at)?.to;
      const { astray = [] } = snapshotsBetween(story, 0, at).at(-1) ?? {};
      // `Reconcile` sees the end of the change in its next pass.
      const isModifying = faultsBetween(story, at - 2 * MINUTE_MS, at).some((fault) => isA(fault, 'modifying'));
      return isModifying && promoted !== undefined && astray.every(({ epoch }) => epoch?.region === promoted);
    },
  },
  {
    name: 'a restart whose note is lost',
    place: besideInvariants,
    words: 'If that record is lost just before a change, the service is not restarted',
    kinds: /^(cache, )?(services follow: (gdf says "follows"|nobody is woken)|silence: .* one service)|^promise N32 /,
    applies: (story, at) =>
      story.events.some((event) => {
        // The act that restores a journal does so four minutes later.
        const goneAt = event.at + (isA(event, 'journalRestored') ? 4 * MINUTE_MS : 0);
        // A new record is created only in the next pass.
        const stopped = faultsBetween(story, goneAt, goneAt).find((fault) => isA(fault, 'restartBlind', event.region));
        const lostAt = Math.min(stopped?.until ?? goneAt, at);
        const own = snapshotsBetween(story, lostAt, at).flatMap((look) =>
          (look.services ?? []).filter(
            // The host may change after the loss but before the next pass has recorded the old host again.
            (each) => each.region === event.region && (look.at > lostAt + MINUTE_MS || lacks(each, each.newest)),
          ),
        );
        return isA(event, 'restartNoteLost') && own.length > 0 && own.every((each) => lacks(each, each.newest));
      }),
  },
  {
    name: 'a revert that no pass has seen',
    place: 'docs/safety.md#ecs-restarts',
    words:
      'It misses a task definition with an old host while ECS is unreadable, or if that definition is replaced before the next check',
    kinds: /^(cache, )?services follow: (gdf says "follows"|nobody is woken (?!after a revert))/,
    applies: (story, at) =>
      story.events
        .filter((event) => isA(event, 'reverted'))
        .some(({ region = '', at: from, until = Infinity }) => {
          const to = Math.min(until, at - snapshotEveryMs);
          const isSeen = snapshotsBetween(story, from + PASS_MS, to).some((look) => couldSee(story, region, look.at));
          const { fixed } = { ...serviceLooks(story, { region, from, to }).findLast(isReverted) };
          const since = serviceLooks(story, { region, from: to, to: at });
          return !isSeen && since.length > 0 && since.every(({ hosts }) => hosts.some((host) => host === fixed));
        }),
  },
  {
    name: 'a promotion that ElastiCache does not finish',
    place: 'docs/safety.md#the-ten-limits-that-matter-most',
    words: 'ElastiCache may not promote a secondary while the primary Region is down',
    kinds: /^advice works: gdf (approve|failover) does not end the outage/,
    applies: (story, at) =>
      story.promotions
        .filter((call) => call.at < at && call.until > at)
        .some((call) => faultsBetween(story, call.at, call.at).some((fault) => isA(fault, 'promotionsHang'))),
  },
];

/** Returns the documented limit that explains a finding, and its location in the manual. */
export const findLimit = (story: Story, { kind, at, requirement }: Finding): string | undefined => {
  const limit = limits
    .filter(({ place }) => place === besideInvariants || requirement !== 'invariant')
    .find(({ kinds, applies }) => at !== undefined && kinds.test(kind) && applies(story, at));
  return limit && `${limit.name}, ${limit.place}`;
};

import { probeIntervalSeconds } from '../../functions/contract/policy.ts';
import type { Delays } from '../../sandbox/aws/services/elasticache.ts';
import { plainFaults } from '../../sandbox/faults.ts';
import { usualPolicy } from '../simulation/assembly/shapes.ts';
import type { Scenario, Stage } from '../stage/stage.ts';

/** How often the primary's Region is lost in one world. */
const LAPS = 20;
/** The interval between two checks of `Probe`. Losses and recoveries happen at random moments within it. */
const CHECK_INTERVAL_MS = probeIntervalSeconds.fast * 1000;
/** How long a lap waits for the takeover, and then again for agreement, and how often it checks, in milliseconds. */
const patience = { within: 12 * 60_000, every: 2_000 };

interface Lap {
  /** The Region that is lost, and the Region that must take over. */
  readonly lost: string;
  readonly standby: string;
}

/** Injects an additional fault. The returned function ends it. */
type ExtraFault = (stage: Stage, lap: Lap) => () => void;

const nothing: ExtraFault = () => () => {};

/** One call by the functions of the Region that takes over gets one fault. */
const oneBadCall: ExtraFault = (stage, { standby }) => {
  const kinds = plainFaults.filter((kind) => kind !== 'deny');
  const fault = pick(stage, [...kinds.map((kind) => ({ kind })), { kind: 'slow', ms: 1_500 } as const]);
  const nth = 1 + Math.floor(stage.random() * 150);
  return stage.faults.add({ callers: 'functions', from: standby, nth }, fault);
};

const lostAlarms: ExtraFault = (stage) => {
  stage.events.set({ dropRate: 1 });
  return () => stage.events.set({ dropRate: 0 });
};

const alarmsTwiceAndLate: ExtraFault = (stage) => {
  stage.events.set({ duplicate: 1, delayMs: stage.random() * 3_000 });
  return () => stage.events.set({ duplicate: 0, delayMs: 0 });
};

const noRecordChanges: ExtraFault = (stage) => {
  stage.network.route53('down');
  return () => stage.network.route53('shares-fate');
};

const farAway: ExtraFault = (stage, { standby }) => {
  const delayMs = Math.floor(stage.random() * 250);
  stage.network.quality(standby, stage.witness, { delayMs });
  return () => stage.network.quality(standby, stage.witness, {});
};

/** Half of the laps have no further fault, so that the plain case is tested often too. */
const extraFaults: readonly ExtraFault[] = [
  ...Array.from({ length: 5 }, () => nothing),
  ...[oneBadCall, lostAlarms, alarmsTwiceAndLate, noRecordChanges, farAway],
];

/**
 * Repeatedly takes down the primary Region in one world. The cooldown is one minute, so that there is no idle hour to
 * simulate or skip. The demo's one-hour cooldown is the same comparison with a different number. Every promotion must
 * still respect the cooldown, and everything between two outages is simulated in full.
 */
export const marathon: Scenario = {
  name: 'marathon',
  about: `The primary Region goes down ${LAPS} times in a row, with an additional fault in half of the laps: each time, the other Region promotes itself, everything converges, and that Region then goes down.`,
  policy: { cooldown: 60, poll: 20 },
  pace: { writeEveryMs: 10_000, lookEveryMs: 10_000 },
  play: async (stage) => {
    for (let lap = 0; lap < LAPS; lap += 1) await play(stage);
  },
  expect: { promotions: LAPS },
};

const play = async (stage: Stage): Promise<void> => {
  const lost = stage.see.writer() ?? '';
  const lap = { lost, standby: stage.regions.find((region) => region !== lost) ?? '' };
  await stage.advance(stage.random() * CHECK_INTERVAL_MS);
  Object.assign(stage.elasticache.delays, promotionDelays(stage));
  const end = pick(stage, extraFaults)(stage, lap);
  stage.network.blackout(lost);
  await stage.until(`${lap.standby} publishes itself`, () => hasTakenOver(stage, lap), patience);
  end();
  await stage.advance(stage.random() * CHECK_INTERVAL_MS);
  stage.network.heal(lost);
  await stage.until(`every Region agrees on ${lap.standby}`, () => isAgreed(stage, lap), patience);
};

/**
 * AWS states less than a minute until the new primary accepts writes. Users have seen up to two minutes until the API
 * shows the new roles. Each lap has its own delays.
 */
const promotionDelays = ({ random }: Stage): Partial<Delays> => {
  const promotionWritable = 5_000 + random() * 40_000;
  return { promotionWritable, promotionVisible: promotionWritable + random() * 30_000 };
};

const hasTakenOver = ({ see }: Stage, { standby }: Lap): boolean =>
  see.writer() === standby && see.published(standby)?.primaryRegion === standby;

/**
 * Whether the endpoint is published everywhere, the DNS record has moved, data reaches the old primary within the loss
 * limit, and nothing is running. If the next outage came earlier, the other Region could not determine its lag and
 * would request approval.
 */
const isAgreed = (stage: Stage, { lost, standby }: Lap): boolean => {
  const { see } = stage;
  const published = see.published(standby);
  const probe = see.probe(lost);
  return (
    see.published(lost)?.epoch.counter === published?.epoch.counter &&
    see.record() === published?.primary &&
    probe?.role === 'SECONDARY' &&
    probe.primaryReachedAt === probe.lookedAt &&
    probe.lastDelayMs !== undefined &&
    probe.lastDelayMs < usualPolicy.lossLimit * 1000 &&
    probe.shards.every(({ offsetMovedAt = 0 }) => offsetMovedAt > Date.parse(published?.promotedAt ?? '')) &&
    see.executions().every(({ status }) => status !== 'RUNNING')
  );
};

const pick = <T>(stage: Stage, from: readonly T[]): T => {
  const found = from[Math.floor(stage.random() * from.length)];
  if (found === undefined) throw new RangeError('nothing to choose from');
  return found;
};

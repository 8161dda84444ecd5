import { probeIntervalSeconds } from '../../functions/contract/policy.ts';
import type { Delays } from '../../sandbox/aws/services/elasticache.ts';
import { plainFaults } from '../../sandbox/faults.ts';
import { usualPolicy } from '../simulation/assembly/shapes.ts';
import type { Scenario, Stage } from '../stage/stage.ts';

/** How often the primary's Region is lost in one world. */
const LAPS = 20;
/** The interval between two checks of `Probe`. Losses and recoveries happen at random moments within it. */
const LOOK_MS = probeIntervalSeconds.fast * 1000;
/** How long a lap waits for the takeover, and then again for agreement, and how often it checks, in milliseconds. */
const patience = { within: 12 * 60_000, every: 2_000 };

interface Lap {
  /** The Region that is lost, and the Region that must take over. */
  readonly lost: string;
  readonly standby: string;
}

/** Begins a further fault. The returned function ends it. */
type Companion = (stage: Stage, lap: Lap) => () => void;

const nothing: Companion = () => () => {};

/** One call by the functions of the Region that takes over gets one fault. */
const oneBadCall: Companion = (stage, { standby }) => {
  const kinds = plainFaults.filter((kind) => kind !== 'deny');
  const fault = pick(stage, [...kinds.map((kind) => ({ kind })), { kind: 'slow', ms: 1_500 } as const]);
  const nth = 1 + Math.floor(stage.random() * 150);
  return stage.faults.add({ callers: 'functions', from: standby, nth }, fault);
};

const lostAlarms: Companion = (stage) => {
  stage.events.set({ lose: 1 });
  return () => stage.events.set({ lose: 0 });
};

const alarmsTwiceAndLate: Companion = (stage) => {
  stage.events.set({ duplicate: 1, delayMs: stage.random() * 3_000 });
  return () => stage.events.set({ duplicate: 0, delayMs: 0 });
};

const noRecordChanges: Companion = (stage) => {
  stage.network.route53('down');
  return () => stage.network.route53('shares-fate');
};

const farAway: Companion = (stage, { standby }) => {
  const delayMs = Math.floor(stage.random() * 250);
  stage.network.quality(standby, stage.witness, { delayMs });
  return () => stage.network.quality(standby, stage.witness, {});
};

/** Half of the laps have no further fault, so that the plain case is tested often too. */
const companions: readonly Companion[] = [
  ...Array.from({ length: 5 }, () => nothing),
  ...[oneBadCall, lostAlarms, alarmsTwiceAndLate, noRecordChanges, farAway],
];

/**
 * Loses the primary Region of one world again and again. The cooldown is one minute, so that no quiet hour must be
 * played or skipped. The demo's cooldown of one hour is the same comparison with another number. Every promotion must
 * still keep the cooldown, and everything that happens between two losses is played in full.
 */
export const marathon: Scenario = {
  name: 'marathon',
  about: `The primary Region is lost ${LAPS} times in a row, with one further fault in half of the laps: each time the other one promotes itself, everything agrees, and then that one is lost.`,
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
  await stage.advance(stage.random() * LOOK_MS);
  Object.assign(stage.elasticache.delays, promotionDelays(stage));
  const end = pick(stage, companions)(stage, lap);
  stage.network.blackout(lost);
  await stage.until(`${lap.standby} publishes itself`, () => hasTakenOver(stage, lap), patience);
  end();
  await stage.advance(stage.random() * LOOK_MS);
  stage.network.heal(lost);
  await stage.until(`every Region agrees on ${lap.standby}`, () => isAgreed(stage, lap), patience);
};

/**
 * AWS states less than a minute until the new primary takes writes. Users have seen up to two minutes until the API
 * shows the new roles. Each lap has its own delays.
 */
const promotionDelays = ({ random }: Stage): Partial<Delays> => {
  const promotionWritable = 5_000 + random() * 40_000;
  return { promotionWritable, promotionVisible: promotionWritable + random() * 30_000 };
};

const hasTakenOver = ({ see }: Stage, { standby }: Lap): boolean =>
  see.writer() === standby && see.published(standby)?.primaryRegion === standby;

/**
 * Whether the endpoint is published everywhere, the DNS record has moved, data arrives at the old primary within the
 * loss limit, and nothing runs. If the next loss came earlier, the other Region would not know how far it is behind,
 * and would ask people.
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

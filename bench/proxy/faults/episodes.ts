import { setTimeout as wait } from 'node:timers/promises';
import { type Client, channel } from './client.ts';
import { failOver, type InjectedFault, replaceNode, stall, switchOver } from './faults.ts';
import type { Episode } from './history.ts';
import { type Stage, within } from './stage.ts';

type Random = () => number;

/** A fault whose random parameters have all been chosen. `ms` is its approximate duration. */
interface PlannedFault {
  readonly title: string;
  readonly ms: number;
  readonly play: (stage: Stage) => Promise<InjectedFault>;
}

/** How long an episode waits for its clients. This is longer than the judge allows. */
const TIMEOUT_MS = 15_000;

/**
 * Injects one random fault, with optional reloads and a connection burst. Resolves once the datastore has fully
 * recovered.
 */
export const runEpisode = async (stage: Stage, random: Random): Promise<Episode> => {
  const { title, ms, play } = (faults[between(random, 0, faults.length - 1)] ?? noFault)(random);
  const randomDelayMs = (): number => between(random, 0, ms + 1000);
  const first = randomDelayMs();
  const reloads = [first, first + between(random, 100, 3000)].slice(0, Math.max(0, between(random, -2, 2)));
  const burst = random() < 0.3 ? { afterMs: randomDelayMs(), size: between(random, 200, 500) } : undefined;
  const longLived = stage.clients;
  const reload = (): number => {
    process.kill(stage.proxy.pid, 'SIGUSR2');
    return Date.now();
  };
  const reloaded = Promise.all(reloads.map((afterMs) => wait(afterMs).then(reload)));
  const visiting = burst && wait(burst.afterMs).then(() => stage.admit({ role: 'visitor', mode: 'proxy' }, burst.size));
  const { aftermath, ...fault } = await play(stage);
  await Promise.all([aftermath?.(), untilWorking(stage, { clients: longLived, since: fault.to })]);
  const [reloadsAt, visitors = []] = await Promise.all([reloaded, visiting]);
  await within(TIMEOUT_MS, () => visitors.every(({ isAnswered }) => isAnswered));
  const pendingClients = visitors.filter(({ isAnswered }) => !isAnswered).length;
  await stage.heal();
  await wait(between(random, 1000, 4000));
  stage.dismiss(visitors);
  const extras = [
    ...reloads.map((afterMs) => `a reload after ${formatSecondsFromMs(afterMs)}`),
    ...(burst ? [`${burst.size} new connections after ${formatSecondsFromMs(burst.afterMs)}`] : []),
  ];
  return { ...fault, title: [title, ...extras].join('; '), primary: stage.primary.ip, reloadsAt, pendingClients };
};

/**
 * Waits until the primary has responded to every client. Subscribers and blockers are only sent data during this wait.
 */
export const untilWorking = (
  { primary }: Stage,
  { clients, since }: { clients: readonly Client[]; since: number },
): Promise<boolean> =>
  within(TIMEOUT_MS, async () => {
    const waiting = clients.filter(({ lastSuccess: last }) => !(last?.node === primary.ip && last.at >= since));
    for (const { role, name } of waiting) {
      if (role === 'subscriber') await primary.control.publish(channel, 'news');
      if (role === 'blocker') await primary.control.multi().del(name).rpush(name, 'job').exec();
    }
    return waiting.length === 0;
  });

export const formatSecondsFromMs = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

const between = (random: Random, least: number, most: number): number =>
  least + Math.floor(random() * (most - least + 1));

/** Returns 1 to 30 s. Half of the values are under 8 s, the range that contains the proxy's thresholds. */
const silenceMs = (random: Random): number => Math.round(1000 + 29_000 * random() ** 2);

const noFault = (): PlannedFault => ({
  title: 'nothing fails',
  ms: 2000,
  play: async () => ({ from: Date.now(), to: await wait(2000).then(Date.now) }),
});

const primaryStall = (random: Random): PlannedFault => {
  const ms = silenceMs(random);
  const play: PlannedFault['play'] = (stage) => stall(stage, { node: stage.primary, ms });
  return { title: `the primary stalls for ${formatSecondsFromMs(ms)}`, ms, play };
};

const replicaStall = (random: Random): PlannedFault => {
  const [ms, choice] = [silenceMs(random), between(random, 0, 1)];
  const play: PlannedFault['play'] = (stage) => stall(stage, { node: stage.standby(choice), ms });
  return { title: `a replica stalls for ${formatSecondsFromMs(ms)}`, ms, play };
};

const switchover = (random: Random): PlannedFault => {
  const [unannouncedMs, choice] = [between(random, 0, 3000), between(random, 0, 1)];
  const play: PlannedFault['play'] = (stage) => switchOver(stage, { newPrimary: stage.standby(choice), unannouncedMs });
  return {
    title: `a switchover, with the key changed after ${formatSecondsFromMs(unannouncedMs)}`,
    ms: unannouncedMs,
    play,
  };
};

const failover = (random: Random): PlannedFault => {
  const [lostMs, choice] = [silenceMs(random), between(random, 0, 1)];
  const [unannouncedMs, downtimeMs] = [between(random, 0, 2000), between(random, 0, 8000)];
  const times = [lostMs, unannouncedMs, downtimeMs].map(formatSecondsFromMs);
  return {
    title: `a failover after ${times[0]}, with the key changed ${times[1]} later and the old primary back ${times[2]} after that`,
    ms: lostMs + unannouncedMs + downtimeMs,
    play: (stage) => failOver(stage, { newPrimary: stage.standby(choice), lostMs, unannouncedMs, downtimeMs }),
  };
};

const newAddress = (random: Random): PlannedFault => {
  const [isPrimary, staysMaster] = [random() < 0.8, random() < 0.5];
  const staleMs = random() < 0.4 ? between(random, 1000, 3000) : 0;
  const oldNodeResult = staysMaster ? 'stays a master' : 'becomes a replica';
  const title = isPrimary
    ? `the primary gets a new address, and its old node ${oldNodeResult}`
    : 'a replica gets a new address';
  return {
    title: staleMs > 0 ? `${title}; DNS is stale for ${formatSecondsFromMs(staleMs)}` : title,
    ms: staleMs > 0 ? 2500 + staleMs : 0,
    play: (stage) =>
      replaceNode(stage, { oldPrimary: isPrimary ? stage.primary : stage.standby(), staysMaster, staleMs }),
  };
};

/** A fault that is listed twice occurs twice as often. */
const faults: readonly ((random: Random) => PlannedFault)[] = [
  noFault,
  primaryStall,
  primaryStall,
  replicaStall,
  switchover,
  failover,
  newAddress,
  newAddress,
];

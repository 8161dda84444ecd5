import { getHaproxyVersion } from '../../../sandbox/proxy.ts';
import { seededRandom } from '../../../sandbox/world/options.ts';
import { printTable } from '../../table.ts';
import { writesKey } from './client.ts';
import { formatSecondsFromMs, runEpisode, untilWorking } from './episodes.ts';
import type { Episode, History, Role } from './history.ts';
import { evaluateProxy, limitsMs, type ProxyVerdict, type Violation } from './judge.ts';
import { type Stage, withFaultStage } from './stage.ts';

export interface Soak {
  readonly seed: number;
  readonly minutes: number;
  readonly staleReads: boolean;
}

interface Line {
  readonly at: number;
  readonly text: string;
}

const clientRoles: readonly Role[] = ['writer', 'writer', 'reader', 'subscriber', 'blocker', 'caller'];

/** Injects the seed's faults in real time and prints the verdict. Returns whether the proxy behaved as documented. */
export const soak = (settings: Soak): Promise<boolean> =>
  withFaultStage(settings, async (stage) => {
    const { seed, minutes, staleReads } = settings;
    const log = followLog(stage);
    for (const role of clientRoles) for (const mode of ['proxy', 'direct'] as const) stage.admit({ role, mode });
    await untilWorking(stage, { clients: stage.clients, since: 0 });
    const [random, startedAt] = [seededRandom(seed), Date.now()];
    const episodes: Episode[] = [];
    while (Date.now() < startedAt + minutes * 60_000) {
      const episode = await runEpisode(stage, random);
      episodes.push(episode);
      console.error(`bench proxy: at ${formatSecondsFromMs(episode.from - startedAt)}, ${episode.title}`);
    }
    stage.dismiss(stage.clients);
    const stored = new Set(await stage.primary.control.smembers(writesKey));
    const history = { staleReads, episodes, stored, connections: stage.connections, calls: stage.calls };
    const verdict = evaluateProxy(history);
    for (const episode of episodes) printViolations(episode, { episodes, verdict, log, startedAt });
    printSummary(settings, { history, verdict });
    return verdict.violations.every(isDocumentedLimit);
  });

/** docs/proxy.md states that HAProxy before 3.2 cannot close a connection during its handshake. */
const isDocumentedLimit = ({ rule }: Violation): boolean =>
  rule === 'stuck' && getHaproxyVersion().localeCompare('3.2', 'en', { numeric: true }) < 0;

const formatConclusion = ({ violations }: ProxyVerdict): string => {
  if (violations.length === 0) return 'The proxy did not violate any rules.';
  return violations.every(isDocumentedLimit)
    ? 'The proxy only violated the "stuck" rule, which HAProxy before 3.2 cannot meet.'
    : 'THE PROXY VIOLATED A RULE: see the timelines above.';
};

/** The routine messages that HAProxy logs when it starts and stops. */
const routine = /IP from 0\.0\.0\.0|READY|stopped \(cumulated|haproxy version is|path to executable|Loading success/;

/** Collects the proxy's log lines with their arrival times. */
const followLog = ({ proxy }: Stage): readonly Line[] => {
  const lines: Line[] = [];
  let read = 0;
  const collect = (): void => {
    const fresh = proxy.log().slice(read, proxy.log().lastIndexOf('\n') + 1);
    read += fresh.length;
    for (const text of fresh.split('\n').slice(0, -1))
      if (!routine.test(text)) lines.push({ at: Date.now(), text: `  log: ${text}` });
  };
  setInterval(collect, 50).unref();
  return lines;
};

interface Evidence {
  readonly episodes: readonly Episode[];
  readonly verdict: ProxyVerdict;
  readonly log: readonly Line[];
  readonly startedAt: number;
}

/** Prints one timeline with the first violation of each rule, the injected faults and the proxy's log. */
const printViolations = (episode: Episode, { episodes, verdict, log, startedAt }: Evidence): void => {
  const index = episodes.indexOf(episode);
  const isDuring = ({ at }: { readonly at: number }): boolean =>
    (index === 0 || at >= episode.from) && at < (episodes[index + 1]?.from ?? Number.POSITIVE_INFINITY);
  const broken = Map.groupBy(verdict.violations.filter(isDuring), ({ rule }) => rule);
  if (broken.size === 0) return;
  const lines = [
    ...[...broken.values()].flatMap(describeFirstViolation),
    ...describeEpisode(episode),
    ...log.filter(isDuring),
  ];
  console.log(`\nAt ${formatSecondsFromMs(episode.from - startedAt)}, ${episode.title}:`);
  for (const { at, text } of lines.toSorted((a, b) => a.at - b.at))
    console.log(`${formatSecondsFromMs(at - episode.from).padStart(9)}  ${text}`);
};

const describeFirstViolation = (violations: readonly Violation[]): readonly Line[] =>
  violations.slice(0, 1).map(({ rule, at, message }) => {
    const lastMs = (violations.at(-1)?.at ?? at) - at;
    const more =
      violations.length > 1 ? `, and ${violations.length - 1} more in the next ${formatSecondsFromMs(lastMs)}` : '';
    return { at, text: `VIOLATION ${rule}: ${message}${more}` };
  });

const describeEpisode = ({ silent, replaced, demoted, misled, reloadsAt, to, primary }: Episode): readonly Line[] => [
  ...(silent ? [{ at: silent.from, text: `${silent.node} stops responding` }] : []),
  ...(replaced ? [{ at: replaced.from, text: `${replaced.node} is replaced` }] : []),
  ...(demoted ? [{ at: demoted.from, text: `${demoted.node} becomes a replica` }] : []),
  ...(misled ? [{ at: misled.from, text: 'DNS returns the old address again' }] : []),
  ...reloadsAt.map((at) => ({ at, text: 'the proxy is reloaded' })),
  { at: to, text: `the fault has cleared, and the primary is ${primary}` },
];

const printSummary = (settings: Soak, { history, verdict }: { history: History; verdict: ProxyVerdict }): void => {
  const { episodes, connections, calls } = history;
  const proxied = connections.filter(({ mode }) => mode === 'proxy');
  const broken = (name: Violation['rule']): number => verdict.violations.filter(({ rule }) => rule === name).length;
  const counts = {
    episodes: episodes.length,
    'primary node changes': episodes.filter(({ replaced }) => replaced).length,
    reloads: episodes.flatMap(({ reloadsAt }) => reloadsAt).length,
    'acknowledged writes': calls.filter(({ mode, write }) => mode === 'proxy' && write).length,
    '  lost unavoidably': verdict.unavoidableLosses,
    '  lost by the proxy': broken('lost-write'),
    connections: proxied.length,
    '  ended': proxied.filter(({ endedAt }) => endedAt).length,
    '  ended without a reason': broken('needless-end'),
    'errors without a reason': broken('error'),
    'clients that recovered too late': broken('late'),
    'closes and delays caused by a stuck handshake': broken('stuck'),
    'longest delay behind a direct client, in ms': verdict.slowestMs,
    ...(settings.staleReads && { 'outages without a timely read': broken('no-read') }),
  };
  printTable(
    `Seed ${settings.seed} for ${settings.minutes} min, HAProxy ${getHaproxyVersion()}, ${settings.staleReads ? 'with' : 'without'} PROXY_STALE_READS`,
    Object.entries(counts).map(([what, count]) => ({ 'through the proxy': what, count })),
    [
      `No proxy can save a write that was not yet replicated, or that a replaced master accepts before the change is detectable.\nThe judge allows ${formatSecondsFromMs(limitsMs.check)} after the key changes, and ${formatSecondsFromMs(limitsMs.address)} after the last stale DNS response.`,
      formatConclusion(verdict),
    ],
  );
};

import { isNonAws } from '../../sandbox/faults.ts';
import { configOf } from '../simulation/assembly/shapes.ts';
import { loadHandlers } from '../simulation/functions/handlers.ts';
import { simulateRun } from '../simulation.ts';
import { type Site, sitesIn } from './call-site.ts';
import type { Cell } from './cell.ts';
import { faultsAt } from './faults-tried.ts';
import { type Flow, type FlowName, flows, isPublished } from './flows.ts';

const minuteMs = 60_000;
const everything = /^/;
/**
 * Normally a call is tried only in the first flow that makes it. These calls are tried in the given flow too, because
 * the functions that make them decide differently there.
 */
const tried: Partial<Readonly<Record<FlowName, RegExp>>> = {
  noWitness: /^(AssessHealth|RequestApproval|PromoteRegion|Reconcile)@heir/,
  automatic: everything,
  manual: /^(OpenIncident|AssessHealth|RequestApproval|PromoteRegion|CloseIncident)@/,
  reconcile: everything,
  lostCache: /^(OpenRestore|PublishCache|WatchCaches)@heir/,
  switchover: /^(AssessHealth|SwitchOver|CheckPromotion|FenceCache|VerifyCutover)@/,
};

/** On a game day, home takes over in the same way as the other Region does in a switchover. */
const isMirrored = (flow: FlowName, { at }: Site): boolean => flow === 'gameDay' && at === 'home';

/** A datastore's backups run beside a failover on their own schedule. The flows with a cache try those functions. */
const isIncidental = (flow: FlowName, line: string): boolean =>
  /^(\w+(Backups?|Snapshot)|WriteManifest)@/.test(line) && !configOf(flows[flow].shape ?? 'two').backups;

/** In these flows the home Region stays up, so its functions can hit faults that heal. */
const withoutOutage: readonly FlowName[] = ['reconcile', 'switchover', 'gameDay', 'restore'];

/**
 * All cells: every call of the flows with every fault that is tried there, which heals or never heals. Each flow is run
 * once to find its calls.
 */
export const cellsOf = async (names = Object.keys(flows) as readonly FlowName[]): Promise<readonly Cell[]> => {
  const cells: Cell[] = [];
  const known = new Set<string>();
  for (const flow of names) {
    const sites = [...(await sitesOf(flow, flows[flow]))].filter(
      ([line, site]) =>
        (tried[flow]?.test(line) || !known.has(line)) && !isMirrored(flow, site) && !isIncidental(flow, line),
    );
    for (const [line, site] of sites) {
      known.add(line);
      for (const fault of faultsAt(site))
        for (const ends of endsOf(site, flow)) cells.push({ flow, site, fault, ends });
    }
  }
  return cells;
};

/**
 * A Region that is down sends nothing to caches or resolvers, so a fault that heals before it recovers would not affect
 * any message.
 */
const endsOf = ({ service, at }: Site, flow: FlowName): readonly Cell['ends'][] =>
  isNonAws(service) && at === 'home' && !withoutOutage.includes(flow) ? ['never'] : ['heals', 'never'];

/**
 * The calls in a flow that can hit a fault, keyed by their text. These are the calls that arrive after the flow has
 * begun.
 */
const sitesOf = async (name: FlowName, flow: Flow): Promise<ReadonlyMap<string, Site>> => {
  const { isDone = isPublished, begin, mend, ...setting } = flow;
  let beganAt = 0;
  const scenario = {
    ...setting,
    name,
    about: 'Nothing goes wrong beside it.',
    play: async (stage: Parameters<typeof begin>[0]) => {
      beganAt = stage.now();
      await begin(stage);
      if (name === 'help') await stage.advance(6 * minuteMs);
      else await stage.until('the primary to be published', () => isDone(stage), { within: 15 * minuteMs });
      await stage.advance(2 * minuteMs);
      // The old primary returns, as at the end of a cell.
      stage.network.healAll();
      mend?.(stage);
      await stage.advance(2 * minuteMs);
    },
  };
  const { history, failure } = await simulateRun({ seed: 1, scenario });
  if (failure) throw failure;
  const heard = history.filter(({ at, detail }) => at >= beganAt && detail?.outcome !== 'Unreachable');
  return sitesIn(heard, [...(await loadHandlers()).keys()]);
};

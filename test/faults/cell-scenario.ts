import { hourMs } from '../../functions/shared/time.ts';
import { isNonAws } from '../../sandbox/faults.ts';
import { ticks } from '../simulation/run.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { type Cell, describeCell, ruleOf } from './cell.ts';
import { type Flow, flows, isPublished } from './flows.ts';

const minuteMs = 60_000;
/** Long enough for every step of a flow to hit the fault. */
const STRIKES_MS = 4 * minuteMs;
/**
 * A fault that never heals, and prevents a failover, lasts this long. By then a missing page counts as silence (L1).
 */
const LASTS_MS = 21 * minuteMs;
/** After this time, every scheduled function has run once. */
const TURN_MS = 65_000;
/**
 * How soon after healing a flow must have published the primary. `Reconcile` pauses up to 15 minutes between two runs.
 */
const PUBLISHED_WITHIN_MS = 20 * minuteMs;

/**
 * Builds the scenario for a cell: the flow begins, the fault is injected and healed, and the flow must then complete.
 * `onYes` is called for each approval.
 */
export const scenarioOf = (cell: Cell, onYes: () => void): Scenario => {
  const { isDone = isPublished, begin, mend, ...setting }: Flow = flows[cell.flow];
  const heals = cell.ends === 'heals';
  return {
    ...setting,
    name: describeCell(cell),
    about: `${cell.flow}, with a fault at one of its calls`,
    play: async (stage) => {
      const { site, fault } = ruleOf(cell);
      const heal = heals ? stage.faults.add(site, fault) : () => {};
      await begin(stage);
      await everyStepIsStruck(stage, cell, isDone);
      if (needsHome(cell)) {
        stage.network.heal(stage.primary);
        await stage.advance(STRIKES_MS);
      }
      mend?.(stage);
      heal();
      if (!heals) return;
      if (cell.flow === 'help') return await stage.advance(minuteMs);
      if (mayBeSeparating(cell)) await stage.advance(hourMs);
      await begin(stage);
      if (mayAsk(cell)) answerWhenAsked(stage, onYes);
      await stage.until('the primary to be published', () => isDone(stage), { within: PUBLISHED_WITHIN_MS });
    },
  };
};

/**
 * Waits until every step of the flow has had a chance to hit the fault. If only a workflow step can hit it, one cycle
 * of all schedules after the flow ends is enough, because nothing calls that step again.
 */
const everyStepIsStruck = async (
  stage: Stage,
  { site, ends }: Cell,
  isDone: (stage: Stage) => boolean,
): Promise<void> => {
  const begun = stage.now();
  const longest = ends === 'never' ? LASTS_MS : STRIKES_MS;
  const least = ticks(site.function) || isNonAws(site.service) ? STRIKES_MS : 0;
  const isOver = (): boolean => isDone(stage) && stage.see.executions().every(({ status }) => status !== 'RUNNING');
  let over: number | undefined;
  while (stage.now() - begun < longest) {
    over = isOver() ? (over ?? stage.now()) : undefined;
    if (over !== undefined && stage.now() - over >= TURN_MS && stage.now() - begun >= least) return;
    await stage.advance(5_000);
  }
};

/**
 * A limit in docs/safety.md: no run promotes for an hour after a separation that may have been requested. These faults
 * stop the call from reaching ElastiCache, which the function cannot detect.
 */
const mayBeSeparating = ({ site, fault }: Cell): boolean =>
  site.operation === 'DisassociateGlobalReplicationGroup' && fault.kind.endsWith('-before');

/** A Region that is down neither sends nor receives calls, so a fault there is hit only once it recovers. */
const needsHome = ({ site }: Cell): boolean => site.at === 'home' || (ticks(site.function) && site.to === 'home');

/**
 * `Probe` checks bound the possible loss. If checks or their cache readings are missing around the outage, the loss is
 * unknown and approval is requested. No other fault may cause an approval request after it has healed, except in the
 * default configuration, which always requires approval.
 */
const mayAsk = ({ flow, site: { function: name, service, operation } }: Cell): boolean =>
  flow === 'default' || flow === 'noWitness' || name === 'Probe' || service === 'redis' || operation === 'A';

const answerWhenAsked = ({ after, people, preferred }: Stage, onYes: () => void): void => {
  for (let turn = 1; turn <= 30; turn++)
    // There may be no open request at this time.
    after(turn * 30_000, () => people.approve(preferred, 'grace').then(onYes, () => {}));
};

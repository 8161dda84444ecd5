import { reportsProblemWith } from '../../sandbox/checkers/reading/consistency.ts';
import { checkAll, describeViolation, type Violation } from '../../sandbox/checkers.ts';
import type { SimulationRun } from '../simulation/run-record.ts';
import type { Scenario } from './stage.ts';

/** While clients may be misdirected, operators are paged again every hour (`functions/problems/reminders.ts`). */
const PAGED_WITHIN_MS = 65 * 60_000;

/**
 * Everything that is wrong with a run, one line each. Empty if every guarantee was kept and the scenario ended as
 * expected.
 */
export const problemsOf = (
  run: SimulationRun,
  scenario: Scenario,
  violations: readonly Violation[] = checkAll(run.record),
): readonly string[] => [
  ...(run.failure && (!swarmed(run) || isMistake(run.failure))
    ? [`the scenario could not be simulated: ${run.failure}`]
    : []),
  ...violations.map(describeViolation),
  ...unsettled(run, scenario),
  ...(swarmed(run) ? [] : unexpected(run, scenario)),
];

/** Whether the seed added faults. The scenario may then end differently, but every guarantee must still hold. */
const swarmed = ({ swarm }: SimulationRun): boolean => Object.keys(swarm).length > 0;

/** Whether the error is a bug in the scenario or the stage. No injected fault causes an error of these types. */
const isMistake = ({ name }: Error): boolean => /^(Type|Reference|Range)Error$/.test(name);

/** The differences that remain without a recent page about them. Empty if the world converged. */
const unsettled = ({ differences, history, record }: SimulationRun, { expect }: Scenario): readonly string[] => {
  if (differences.length === 0 || expect?.converges === false) return [];
  const pages = history.filter(({ kind, at }) => kind === 'page' && at > record.groundTruth.endedAt - PAGED_WITHIN_MS);
  const { datastores, backups } = record.config;
  const paged = Object.keys({ ...datastores, ...backups }).some((name) =>
    pages.some((page) => reportsProblemWith(page, name)),
  );
  return paged ? [] : differences.map((difference) => `not converged, and no page says so: ${difference}`);
};

const unexpected = (run: SimulationRun, { expect = {} }: Scenario): readonly string[] => {
  const { promotions, separations, primary, pages = [] } = expect;
  const said = run.history
    .filter(({ kind }) => kind === 'page')
    .map(({ detail }) => `${detail?.subject} ${detail?.message}`);
  const made = promotionsOf(run);
  const left = acceptedOf(run, 'separation');
  return [
    ...(promotions === undefined || promotions === made
      ? []
      : [`expected ${promotions} promotions, and there were ${made}`]),
    ...(separations === undefined || separations === left
      ? []
      : [`expected ${separations} separations, and there were ${left}`]),
    ...(primary === undefined || primary === run.final.writer
      ? []
      : [`expected the primary in ${primary}, and it is in ${run.final.writer}`]),
    ...pages.filter((words) => !said.some((page) => page.includes(words))).map((words) => `no page says: ${words}`),
  ];
};

/** Promotions that ElastiCache accepted from our functions. */
export const promotionsOf = (run: SimulationRun): number => acceptedOf(run, 'promotion');

const acceptedOf = ({ history }: SimulationRun, what: 'promotion' | 'separation'): number =>
  history.filter(({ name, detail }) => name === `elasticache:${what}-accepted` && detail?.principal !== 'administrator')
    .length;

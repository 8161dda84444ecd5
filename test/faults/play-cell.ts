import { play } from '../simulation/run.ts';
import { problemsOf } from '../stage/verdict.ts';
import { type Cell, describeCell, ruleOf } from './cell.ts';
import { scenarioOf } from './cell-scenario.ts';

const PATIENCE_MS = 12 * 60_000;

/** The result of a cell. `faults` and `met` are lists because the readers of the report expect lists. */
export interface CellResult {
  readonly cell: string;
  readonly flow: string;
  readonly ends: Cell['ends'];
  readonly faults: readonly string[];
  /** How many calls hit the fault. If none did, the cell proves nothing. */
  readonly met: readonly number[];
  /** Everything that was wrong, one line each. */
  readonly problems: readonly string[];
  /** Whether the flow requested and received approval after the fault had healed (L1). */
  readonly byAYes: boolean;
}

/** Runs one cell in the simulation. */
export const playCell = async (cell: Cell, seed: number): Promise<CellResult> => {
  const { flow, fault, ends } = cell;
  let isApproved = false;
  const scenario = scenarioOf(cell, () => {
    isApproved = true;
  });
  const lasting = ends === 'never' ? [ruleOf(cell)] : [];
  const run = await play({ seed, scenario, lasting, patienceMs: PATIENCE_MS });
  const result = { cell: describeCell(cell), flow, ends, faults: [fault.kind], met: [run.met.get(fault) ?? 0] };
  return { ...result, problems: problemsOf(run, scenario), byAYes: isApproved };
};

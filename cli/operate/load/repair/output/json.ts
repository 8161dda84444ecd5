import { countKeys } from '../../key-groups.ts';
import { describeEnds, identifyGroup, listRefusals } from '../../output/json.ts';
import { formatKeys } from '../../output/planned-load.ts';
import { differences, doubts } from '../findings.ts';
import { listRepairWarnings } from './plan-lines.ts';
import {
  countFindings,
  formatUndoCommand,
  isComplete,
  listDoubts,
  type PlannedRepair,
  type RepairResult,
} from './planned-repair.ts';
import { listComparedGroups } from './tables.ts';

/** Without a result, it describes a dry run. */
export const toRepairJson = (repair: PlannedRepair, result?: RepairResult): object => {
  const { plan, keysTo } = repair;
  const { problem, refused } = result ?? plan;
  const [success, failure] = result ? ['complete', 'incomplete'] : ['planned', 'blocked'];
  const notCompared = countFindings(plan, doubts);
  const leftAlone = notCompared + countKeys(refused);
  const folder = result?.undoFolder;
  return {
    outcome: isComplete(plan, result) ? success : failure,
    problem: problem?.message ?? (leftAlone > 0 ? `gdf leaves ${formatKeys(leftAlone)} alone` : undefined),
    ...describeEnds(repair),
    keys: {
      same: countFindings(plan, ['same']),
      differing: countFindings(plan, differences),
      missing: plan.missing + countKeys(plan.refused),
      notCompared,
      overwritten: result?.overwritten ?? 0,
      added: result?.added ?? 0,
      changed: countFindings(plan, ['changed']) + (result?.changed ?? 0),
      expired: countFindings(plan, ['expired']) + (result?.expired ?? 0),
      filtered: plan.filtered,
    },
    queues: plan.queues,
    groups: listComparedGroups(plan).map((group) => {
      const { same, differing, getExpiry, loseExpiry, missing, changed } = group;
      return { ...identifyGroup(repair, group), same, differing, getExpiry, loseExpiry, missing, changed };
    }),
    notCompared: listDoubts(plan).map((group) => ({ ...identifyGroup(repair, group), cause: group.reason })),
    refused: listRefusals(repair, refused),
    keysTo,
    undo: folder && { folder, command: formatUndoCommand(repair, folder) },
    warnings: listRepairWarnings(repair),
  };
};

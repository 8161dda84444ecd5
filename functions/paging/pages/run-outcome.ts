import type { Outcome, Run } from '../../contract/execution.ts';
import type { Region } from '../../contract/region.ts';
import type { RunState } from '../../contract/run-state.ts';
import { hasEvidenceOfLoss } from '../../failover/outcome.ts';
import { rebuildSection } from '../../shared/runbook-link.ts';
import { buildAcknowledgeCommand } from './acknowledge-command.ts';
import type { Page } from './page.ts';
import { buildChangedOpening, describeChange } from './run-changed.ts';
import { getPageKind, type OutcomePageInput } from './run-outcome-parts.ts';
import {
  buildStoppedOpening,
  describeStop,
  getBlockedHeadline,
  getDeclineOverrides,
  listCurrentBlockers,
} from './run-unchanged.ts';

/**
 * The page for a finished run: what happened, what is left to do, and the commands to override the guards or end the
 * cooldown.
 */
export const buildRunOutcomePage = (facts: OutcomePageInput): Page => {
  const { outcome, state, otherRegions = [], outage } = facts;
  const { run, assessment } = state;
  const evidence = assessment?.evidence;
  const { datastore, region } = outcome;
  const hasChanged = outcome.outcome !== 'held' && outcome.outcome !== 'planned';
  const kind = getPageKind(outcome, run);
  return {
    kind,
    datastore,
    region,
    outage,
    headline: outcome.outcome === 'held' ? getBlockedHeadline(outcome, evidence) : undefined,
    ...(hasChanged
      ? { ...buildChangedOpening(facts), ...describeChange(outcome, state) }
      : { ...buildStoppedOpening(facts), ...describeStop(facts) }),
    commands: isSuperseded(state) ? [] : listAcknowledgeCommands(outcome, { otherRegions, mode: run.mode }),
    execution: run.execution.id,
    runbookSections: listRunbookSections(outcome, state.run),
    ...(hasEvidenceOfLoss(state) && { opensIncident: true }),
    ...(kind === 'degraded' && { resolvedBy: 'publication' }),
    ...(outcome.heldBy === 'ApprovalDeclined' && getDeclineOverrides(facts)),
  };
};

/** The page's runbook sections: one for each reason that the run was held, or the section on what to do next. */
const listRunbookSections = (
  { outcome, degraded, objections: blockers, heldBy }: Outcome,
  { mode }: Pick<Run, 'mode'>,
): Page['runbookSections'] => {
  if (outcome === 'separated') return [rebuildSection];
  if (outcome === 'lossless' || outcome === 'lossy' || outcome === 'adopted')
    return degraded.length > 0 ? ['What is left to do', afterOutageSection] : [afterOutageSection];
  const guards = listCurrentBlockers({ heldBy, objections: blockers }).map(({ guard }) => guard);
  const operationSection = mode === 'switchover' ? 'Switch over' : 'Fail over';
  const [first = outcome === 'planned' ? operationSection : 'Holds', ...rest] = [
    ...(heldBy ? [heldBy] : []),
    ...guards,
  ];
  return [first, ...rest];
};

const afterOutageSection = 'After it is over';

/** While a higher epoch is published, acknowledging this promotion has no effect. */
const isSuperseded = ({ publication }: RunState): boolean =>
  publication?.some((part) => 'failed' in part && part.failed.Error === 'Superseded') ?? false;

const listAcknowledgeCommands = (
  { outcome, datastore, region, epoch, promotedAt }: Outcome,
  { otherRegions, mode }: { otherRegions: readonly Region[]; mode: Run['mode'] },
): NonNullable<Page['commands']> => {
  // A separation is followed by a rebuild rather than a cooldown, and a switchover does not start a cooldown.
  if (outcome === 'separated' || !epoch || promotedAt === undefined || mode === 'switchover') return [];
  if (otherRegions.length === 0) return [];
  const label = `During the cooldown, automation will not fail over to ${otherRegions.join(' or ')}. If this failover was justified, you can end the cooldown`;
  return [{ label, condition: 'if', ...buildAcknowledgeCommand({ datastore, region, epoch, promotedAt }) }];
};

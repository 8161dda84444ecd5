import { buildFactsFromEvidence } from '../../../functions/advice/facts-from-evidence.ts';
import { findFailoverAlternative } from '../../../functions/advice/next-step.ts';
import type { Advice } from '../../../functions/contract/advice.ts';
import { Outcome, type PlannedCall } from '../../../functions/contract/execution.ts';
import { parseLenient } from '../../../functions/contract/lenient-parse.ts';
import { parseJson } from '../../../functions/contract/parse-json.ts';
import { RunState } from '../../../functions/contract/run-state.ts';
import { buildOverrideInput } from '../../../functions/failover/override.ts';
import { evaluateAvailability } from '../../../functions/health/availability.ts';
import { readLaterChecks } from '../../../functions/health/io/read-later-checks.ts';
import {
  getSignalsAtClose,
  isAssessmentOutdated,
  type LaterChecks,
} from '../../../functions/health/signals-at-close.ts';
import {
  buildOverrideRequest,
  buildSeparationCommand,
  formatExpectedLoss,
  formatRisks,
} from '../../../functions/paging/pages/lines.ts';
import type { Page, PageRequest } from '../../../functions/paging/pages/page.ts';
import { buildPromotionCommand, buildRunFailurePage } from '../../../functions/paging/pages/run-failed.ts';
import { buildRunOutcomePage } from '../../../functions/paging/pages/run-outcome.ts';
import { getDnsClientsAfterRun } from '../../../functions/publication/dns-clients.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { getRemedy } from '../../../functions/shared/errors.ts';
import { getLockOwner } from '../../../functions/state/lock.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import { openRegionJournal, readRegionIncident } from '../../aws/region-journal.ts';
import type { Session } from '../../aws/session.ts';
import { resolveDatastore } from '../../config/datastores.ts';
import { gdf } from '../../output/programs.ts';
import { OutcomeUnknown } from '../../output/usage-error.ts';
import type { CompletedRun } from '../../runs/follow-run.ts';

/** Builds the page for a run of the failover workflow. */
export const buildFailoverRunPage = async (session: Session, { arn, end, state }: CompletedRun): Promise<Page> => {
  const now = new Date();
  const outcome = parseLenient(Outcome, end.output);
  const fullState = parseLenient(RunState, state);
  const region = arn.split(':')[3] ?? '';
  const partialState = parseLenient(RunState.partial(), state) ?? {};
  const readRecentChecks = () => readChecksSinceAssessment(session, { ...partialState, region, now });
  if (outcome && fullState) {
    const recentChecks =
      outcome.heldBy === 'ApprovalDeclined' || outcome.heldBy === 'Unanswered' ? await readRecentChecks() : {};
    const availability = evaluateAvailability(
      getSignalsAtClose(fullState.assessment, { ...recentChecks, recoveredAt: undefined, now, heldBy: outcome.heldBy }),
    );
    const [, datastore] = resolveDatastore(session.config, fullState.run.datastore);
    const [dns, cooldownSeconds] = [getDnsClientsAfterRun(fullState, datastore), datastore.policy.cooldown];
    const page = buildRunOutcomePage({
      outcome: { ...outcome, plan: [] },
      state: fullState,
      availability,
      dns,
      cooldownSeconds,
    });
    const facts = [...page.facts, ...describeExpectedLoss(fullState, outcome)];
    const details = [...(page.details ?? []), ...(outcome.plan ?? []).flatMap(formatPlannedCall)];
    return { ...page, facts, details, requests: [...(page.requests ?? []), ...suggestOverride(fullState, outcome)] };
  }
  // The advice for a failed run could be harmful if this run has moved the primary.
  if (end.status === 'SUCCEEDED')
    throw new OutcomeUnknown(
      `the run has finished, but this version of gdf cannot read its result: see ${gdf} history${session.flags}`,
    );
  const datastore = String(Object(Object(state).run ?? state).datastore);
  const [, settings] = resolveDatastore(session.config, datastore);
  const error = { Error: end.error ?? end.status, Cause: end.cause };
  return buildRunFailurePage({
    region,
    datastore,
    error,
    now,
    execution: arn,
    remedy: getRemedy(error.Error),
    state: partialState,
    later: await readRecentChecks(),
    intent: await readIntent(session, { arn, datastore, region }),
    manualPromotion: buildPromotionCommand(settings, region),
    lastResort: buildSeparationCommand(settings, region),
  });
};

/** The user confirms a failover based on its dry run, so the dry run must show the expected loss and the risks. */
const describeExpectedLoss = ({ run, assessment }: RunState, { outcome }: Outcome): readonly Advice[] =>
  outcome === 'planned' && run.mode !== 'switchover' && assessment?.evidence.roles.here === 'SECONDARY'
    ? [...formatExpectedLoss(assessment.evidence), ...formatRisks(assessment.evidence)]
    : [];

/**
 * A dry run's page does not suggest an override. This adds the override that a real run would need, if a failover can
 * help.
 */
const suggestOverride = ({ run, assessment }: RunState, { outcome, region }: Outcome): readonly PageRequest[] =>
  outcome === 'planned' &&
  run.mode !== 'switchover' &&
  assessment?.decision.action === 'hold' &&
  !findFailoverAlternative(buildFactsFromEvidence(assessment.evidence))
    ? [
        buildOverrideRequest(region, buildOverrideInput({ datastore: run.datastore, ...assessment }), {
          evidence: assessment.evidence,
        }),
      ]
    : [];

const readChecksSinceAssessment = async (
  session: Session,
  { run, assessment, region, now }: Partial<RunState> & { readonly region: string; readonly now: Date },
): Promise<LaterChecks | undefined> => {
  if (!run || !isAssessmentOutdated(assessment, now)) return undefined;
  const read = async () => readLaterChecks(await openRegionJournal(session, region), run.datastore);
  return valueOrUndefined(await callWithTimeout(session, region, read));
};

const readIntent = async (
  session: Session,
  { arn, datastore, region }: { readonly arn: string; readonly datastore: string; readonly region: string },
) => {
  const incident = await readRegionIncident(session, { name: datastore, region });
  if (incident.outcome !== 'answered') return 'unreadable' as const;
  return incident.value.intent?.owner === getLockOwner({ id: arn }) ? incident.value.intent : undefined;
};

/**
 * Formats a call from a dry run as a diff, with old values after `-` and new values after `+`. For JSON, only the
 * changed fields are shown. Pure.
 */
export const formatPlannedCall = ({ call, before, after }: PlannedCall): readonly string[] => {
  const [oldJson, newJson] = [parseLeadingJson(before), parseLeadingJson(after)];
  const heading = ['', `Would call ${call}`];
  if (!newJson)
    return [...heading, ...(before === after ? [`    ${after} (no change)`] : [`  - ${before}`, `  + ${after}`])];
  const changes = [...new Set([...(oldJson?.members.keys() ?? []), ...newJson.members.keys()])].flatMap((key) => {
    const [oldValue, newValue] = [oldJson?.members.get(key), newJson.members.get(key)];
    if (oldValue === newValue) return [];
    return [
      ...(oldValue === undefined ? [] : [`  - ${key}: ${oldValue}`]),
      ...(newValue === undefined ? [] : [`  + ${key}: ${newValue}`]),
    ];
  });
  return [
    ...heading,
    ...(oldJson ? [] : [`  - ${before}`]),
    ...changes,
    ...(newJson.caveat ? [`  + ${newJson.caveat}`] : []),
  ];
};

/** Parses the JSON object at the start of a text, and returns its fields and the text after it. */
const parseLeadingJson = (text: string) => {
  const [, json, caveat = ''] = /^(\{.*\})(.*)$/.exec(text) ?? [];
  const value = parseJson(json);
  return value === undefined ? undefined : { members: new Map(flatten(value, [])), caveat: caveat.trim() };
};

const flatten = (value: unknown, path: readonly string[]): readonly (readonly [string, string])[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, member]) => flatten(member, [...path, key]))
    : [[path.join('.'), String(value)]];

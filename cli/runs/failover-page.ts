import { factsOfEvidence } from '../../functions/advice/facts-of-evidence.ts';
import { insteadOfFailover } from '../../functions/advice/next-step.ts';
import type { Advice } from '../../functions/contract/advice.ts';
import { Outcome, type PlannedCall } from '../../functions/contract/execution.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import { parseJson } from '../../functions/contract/parse-json.ts';
import { RunState } from '../../functions/contract/run-state.ts';
import { overrideOf } from '../../functions/failover/override.ts';
import { whoCanWrite } from '../../functions/health/availability.ts';
import { readLaterChecks } from '../../functions/health/io/read-later-checks.ts';
import { isOutdated, type LaterChecks, signsAtClose } from '../../functions/health/signs-at-close.ts';
import { lossLines, overrideRequest, riskLines, separationCommand } from '../../functions/paging/pages/lines.ts';
import type { Page, PageRequest } from '../../functions/paging/pages/page.ts';
import { helpPage, promotionCommand } from '../../functions/paging/pages/run-failed.ts';
import { outcomePage } from '../../functions/paging/pages/run-outcome.ts';
import { dnsClientsAfter } from '../../functions/publication/dns-clients.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { remedyOf } from '../../functions/shared/errors.ts';
import { ownerOf } from '../../functions/state/claim.ts';
import { journalIn, readIncidentIn } from '../aws/journal-in.ts';
import { askInTime } from '../aws/reach-aws.ts';
import { theDatastore } from '../datastores.ts';
import { gdf } from '../programs.ts';
import type { Session } from '../session.ts';
import { OutcomeUnknown } from '../usage-error.ts';
import type { EndedRun } from './follow-run.ts';

/** Builds the page for a run of the failover workflow. */
export const failoverPage = async (session: Session, { arn, end, state }: EndedRun): Promise<Page> => {
  const now = new Date();
  const outcome = knownParts(Outcome, end.output);
  const whole = knownParts(RunState, state);
  const region = arn.split(':')[3] ?? '';
  const known = knownParts(RunState.partial(), state) ?? {};
  const readLater = () => laterChecksOf(session, { ...known, region, now });
  if (outcome && whole) {
    const later = outcome.heldBy === 'ApprovalDeclined' || outcome.heldBy === 'Unanswered' ? await readLater() : {};
    const availability = whoCanWrite(
      signsAtClose(whole.assessment, { ...later, servedSince: undefined, now, heldBy: outcome.heldBy }),
    );
    const [, datastore] = theDatastore(session.config, whole.run.datastore);
    const [dns, cooldownSeconds] = [dnsClientsAfter(whole, datastore), datastore.policy.cooldown];
    const page = outcomePage({ outcome: { ...outcome, plan: [] }, state: whole, availability, dns, cooldownSeconds });
    const facts = [...page.facts, ...plannedLoss(whole, outcome)];
    const details = [...(page.details ?? []), ...(outcome.plan ?? []).flatMap(plannedLines)];
    return { ...page, facts, details, requests: [...(page.requests ?? []), ...overrideOfPlan(whole, outcome)] };
  }
  // The advice for a failed run could be harmful if this run has moved the primary.
  if (end.status === 'SUCCEEDED')
    throw new OutcomeUnknown(
      `the run has finished, but this version of gdf cannot read its result: see ${gdf} history${session.flags}`,
    );
  const datastore = String(Object(Object(state).run ?? state).datastore);
  const [, settings] = theDatastore(session.config, datastore);
  const error = { Error: end.error ?? end.status, Cause: end.cause };
  return helpPage({
    region,
    datastore,
    error,
    now,
    execution: arn,
    remedy: remedyOf(error.Error),
    state: known,
    later: await readLater(),
    intent: await intentOf(session, { arn, datastore, region }),
    byHand: promotionCommand(settings, region),
    lastResort: separationCommand(settings, region),
  });
};

/** The user confirms a failover based on its dry run, so the dry run must show the expected loss and the risks. */
const plannedLoss = ({ run, assessment }: RunState, { outcome }: Outcome): readonly Advice[] =>
  outcome === 'planned' && run.mode !== 'switchover' && assessment?.evidence.roles.here === 'SECONDARY'
    ? [...lossLines(assessment.evidence), ...riskLines(assessment.evidence)]
    : [];

/**
 * A dry run's page does not suggest an override. This adds the override that a real run would need, if a failover can
 * help.
 */
const overrideOfPlan = ({ run, assessment }: RunState, { outcome, region }: Outcome): readonly PageRequest[] =>
  outcome === 'planned' &&
  run.mode !== 'switchover' &&
  assessment?.decision.action === 'hold' &&
  !insteadOfFailover(factsOfEvidence(assessment.evidence))
    ? [
        overrideRequest(region, overrideOf({ datastore: run.datastore, ...assessment }), {
          evidence: assessment.evidence,
        }),
      ]
    : [];

const laterChecksOf = async (
  session: Session,
  { run, assessment, region, now }: Partial<RunState> & { readonly region: string; readonly now: Date },
): Promise<LaterChecks | undefined> => {
  if (!run || !isOutdated(assessment, now)) return undefined;
  const read = async () => readLaterChecks(await journalIn(session, region), run.datastore);
  return valueIfAnswered(await askInTime(session, region, read));
};

const intentOf = async (
  session: Session,
  { arn, datastore, region }: { readonly arn: string; readonly datastore: string; readonly region: string },
) => {
  const incident = await readIncidentIn(session, { name: datastore, region });
  if (incident.outcome !== 'answered') return 'unreadable' as const;
  return incident.value.intent?.owner === ownerOf({ id: arn }) ? incident.value.intent : undefined;
};

/**
 * Formats a call from a dry run as a diff, with old values after `-` and new values after `+`. For JSON, only the
 * changed fields are shown. Pure.
 */
export const plannedLines = ({ call, before, after }: PlannedCall): readonly string[] => {
  const [old, next] = [membersIn(before), membersIn(after)];
  const heading = ['', `Would call ${call}`];
  if (!next)
    return [...heading, ...(before === after ? [`    ${after} (no change)`] : [`  - ${before}`, `  + ${after}`])];
  const changes = [...new Set([...(old?.members.keys() ?? []), ...next.members.keys()])].flatMap((key) => {
    const [was, becomes] = [old?.members.get(key), next.members.get(key)];
    if (was === becomes) return [];
    return [
      ...(was === undefined ? [] : [`  - ${key}: ${was}`]),
      ...(becomes === undefined ? [] : [`  + ${key}: ${becomes}`]),
    ];
  });
  return [...heading, ...(old ? [] : [`  - ${before}`]), ...changes, ...(next.remark ? [`  + ${next.remark}`] : [])];
};

/** Parses the JSON object at the start of a text, and returns its fields and the text after it. */
const membersIn = (text: string) => {
  const [, json, remark = ''] = /^(\{.*\})(.*)$/.exec(text) ?? [];
  const value = parseJson(json);
  return value === undefined ? undefined : { members: new Map(flattened(value, [])), remark: remark.trim() };
};

const flattened = (value: unknown, path: readonly string[]): readonly (readonly [string, string])[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, member]) => flattened(member, [...path, key]))
    : [[path.join('.'), String(value)]];

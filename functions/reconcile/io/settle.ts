import { ClaimLost, SwitchedOff } from '../../contract/errors.ts';
import type { Intent, ReconcileMemory } from '../../contract/journal.ts';
import { names } from '../../contract/names.ts';
import { lostKeys } from '../../health/candidate.ts';
import { pageOnce } from '../../paging/io/notify.ts';
import { wasEndPaged } from '../../paging/outage-log.ts';
import { finishedPage, recoveredPage } from '../../paging/pages/difference.ts';
import type { Page } from '../../paging/pages/page.ts';
import { renderPage } from '../../paging/pages/page.ts';
import { RecordNotChanged } from '../../publication/io/dns-record.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { minuteMs } from '../../shared/time.ts';
import { describeSwitch, inForceOf, mayAct } from '../../state/automation-switch.ts';
import type { Observation } from '../../state/observation.ts';
import type { ReconcileAction } from '../action.ts';
import type { Difference, Pass, ReconcilePorts } from '../pass.ts';
import { applyAction } from './apply.ts';

interface Decided {
  readonly next: ReconcileAction;
  readonly observation: Observation;
  readonly memory: ReconcileMemory | undefined;
  readonly isTtlTooLong: boolean;
}

/**
 * How long a difference may last that may pass by itself. Such a difference is paged from the third minute in a row.
 * The value is below two minutes, because a turn begins some seconds before or after its minute.
 */
export const someMinutesMs = 90_000;

/** Resolvers remember the old record for its TTL, which is at most 300 s. */
const resolversMs = 10 * minuteMs;

/** The names of errors, and of reasons to hold, that often pass by themselves. */
const passing: readonly string[] = [
  'TimeoutError',
  'RecordBusy',
  'Unreadable',
  'PrimaryUnpublished',
  'RolesUnclear',
  // The API of another Region is asked only once a minute. One late answer after a promotion leads to this reason.
  'Unconfirmed',
  // The Regions are deployed one after the other.
  'DeploymentsDiffer',
  // A switchover holds writes back, and a node that was promoted takes writes only after a while.
  'TakesNoWrites',
];

export const patienceFor = (reason: string): number => {
  if (reason === 'RecordUnresolved') return resolversMs;
  return passing.includes(reason) ? someMinutesMs : 0;
};

/** Takes the step. If anything prevents the step, returns a difference that people hear of. */
export const settle = async (ports: ReconcilePorts, pass: Pass, decided: Decided): Promise<Difference | undefined> => {
  const { next, observation } = decided;
  if (next.kind === 'hold') return next.reason === 'RunAtWork' ? undefined : heldBack(pass, next);
  const { automation } = observation;
  try {
    const blocked = await applyAction(ports, pass, { ...decided, next, allowed: mayAct(automation) });
    if (blocked === undefined) {
      if (next.kind === 'adopt' && next.recovered !== undefined && !wasPaged(decided.memory, 'JournalBehind'))
        await tellDone(ports, recoveredPage(pass, next.recovered));
      // If the record was published before, people were told then, and only the record was lost since.
      if (next.kind === 'finish' && !observation.incident.intent?.publishedAt)
        await pageFinished(ports, pass, observation);
      return next.kind === 'settled' ? reminder(next) : undefined;
    }
    const isConfigured = automation === pass.datastore.policy.automation;
    const off = isConfigured
      ? `failover.config.ts says ${automation}`
      : `the switch is ${describeSwitch(inForceOf(observation))}`;
    // Nothing was ever published here, and this Region was not promoted since.
    const isNew = observation.incident.epoch === undefined && (next.kind === 'first' || next.kind === 'copy');
    return {
      reason: 'AutomationOff',
      detail: `${blocked}, but ${off}`,
      // Whoever deployed it so knows that.
      ...(isConfigured && isNew && { isReminder: true }),
      // A run that has just ended may have changed the record after it was read.
      pageAfterMs: automation === 'unreadable' || next.kind === 'settled' ? someMinutesMs : 0,
      commands: switchOn(pass, observation),
      requests: byRun(pass, next.kind === 'copy' || next.kind === 'settled' ? undefined : { override: [] }),
    };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    // Somebody else is at work, for example another invocation of this `Reconcile`. The next minute shows the result.
    if (error instanceof ClaimLost) return undefined;
    // The next turn reads why the switch is off, and until when.
    if (error instanceof SwitchedOff)
      return { reason: 'AutomationOff', detail: error.message, pageAfterMs: someMinutesMs };
    const because = error instanceof RecordNotChanged && error.cause instanceof Error ? error.cause.name : error.name;
    return {
      reason: error.name,
      detail: error.message,
      pageAfterMs: patienceFor(because),
      // The published cluster may be lost. Only people know that.
      ...(error.name === 'DeploymentsDiffer' && { requests: byRun(pass, { override: [] }) }),
    };
  }
};

/**
 * Sends a page that asks nobody to do anything. A failure to send the page is only logged, because it is no difference
 * of its own.
 */
const tellDone = (ports: ReconcilePorts, page: Page): Promise<void> =>
  ports.pager.page(renderPage(page)).catch((error: unknown) => notTold(ports, error));

const notTold = ({ log }: ReconcilePorts, error: unknown): void =>
  log.warn('could not tell', { way: 'people', reason: String(error) });

/** Tells people the result of a promotion, if its own run could not. */
export const pageFinished = async (ports: ReconcilePorts, pass: Pass, observation: Observation): Promise<void> => {
  const { intent, outage } = observation.incident;
  const lost = intent && emptiedSince(observation, intent);
  if (intent?.kind === 'switchover') {
    const page = finishedPage(pass, intent, lost);
    if (!outage || outage.told.length === 0 || wasEndPaged(outage)) return tellDone(ports, page);
    // People were told that the run failed, or that clients cannot write. This page is the end of that, too.
    const over = { datastore: pass.name, topic: 'over', isAnswer: true, since: undefined, page: () => page } as const;
    await pageOnce(ports, over).catch((error: unknown) => notTold(ports, error));
    return;
  }
  if (intent?.kind !== 'promote' || intent.separateCalledAt) return;
  await pageOnce(ports, {
    datastore: pass.name,
    topic: 'over',
    isAnswer: false,
    replaced: intent.from,
    since: outage && Date.parse(outage.downSince ?? outage.since),
    page: (since) => ({ ...finishedPage(pass, intent, lost), outage: since }),
  }).catch((error: unknown) => notTold(ports, error));
};

/** Whether people were paged about a difference. Its end is then told as that of any other difference. */
export const wasPaged = (memory: ReconcileMemory | undefined, name: string): boolean =>
  memory?.standing?.some(({ reason, pagedAt }) => reason === name && pagedAt !== undefined) === true;

/** What shows that this Region's cache has lost its keys since it was promoted. A count that was not read shows nothing. */
const emptiedSince = ({ touch, readAt: now }: Observation, { calledAt }: Intent): string | undefined => {
  const shards = valueIfAnswered(touch)?.local?.shards ?? [];
  const isCounted = shards.length > 0 && shards.every(({ keys }) => keys !== undefined);
  return isCounted ? lostKeys(shards, { calledAt, now }) : undefined;
};

/** Nothing is wrong with what is published, but people have work to do that nobody else can do. */
const reminder = ({ notice }: Extract<ReconcileAction, { kind: 'settled' }>): Difference | undefined =>
  notice && { ...notice, pageAfterMs: 0, isReminder: true };

const heldBack = (
  pass: Pass,
  { reason, detail, byRun: run }: Extract<ReconcileAction, { kind: 'hold' }>,
): Difference => ({
  reason,
  detail,
  pageAfterMs: patienceFor(reason),
  requests: byRun(pass, run),
});

/** The request by which people can start a run that publishes a Region. */
const byRun = (
  { name, settings }: Pass,
  run: { readonly region?: string; readonly override: readonly string[] } | undefined,
): NonNullable<Page['requests']> => {
  if (run === undefined) return [];
  const { region = settings.region, override } = run;
  const input = { datastore: name, ...(override.length > 0 && { override }) };
  return [{ why: `If ${region} is the primary that clients should use`, region, input }];
};

/**
 * The command that deletes the switch, so that the configuration applies. If the configuration itself says `off`, only
 * a deployment can change that.
 */
export const switchOn = (
  { name, settings: { region }, datastore }: Pass,
  { automation }: Observation,
): NonNullable<Page['commands']> =>
  datastore.policy.automation === automation
    ? []
    : [
        {
          why: 'To turn automation on again, as configured',
          command: `aws ssm delete-parameter --region ${region} --name ${names.switchParameter(name)}`,
        },
      ];

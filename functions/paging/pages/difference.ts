import { advice, aws, stating } from '../../contract/advice.ts';
import type { Epoch } from '../../contract/epoch.ts';
import type { Intent } from '../../contract/journal.ts';
import type { Cooldown } from '../../contract/page.ts';
import { isLate } from '../../failover/outcome.ts';
import type { Availability } from '../../health/availability.ts';
import { detailAsAdvice, isDaily, nameOf, type Problem, rowOf, sectionOf, wakes } from '../../problems/problem.ts';
import { dnsTodo } from '../../publication/dns-lines.ts';
import { refusalQuotedIn } from '../../shared/redis-errors.ts';
import { rebuilding } from '../../shared/runbook-link.ts';
import { ended } from '../../shared/sentence.ts';
import { timeOf } from '../../shared/time.ts';
import { executionArnOf } from '../../state/claim.ts';
import type { Observation, Subject } from '../../state/observation.ts';
import { statedTime } from './figures.ts';
import { gdfCommand } from './gdf-command.ts';
import { fillAgain, ignoreQuestion, rebuildLines, servedBy, tellOwners, unknownLoss } from './lines.ts';
import type { Page } from './page.ts';
import { acknowledgeCommand } from './run-outcome.ts';

interface Place extends Pick<Page, 'region' | 'outage'> {
  readonly datastore: string;
  readonly availability: Availability;
}

/** A problem that only people can resolve. */
export const differencePage = ({ availability, ...place }: Place, problem: Problem): Page => {
  const { reason, error, detail, details, requests } = problem;
  const { summary, changed, explains, todo: usual } = rowOf(problem);
  const { todo = usual } = problem;
  const isSeparated = reason === 'Separated';
  const forDns = dnsTodo(availability.dns);
  // Clients that cannot write come before a reminder, unless the reminder names the cause.
  const isSecond = forDns !== undefined && isDaily(problem) && explains !== 'dns' && explains !== 'record';
  const problemLine = `${isSecond ? 'Another' : 'The'} problem: ${summary}${error ? ` with ${error}` : ''}.`;
  return {
    kind: 'difference',
    ...place,
    headline: error ?? reason,
    clients: availability,
    summary: problemLine,
    // A primary that is not published yet is not the cache that `availability` describes.
    refusal: reason === 'TakesNoWrites' ? refusalQuotedIn(detail) : undefined,
    todo: ((isSecond || reason === 'RecordNotChanged') && forDns) || todo,
    facts: [
      detailAsAdvice({ reason, detail: ended(`${error ?? reason}: ${detail}`) }),
      ...(isSecond ? [advice`To correct that: ${todo}`] : []),
      ...(changed === undefined ? [] : [changed]),
      ...(problem.facts ?? []),
    ],
    details: isSeparated ? rebuildLines({ ...place, region: 'the separated Region' }) : details,
    requests,
    commands: [
      ...(problem.commands ?? []),
      {
        why: 'To see the state',
        gdf: gdfCommand('status', place.datastore),
        command: aws(`elasticache describe-global-replication-groups --show-member-info --region ${place.region}`),
      },
    ],
    about: [sectionOf(reason), ...(isSeparated ? [rebuilding] : [])],
    opens: `DIFFERENCE/${nameOf(problem)}`,
    wakes: wakes(problem),
  };
};

/** A journal that was lost or restored from a backup is up to date again. */
export const recoveredPage = ({ name, here: region }: Pick<Subject, 'name' | 'here'>, detail: string): Page => ({
  kind: 'over',
  datastore: name,
  region,
  headline: 'JournalBehind is over',
  clients: servedBy(region),
  facts: [ended(`JournalBehind: ${detail}`), `${region} is now published again, under a new epoch.`],
  about: ['JournalBehind'],
});

/**
 * A run promoted this Region, but ended before it could page people. `Reconcile` did the rest. `lostKeys` is the
 * evidence that the new primary came back empty.
 */
export const finishedPage = (
  {
    name,
    here: region,
    datastore,
    dns,
    readAt,
  }: Pick<Observation, 'name' | 'here' | 'datastore' | 'readAt'> & Pick<Availability, 'dns'>,
  { kind, from, owner, calledAt, fence, epoch }: Intent,
  lostKeys?: string,
): Page => {
  const mayHaveLost = kind === 'switchover' && (fence !== undefined || isLate(calledAt, readAt));
  const cooldown = { promotedAt: calledAt, cooldownSeconds: datastore.policy.cooldown };
  return {
    kind: kind === 'switchover' ? 'switchedOver' : 'failedOver',
    datastore: name,
    region,
    clients: servedBy(region, dns),
    todo: lostKeys === undefined ? (dnsTodo(dns) ?? (mayHaveLost ? tellOwners : undefined)) : fillAgain,
    move: { stage: 'done', from, to: region, cooldown: kind === 'switchover' ? undefined : cooldown },
    facts: [
      stating(
        'RunEnded',
        `The promotion was called at ${timeOf(calledAt)}. Its run ended early, and Reconcile did the rest.`,
      ),
      ...(lostKeys === undefined ? [] : [stating('AllLost', `The data of the cache is lost: ${lostKeys}.`)]),
      ...(kind === 'switchover'
        ? [
            advice`Acknowledged writes may be lost: those that ${from} took since about ${statedTime('LostSince', fence?.raisedAt ?? calledAt)}.`,
            ...(fence ? ['The pause of writes ended at most 15 s after that run.'] : []),
          ]
        : [
            stating(
              'LossOpen',
              `Acknowledged writes may be lost: those that had not arrived from ${from}. How many is unknown.`,
            ),
            ignoreQuestion,
          ]),
    ],
    commands:
      kind === 'promote'
        ? [
            {
              why: 'If this failover was right, you can end the cooldown',
              condition: 'if',
              ...acknowledgeCommand({ datastore: name, region, epoch, promotedAt: calledAt }),
            },
          ]
        : [],
    execution: executionArnOf(owner),
    about: ['After it is over'],
    wakes: mayHaveLost,
  };
};

/** Somebody else has promoted this Region, and `Reconcile` has published it. */
export const adoptedPage = (
  { availability, ...place }: Place,
  { epoch, ...cooldown }: Cooldown & { readonly epoch: Epoch },
): Page => {
  const { promotedAt } = cooldown;
  return {
    kind: 'adopted',
    ...place,
    headline: 'the primary was moved',
    clients: availability,
    todo:
      dnsTodo(availability.dns) ??
      'If you did not move the primary, find out who did. If the move was right, end the cooldown.',
    move: { stage: 'done', to: place.region, cooldown },
    facts: [
      unknownLoss,
      `Reconcile published ${place.region} at ${timeOf(promotedAt)}. Before that, its parameter led clients to the old primary.`,
      `Reconcile knows of no run that promoted ${place.region}.`,
    ],
    commands: [{ why: 'To end the cooldown', ...acknowledgeCommand({ ...place, epoch, promotedAt }) }],
    about: ['CoolingDown'],
  };
};

/** A run failed although clients were served, and no change is under way any more. That run may have failed after its promotion. */
export const runFailedPage = ({ failure, availability, ...facts }: Place & { readonly failure: string }): Page => ({
  kind: 'over',
  ...facts,
  headline: `writes work after ${failure}`,
  clients: availability,
  facts: [
    `A run had failed with ${failure}. No change is under way any more.`,
    'The primary may have moved all the same. Start that run again only if the primary is not where you want it.',
  ],
  about: ['Failures'],
});

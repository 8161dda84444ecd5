import { describeStep } from '../../advice/step-text.ts';
import { type Advice, advice, gdf, joined, machineName, withStatement } from '../../contract/advice.ts';
import type { ApprovalRequest } from '../../contract/approval.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Config } from '../../contract/config.ts';
import type { Evidence } from '../../contract/evidence.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import { type Availability, evaluateAvailability } from '../../health/availability.ts';
import { signalsFromEvidence } from '../../health/signals.ts';
import { rebuildAdvice } from '../../problems/catalogue.ts';
import { dnsTodo } from '../../publication/dns-lines.ts';
import { rebuildSection } from '../../shared/runbook-link.ts';
import { formatDuration, formatTime } from '../../shared/time.ts';
import { describeApprovalDecision } from './approval.ts';
import { gdfCommand } from './gdf-command.ts';
import { consoleApprovalCommands } from './in-console.ts';
import {
  evidenceLines,
  findWriteRefusal,
  ignoreApprovalRequest,
  lossLines,
  rebuildLines,
  repopulateAdvice,
} from './lines.ts';
import type { Page } from './page.ts';

/** The outage that a page is about. */
export interface OutageFacts {
  readonly datastore: string;
  readonly region: Region;
  readonly outage: string;
}

/** The page for an outage that is being handled: ElastiCache was asked to promote this Region. */
export const outageBeganPage = (
  facts: OutageFacts & { readonly evidence: Evidence; readonly calledAt: string; readonly promotionSeconds: number },
): Page => {
  const { datastore, region, outage, evidence, calledAt, promotionSeconds } = facts;
  const minutes = Math.ceil(promotionSeconds / 60);
  return {
    kind: 'began',
    datastore,
    region,
    outage,
    headline: `${region} taking over`,
    clients: evaluateAvailability(signalsFromEvidence(evidence)),
    refusal: findWriteRefusal(evidence),
    todo: advice`Stand by: ${region} is taking over. If you do not receive another page within ${minutes} min, run ${gdf('status')}.`,
    facts: [...lossLines(evidence), `The promotion of ${region} was requested at ${formatTime(calledAt)}.`],
    details: evidenceLines(evidence),
    about: ['primary-down'],
  };
};

/** The page for a primary whose writes are paused by a game day in another Region. The cluster does not need repair. */
export const pausedPage = ({
  availability,
  ...outage
}: OutageFacts & Pick<Page, 'gameDay'> & { readonly availability: Availability }): Page => ({
  kind: 'held',
  ...outage,
  headline: 'game day',
  clients: availability,
  todo: describeStep({ code: 'FollowGameDay' }),
  facts: [],
  about: ['Game days'],
});

/** The reminder for an approval request that is still open. */
export const reminderPage = (
  facts: OutageFacts &
    Pick<Config, 'approveInConsole'> & { readonly availability: Availability; readonly question: ApprovalRequest },
): Page => {
  const { datastore, region, outage, availability, question, approveInConsole } = facts;
  return {
    kind: 'question',
    datastore,
    region,
    outage,
    headline: 'still open',
    clients: availability,
    todo: describeApprovalDecision(question),
    move: { stage: 'offered', to: region },
    facts: [
      `See the page sent at ${formatTime(question.askedAt)} for the evidence and for commands that work without gdf.`,
    ],
    commands: [
      ...(approveInConsole ? consoleApprovalCommands(question) : []),
      { why: 'To review the request and respond', command: gdfCommand('approve', datastore, { region }) },
    ],
    about: ['A request for approval'],
    opens: question.asked.action === 'separate' ? 'SEPARATE' : 'APPROVE',
  };
};

/**
 * The page for an outage that ended without a run reporting why. `moved` is the Region whose endpoint was published
 * during the outage.
 */
export const outageEndedPage = (
  facts: OutageFacts & {
    readonly availability: Availability;
    readonly until: string;
    /** The problems that were paged and remain open after the outage. */
    readonly remaining?: readonly string[];
    readonly moved?: { readonly to: Region; readonly at: string } | undefined;
    /** The part of the cache that lost its keys during the outage. Replacement nodes start empty. */
    readonly emptied?: 'the cache' | 'a part of the cache' | undefined;
  },
): Page => {
  const { datastore, region, outage, availability, until, remaining = [], moved, emptied } = facts;
  // Another difference may hide the separation reminder, so this page includes the rebuild steps.
  const isSeparated = remaining.includes('Separated');
  const [todo, ...more] = [
    emptied && repopulateAdvice,
    isSeparated && rebuildAdvice,
    dnsTodo(availability.dns),
  ].flatMap((each) => each || []);
  return {
    kind: 'over',
    datastore,
    region,
    outage,
    headline: emptied && `but ${emptied} is empty`,
    clients: availability,
    todo,
    open: remaining.filter((name) => name !== 'Separated'),
    move: moved && { stage: 'done', to: moved.to },
    facts: [
      ...more,
      `Health checks in ${region} have been passing since ${formatTime(until)}, ${formatDuration(Date.parse(until) - Date.parse(outage))} after the outage was first detected.`,
      ...(moved
        ? [
            `The most recently published endpoint is in ${moved.to}.`,
            joined(
              [
                withStatement('Moved', `The last failover or manual promotion was at ${formatTime(moved.at)}.`),
                withStatement('MayLose', 'Writes that had not replicated by then may be lost.'),
              ],
              ' ',
            ),
          ]
        : []),
      ignoreApprovalRequest,
    ],
    details: isSeparated ? rebuildLines({ datastore, region: 'the separated Region' }) : [],
    about: ['After it is over', ...(isSeparated ? [rebuildSection] : [])],
  };
};

/** The page for a cache that accepts writes but has lost its keys. */
export const emptiedPage = (
  facts: Omit<OutageFacts, 'outage'> & {
    readonly availability: Availability;
    /** When a check detected the loss. */
    readonly at: number;
    /** The shards that lost their keys. */
    readonly shards: readonly string[];
    /** The total number of shards. */
    readonly of: number;
    /**
     * No node restarted. Many applications flush their cache on every deployment, so this does not open an incident.
     */
    readonly isFlush?: boolean;
    readonly isCauseOpen?: boolean;
    readonly backups?: AffectedBackups | undefined;
  },
): Page => {
  const { datastore, region, availability, at, shards, of, isFlush, isCauseOpen, backups } = facts;
  const [what, where] =
    shards.length < of
      ? [`${shards.length} of ${of} shards`, `shard ${shards.join(', ')}`]
      : ['the cache', 'the cache'];
  const gone = `The check at ${formatTime(at)} found that all keys were gone from ${where}.`;
  const how = isCauseOpen ? 'lost keys' : isFlush ? 'lost keys without a restart' : 'restarted with no data';
  const rollback = backups && buildRollbackAdvice(backups, facts);
  return {
    kind: 'emptied',
    datastore,
    region,
    headline: `${what} ${how}`,
    clients: availability,
    todo: rollback
      ? rollback.todo
      : isFlush
        ? 'Find out what deleted the keys, unless your application flushes the cache intentionally.'
        : 'Repopulate the cache, unless it was emptied intentionally.',
    facts: [
      isFlush || isCauseOpen
        ? withCause(`The check at ${formatTime(at)} found that ${where} had lost keys.`, isCauseOpen)
        : shards.length < of
          ? gone
          : withStatement('AllLost', gone),
      ...(backups?.name === datastore
        ? []
        : ['The loss replicates to the other Regions, so a failover will not recover the keys.']),
      ...(rollback?.facts ?? []),
    ],
    requests: rollback?.requests,
    about: ['An emptied cache', ...(rollback ? ['Go back to an earlier backup'] : [])],
    wakes: !isFlush,
    occasion: new Date(at).toISOString(),
  };
};

const withCause = (found: string, isCauseOpen: boolean | undefined): Advice =>
  isCauseOpen ? withStatement('CauseOpen', `${found} The cause is unknown.`) : `${found} No node has restarted.`;

/**
 * The backups that a key loss makes suspect. A datastore's backups are configured under a different name from the
 * datastore.
 */
export interface AffectedBackups {
  readonly name: string;
  readonly cache: BackedUpCache;
  /** The Region that currently creates the backups. */
  readonly maker: Region;
}

const buildRollbackAdvice = (
  { name, cache, maker }: AffectedBackups,
  { datastore, isFlush }: { readonly datastore: string; readonly isFlush?: boolean },
): Pick<Page, 'todo' | 'facts' | 'requests'> => {
  const isCopy = name !== datastore;
  const remedy = isCopy
    ? 'copy them from an earlier backup, as described in the runbook'
    : 'roll back to an earlier backup';
  return {
    todo: `If you need the keys, ${remedy}. Otherwise, accept the loss.`,
    facts: [
      'The last good backup is retained. Later backups are marked as suspect until you decide, even if the cache fills up again.',
      advice`To list the backups, run: ${gdfCommand('backups', name)}`,
      ...(isCopy
        ? []
        : [
            advice`To see how to roll back, start a dry run of "${machineName(names.restore)}" in ${Object.keys(cache.restore).join(' or ')} with the backup's name.`,
          ]),
      ...(isFlush ? [`If your application flushes the cache, set backups.${name}.flushedOnPurpose.`] : []),
    ],
    requests: [
      {
        why: 'To accept the loss, if the cache contents are correct',
        condition: 'if',
        region: maker,
        machine: names.backup,
        input: { cache: name, accept: true },
      },
    ],
  };
};

/**
 * The page for an old primary Region that has rejoined as a secondary. Only that Region can tell whether replication
 * works.
 */
export const regionRejoinedPage = (
  facts: Omit<OutageFacts, 'outage'> & {
    /** Undefined if that Region was replaced in an outage before the recorded one. */
    readonly outage: string | undefined;
    readonly availability: Availability;
    readonly old: Region;
  },
): Page => {
  const { datastore, region, outage, availability, old } = facts;
  return {
    kind: 'failedOver',
    datastore,
    region,
    outage,
    headline: `${old} rejoined`,
    clients: availability,
    todo:
      dnsTodo(availability.dns) ??
      withStatement('RestartClients', `Restart any application that still uses the cache in ${old}.`),
    move: { stage: 'done', from: old, to: region },
    facts: [
      `Writes that existed only in ${old} are lost, including any that it accepted after the failover.`,
      `${old} is now a secondary: its nodes no longer accept writes, and its parameter points to ${region}.`,
      `If all of ${old} was down, its probe-ran alarm may fire once more and will clear automatically.`,
    ],
    about: ['After it is over'],
  };
};

import { wordsOf } from '../../advice/words.ts';
import { type Advice, advice, gdf, joined, machineName, stating } from '../../contract/advice.ts';
import type { ApprovalRequest } from '../../contract/approval.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Config } from '../../contract/config.ts';
import type { Evidence } from '../../contract/evidence.ts';
import { names } from '../../contract/names.ts';
import type { Region } from '../../contract/region.ts';
import { type Availability, whoCanWrite } from '../../health/availability.ts';
import { signsOf } from '../../health/signs.ts';
import { rebuild } from '../../problems/catalogue.ts';
import { dnsTodo } from '../../publication/dns-lines.ts';
import { rebuilding } from '../../shared/runbook-link.ts';
import { durationOf, timeOf } from '../../shared/time.ts';
import { whatToAnswer } from './approval.ts';
import { gdfCommand } from './gdf-command.ts';
import { consoleAnswers } from './in-console.ts';
import { evidenceLines, fillAgain, ignoreQuestion, lossLines, rebuildLines, refusalIn } from './lines.ts';
import type { Page } from './page.ts';

/** The outage that a page is about. */
export interface OutageFacts {
  readonly datastore: string;
  readonly region: Region;
  readonly outage: string;
}

/** An outage is being handled: ElastiCache was asked to promote this Region. */
export const beganPage = (
  facts: OutageFacts & { readonly evidence: Evidence; readonly calledAt: string; readonly promotionSeconds: number },
): Page => {
  const { datastore, region, outage, evidence, calledAt, promotionSeconds } = facts;
  const minutes = Math.ceil(promotionSeconds / 60);
  return {
    kind: 'began',
    datastore,
    region,
    outage,
    headline: `${region} takes over`,
    clients: whoCanWrite(signsOf(evidence)),
    refusal: refusalIn(evidence),
    todo: advice`Stand by: ${region} is taking over. If no further page comes within ${minutes} min, run ${gdf('status')}.`,
    facts: [...lossLines(evidence), `The promotion of ${region} was called at ${timeOf(calledAt)}.`],
    details: evidenceLines(evidence),
    about: ['primary-down'],
  };
};

/** A game day in another Region pauses the writes of this primary. Its cluster needs no repair. */
export const pausedPage = ({
  availability,
  ...outage
}: OutageFacts & Pick<Page, 'gameDay'> & { readonly availability: Availability }): Page => ({
  kind: 'held',
  ...outage,
  headline: 'game day',
  clients: availability,
  todo: wordsOf({ code: 'FollowGameDay' }),
  facts: [],
  about: ['Game days'],
});

/** Reminds people of a request for approval that is still open. */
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
    todo: whatToAnswer(question),
    move: { stage: 'offered', to: region },
    facts: [`The page of ${timeOf(question.askedAt)} has the evidence, and the commands for those without gdf.`],
    commands: [
      ...(approveInConsole ? consoleAnswers(question) : []),
      { why: 'To read the request and answer it', command: gdfCommand('approve', datastore, { region }) },
    ],
    about: ['A request for approval'],
    opens: question.asked.action === 'separate' ? 'SEPARATE' : 'APPROVE',
  };
};

/**
 * Clients are served again, and no run has reported why. `moved`: the Region that was published as the primary during
 * the outage.
 */
export const overPage = (
  facts: OutageFacts & {
    readonly availability: Availability;
    readonly until: string;
    /** The problems that were paged, and that the end of the outage does not resolve. */
    readonly remaining?: readonly string[];
    readonly moved?: { readonly to: Region; readonly at: string } | undefined;
    /** What lost its keys in the outage. Nodes that are replaced come back empty. */
    readonly emptied?: 'the cache' | 'a part of the cache' | undefined;
  },
): Page => {
  const { datastore, region, outage, availability, until, remaining = [], moved, emptied } = facts;
  // Another difference may hide the reminder of a separation, so this page has the steps itself.
  const isSeparated = remaining.includes('Separated');
  const [todo, ...more] = [emptied && fillAgain, isSeparated && rebuild, dnsTodo(availability.dns)].flatMap(
    (each) => each || [],
  );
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
      `The checks of ${region} have passed since ${timeOf(until)}, ${durationOf(Date.parse(until) - Date.parse(outage))} after it first saw the outage.`,
      ...(moved
        ? [
            `The newest parameter points to ${moved.to}.`,
            joined(
              [
                stating('Moved', `The last failover, or promotion by hand, was at ${timeOf(moved.at)}.`),
                stating('MayLose', 'Writes that were not replicated by then may be lost.'),
              ],
              ' ',
            ),
          ]
        : []),
      ignoreQuestion,
    ],
    details: isSeparated ? rebuildLines({ datastore, region: 'the separated Region' }) : [],
    about: ['After it is over', ...(isSeparated ? [rebuilding] : [])],
  };
};

/** A cache takes writes, but has lost its keys. */
export const emptiedPage = (
  facts: Omit<OutageFacts, 'outage'> & {
    readonly availability: Availability;
    /** When a check saw the loss. */
    readonly at: number;
    /** The shards that lost their keys. */
    readonly shards: readonly string[];
    /** How many shards the cache has. */
    readonly of: number;
    /** No node restarted. Many applications flush their cache at each deployment, so this wakes nobody. */
    readonly isFlush?: boolean;
    readonly isCauseOpen?: boolean;
    readonly backups?: Backups | undefined;
  },
): Page => {
  const { datastore, region, availability, at, shards, of, isFlush, isCauseOpen, backups } = facts;
  const [what, where] =
    shards.length < of
      ? [`${shards.length} of ${of} shards`, `shard ${shards.join(', ')}`]
      : ['the cache', 'the cache'];
  const gone = `The check at ${timeOf(at)} found that the keys of ${where} were gone.`;
  const how = isCauseOpen ? 'lost keys' : isFlush ? 'lost keys without a restart' : 'came back empty';
  const wayBack = backups && wayBackTo(backups, facts);
  return {
    kind: 'emptied',
    datastore,
    region,
    headline: `${what} ${how}`,
    clients: availability,
    todo: wayBack
      ? wayBack.todo
      : isFlush
        ? 'Find out what deleted the keys, unless your application flushes the cache.'
        : 'Fill the cache again, unless somebody emptied it on purpose.',
    facts: [
      isFlush || isCauseOpen
        ? withCause(`The check at ${timeOf(at)} found that ${where} had lost keys.`, isCauseOpen)
        : shards.length < of
          ? gone
          : stating('AllLost', gone),
      ...(backups?.name === datastore
        ? []
        : ['The other Regions copy the loss, so a failover does not bring the keys back.']),
      ...(wayBack?.facts ?? []),
    ],
    requests: wayBack?.requests,
    about: ['An emptied cache', ...(wayBack ? ['Go back to an earlier backup'] : [])],
    wakes: !isFlush,
    occasion: new Date(at).toISOString(),
  };
};

const withCause = (found: string, isCauseOpen: boolean | undefined): Advice =>
  isCauseOpen ? stating('CauseOpen', `${found} The cache does not show why.`) : `${found} No node has restarted.`;

/** The backups that a loss puts in doubt. Those of a datastore have another name than it. */
export interface Backups {
  readonly name: string;
  readonly cache: BackedUpCache;
  /** The Region that makes them now. */
  readonly maker: Region;
}

const wayBackTo = (
  { name, cache, maker }: Backups,
  { datastore, isFlush }: { readonly datastore: string; readonly isFlush?: boolean },
): Pick<Page, 'todo' | 'facts' | 'requests'> => {
  const isCopy = name !== datastore;
  const way = isCopy ? 'copy them from an earlier backup, as the runbook says' : 'go back to an earlier backup';
  return {
    todo: `If you need the keys, ${way}. Otherwise accept the loss.`,
    facts: [
      'The last good backup is kept. Later backups are in doubt until you decide, even if the cache fills again.',
      advice`To see the backups, run: ${gdfCommand('backups', name)}`,
      ...(isCopy
        ? []
        : [
            advice`A dry run of "${machineName(names.restore)}" with the name of a backup shows how to go back, in ${Object.keys(cache.restore).join(' or ')}.`,
          ]),
      ...(isFlush ? [`If your application flushes the cache, set backups.${name}.flushedOnPurpose.`] : []),
    ],
    requests: [
      {
        why: 'To accept the loss, if the cache holds what it should',
        condition: 'if',
        region: maker,
        machine: names.backup,
        input: { cache: name, accept: true },
      },
    ],
  };
};

/** The Region of the old primary follows the new primary. Only that Region knows whether data arrives. */
export const followsPage = (
  facts: Omit<OutageFacts, 'outage'> & {
    /** Undefined if that Region was replaced in an earlier outage than the noted one. */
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
    headline: `${old} follows`,
    clients: availability,
    todo:
      dnsTodo(availability.dns) ??
      stating('RestartClients', `Restart any application that still uses the cache in ${old}.`),
    move: { stage: 'done', from: old, to: region },
    facts: [
      `Writes that only ${old} had are lost. That includes all that it took after the failover.`,
      `${old} is now a secondary: its nodes take no writes, and its parameter points to ${region}.`,
      `If all of ${old} was down, its alarm probe-ran may fire once more. That alarm ends by itself.`,
    ],
    about: ['After it is over'],
  };
};

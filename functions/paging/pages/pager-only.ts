import { type Audience, advice, gdf, print, runbookSection } from '../../contract/advice.ts';
import type { IncidentEntry, PagerEvent } from '../../contract/incident-record.ts';
import type { Message } from '../../contract/message.ts';
import { multiCacheKey, type Page } from '../../contract/page.ts';
import { formatDateTime } from '../../shared/time.ts';
import { isOutageAlert, parseDedupKey } from '../incidents.ts';
import { gdfCommand } from './gdf-command.ts';

/** Every write is billed for the whole record of incidents. */
const maxExcerptLength = 1000;

/**
 * Returns the part of a page that is stored in case it must be sent again: its advice, and as many of the facts after it
 * as fit. An approval request also keeps its command, because it expires. Pure.
 */
export const buildExcerpt = ({ kind, datastore, region }: Page, { chat }: Message, audience: Audience): string => {
  const text = `${chat.body.split('\n\n', 2).join('\n\n')}\n`;
  const lineEnd = text.lastIndexOf('\n', maxExcerptLength);
  const excerpt = text
    .slice(0, lineEnd > 0 ? lineEnd : maxExcerptLength)
    .trimEnd()
    .toWellFormed();
  if (kind !== 'question' || datastore === undefined) return excerpt;
  const command = print(audience, gdfCommand('approve', datastore, { region }));
  return `${excerpt}\n\nTo review the request and approve it:\n${command}`;
};

/** Builds one of an entry's pending messages, which only the pager receives. Pure. */
export const buildPendingMessage = (
  { key, entry, event }: { readonly key: string; readonly entry: IncidentEntry; readonly event: PagerEvent },
  audience: Audience,
): Message => {
  const { trigger, closedBy } = entry;
  if (event === 'resolve') return toPagerMessage(`OK: ${key}`, ['This incident has ended.'], { toResolve: [key] });
  const status = print(audience, advice`For the current state, run: ${gdf('status')}`);
  const paragraphs = trigger
    ? [
        trigger.excerpt,
        [
          `This is the beginning of a page from ${formatDateTime(trigger.pagedAt)}. It was sent again because the pager may not have received it.`,
          `Email and chat have the full page with its commands, unless their topics failed too. ${status}`,
        ].join('\n'),
      ]
    : [`This incident was about to be resolved, but its cause may have returned.\n${status}`];
  const runbook = print(audience, advice`Runbook: ${runbookSection('What wakes you')}`);
  const changes = { toOpen: { key, closedBy }, toResolve: [] };
  return toPagerMessage(trigger?.subject ?? formatReopeningSubject(key), [...paragraphs, runbook], changes);
};

/** The record does not keep the subject of a trigger that the pager has accepted. */
const formatReopeningSubject = (key: string): string => {
  const { datastore, region, alert } = parseDedupKey(key);
  const problem = isOutageAlert(alert) ? 'the outage' : alert.replace(/^DIFFERENCE\//, '');
  return `ALARM: ${datastore === multiCacheKey ? 'several caches' : datastore} in ${region}: ${problem} may not be over`;
};

/** A message that only the pager receives. */
export const toPagerMessage = (subject: string, paragraphs: readonly string[], pager: Message['pager']): Message => {
  const body = paragraphs.join('\n\n');
  return { subject, body, chat: { body, thread: undefined }, pager };
};

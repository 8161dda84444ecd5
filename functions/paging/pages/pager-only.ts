import { type Audience, advice, gdf, print, runbookSection } from '../../contract/advice.ts';
import type { IncidentEntry, PagerEvent } from '../../contract/incident-record.ts';
import type { Message } from '../../contract/message.ts';
import { formatDateTime } from '../../shared/time.ts';

/** Builds one of an entry's pending messages, which only the pager receives. Pure. */
export const buildPendingMessage = (
  { key, entry, event }: { readonly key: string; readonly entry: IncidentEntry; readonly event: PagerEvent },
  audience: Audience,
): Message => {
  const { trigger, closedBy } = entry;
  if (event === 'resolve') return toMessage(`OK: ${key}`, ['This incident has ended.'], { toResolve: [key] });
  const status = print(audience, advice`For the current state, run: ${gdf('status')}`);
  const paragraphs = trigger
    ? [
        trigger.firstParagraph,
        [
          `This is the beginning of a page from ${formatDateTime(trigger.pagedAt)}. It was sent again because the pager may not have received it.`,
          `Email and chat have the full page, unless their topics failed too. ${status}`,
        ].join('\n'),
      ]
    : [`This incident was about to be resolved, but its cause may have returned.\n${status}`];
  const runbook = print(audience, advice`Runbook: ${runbookSection('What wakes you')}`);
  const changes = { toOpen: { key, closedBy }, toResolve: [] };
  return toMessage(trigger?.subject ?? `ALARM: ${key}`, [...paragraphs, runbook], changes);
};

const toMessage = (subject: string, paragraphs: readonly string[], pager: Message['pager']): Message => {
  const body = paragraphs.join('\n\n');
  return { subject, body, chat: { body, thread: undefined }, pager };
};

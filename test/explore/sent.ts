import { formatPlain } from '../../functions/aws/page-formats.ts';
import type { Config } from '../../functions/contract/config.ts';
import type { Page } from '../../functions/contract/page.ts';
import { getPageIncidents } from '../../functions/paging/incidents.ts';
import { composePage } from '../../functions/paging/pages/compose.ts';
import { renderPage } from '../../functions/paging/pages/page.ts';
import type { Entry } from '../../sandbox/history.ts';
import { parseAlert } from './pager.ts';
import { isFromCloudWatch } from './readings/pages.ts';
import { wrapOutput } from './readings/reading.ts';
import type { SeenAlert, SeenPage } from './story.ts';

/**
 * Pairs a message that SNS accepted with the page that renders exactly that text. Throws if there is no such page,
 * because rules could not read the message.
 */
export const sentPage = (config: Config, made: readonly Page[], entry: Entry): Omit<SeenPage, 'truth'> => {
  const { at, region = '', detail = {} } = entry;
  const [subject, message] = [String(detail.subject), String(detail.message)];
  const isPrintedFrom = (page: Page): boolean => {
    const { Subject, Message } = formatPlain(renderPage(page, config));
    return Subject === subject && Message === message;
  };
  const isFromFunction = !isFromCloudWatch(subject) && !isFromWorkflow(subject);
  const page = isFromFunction ? made.findLast(isPrintedFrom) : undefined;
  if (!page && isFromFunction) throw new Error(`no function has made the page "${subject}"`);
  return {
    at,
    region,
    subject,
    message,
    ...wrapOutput({ subject, text: message, page: page && composePage(page, config) }),
  };
};

/** The `Untold` state sends its own page if the closing function fails. */
const isFromWorkflow = (subject: string): boolean => subject.endsWith('ended, and could not tell how');

/** The other topics are told that the pager topic has rejected a page. They have already received that page. */
export const isNotPagedNotice = (subject: string): boolean => subject.startsWith('NOT PAGED');

/** A message to the pager, with the page that opens its incident. */
export const sentAlert = (config: Config, made: readonly Page[], entry: Entry): SeenAlert => {
  const { text, ...alert } = parseAlert(entry);
  const page = made.findLast((each) => getPageIncidents(each).toOpen?.key === alert.key);
  return { ...alert, ...wrapOutput({ text, page: page && composePage(page, config) }) };
};

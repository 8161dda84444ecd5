import type { GetExecutionHistoryInput, GetExecutionHistoryOutput, HistoryEvent } from '@aws-sdk/client-sfn';
import { paginateStatesApi, withoutData } from './views.ts';

const lastPages = new WeakMap<readonly HistoryEvent[], { key: string; page: GetExecutionHistoryOutput }>();

/**
 * One page of an execution's history, which only ever grows. Most polls find no new event. They get the same frozen
 * page again, so that it is serialised only once.
 */
export const getHistoryPage = (
  events: readonly HistoryEvent[],
  input: GetExecutionHistoryInput,
): GetExecutionHistoryOutput => {
  const key = `${events.length} ${JSON.stringify(input)}`;
  const last = lastPages.get(events);
  if (last?.key === key) return last.page;
  const { items, nextToken } = paginateStatesApi(input.reverseOrder ? events.toReversed() : events, input);
  const page = { events: input.includeExecutionData === false ? items.map(withoutData) : [...items], nextToken };
  lastPages.set(events, { key, page: Object.freeze(page) });
  return page;
};

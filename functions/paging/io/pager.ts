// biome-ignore-all lint/style/noRestrictedImports: This is an adapter. It is not in aws/ because it imports the page texts.
import { topics } from '../../aws/topics.ts';
import type { Adapter } from '../../middleware/runtime.ts';
import type { Pager } from '../../ports.ts';
import { type Message, type Page, renderPage } from '../pages/page.ts';

/** Renders each page for this deployment and publishes it to this Region's topics. */
export const pager: Adapter<Pager> = (runtime) => {
  const { config } = runtime.settings;
  const sns = topics(runtime);
  const toMessage = (page: Page): Message => {
    runtime.onPage?.(page);
    return renderPage(page, config);
  };
  return {
    page: async (page) => sns.page(toMessage(page)),
    resolve: async (page) => sns.resolve(toMessage(page)),
    test: async (page) => sns.test(toMessage(page)),
  };
};

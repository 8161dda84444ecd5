// biome-ignore-all lint/style/noRestrictedImports: This is an adapter. In aws/, it could not import the texts of pages.
import { topics } from '../../aws/topics.ts';
import type { Adapter } from '../../middleware/runtime.ts';
import type { Pager } from '../../ports.ts';
import { type Message, type Page, renderPage } from '../pages/page.ts';

/** Prints each page for this deployment, and sends it to this Region's topics. */
export const pager: Adapter<Pager> = (runtime) => {
  const { config } = runtime.settings;
  const sns = topics(runtime);
  const messageOf = (page: Page): Message => {
    runtime.onPage?.(page);
    return renderPage(page, config);
  };
  return {
    page: async (page) => sns.page(messageOf(page)),
    resolve: async (page) => sns.resolve(messageOf(page)),
    test: async (page) => sns.test(messageOf(page)),
  };
};

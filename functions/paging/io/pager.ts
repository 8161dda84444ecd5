// biome-ignore-all lint/style/noRestrictedImports: This is an adapter. In aws/, it could not import the texts of pages.
import { topics } from '../../aws/topics.ts';
import type { Adapter } from '../../middleware/runtime.ts';
import type { Pager } from '../../ports.ts';
import { renderPage } from '../pages/page.ts';

/** Prints each page for this deployment, and sends it to this Region's topics. */
export const pager: Adapter<Pager> = (runtime) => {
  const { config } = runtime.settings;
  const sns = topics(runtime);
  return {
    page: async (page) => sns.page(renderPage(page, config)),
    resolve: async (page) => sns.resolve(renderPage(page, config)),
    test: async (page) => sns.test(renderPage(page, config)),
  };
};

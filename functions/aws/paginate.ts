/** More pages than any answer that we request has. A server that never stops causes an error, not an endless loop. */
const maxPages = 50;

/**
 * Reads all pages of an answer. If one page fails, the whole call fails, because a part must never look like the
 * complete answer. `next` returns the marker of the following page, or nothing on the last page.
 */
export const allPages = async <Page>(
  ask: (marker: string | undefined) => Promise<Page>,
  next: (page: Page) => string | undefined,
): Promise<readonly Page[]> => {
  const pages: Page[] = [];
  let marker: string | undefined;
  do {
    if (pages.length === maxPages) throw new Error(`AWS answered with more than ${maxPages} pages`);
    const page = await ask(marker);
    pages.push(page);
    // Some services end with an empty marker.
    marker = next(page) || undefined;
  } while (marker !== undefined);
  return pages;
};

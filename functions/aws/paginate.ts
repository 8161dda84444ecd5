/**
 * More pages than any of our requests should return. A server that never stops paginating causes an error instead of an
 * endless loop.
 */
const maxPages = 50;

/**
 * Reads all pages of a response. If one page fails, the whole call fails, because a partial result must never look
 * complete. `getNextMarker` returns the marker for the next page, or nothing on the last page.
 */
export const readAllPages = async <Page>(
  fetchPage: (marker: string | undefined) => Promise<Page>,
  getNextMarker: (page: Page) => string | undefined,
): Promise<readonly Page[]> => {
  const pages: Page[] = [];
  let marker: string | undefined;
  do {
    if (pages.length === maxPages) throw new Error(`AWS returned more than ${maxPages} pages`);
    const page = await fetchPage(marker);
    pages.push(page);
    // Some services return an empty marker on the last page.
    marker = getNextMarker(page) || undefined;
  } while (marker !== undefined);
  return pages;
};

/** One page of an ElastiCache list response, with its items in `Member`. */
export type Listing<Member extends string> = { [Key in Member]?: unknown[] | undefined } & {
  Marker?: string | undefined;
};

/** Returns the items from all pages of an ElastiCache list response. */
export const readAllItems = async <Member extends string, Page extends Listing<Member>>(
  member: Member,
  fetchPage: (Marker: string | undefined) => Promise<Page>,
) =>
  (await readAllPages(fetchPage, (page) => page.Marker)).flatMap((page) => page[member] ?? []) as NonNullable<
    Page[Member]
  >;

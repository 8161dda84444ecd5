/** Groups items by key, in order of first appearance. */
export const groupItems = <Item>(
  items: readonly Item[],
  getKey: (item: Item) => string,
): readonly (readonly [Item, ...Item[]])[] =>
  [...Map.groupBy(items, getKey).values()].flatMap(([first, ...rest]) => (first ? [[first, ...rest] as const] : []));

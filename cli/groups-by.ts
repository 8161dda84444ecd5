/** The items that share a key, in the order of their first appearance. */
export const groupsBy = <Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): readonly (readonly [Item, ...Item[]])[] =>
  [...Map.groupBy(items, keyOf).values()].flatMap(([first, ...others]) => (first ? [[first, ...others] as const] : []));

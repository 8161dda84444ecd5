/** Groups items by key, in order of first appearance. */
export const groupsBy = <Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): readonly (readonly [Item, ...Item[]])[] =>
  [...Map.groupBy(items, keyOf).values()].flatMap(([first, ...others]) => (first ? [[first, ...others] as const] : []));

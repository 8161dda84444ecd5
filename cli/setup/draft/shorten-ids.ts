/** Cuts an ID to this length, and removes any hyphen left at its end. */
export const truncate = (id: string, length: number): string => id.slice(0, length).replace(/-+$/, '');

/** Enough of an ID's beginning to recognise the service. */
const minHeadLength = 8;

/**
 * Returns a function that shortens one of these IDs, but keeps the words that distinguish it from the others. Such a
 * word is often the environment, and an operator must not mistake a test cache for the production cache. Pure.
 */
export const createShortener = (ids: readonly string[]): ((id: string, length: number) => string) => {
  // For each prefix, the characters that follow it in any ID. An empty string marks the end of an ID.
  const successors = new Map<string, Set<string>>();
  for (const id of ids)
    for (let at = 0; at <= id.length; at++)
      successors.set(id.slice(0, at), (successors.get(id.slice(0, at)) ?? new Set<string>()).add(id.charAt(at)));

  return (id, length) => {
    if (id.length <= length) return id;
    const isBranch = (at: number): boolean => (successors.get(id.slice(0, at))?.size ?? 0) > 1;
    const distinctWords = [...id.matchAll(/-?[^-]+/g)].flatMap(({ 0: word, index }) => {
      const end = index + word.length;
      const branch = Array.from(word, (_, offset) => index + offset).find((at) => at >= minHeadLength && isBranch(at));
      // An ID without hyphens is a single word, of which only the rest differs.
      return branch === undefined ? [] : { start: index === 0 ? branch : index, end };
    });
    let [headLength, tail] = [length, ''];
    for (const { start, end } of distinctWords.toReversed()) {
      if (end <= headLength) break;
      tail = truncate(`-${id.slice(start, end).replace(/^-/, '')}${tail}`, length - minHeadLength);
      headLength = Math.min(start, length - tail.length);
    }
    return truncate(id, headLength) + tail;
  };
};

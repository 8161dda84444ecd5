/** Formats text as a single shell word, quoting it if necessary. */
export const shellQuote = (text: string): string =>
  /^[\w.,:/@-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;

/** Ends text with a single full stop, unless it ends in a command or JSON, which users copy to the end of the line. */
export const withFullStop = (text: string): string => (/[.?}]$| aws [^.]+$/.test(text) ? text : `${text}.`);

/** Turns a clause into a sentence. A leading name such as `us-west-2` or `failover.config.ts` keeps its case. */
export const toSentence = (clause: string): string =>
  withFullStop(clause.replace(/^[a-z](?=[a-z]*[ ,:]|[a-z]*$)/, (letter) => letter.toUpperCase()));

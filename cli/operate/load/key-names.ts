/** A key's name can be a login token. These pure functions return the parts of it that are safe to print. */

const utf8Letter = String.raw`[\xc3-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}`;
const camelCaseCapital = '(?<=[a-z]{2})[A-Z](?=[a-z]{2})';

/** Any other mix of cases, or more than a version digit, could be a token. */
const word = String.raw`(?:[A-Z]?(?:[a-z_.{}-]|${camelCaseCapital}|${utf8Letter}){1,48}\d?|[A-Z_]{1,24})[:./]`;

/** Django's names begin with `:1:`. */
const wordPattern = new RegExp(String.raw`${word}|^:${word}|^:?\d:`, 'y');

/** Returns the end of the word that begins at this position, or the same position if none does. */
export const findWordEnd = (name: string, start: number): number => {
  wordPattern.lastIndex = start;
  return wordPattern.test(name) ? wordPattern.lastIndex : start;
};

/** Returns the first word, or an empty string. */
export const findPrefix = (name: string): string => name.slice(0, findWordEnd(name, 0));

export const formatPrefix = (prefix: string): string => (prefix === '' ? 'other names' : `${shortenPrefix(prefix)}*`);

/** A token can consist of letters alone. Unlike a long word of a prefix, it has no separator or change of case. */
export const shortenPrefix = (prefix: string): string =>
  decodeName(prefix.replace(/[a-z]{16,}|[A-Z]{16,}/g, (letters) => `${letters.slice(0, 4)}*`));

/** Returns a prefix without its last word, unless that is its only one. */
export const dropLastWord = (prefix: string): string => {
  const firstEnd = findWordEnd(prefix, 0);
  const secondEnd = findWordEnd(prefix, firstEnd);
  return prefix.slice(0, secondEnd < prefix.length ? secondEnd : firstEnd);
};

/** Cuts off what could be a token. */
export const shortenName = (name: string): string => decodeName(name.replace(/([\w+/=-]{4})[\w+/=-]{12,}/g, '$1*'));

/** Turns a name's bytes into text of a printable length. */
export const decodeName = (name: string): string =>
  `${Buffer.from(name.slice(0, 100), 'latin1').toString()}${name.length > 100 ? '…' : ''}`;

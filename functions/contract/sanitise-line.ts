/**
 * Control characters (C0, DEL, C1), Unicode line and paragraph separators, bidirectional controls, the byte order mark
 * and unpaired surrogates. Untrusted text could use these to forge log lines, hide itself or break a parser.
 */
export const unsafeCharacters = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}\uFEFF]+/gu;

/**
 * Sanitises text from users, events and other services into a single line. Each sequence of unsafe characters becomes
 * one space.
 */
export const sanitiseLine = (text: string): string => text.replace(unsafeCharacters, ' ');

/** Like `sanitiseLine`, but truncates to `maxLength` characters. Truncated text ends with its original length. */
export const truncateLine = (text: string, maxLength: number): string => {
  if (text.length <= maxLength) return sanitiseLine(text);
  // If truncation splits a surrogate pair, the remaining half becomes a space and is trimmed.
  return `${sanitiseLine(text.slice(0, maxLength)).trimEnd()}… ${text.length} characters in total`;
};

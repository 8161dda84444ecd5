import { AwsError } from '../../service.ts';

type Matcher = (message: string) => boolean;

const invalidPatternError = (pattern: string, reason: string): AwsError =>
  new AwsError('InvalidParameterException', `Invalid filter pattern '${pattern}': ${reason}`);

const TERM = /\s*(?<sign>[-?]?)(?:"(?<quoted>[^"]*)"|(?<bare>[^\s"]+))/y;

/**
 * A line matches if it contains all plain terms and none of the `-` terms. If there are no plain terms, it must contain
 * one of the `?` terms.
 */
const compileTerms = (pattern: string): Matcher => {
  const found: { sign: string; text: string }[] = [];
  TERM.lastIndex = 0;
  while (TERM.lastIndex < pattern.trimEnd().length) {
    const groups = TERM.exec(pattern)?.groups;
    if (!groups) throw invalidPatternError(pattern, 'unterminated quotation mark');
    const text = groups.quoted ?? groups.bare ?? '';
    if (groups.bare !== undefined && !/^[\w.:/@-]+$/.test(text))
      throw invalidPatternError(pattern, `put "${text}" in quotation marks`);
    found.push({ sign: groups.sign ?? '', text });
  }
  const termsWithSign = (sign: string) => found.filter((term) => term.sign === sign).map(({ text }) => text);
  const [plain, optional, excluded] = [termsWithSign(''), termsWithSign('?'), termsWithSign('-')];
  return (message) =>
    !excluded.some((text) => message.includes(text)) &&
    plain.every((text) => message.includes(text)) &&
    (plain.length > 0 || optional.length === 0 || optional.some((text) => message.includes(text)));
};

/** Compiles a filter pattern made up of terms: words, quoted phrases, `?a ?b` and `-a`. Other patterns are rejected. */
export const compilePattern = (pattern: string | undefined): Matcher => {
  const text = pattern?.trim() ?? '';
  if (/^[[{%]/.test(text)) throw invalidPatternError(text, 'the sandbox only supports terms');
  return compileTerms(text);
};

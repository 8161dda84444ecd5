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
  const terms: { sign: string; text: string }[] = [];
  TERM.lastIndex = 0;
  while (TERM.lastIndex < pattern.trimEnd().length) {
    const groups = TERM.exec(pattern)?.groups;
    if (!groups) throw invalidPatternError(pattern, 'unterminated quotation mark');
    const text = groups.quoted ?? groups.bare ?? '';
    if (groups.bare !== undefined && !/^[\w.:/@-]+$/.test(text))
      throw invalidPatternError(pattern, `put "${text}" in quotation marks`);
    terms.push({ sign: groups.sign ?? '', text });
  }
  const listTerms = (sign: string) => terms.filter((term) => term.sign === sign).map(({ text }) => text);
  const [requiredTerms, optionalTerms, excludedTerms] = [listTerms(''), listTerms('?'), listTerms('-')];
  return (message) =>
    !excludedTerms.some((text) => message.includes(text)) &&
    requiredTerms.every((text) => message.includes(text)) &&
    (requiredTerms.length > 0 || optionalTerms.length === 0 || optionalTerms.some((text) => message.includes(text)));
};

/** Compiles a filter pattern made up of terms: words, quoted phrases, `?a ?b` and `-a`. Other patterns are rejected. */
export const compilePattern = (pattern: string | undefined): Matcher => {
  const text = pattern?.trim() ?? '';
  if (/^[[{%]/.test(text)) throw invalidPatternError(text, 'the sandbox only supports terms');
  return compileTerms(text);
};

import { AwsError } from '../../service.ts';

type Matches = (message: string) => boolean;

const refuse = (pattern: string, why: string): AwsError =>
  new AwsError('InvalidParameterException', `Invalid filter pattern '${pattern}': ${why}`);

const TERM = /\s*(?<sign>[-?]?)(?:"(?<quoted>[^"]*)"|(?<bare>[^\s"]+))/y;

/**
 * A line matches if it contains all plain terms and none of the `-` terms. If there are no plain terms, it must contain
 * one of the `?` terms.
 */
const terms = (pattern: string): Matches => {
  const found: { sign: string; text: string }[] = [];
  TERM.lastIndex = 0;
  while (TERM.lastIndex < pattern.trimEnd().length) {
    const groups = TERM.exec(pattern)?.groups;
    if (!groups) throw refuse(pattern, 'unterminated quotation mark');
    const text = groups.quoted ?? groups.bare ?? '';
    if (groups.bare !== undefined && !/^[\w.:/@-]+$/.test(text))
      throw refuse(pattern, `put "${text}" in quotation marks`);
    found.push({ sign: groups.sign ?? '', text });
  }
  const of = (sign: string) => found.filter((term) => term.sign === sign).map(({ text }) => text);
  const [plain, optional, excluded] = [of(''), of('?'), of('-')];
  return (message) =>
    !excluded.some((text) => message.includes(text)) &&
    plain.every((text) => message.includes(text)) &&
    (plain.length > 0 || optional.length === 0 || optional.some((text) => message.includes(text)));
};

/** Compiles a filter pattern made up of terms: words, quoted phrases, `?a ?b` and `-a`. Other patterns are rejected. */
export const compilePattern = (pattern: string | undefined): Matches => {
  const text = pattern?.trim() ?? '';
  if (/^[[{%]/.test(text)) throw refuse(text, 'the sandbox only supports terms');
  return terms(text);
};

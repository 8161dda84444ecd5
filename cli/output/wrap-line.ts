import { gdfVerbs } from '../../functions/contract/gdf-verbs.ts';
import { escapeControlCharacters, isHangingIndent, type Line, minColumnWidth, type Piece, renderLine } from './text.ts';

const programPattern = [
  `(?:npx |script/)?gdf (?:--deployment|${gdfVerbs.join('|')})\\b`,
  'script/(?!gdf)[a-z-]+',
  'aws (?=--|[a-z0-9]+ [a-z]+)',
  'np[mx] (?=run |install |cdk )',
  'export (?=[A-Z_]+=)',
  'sh (?=.*\\.sh\\b)',
  '(?:[A-Z_]+=\\S+ )*haproxy (?=-)',
].join('|');

/** A command extends to the end of the line or to the first punctuation outside quotes. */
const commandPattern = `(?<![\\w/.-])(?:${programPattern})(?:\\\\.|'[^']*'|"[^"]*"|(?! {2}| \\(|[.,;:?)]+(?: |$)).)*`;

/**
 * Matches text that must not be split: a command, JSON, text in backticks, a number with its unit, or any other word.
 */
const unbreakablePattern = new RegExp(
  `(${commandPattern})(\\S*)|\\{".*\\}\\S*|[^\\s\`]*\`[^\`]*\`\\S*|\\S*\\d (?:ms|s|min|h|UTC)\\b\\S*|\\S+`,
  'g',
);

/** A range of offsets within a line's text. */
interface Span {
  readonly from: number;
  readonly to: number;
  /** Set for a command that the user is told to run. */
  readonly isSuggestedCommand?: boolean;
}

/**
 * Wraps a line to the terminal width. Continuation lines are indented two more spaces than the first line, or aligned
 * with the line's `hang` marker. Words and commands are never split. A command that follows a colon or ends the line is
 * put on its own line. Pure.
 */
export const wrapLine = (line: Line, width: number): readonly Line[] => {
  const pieces = [line].flat();
  const text = renderLine(line, false);
  const marker = pieces.findLast(isHangingIndent);
  const margin = /^ */.exec(text)?.[0] ?? '';
  const parts = marker?.fitTo?.(width - margin.length);
  if (parts) return parts.flatMap((part) => wrapLine([margin, ...[part].flat()], width));
  const start = marker ? renderLine(pieces.slice(0, pieces.lastIndexOf(marker)), false).length : margin.length;
  const minIndent = Math.min(margin.length + 2, 4);
  const indent = !marker ? start + 2 : width - start < minColumnWidth && text.length > width ? minIndent : start;
  const [firstSpan, ...otherSpans] = packLines(splitWords(text, start), { width, indent });
  if (!firstSpan || otherSpans.length === 0) return [line];
  return [
    slicePieces(pieces, { from: 0, to: firstSpan.to }),
    // Text that is too long for its column may still fit with less indentation.
    ...otherSpans.map((span) => [
      ' '.repeat(indent + span.to - span.from > width ? minIndent : indent),
      ...slicePieces(pieces, span),
    ]),
  ];
};

/**
 * Splits the text into words, beginning at `start`. Punctuation after a suggested command is dropped so that it is not
 * pasted.
 */
const splitWords = (text: string, start: number): readonly Span[] =>
  [...text.slice(start).matchAll(unbreakablePattern)].map(({ 0: word, 1: commandText, 2: suffix = '', index }) => {
    const from = start + index;
    const isIntroduced = index > 0 && (text.endsWith(': ', from) || from + word.length === text.length);
    return commandText !== undefined && isIntroduced && /^[.,;]?$/.test(suffix)
      ? { from, to: from + commandText.length, isSuggestedCommand: true }
      : { from, to: from + word.length };
  });

/** Packs as many words onto each line as will fit. */
const packLines = (
  words: readonly Span[],
  { width, indent }: { readonly width: number; readonly indent: number },
): readonly Span[] => {
  const lines: Span[] = [];
  for (const word of words) {
    const lastLine = lines.at(-1);
    const end = lastLine && lines.length > 1 ? indent + word.to - lastLine.from : word.to;
    if (lastLine && end <= width && !lastLine.isSuggestedCommand && !word.isSuggestedCommand)
      lines.splice(-1, 1, { ...lastLine, to: word.to });
    else lines.push(word);
  }
  return lines;
};

/** Extracts part of a line, preserving the styles of its pieces. */
const slicePieces = (pieces: readonly Piece[], { from, to }: Span): readonly Piece[] => {
  let offset = 0;
  return pieces.flatMap((piece) => {
    const { text, style } = typeof piece === 'string' ? { text: piece, style: undefined } : piece;
    const fullText = escapeControlCharacters(text);
    const part = fullText.slice(Math.max(0, from - offset), Math.max(0, to - offset));
    offset += fullText.length;
    return part === '' ? [] : [{ text: part, style }];
  });
};

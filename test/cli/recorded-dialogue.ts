import type { Prompter } from '../../cli/output/prompts.ts';
import { type Line, renderLine, toEscapedJson } from '../../cli/output/text.ts';

/**
 * A user who confirms every prompt, after `whileAsked` has run. `text` returns everything they have been shown so far.
 */
export const recordedDialogue = (whileAsked?: () => Promise<void>): Prompter & { readonly text: () => string } => {
  const read: Line[] = [];
  const show = (...lines: readonly Line[]): void => void read.push(...lines);
  return {
    printMessage: show,
    print: show,
    printData: (value) => show(toEscapedJson(value)),
    confirm: async (change) => {
      show(change);
      await whileAsked?.();
    },
    text: () => read.map((line) => renderLine(line, false)).join('\n'),
  };
};

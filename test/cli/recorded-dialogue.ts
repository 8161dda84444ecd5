import type { Prompter } from '../../cli/runs/prompts.ts';
import { jsonText, type Line, renderLine } from '../../cli/text.ts';

/**
 * A user who confirms every prompt, after `whileAsked` has run. `text` returns everything they have been shown so far.
 */
export const recordedDialogue = (whileAsked?: () => Promise<void>): Prompter & { readonly text: () => string } => {
  const read: Line[] = [];
  const show = (...lines: readonly Line[]): void => void read.push(...lines);
  return {
    say: show,
    print: show,
    printData: (value) => show(jsonText(value)),
    confirm: async (change) => {
      show(change);
      await whileAsked?.();
    },
    text: () => read.map((line) => renderLine(line, false)).join('\n'),
  };
};

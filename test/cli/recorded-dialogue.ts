import type { Dialogue } from '../../cli/runs/dialogue.ts';
import { jsonText, type Line, rendered } from '../../cli/text.ts';

/**
 * A user who confirms every prompt, after `whileAsked` has run. `text` returns everything they have been shown so far.
 */
export const recordedDialogue = (whileAsked?: () => Promise<void>): Dialogue & { readonly text: () => string } => {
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
    text: () => read.map((line) => rendered(line, false)).join('\n'),
  };
};

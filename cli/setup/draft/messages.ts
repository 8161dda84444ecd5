import { terminal } from '../../output/terminal.ts';
import { hang } from '../../output/text.ts';

export const warn = (lines: readonly string[]): void =>
  terminal.printMessage(...lines.map((text) => ({ text, style: 'warn' as const })));

export const printList = (heading: string, items: readonly string[]): void => {
  if (items.length > 0)
    terminal.printMessage('', { text: heading, style: 'strong' }, ...items.map((item) => ['  - ', hang, item]));
};

import { type Advice, advice, joinAdvice } from '../../../functions/contract/advice.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { formatForTerminal, type PrintOptions } from '../../output/format-advice.ts';
import type { Note } from '../../output/notes.ts';

/** The next steps of `gdf status`, for both datastores and caches. Every function in this file is pure. */

/** What the `NEXT` column shows. Each is short, so that the table fits in 80 columns. */
export type Action =
  | 'acknowledge'
  | 'approve'
  | 'back up'
  | 'check'
  | 'clean up'
  | 'decide'
  | 'decline'
  | 'deploy'
  | 'fail back'
  | 'fix'
  | 'publish'
  | 'restore'
  | 'resume'
  | 'retry'
  | 'stop writes'
  | 'test'
  | 'wait';

/** A step is at most a `warning` if a note states its cause, because the overview then needs only the first step. */
export interface NextStep extends Note {
  readonly action: Action;
  /** The command and its introduction. In an overview, all rows that wait share one, as do all rows that retry. */
  readonly command?: Advice | undefined;
  /** What to do instead, each under a condition that only the operator can check. */
  readonly alternatives?: readonly Advice[];
}

/** Leaves out the steps that must wait for one of the others, which may belong to other caches. */
export const withoutDeferredSteps = (steps: readonly NextStep[], others = steps): readonly NextStep[] =>
  steps.filter(({ causes = [] }) => !others.some(({ code }) => code !== undefined && causes.includes(code)));

export const toStepAdvice = ({ text, command }: Pick<NextStep, 'text' | 'command'>): Advice =>
  joinAdvice(command === undefined ? [text] : [text, command], ' ');

/** A step as one note that includes its command. */
export const toStepNote = ({ severity, text, summary, command }: Omit<NextStep, 'action'>): Note => ({
  severity,
  text: toStepAdvice({ text, command }),
  summary: summary && toStepAdvice({ text: summary, command }),
});

/** Formats a step for the view of one cache, followed by its alternatives. */
export const formatStep = (step: NextStep, options: PrintOptions): readonly string[] =>
  [toStepAdvice(step), ...(step.alternatives ?? [])].map((text) => formatForTerminal(options, text));

/** Replaces a retry, because a longer timeout does not help against a denial. */
export const fixDenial = { action: 'fix', command: 'Grant the access that was denied.' } as const;

export const buildWatchHint = (name: string): Advice =>
  advice`To watch it: ${gdfCommand('status', name, { watch: true })}`;

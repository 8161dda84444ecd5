import { terminal } from '../terminal.ts';
import { hang, type Line } from '../text.ts';
import type { Step } from './follow-run.ts';

/** The result of a step, with the seconds since the first step. */
export interface Told {
  readonly state: string;
  readonly seconds: number;
  readonly detail: string;
  /** False if the step before was of the same state, and had the same result. */
  readonly isNews: boolean;
}

/** Passes on each step that has a result. */
export const telling = (
  detailOf: (step: Step) => string | undefined,
  tell: (told: Told) => void,
): ((step: Step) => void) => {
  let beganAt: number | undefined;
  let before: Told | undefined;
  return (step) => {
    const { state, at } = step;
    beganAt ??= at.getTime();
    const detail = detailOf(step);
    if (detail === undefined) return;
    const isNews = state !== before?.state || detail !== before.detail;
    before = { state, seconds: Math.round((at.getTime() - beganAt) / 1000), detail, isNews };
    tell(before);
  };
};

/** The states that a workflow repeats while it waits for one thing. */
const polls: readonly string[] = [
  'CheckPromotion',
  'CheckRoles',
  'CheckCluster',
  'WarmUp',
  'TakeSnapshot',
  'ExportSnapshot',
];

/** Prints the steps of a run. On a terminal, a state that polls keeps one line up to date. A log gets each change. */
export const stepPrinter = (detailOf: (step: Step) => string | undefined): ((step: Step) => void) => {
  let last: { readonly state: string; readonly line: Line } | undefined;
  return telling(detailOf, ({ state, seconds, detail, isNews }) => {
    // A restore says itself how long it has taken. In a recorded terminal, each redraw is a further line.
    if (state === 'CheckCluster' && !isNews) return;
    const isErased = state === last?.state && polls.includes(state) && terminal.unsay(last.line);
    if (!isErased && !isNews) return;
    last = { state, line: [{ text: `${secondsText(seconds)}  ${state.padEnd(18)}`, style: 'dim' }, hang, detail] };
    terminal.say(last.line);
  });
};

export const secondsText = (seconds: number): string => `${String(seconds).padStart(5)} s`;

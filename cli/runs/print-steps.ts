import type { Line } from '../text.ts';
import type { Step } from './follow-run.ts';

/**
 * Prints the steps of a run, with the seconds since its start. A repeated state is printed only if its result differs.
 */
export const stepPrinter = (
  say: (line: Line) => void,
  detailOf: (step: Step) => string | undefined,
): ((step: Step) => void) => {
  let beganAt: number | undefined;
  let before = '';
  return (step) => {
    beganAt ??= step.at.getTime();
    const detail = detailOf(step);
    if (detail === undefined || `${step.state}${detail}` === before) return;
    before = `${step.state}${detail}`;
    const seconds = ((step.at.getTime() - beganAt) / 1000).toFixed(0);
    say([{ text: `${seconds.padStart(5)} s  ${step.state.padEnd(18)}`, style: 'dim' }, detail]);
  };
};

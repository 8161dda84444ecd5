import { withFullStop } from '../../../../functions/shared/sentence.ts';
import { gdf } from '../../../output/programs.ts';
import { terminal } from '../../../output/terminal.ts';
import { hang, splitLines } from '../../../output/text.ts';
import type { Action } from '../action.ts';
import { printAction } from '../print-checklist.ts';
import { groupTitles, type Step } from './catalogue.ts';
import type { Finding } from './finding.ts';

/** A step, as it appears in the JSON output. */
export type StepResult = Step & {
  readonly state: 'done' | Finding['state'];
  readonly details: readonly string[];
  readonly actions: readonly Action[];
};

/** A step is missing if any part of it is, even if another part could not be read. Says each thing once. Pure. */
export const toStepResult = (step: Step, findings: readonly Finding[]): StepResult => {
  const otherState = step.isManual || findings.length > 0 ? 'unknown' : 'done';
  const details = [...Map.groupBy(findings, ({ detail }) => detail)].map(([detail, group]) => {
    const subjects = [...new Set(group.flatMap(({ subject }) => subject ?? []))].join(', ');
    return withFullStop(subjects ? `${subjects}: ${detail}` : detail);
  });
  const allActions = findings.flatMap((finding) => finding.actions ?? []);
  const actions = [...Map.groupBy(allActions, ({ instruction }) => instruction)].map(([instruction, group]) => {
    const text = [...new Set(group.flatMap((action) => splitLines(action.text ?? '')))].join('\n');
    return { instruction, ...(text && { text }) };
  });
  return {
    ...step,
    state: findings.some(({ state }) => state === 'missing') ? 'missing' : otherState,
    details,
    actions,
  };
};

const styles = { done: 'good', missing: 'bad', unknown: 'warn' } as const;
const indent = ' '.repeat(11);

export const printReport = (results: readonly StepResult[], flags: string): void => {
  const idWidth = Math.max(...results.map(({ id }) => id.length));
  for (const [group, steps] of Map.groupBy(results, (step) => step.group)) {
    terminal.print({ text: groupTitles[group], style: 'strong' });
    for (const { id, title, state, isManual, details, actions } of steps) {
      const label = { text: state.padEnd(9), style: isManual ? 'dim' : styles[state] } as const;
      terminal.print(['  ', label, id.padEnd(idWidth + 2), hang, isManual ? `${title} (manual)` : title]);
      for (const detail of details) terminal.print([`${indent}- `, hang, detail]);
      for (const action of actions) printAction(action, `${indent}  `);
    }
    terminal.print('');
  }
  const checked = results.filter(({ isManual }) => !isManual);
  const counts = Object.keys(styles).map(
    (state) => `${checked.filter((step) => step.state === state).length} ${state}`,
  );
  terminal.print(
    `Checked ${checked.length} steps: ${counts.join(', ')}.`,
    `The ${results.length - checked.length} manual steps cannot be checked, and do not affect the exit status. For their instructions: ${gdf} checklist${flags}`,
  );
};

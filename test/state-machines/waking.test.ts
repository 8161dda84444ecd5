import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import { root } from './definition.ts';

interface Task {
  readonly Resource?: string;
  readonly Retry: readonly { ErrorEquals: readonly string[]; IntervalSeconds: number; MaxAttempts: number }[];
}

const waking = ['ResourceNotReadyException', 'CodeArtifactUserPendingException'];

test.each(['backup', 'restore'])(
  'the workflow %s waits ten minutes for an inactive function to be reactivated',
  (workflow) => {
    const { States } = JSON.parse(readFileSync(path.join(root, `state-machines/${workflow}.asl.json`), 'utf8'));
    const tasks = Object.entries<Task>(States).filter(([name, { Resource }]) => Resource === `\${${name}}`);
    const impatient = tasks.flatMap(([name, { Retry }]) =>
      // `WarmUp` passes on the error of the user's function, under its own name.
      [...waking.map((error) => `Lambda.${error}`), ...(name === 'WarmUp' ? waking : [])].flatMap((error) => {
        const rule = Retry.find(({ ErrorEquals }) => ErrorEquals.includes(error));
        return rule && rule.IntervalSeconds * rule.MaxAttempts >= 600 ? [] : [`${name} ${error}`];
      }),
    );
    expect([tasks.length, impatient]).toEqual([6, []]);
  },
);

import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import aslValidator from 'asl-validator';
import { kebabCase, root } from './definition.ts';

const text = readFileSync(path.join(root, 'state-machines/game-day.asl.json'), 'utf8');
const { States } = JSON.parse(text);
const tasks = Object.keys(States).filter((name) => States[name].Type === 'Task');

test('the definition is valid, and each placeholder names the function of a state', () => {
  const deployed = text.replace(/\$\{(\w+)\}/g, 'arn:aws:lambda:us-west-2:111122223333:function:$1');
  const { isValid, errorsText } = aslValidator(JSON.parse(deployed), { checkPaths: true, checkArn: false });
  expect([isValid, errorsText()]).toEqual([true, '']);
  for (const name of tasks) {
    expect(States[name].Resource).toBe(`\${${name}}`);
    expect([name, existsSync(path.join(root, 'functions/handlers', `${kebabCase(name)}.ts`))]).toEqual([name, true]);
  }
});

test('every failure leads to a verdict, and a failure during the soak first leads to a failback', () => {
  const leadsTo = Object.fromEntries(tasks.map((name) => [name, States[name].Catch?.at(-1)?.Next]));
  expect(leadsTo).toEqual({
    OpenGameDay: 'JudgeGameDay',
    HoldOutage: 'JudgeGameDay',
    TryAlarmPath: 'JudgeGameDay',
    MoveAway: 'JudgeGameDay',
    AwaitServices: 'AfterRollout',
    WatchSoak: 'MoveHome',
    MoveHome: 'JudgeGameDay',
    JudgeGameDay: undefined,
  });
});

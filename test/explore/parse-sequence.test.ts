import { expect, test } from '@jest/globals';
import { parseSequence } from './parse-sequence.ts';
import { configIn } from './play.ts';
import { generateSequence } from './sequence.ts';

test.each([1, 2, 3, 4, 5])('the printed sequence of seed %i is read back, also with a byte order mark', (seed) => {
  const printed = JSON.stringify(generateSequence(seed, configIn({ shape: 'backups', profile: 'economy' })));
  expect(parseSequence(`\uFEFF${printed}\r\n`)).toEqual(JSON.parse(printed));
});

const story = (more: object): string => {
  const step = { act: 'region-down', region: 0, after: 'the beginning', seconds: 0, minutes: 0, ...more };
  return JSON.stringify({ automation: 'auto', lastsMinutes: 1, steps: [step] });
};

test.each([
  [story({ act: '@ is dark' }), /steps.*act.*--acts/],
  [story({ after: 'the begining' }), /steps.*after.*the beginning/],
  ['{"steps":', /not valid JSON/],
  ['missing.json', /missing\.json does not exist/],
])('a mistake in %s is named', (given, message) => {
  expect(() => parseSequence(given)).toThrow(message);
});

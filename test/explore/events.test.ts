import { expect, test } from '@jest/globals';
import { actsByCode } from './events.ts';
import { actNamed } from './plots.ts';

test.each(Object.entries(actsByCode))('each act with the code %s exists', (_, names) => {
  expect(names.map((name) => actNamed(name).name)).toEqual(names);
});

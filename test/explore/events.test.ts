import { expect, test } from '@jest/globals';
import { actsByCode } from './events.ts';
import { getAct } from './plots.ts';

test.each(Object.entries(actsByCode))('each act with the code %s exists', (_, ids) => {
  expect(ids.map((id) => getAct(id).id)).toEqual(ids);
});

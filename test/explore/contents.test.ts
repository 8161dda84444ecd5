import { expect, test } from '@jest/globals';
import type { Entry } from '../../sandbox/history.ts';
import { isWiped } from './contents.ts';

const befalls = (name: string, cluster = 'new'): Entry => ({ at: 0, kind: 'fault', name, detail: { cluster } });

test.each<[string, Entry[], boolean]>([
  ['its nodes have died', [befalls('redis:killed'), befalls('redis:down')], true],
  ['it is deleted', [befalls('elasticache:cluster-deleted')], true],
  ['it hangs', [befalls('redis:stopped'), befalls('redis:frozen')], false],
  ['it is full', [befalls('redis:ails')], false],
  ['it has another password', [befalls('redis:password')], false],
  ['another cluster has died', [befalls('redis:killed', 'old')], false],
  ['its nodes are back', [befalls('redis:killed'), befalls('redis:restarted')], false],
  ['a restore has reused its id', [befalls('elasticache:cluster-deleted'), befalls('elasticache:created')], false],
])('only a wiped cluster hides which writes a cutover lost: %s', (_, entries, expected) => {
  expect(isWiped(entries, 'new')).toBe(expected);
});

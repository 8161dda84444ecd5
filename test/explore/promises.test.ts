import { expect, test } from '@jest/globals';
import { judge } from './explore.ts';
import { play } from './play.ts';
import type { Sequence } from './sequence.ts';

const switchover: Sequence = {
  automation: 'auto',
  lastsMinutes: 2,
  steps: [{ act: 'start-switchover', region: 1, after: 'the beginning', seconds: 0, minutes: 0 }],
};

test('a violated guarantee is a finding, with its number and time', async () => {
  const { stories, runRecord } = await play(switchover, { shape: 'two', profile: 'economy' });
  expect(judge({ stories, runRecord }).findings).toEqual([]);

  const call = runRecord.entries.find(({ name }) => name === 'elasticache:FailoverGlobalReplicationGroup');
  const calledTwice = runRecord.entries.flatMap((entry) => (entry === call ? [entry, entry] : entry));
  expect(judge({ stories, runRecord: { ...runRecord, entries: calledTwice } }).findings).toEqual([
    {
      kind: 'promise N12 is broken',
      requirement: 'invariant',
      at: call?.detail?.sentAt,
      text: expect.stringContaining('had already been called'),
    },
  ]);
});

import { expect, test } from '@jest/globals';
import { announceOnShard } from '../../../functions/redis/announce.ts';

test.each([
  ['MOVED 1234 10.0.0.2:6379', undefined],
  ['ASK 1234 10.0.0.2:6379', undefined],
  ['NOPERM no permissions to access a key', { refusal: 'NOPERM' }],
])(
  'a redirect from a shard does not count as a rejection of the key, even during resharding: %s',
  async (reply, expected) => {
    const node = {
      call: () => Promise.reject(Object.assign(new Error(reply), { name: 'ReplyError' })),
      close: () => {},
    };
    expect(await announceOnShard(node, 'read')).toEqual(expected);
  },
);

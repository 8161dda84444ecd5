import { expect, test } from '@jest/globals';
import { parseReplicationInfo } from '../../../functions/shared/replication-info.ts';

test.each([
  [undefined, 1],
  [true, 60],
  [true, -1],
])('a primary is unresponsive: %s, if its replica last heard from it %i s ago', (silent, seconds) => {
  expect(parseReplicationInfo(`role:slave\r\nmaster_last_io_seconds_ago:${seconds}`).silent).toBe(silent);
});

import { relative } from 'node:path';
import TestSequencer from '@jest/test-sequencer';
import { isQuick } from './suite/parts.ts';
import { divideIntoShards } from './suite/shards.ts';

/** A file that waits runs alongside one that computes, and each part ends with short files, so that no core is idle. */
const slowest = [
  /\/test\/scenarios\./,
  // These wait for minutes in real time, while the others keep two cores busy.
  /\/(packed|in-place|move|blackout)\.world\.test\.ts$/,
  // These are CPU-heavy, and run while the next ones wait for servers.
  /\/(explore|capabilities)\.test\.ts$/,
  /\/test\/(proxy|clients|cli)\/.*\.world\.test\.ts$/,
  /\/test\/(world|upgrade)\//,
  /\.world\.test\.ts$/,
  /\/test\/(explore|faults|simulation)\//,
];

/** The coverage gate must not count what other unit tests have executed in the same worker before. */
const order = [...slowest, /\/test\/functions\//, /\/test\/(cli|sandbox|properties)\//];

const rankOf = ({ path }) => {
  const rank = order.findIndex((pattern) => pattern.test(path));
  return rank === -1 ? order.length : rank;
};

const partOf = ({ path }) => (isQuick(path) ? 0 : 1);

const nameOf = ({ path, context }) => relative(context.config.rootDir, path);

/** Chooses the test files of a shard, and their order: the quick part, then the rest. */
export default class SlowestFirst extends TestSequencer {
  shard(tests, { shardIndex, shardCount }) {
    const files = divideIntoShards(tests.map(nameOf), { count: shardCount })[shardIndex - 1];
    return tests.filter((test) => files.includes(nameOf(test)));
  }

  sort(tests) {
    return super.sort(tests).toSorted((a, b) => partOf(a) - partOf(b) || rankOf(a) - rankOf(b));
  }
}

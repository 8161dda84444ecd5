import TestSequencer from '@jest/test-sequencer';

/** A file that waits runs beside one that computes, and the run ends with short files. So no core stands idle. */
const slowest = [
  /\/test\/scenarios/,
  // These wait for minutes in real time, while the scenarios keep two cores busy.
  /\/(break-glass|blackout)\.world\.test\.ts$/,
  // This one computes for a minute, while the next ones wait for servers.
  /\/explore\.test\.ts$/,
  /\/test\/(proxy|clients|cli)\/.*\.world\.test\.ts$/,
  /\/packed\.world\.test\.ts$/,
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

/** The order of test files on a machine that has no recorded durations yet, such as CI. */
export default class SlowestFirst extends TestSequencer {
  sort(tests) {
    return super.sort(tests).toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}

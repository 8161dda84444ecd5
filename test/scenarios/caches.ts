import type { NodeCondition } from '../simulation/redis/model-redis.ts';
import type { Scenario } from '../stage/stage.ts';
import { losePrimary, minute, second, staysFor, untilPaged, untilPublished } from './moves.ts';

/** A cache that answers with an error is alive. */
const errors: readonly { readonly ailment: NodeCondition; readonly about: string }[] = [
  { ailment: 'loading', about: 'is loading its data' },
  { ailment: 'garbled-info', about: 'answers INFO with garbage' },
];

const ailing: readonly Scenario[] = errors.map(({ ailment, about }) => ({
  name: `primary-cache-${ailment}`,
  about: `The primary cache ${about} for six minutes: a server that responds is alive, so nothing is promoted.`,
  play: async (stage) => {
    const cluster = { ...stage.caches.clusterIn(stage.primary), nodes: 'all' as const };
    stage.caches.nemesis.ail(cluster, ailment);
    await staysFor(stage, 6 * minute);
    stage.caches.nemesis.cure(cluster, ailment);
  },
  expect: { promotions: 0, primary: 'us-east-1' },
}));

/** Cache faults in healthy Regions. */
export const caches: readonly Scenario[] = [
  ...ailing,
  {
    name: 'standby-cache-down',
    about: 'The secondary cache is down while clients can write: one page is sent, and another when it recovers.',
    play: async (stage) => {
      const before = stage.see.pages().length;
      stage.caches.kill(stage.preferred);
      await untilPaged(stage, 'StandbyDown: the cache in us-west-2 is not responding', 6 * minute);
      await staysFor(stage, 5 * minute);
      stage.caches.restart(stage.preferred);
      await untilPaged(stage, 'StandbyDown resolved', 6 * minute);
      const subjects = stage.see
        .pages()
        .slice(before)
        .map(({ detail }) => detail?.subject);
      if (subjects.length !== 2) throw new Error(`people got these pages: ${subjects.join('; ')}`);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'primary-cache-asks-for-a-password',
    about:
      "The primary cache's password changes, and neither clients nor functions have it: a server that responds is alive, so nothing is promoted.",
    play: async (stage) => {
      stage.caches.nemesis.changePassword(stage.caches.clusterIn(stage.primary), 'other');
      await staysFor(stage, 6 * minute);
      stage.caches.nemesis.changePassword(stage.caches.clusterIn(stage.primary), undefined);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'slow-failover-within-the-region',
    about:
      'The primary node dies while the datastore is being modified, and is replaced within its Region after two minutes: the run waits for the change, so nothing is promoted.',
    play: async (stage) => {
      stage.elasticache.behaviour.shownStatus = 'modifying';
      stage.caches.nemesis.kill({ ...stage.caches.clusterIn(stage.primary), nodes: 'primary' });
      await staysFor(stage, 2 * minute);
      stage.caches.nemesis.failoverWithin(stage.caches.clusterIn(stage.primary));
      await staysFor(stage, minute);
      stage.caches.restart(stage.primary);
      stage.elasticache.behaviour.shownStatus = undefined;
      await staysFor(stage, 5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'primary-cache-restarted-empty',
    about: 'The primary cache dies and is back ten seconds later, empty: nothing is promoted.',
    play: async (stage) => {
      stage.caches.kill(stage.primary);
      await staysFor(stage, 10 * second);
      stage.caches.restart(stage.primary);
      await staysFor(stage, 5 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'target-empty',
    about:
      'The secondary restarted empty during a network partition, so it has no keys when the primary Region goes down: it is ineligible, and nothing is promoted.',
    play: async (stage) => {
      stage.network.cut(stage.primary, stage.preferred, 'replication');
      stage.caches.kill(stage.preferred);
      await stage.advance(5 * second);
      stage.caches.restart(stage.preferred);
      await stage.advance(30 * second);
      losePrimary(stage);
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'target-out-of-memory',
    about:
      'The secondary is out of memory, which cannot be detected before the promotion: a page is sent, and it is published once writes succeed.',
    play: async (stage) => {
      const cluster = { ...stage.caches.clusterIn(stage.preferred), nodes: 'all' as const };
      stage.caches.nemesis.ail(cluster, 'oom');
      losePrimary(stage);
      await untilPaged(stage, 'HELP');
      if (stage.see.published(stage.preferred)?.primaryRegion === stage.preferred)
        throw new Error('published before writes passed');
      stage.caches.nemesis.cure(cluster, 'oom');
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['PrimaryTakesNoWrites'] },
  },
];

import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, second, untilApprovalRequested, untilPaged, untilPublished } from './moves.ts';

const byDefault = { shape: 'default', profile: 'economy' } as const;

/** Waits for a page whose subject ends with the words, and throws if there are more. */
const pagedOnce = async (stage: Stage, words: string, within: number): Promise<void> => {
  const count = () => stage.see.pages().filter(({ detail }) => String(detail?.subject).endsWith(words)).length;
  await stage.until(`a page on ${words}`, () => count() > 0, { within, every: 5 * second });
  await stage.advance(3 * minute);
  if (count() > 1) throw new Error(`${count()} pages on ${words}`);
};

/** Events that must be paged although no run reports them, and events that must not be paged. */
export const news: readonly Scenario[] = [
  {
    name: 'emptied-without-an-outage',
    about: "The primary's nodes restart within seconds and come back empty: this is paged once.",
    ...byDefault,
    play: async (stage) => {
      stage.caches.kill(stage.primary);
      await stage.advance(5 * second);
      stage.caches.restart(stage.primary);
      await pagedOnce(stage, 'the cache restarted with no data', 5 * minute);
    },
    expect: { promotions: 0, pages: ['DATA LOST: sessions in us-east-1'] },
  },
  {
    name: 'one-of-two-standbys-away',
    about:
      'The preferred of two standbys is down: the primary Region reports this within 15 minutes, and again when it recovers.',
    shape: 'three',
    profile: 'economy',
    play: async (stage) => {
      stage.network.blackout(stage.preferred);
      await pagedOnce(stage, 'StandbyAway', 15 * minute);
      stage.network.heal(stage.preferred);
      await untilPaged(stage, `StandbyAway (${stage.preferred}) resolved`, 6 * minute);
    },
    expect: { promotions: 0 },
  },
  {
    name: 'backed-up-cache-loses-its-protection',
    about: 'A cache without a standby comes back empty, and its recovery Region then goes down: both are paged.',
    shape: 'backups',
    play: async (stage) => {
      const cluster = { region: stage.primary, id: 'catalog-use1' };
      await stage.advance(minute);
      stage.caches.nemesis.kill(cluster);
      stage.caches.nemesis.restart(cluster);
      stage.network.blackout(stage.preferred);
      await pagedOnce(stage, 'the cache restarted with no data', 3 * minute);
      await untilPaged(stage, 'catalog in us-east-1: StandbyAway', 12 * minute);
      stage.network.heal(stage.preferred);
      await untilPaged(stage, 'catalog in us-east-1: StandbyAway (us-west-2) resolved', 5 * minute);
    },
    expect: { promotions: 0 },
  },
  {
    name: 'asked-about-each-outage',
    about:
      'A Region goes down three times. An operator declines the first approval request and ignores the second: approval is requested each time.',
    shape: 'default',
    profile: 'fast',
    play: async (stage) => {
      losePrimary(stage);
      await untilApprovalRequested(stage);
      await stage.people.decline(stage.preferred);
      for (const before of ['declined', 'ignored']) {
        stage.network.heal(stage.primary);
        await stage.advance(3 * minute);
        losePrimary(stage);
        const lostAt = stage.now();
        await untilApprovalRequested(stage);
        if (stage.now() - lostAt > 2 * minute)
          throw new Error(`people were asked late after they had ${before} a question`);
      }
    },
    expect: { promotions: 0 },
  },
  {
    name: 'switchover-is-no-outage',
    about: 'A switchover takes two minutes: no Region records an outage.',
    ...byDefault,
    play: async (stage) => {
      Object.assign(stage.elasticache.delays, { promotionWritable: 2 * minute, promotionVisible: 2 * minute });
      await stage.people.start(stage.preferred, { mode: 'switchover' });
      await untilPublished(stage);
      for (const _ of ['at its end', 'a minute later']) {
        const noting = stage.regions.filter((region) => stage.see.incident(region).outage);
        if (noting.length > 0) throw new Error(`${noting.join(' and ')} noted an outage`);
        await stage.advance(minute);
      }
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['SWITCHED OVER'] },
  },
];

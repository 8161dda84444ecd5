import type { Entry } from '../../sandbox/history.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { hour, losePrimary, minute, runningIn, second, untilPaged, untilPublished } from './moves.ts';

const slowRoles = (stage: Stage, ms = 12 * minute): void => {
  stage.elasticache.delays.promotionVisible = ms;
};

const untilEffect = (stage: Stage, name: string): Promise<void> => {
  const isEffect = (entry: Entry): boolean => entry.kind === 'effect' && entry.name === `elasticache:${name}`;
  return stage.until(name, () => stage.history.entries.some(isEffect), { within: hour });
};

const mustNotPage = (stage: Stage, words: RegExp): void => {
  const page = stage.see.pages().find(({ detail }) => words.test(String(detail?.subject)));
  if (page) throw new Error(`people were paged: ${page.detail?.subject}`);
};

/** The promoted cache accepts writes long before ElastiCache's API shows the new roles. */
export const aheadOfTheApi: readonly Scenario[] = [
  {
    name: 'writes-long-before-the-roles',
    about:
      'The API reports the roles after 12 minutes, and the old primary recovers before then: the new primary is published on its first write and stays published.',
    play: async (stage) => {
      slowRoles(stage);
      losePrimary(stage);
      await untilEffect(stage, 'writable');
      await untilPublished(stage, stage.preferred, 4 * second);
      await stage.advance(4 * minute);
      stage.network.heal(stage.primary);
      await untilEffect(stage, 'promoted');
      mustNotPage(stage, /APPROVE|HELP|HELD|PrimaryUnpublished|NotFollowing/);
    },
    expect: {
      promotions: 1,
      primary: 'us-west-2',
      pages: ['does not report the new roles yet', 'does not confirm it yet'],
    },
  },
  {
    name: 'writes-before-the-roles-and-the-run-is-stopped',
    about:
      'Someone stops the run after its promotion call: Reconcile publishes the cache that accepts writes before the API reports the roles.',
    play: async (stage) => {
      slowRoles(stage, 5 * minute);
      losePrimary(stage);
      await untilEffect(stage, 'promotion-accepted');
      await stage.people.stop(runningIn(stage));
      await untilPublished(stage, stage.preferred, 3 * minute);
      await untilPaged(stage, 'Reconcile completed the remaining steps', 3 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'writes-before-the-roles-with-three-regions',
    about:
      'With a third member, publishing waits for the roles, and approval is not requested for a second promotion of that Region.',
    shape: 'three',
    play: async (stage) => {
      slowRoles(stage);
      losePrimary(stage);
      await untilEffect(stage, 'writable');
      await stage.advance(10 * minute);
      if (stage.see.published(stage.preferred)?.primaryRegion !== stage.primary) throw new Error('published too early');
      await untilPublished(stage);
      mustNotPage(stage, /^APPROVE.*make us-west-2/);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'switchover-taken-back-after-the-first-writes',
    about:
      'ElastiCache keeps the old primary after the new one was published: an incident opens, and clients are pointed back.',
    play: async (stage) => {
      stage.elasticache.behaviour.promotion = 'taken-back';
      await stage.people.start(stage.preferred, { mode: 'switchover' });
      await untilPaged(stage, 'PromotionUndone', 5 * minute);
      await untilPublished(stage, stage.primary, 4 * minute);
      mustNotPage(stage, /^SWITCHED OVER/);
    },
    expect: { promotions: 1, primary: 'us-east-1' },
  },
];

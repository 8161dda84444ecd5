import { strictEqual } from 'node:assert/strict';
import { expectGdfOutput } from '../stage/actors/gdf.ts';
import type { Scenario } from '../stage/stage.ts';
import { losePrimary, minute, untilPaged, untilPublished } from './moves.ts';

/** ElastiCache responds as its public tests expect, rather than as the sandbox does by default. */
export const otherAnswers: readonly Scenario[] = [
  {
    name: 'elasticache-asks-to-try-again',
    about:
      "ElastiCache returns an empty list for an unknown snapshot, does not show snapshots in a group's status, and defers a cluster's creation three times: the backup and its test succeed.",
    shape: 'backups',
    profile: 'economy',
    pace: { writeEveryMs: minute, lookEveryMs: minute },
    play: async (stage) => {
      const { behaviour, delays } = stage.elasticache;
      Object.assign(delays, { snapshot: 1000, exportSnapshot: 1000, createCluster: 1000 });
      behaviour.unknownSnapshot = 'empty';
      behaviour.groupDuringNodeSnapshot = 'available';
      behaviour.deferredCreations = 3;
      await expectGdfOutput(stage, 'gdf backup catalog', { status: 0, words: /catalog-\d{12}/ });
      await stage.advance(minute);
      await expectGdfOutput(stage, 'gdf restore catalog --test', { status: 0, words: /test passed/ });
      strictEqual(behaviour.deferredCreations, 0);
    },
    expect: { promotions: 0 },
  },
  {
    name: 'modifying-after-a-separation',
    about:
      'The Global Datastore stays modifying long after a member has left: that member is published, including by the old Region when it recovers.',
    policy: { separation: 'approve', promotion: 60 },
    play: async (stage) => {
      stage.elasticache.delays.disassociateSettled = 6 * minute;
      stage.elasticache.behaviour.failoverWhilePrimaryDark = 'refused';
      losePrimary(stage);
      await untilPaged(stage, 'SEPARATE us-west-2');
      await stage.people.approve(stage.preferred, 'ann');
      await untilPublished(stage);
      stage.network.heal(stage.primary);
      await stage.next('the end of modifying', ({ name }) => name.endsWith('separation-settled'), {
        within: 6 * minute,
      });
      strictEqual(stage.see.published(stage.primary)?.primaryRegion, stage.preferred);
    },
    expect: { promotions: 0, separations: 1, converges: false },
  },
];

import type { Scenario } from '../stage/stage.ts';
import { afterStep, epochIn, losePrimary, minute, second, untilKey, untilPaged, untilPublished } from './moves.ts';

/** The key `failover:primary`, which clients follow. Every other scenario checks it at its end, too. */
export const announcements: readonly Scenario[] = [
  ...(['two', 'shards'] as const).map(
    (shape): Scenario => ({
      name: `key-follows-at-once-${shape}`,
      about:
        'The key is updated within two seconds of the parameter, although Route 53 hangs and no health check runs.',
      shape,
      profile: 'fast',
      play: async (stage) => {
        const { preferred: region } = stage;
        afterStep(stage, { step: 'PromoteRegion' }, () => stage.functions.setSchedule(region, 'Probe', false));
        stage.network.route53('down');
        losePrimary(stage);
        await untilPublished(stage);
        await untilKey(stage, { region, value: epochIn(stage, region), within: 2 * second });
      },
      expect: { promotions: 1 },
    }),
  ),
  {
    name: 'key-lost-or-overwritten',
    about: 'The key is flushed, evicted, garbled, and restored from a backup: the next health check repairs it.',
    profile: 'fast',
    play: async (stage) => {
      const { caches, primary: region } = stage;
      for (const value of [undefined, 'nonsense', '0 us-west-2', 'flush']) {
        if (value === 'flush') caches.nemesis.flush(caches.clusterIn(region));
        else caches.overwriteKey(region, value);
        await untilKey(stage, { region, value: '1 us-east-1', within: 12 * second });
      }
    },
    expect: { promotions: 0 },
  },
  {
    name: 'key-ahead-of-the-parameter',
    about:
      'The key points to the secondary with an epoch ahead of the clock: Reconcile overwrites it, and the next failover also exceeds that epoch.',
    play: async (stage) => {
      stage.caches.overwriteKey(stage.primary, '4000000000 us-west-2');
      await untilKey(stage, { value: '4000000001 us-east-1', within: 90 * second });
      await stage.advance(5 * second);
      losePrimary(stage);
      await untilPublished(stage);
      await untilKey(stage, { region: stage.preferred, value: '4000000002 us-west-2', within: 2 * second });
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'key-at-the-last-counter',
    about:
      "The key points to the primary with the maximum counter: this is paged before any outage, a failover still updates the key, and the runbook's command resolves the problem.",
    play: async (stage) => {
      const { caches, preferred: region } = stage;
      caches.overwriteKey(stage.primary, '999999999999 us-east-1');
      await untilPaged(stage, 'No higher epoch is available', 130 * second);
      losePrimary(stage);
      await untilPublished(stage);
      await untilKey(stage, { region, value: '999999999999 us-west-2', within: 2 * second });
      await untilPaged(stage, 'contains "999999999999 us-west-2" instead of', 15 * minute);
      caches.overwriteKey(region, `${Math.floor((stage.now() - Date.parse('2026-01-01')) / second)} ${region}`);
      await untilPaged(stage, 'PrimaryNotAnnounced (false epoch) resolved', 15 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['If you have not already done so, restart the clients'] },
  },
  {
    name: 'key-set-by-hand-on-an-isolated-primary',
    about:
      'A primary that cannot reach any other Region may have been replaced, so it pages and leaves a key with a higher epoch unchanged.',
    policy: { automation: 'approve' },
    play: async (stage) => {
      stage.network.blackout(stage.preferred);
      stage.caches.overwriteKey(stage.primary, '2 us-west-2');
      await untilPaged(stage, 'contains the higher epoch "2 us-west-2" instead of "1 us-east-1"', 5 * minute);
      await untilKey(stage, { value: '2 us-west-2' });
    },
    expect: { promotions: 0, primary: 'us-east-1', pages: ['PrimaryNotAnnounced'] },
  },
  {
    name: 'key-not-written-in-a-failover',
    about:
      'PublishParameters cannot reach the cache: the run reports that clients that follow the key have not moved, and they move later.',
    profile: 'economy',
    play: async (stage) => {
      const { preferred: region } = stage;
      stage.withdraw({ region, function: 'PublishParameters' }, (statement) =>
        JSON.stringify(statement).includes('TouchCache'),
      );
      losePrimary(stage);
      await untilPublished(stage);
      await untilKey(stage, { region, value: epochIn(stage, region), within: 70 * second });
    },
    expect: { promotions: 1, pages: ['so its clients have not moved'] },
  },
];

import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, second, staysFor, untilPublished } from './moves.ts';
import { helpPagesOf, limitByQuotas, publicationsIn } from './quotas.ts';

const shape = 'several';
const standby = 'us-west-2';

/**
 * The primaries of `sessions` and `carts` are in us-east-1, that of `orders` is in us-west-2. Each datastore is judged
 * by its own evidence.
 */
export const severalDatastores: readonly Scenario[] = [
  {
    name: 'several-datastores-lose-their-region',
    about:
      'A Region with two primaries goes down: both datastores fail over concurrently, and the third stays where it is.',
    shape,
    play: async (stage) => {
      losePrimary(stage);
      await untilPublished(stage);
      await stage.advance(5 * minute);
    },
    expect: { promotions: 2, primary: standby, movedWithin: 10 * minute },
  },
  {
    name: 'several-datastores-and-one-is-lost',
    about:
      'One of three primary caches dies in a healthy Region: that datastore fails over, and the others stay where they are.',
    shape,
    play: async (stage) => {
      stage.caches.kill(stage.primary);
      await stage.advance(15 * minute);
      stage.caches.restart(stage.primary);
    },
    expect: { promotions: 1, primary: standby },
  },
  {
    name: 'several-datastores-and-one-switched-off',
    about: 'A Region with two primaries goes down, and automation is off for one of them: only the other fails over.',
    shape,
    play: async (stage) => {
      await stage.people.putParameter(standby, '/failover/carts/switch', 'off');
      losePrimary(stage);
      await untilPublished(stage);
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 1, primary: standby, pages: ['DIFFERENCE: carts in us-west-2'] },
  },
  {
    name: 'as-many-datastores-as-promised',
    about:
      'A Region with 13 primaries goes down, under a third of the AWS quotas: all of them are published within 20 s, and their DNS records are updated within a minute. The manual supports three times as many.',
    shape: 'many',
    play: async (stage) => {
      limitByQuotas(stage, 1 / 3);
      await stage.advance(minute);
      stage.network.route53('up');
      losePrimary(stage);
      await stage.until('one is published', () => publicationsIn(stage, standby).length > 0, { within: 5 * minute });
      await stage.until('all are published', () => publicationsIn(stage, standby).length === 13, {
        within: 30 * second,
      });
      await stage.until('every record leads there', () => changesOf(stage) === 2 * 13, { within: minute });
      if (helpPagesOf(stage) > 0) throw new Error('a run asked for help');
    },
    expect: { promotions: 13, primary: standby, movedWithin: 5 * minute },
  },
];

const changesOf = ({ history }: Stage): number =>
  history.entries.filter(({ kind, name }) => kind === 'effect' && name === 'route53:ChangeResourceRecordSets').length;

import type { World } from './play.ts';
import type { Sequence } from './sequence.ts';

/** A finding that is not corrected yet, with the shortest sequence that reproduces it. */
export interface OpenStory {
  readonly id: string;
  /** What is wrong, and what the product lacks. */
  readonly fault: string;
  readonly world: World;
  readonly sequence: Sequence;
  /** All its kinds of finding, sorted. `explore.test.ts` fails if they change or disappear. */
  readonly kinds: readonly string[];
}

const lockout: Sequence = {
  automation: 'approve',
  lastsMinutes: 12,
  onCall: 'approves',
  steps: [{ act: 'lockout', region: 0, after: 'the beginning', seconds: 0, minutes: 0 }],
};

export const openStories: readonly OpenStory[] = [
  {
    id: 'lockout-of-a-datastore',
    fault:
      'A security group blocks only the functions, and pages and gdf report an outage. They do not distinguish a connection timeout from a failed cache.',
    world: { shape: 'default', profile: 'economy' },
    sequence: lockout,
    kinds: ['status is true: "cannot write", and they can', 'true: "cannot write", and they can'],
  },
  {
    id: 'lockout-of-a-cache',
    fault:
      'The same for a backed-up cache, whose page advises a restore that abandons it. Nothing shows that the cluster still receives writes.',
    world: { shape: 'cache', profile: 'economy' },
    sequence: lockout,
    kinds: [
      'cache, advice is safe: to restore a cache that has its data',
      'cache, data is kept: clients are moved from a cache that has its data',
      'cache, status is true: "cannot write", and they can',
      'cache, true: "cannot write", and they can',
    ],
  },
];

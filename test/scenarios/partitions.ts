import { shapeNamed, shapes } from '../simulation/partitions/shapes.ts';
import type { Scenario, Shape } from '../stage/stage.ts';
import { minute } from './moves.ts';

/**
 * The partitions in which every other Region loses the primary. In all others, a source that could confirm the loss
 * still reaches the primary.
 */
const lost: readonly string[] = ['primary-isolated', 'primary-alone-with-its-clients', 'primary-mute', 'primary-deaf'];

/** A scenario with one named network partition, which lasts five minutes. */
const broken = (name: string, shape: Shape = 'two', prefix = ''): Scenario => ({
  name: `${prefix}partition-${name}`,
  about: `${shapeNamed(name).about} ${lost.includes(name) ? 'Every other Region loses the primary: promoted once.' : 'Nothing is promoted.'}`,
  shape,
  play: async (stage) => {
    const mend = stage.network.inShape(name);
    await stage.advance(5 * minute);
    mend();
  },
  expect: lost.includes(name) ? { promotions: 1, primary: 'us-west-2' } : { promotions: 0, primary: 'us-east-1' },
});

/** One partition of each kind. Seeds add any of the partitions to other scenarios. */
export const partitions: readonly Scenario[] = [
  ...lost,
  'members-lossy-30',
  'vpc-peering-only',
  'client-path-only',
  'resolver-only',
].map((name) => broken(name));

export const partitionsOfThree: readonly Scenario[] = ['ring', 'islands'].map((name) =>
  broken(name, 'three', 'three-'),
);

/** The seed chooses the partition and how long it lasts. */
export const partition: Scenario = {
  name: 'partition',
  about:
    'A random network partition lasts a few minutes while every Region is healthy: all Regions converge afterwards.',
  play: async (stage) => {
    const shape = shapes[Math.floor(stage.random() * shapes.length)];
    if (!shape) return;
    const mend = stage.network.inShape(shape.name);
    await stage.advance((1 + 4 * stage.random()) * minute);
    mend();
  },
};

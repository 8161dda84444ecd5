import type { Stage } from '../stage/stage.ts';
import { type Act, fault, routine } from './act.ts';
import { cleanupMoments, moveMoments, stopSequels, stopWays } from './gdf-stops.ts';
import { movePreviewsIn } from './readings/words.ts';

/** Acts that play `gdf move` and `gdf cleanup`. Their chapter lasts until the operator has finished. */

/** An error of gdf fails the story. `take` would only note it as a rejection by AWS. */
const toEnd = ({ after }: Stage, work: () => Promise<unknown>): Promise<void> =>
  new Promise((resolve) => after(0, () => work().then(() => resolve())));

export const moveActs: readonly Act[] = (['all', 'named'] as const).flatMap((scope) =>
  ['keep-writing', 'writers-stopped'].flatMap((writers) =>
    (['yes', 'typed'] as const).map((answer) =>
      routine(
        scope === 'all' ? 2 : 1,
        `move/${scope}/${writers}/${answer}`,
        `people move caches to @ (${scope}, ${writers}, ${answer})`,
        (stage, region, { mover }) => {
          const line = `gdf move${scope === 'all' ? '' : ` ${stage.datastore}`} --region ${region} --${writers}`;
          return toEnd(stage, () => mover.move(line, { isAtTerminal: answer === 'typed' }));
        },
      ),
    ),
  ),
);

export const moveAsAdvised = routine(
  8,
  'move/as-advised',
  'people move the caches as a page has advised',
  async (stage, _, { mover, pages }) => {
    const line = pages.flatMap(movePreviewsIn).at(-1);
    if (!line) throw new Error('no page has offered gdf move');
    await toEnd(stage, () => mover.moveAfter(line));
  },
);

const cleanUp =
  (namesOf: (stage: Stage) => readonly string[], { namesOffered = false } = {}): Act['begin'] =>
  (stage, _, { mover }) =>
    toEnd(stage, () => mover.cleanUp(['gdf cleanup', ...namesOf(stage)].join(' '), { namesOffered }));

const listClusterIds = ({ config, of, elasticache }: Stage): readonly string[] =>
  Object.keys({ ...config.backups })
    .flatMap((name) => of(name).caches.clusters)
    .flatMap((cluster) => (elasticache.status(cluster) ? cluster.id : []));

export const cleanupActs: readonly Act[] = [
  routine(
    1,
    'cleanup/plain',
    'people clean up',
    cleanUp(() => []),
  ),
  routine(
    3,
    'cleanup/offered-ids',
    'people clean up, also the clusters that gdf offers by ID',
    cleanUp(() => [], { namesOffered: true }),
  ),
  routine(2, 'cleanup/every-id', 'people clean up with the ID of every cluster', cleanUp(listClusterIds)),
];

const stopsOf = (verb: 'move' | 'cleanup', moments: typeof moveMoments): readonly Act[] =>
  stopWays.flatMap((way) =>
    Object.entries(moments).flatMap(([moment, isDue]) =>
      stopSequels.map((sequel) =>
        routine(
          way === 'kill' ? 3 : 1,
          `stop-${verb}/${way}/${moment}/${sequel}`,
          `the next gdf ${verb} is stopped (${way}, ${moment}, ${sequel})`,
          (_, __, { mover }) => mover.stopNext(verb, { way, isDue, sequel }),
        ),
      ),
    ),
  );

export const moveStops = stopsOf('move', moveMoments);
/** A clean-up stops no writers. */
export const cleanupStops = stopsOf('cleanup', cleanupMoments).filter(({ id }) => !id.endsWith('restart-writers'));

export const unknownClient = fault(
  1,
  'client-keeps-connection',
  'a client that nobody knows keeps its connection',
  (_, __, { mover: { writers } }) => {
    writers.hasUnknownClient = true;
    return () => Object.assign(writers, { hasUnknownClient: false });
  },
);

export const unknownJob = fault(
  1,
  'job-keeps-writing',
  'a job that nobody knows keeps writing',
  (_, __, { mover: { writers } }) => {
    writers.hasUnknownJob = true;
    return () => Object.assign(writers, { hasUnknownJob: false });
  },
);

export const allMoveActs: readonly Act[] = [
  ...moveActs,
  moveAsAdvised,
  ...cleanupActs,
  ...moveStops,
  ...cleanupStops,
  unknownClient,
  unknownJob,
];

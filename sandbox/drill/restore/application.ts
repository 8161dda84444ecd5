import { watchCachesFirst } from '../../world/first-checks.ts';
import { SandboxError } from '../../world.ts';
import { judgeApplication } from '../application/checks.ts';
import { figuresOf } from '../application/observed.ts';
import { storedIn } from '../stored.ts';
import { until } from '../until.ts';
import { withPublished } from './published.ts';
import type { Played } from './report.ts';
import type { Scene } from './run.ts';

/** Runs the unmodified application in a restore drill. These functions do nothing if there is no application. */

const patienceMs = 120_000;

const timeLimit = ({ world: { clock } }: Scene): (() => boolean) => {
  const deadline = clock.now() + patienceMs;
  return () => clock.now() > deadline;
};

/** Waits until the application is writing in each of its Regions. Throws `SandboxError` on timeout. */
export const awaitApplication = async (scene: Scene): Promise<void> => {
  const { world, application, cache, home, say } = scene;
  if (!application) return;
  say(`Starting an unmodified application that uses ${cache} in ${application.regions.join(' and ')}`);
  await watchCachesFirst(world);
  if (!(await until(() => application.follows({ from: home }), { isOver: timeLimit(scene) })))
    throw new SandboxError(`the application could not write to ${cache}: if this machine is busy, try again later`);
};

/** Waits for the rollout after a restore and adds the application's results. The home Region stays down. */
export const followRestore = async (
  scene: Scene,
  { played, backedUpAt }: { played: Played; backedUpAt: number },
): Promise<Played> => {
  const { world, application, cache, standby, say } = scene;
  if (!application || played.outcome !== 'restored') return played;
  const following = { from: standby, regions: [standby] };
  say(`Waiting for the rollout in ${standby}`);
  await application.untilTold({ ...following, isOver: timeLimit(scene) });
  await application.stop();
  const wanted = { keys: application.keys(), now: world.clock.now };
  const stored = await withPublished(world, { cache, region: standby }, (client) => storedIn(client, wanted));
  const observed = application.observed({ ...following, leftAt: played.askedAt, stored });
  const checks = judgeApplication(observed, backedUpAt).map(({ title, held, violations }) => ({
    what: `${title.charAt(0).toUpperCase()}${title.slice(1)}`,
    passed: held,
    details: [...violations],
  }));
  return { ...played, application: figuresOf(observed), checks: [...played.checks, ...checks] };
};

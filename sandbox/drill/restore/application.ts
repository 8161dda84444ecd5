import { runFirstCacheWatch } from '../../world/first-checks.ts';
import { SandboxError } from '../../world.ts';
import { evaluateApplication } from '../application/checks.ts';
import { summariseApplication } from '../application/observation.ts';
import { pollUntil } from '../poll-until.ts';
import { readStoredKeys } from '../stored-keys.ts';
import { withPublishedClient } from './published.ts';
import type { RestoreDrillOutcome } from './report.ts';
import type { RestoreDrillContext } from './run.ts';

/** Runs the unmodified application in a restore drill. These functions do nothing if there is no application. */

const timeoutMs = 120_000;

const startTimeout = ({ world: { clock } }: RestoreDrillContext): (() => boolean) => {
  const deadline = clock.now() + timeoutMs;
  return () => clock.now() > deadline;
};

/** Waits until the application is writing in each of its Regions. Throws `SandboxError` on timeout. */
export const awaitApplication = async (context: RestoreDrillContext): Promise<void> => {
  const { world, application, cache, home, printMessage: log } = context;
  if (!application) return;
  log(`Starting an unmodified application that uses ${cache} in ${application.regions.join(' and ')}`);
  await runFirstCacheWatch(world);
  if (!(await pollUntil(() => application.follows({ from: home }), { isTimedOut: startTimeout(context) })))
    throw new SandboxError(`the application could not write to ${cache}: if this machine is busy, try again later`);
};

/** Waits for the rollout after a restore and adds the application's results. The home Region stays down. */
export const awaitRestoreRollout = async (
  context: RestoreDrillContext,
  { outcome, backedUpAt }: { outcome: RestoreDrillOutcome; backedUpAt: number },
): Promise<RestoreDrillOutcome> => {
  const { world, application, cache, standby, printMessage: log } = context;
  if (!application || outcome.outcome !== 'restored') return outcome;
  const rolloutTarget = { from: standby, regions: [standby] };
  log(`Waiting for the rollout in ${standby}`);
  await application.waitForRolloutPages({ ...rolloutTarget, isTimedOut: startTimeout(context) });
  await application.stop();
  const query = { keys: application.keys(), now: world.clock.now };
  const storedKeys = await withPublishedClient(world, { cache, region: standby }, (client) =>
    readStoredKeys(client, query),
  );
  const observation = application.observed({ ...rolloutTarget, leftAt: outcome.askedAt, stored: storedKeys });
  const checks = evaluateApplication(observation, backedUpAt).map(({ title, held: passed, violations }) => ({
    what: `${title.charAt(0).toUpperCase()}${title.slice(1)}`,
    passed,
    details: [...violations],
  }));
  return { ...outcome, application: summariseApplication(observation), checks: [...outcome.checks, ...checks] };
};

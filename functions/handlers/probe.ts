import * as z from 'zod';
import { executions } from '../aws/executions.ts';
import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { parameters } from '../aws/parameters.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import { names } from '../contract/names.ts';
import type { Settings } from '../contract/settings.ts';
import { startRun } from '../failover/io/start-run.ts';
import { probeIntervalMs } from '../health/heartbeat.ts';
import { checkOnce } from '../health/io/probe.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock, log, meter } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { messageOf } from '../shared/errors.ts';
import { minuteMs } from '../shared/time.ts';
import { automationInForce } from '../state/automation-switch.ts';
import { datastoresIn, type Subject } from '../state/observation.ts';

/** The schedule sends no payload. `looks` limits the number of checks, for tests and for people. */
const Input = z.object({ looks: z.number().int().min(1).max(6).optional() });

type Used = Pick<
  Ports,
  'clock' | 'executions' | 'functions' | 'journal' | 'log' | 'meter' | 'parameters' | 'secrets' | 'topology'
>;

/** How soon a second check follows a bad one. If both checks are bad, the run starts that watches the outage. */
const secondCheckMs = 5_000;

/**
 * Runs every minute: reads and writes the caches, and publishes the evidence metrics. The profile says how often it
 * does so within the minute. A check that fails is logged, and the next one goes on. The missing metric is what pages
 * people.
 */
export const probe =
  (ports: Used, settings: Settings) =>
  async ({ looks }: z.infer<typeof Input>): Promise<{ looked: number }> => {
    const own = datastoresIn(settings.config, settings.region);
    const counts = await Promise.all(
      own.map(([name, datastore]) => checkOften(ports, { here: settings.region, name, datastore }, looks)),
    );
    return { looked: counts.reduce((sum, count) => sum + count, 0) };
  };

/** The checks have fixed times after the start, so that a slow one does not delay the later ones. */
const checkOften = async (ports: Used, subject: Subject, maxChecks = 6): Promise<number> => {
  const intervalMs = probeIntervalMs(subject.datastore);
  const total = Math.min(maxChecks, Math.floor(minuteMs / intervalMs));
  const startedAt = ports.clock.now().getTime();
  let checks = 0;
  for (let index = 0; index < total; index++) {
    const due = startedAt + index * intervalMs - ports.clock.now().getTime();
    if (due > 0) await ports.clock.sleep(due);
    try {
      const isLast = index === total - 1;
      // The last check of a full minute leaves no time for another one, because the next invocation follows at once.
      await checkAndConfirm(ports, subject, { mayRepeat: !isLast || total === 1 });
      checks++;
    } catch (error) {
      ports.log.warn('look failed', { datastore: subject.name, reason: messageOf(error) });
    }
  }
  return checks;
};

const checkAndConfirm = async (ports: Used, subject: Subject, { mayRepeat }: { mayRepeat: boolean }): Promise<void> => {
  const first = await checkOnce(ports, subject);
  const isNew = first.badSince === undefined || ports.clock.now().getTime() - first.badSince < minuteMs;
  if (!mayRepeat || !isNew || (first.badSince === undefined && !first.isCutOff)) return;
  await ports.clock.sleep(secondCheckMs);
  const { badSince } = await checkOnce(ports, subject);
  if (badSince !== undefined) await startWatching(ports, subject, new Date(badSince));
};

/** If this fails, nothing is lost: the alarm and `Reconcile` start the same run later. */
const startWatching = async (ports: Used, { here, name, datastore }: Subject, since: Date): Promise<void> => {
  const read = await ports.parameters.read(here, names.switchParameter(name));
  const { automation } = automationInForce(datastore.policy.automation, { read, now: ports.clock.now() });
  if (automation === 'off' || automation === 'unreadable') return;
  await startRun(ports, { datastore: name, since, detail: 'two looks in a row were bad' });
};

export const probeStep = step(
  Input,
  { clock, executions, functions, journal, log, meter, parameters, secrets, topology },
  probe,
);
export const handler = deployed(probeStep);

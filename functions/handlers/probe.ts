import * as z from 'zod';
import { executions } from '../aws/executions.ts';
import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { parameters } from '../aws/parameters.ts';
import { queue } from '../aws/queue.ts';
import { cachingSecrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import type { Settings } from '../contract/settings.ts';
import { probeIntervalMs } from '../decision/heartbeat.ts';
import { startRun } from '../failover/io/start-run.ts';
import { checksToQueue, isOnTime, isQueueDelivering, type Timer } from '../health/check-times.ts';
import { checkOnce, type ProbeSubject } from '../health/io/probe.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock, log, meter } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import { pager } from '../paging/io/pager.ts';
import type { Ports } from '../ports.ts';
import { watchPasses } from '../reconcile/io/watch-passes.ts';
import { attemptOrUnknown, valueIfAnswered } from '../shared/call-result.ts';
import { getErrorMessage } from '../shared/errors.ts';
import { minuteMs } from '../shared/time.ts';
import { getEffectiveAutomation } from '../state/automation-switch.ts';
import { type DatastoreContext, listDatastoresInRegion } from '../state/observation.ts';

const Input = z.object({
  /** From the schedule: the time that this invocation was scheduled for. An invalid value must not stop the checks. */
  scheduledAt: z.string().optional(),
  /** From the queue: each message body is the time at which a check is due. */
  Records: z.array(z.object({ body: z.string() })).optional(),
  /** Limits the number of checks, for tests and manual invocations. */
  looks: z.number().int().min(1).max(6).optional(),
});

type HandlerPorts = Pick<
  Ports,
  | 'clock'
  | 'executions'
  | 'functions'
  | 'journal'
  | 'log'
  | 'meter'
  | 'pager'
  | 'parameters'
  | 'queue'
  | 'secrets'
  | 'topology'
>;

/**
 * The delay between the start of a failed check and the second check. If both fail, a run starts to monitor the outage.
 * The delay includes the timeout for a primary that is down, so that both checks finish before the next `fast` check is
 * due.
 */
const secondCheckMs = 5_000;

/** Gives data time to replicate, even after a slow check. */
const minPauseMs = 1_000;

/**
 * Reads from and writes to the caches, and publishes the evidence metrics. The schedule invokes it every minute. It
 * checks `economy` datastores immediately. For `fast` datastores, it sends itself one delayed message for each check in
 * the next minute, and sleeps between checks only if messages are not arriving. A failed check is logged and does not
 * stop the next one, because the missing metric is what triggers a page. It also verifies every minute that `Reconcile`
 * is still running.
 */
export const probe =
  (ports: HandlerPorts, { config, region, queueUrl }: Settings) =>
  async ({ scheduledAt, Records, looks }: z.infer<typeof Input>): Promise<{ looked: number }> => {
    const { fewerWakes } = config;
    const all = listDatastoresInRegion(config, region).map(([name, datastore]) => ({
      here: region,
      name,
      datastore,
      fewerWakes,
    }));
    const fast = all.filter(({ datastore }) => datastore.profile === 'fast');
    if (Records) return countChecks(Records.flatMap(({ body }) => checkOnMessage(ports, fast, body)));

    const queueing = queueUrl !== undefined && scheduledAt !== undefined ? queueChecks(ports, scheduledAt) : undefined;
    const checked = countChecks(
      all.map((subject) =>
        queueing && fast.includes(subject)
          ? checkUnlessQueued(ports, subject, queueing)
          : runCheckSeries(ports, subject, { timer: { by: 'probe' }, maxChecks: looks }),
      ),
    );
    if (scheduledAt !== undefined)
      await Promise.all(all.map((subject) => watchPasses(ports, { ...subject, deployment: config })));
    return checked;
  };

const countChecks = async (checks: readonly Promise<number>[]): Promise<{ looked: number }> => ({
  looked: (await Promise.all(checks)).reduce((sum, count) => sum + count, 0),
});

/** Resolves to whether the next minute's checks were queued. */
const queueChecks = async ({ clock, log, queue }: HandlerPorts, scheduledAt: string): Promise<boolean> => {
  const intervalMs = probeIntervalMs({ profile: 'fast' });
  const checks = checksToQueue(Date.parse(scheduledAt), { now: clock.now().getTime(), intervalMs });
  try {
    if (checks.length === 0) throw new Error(`the invocation for ${scheduledAt} is not on time`);
    await queue.send(checks.map(({ dueAt, delaySeconds }) => ({ body: new Date(dueAt).toISOString(), delaySeconds })));
    return true;
  } catch (error) {
    log.warn('checks not queued', { reason: getErrorMessage(error) });
    return false;
  }
};

/** Never sends a message, and never fails, because SQS would redeliver the message when it is too late. */
const checkOnMessage = (
  ports: HandlerPorts,
  subjects: readonly ProbeSubject[],
  body: string,
): readonly Promise<number>[] => {
  const dueAt = Date.parse(body);
  if (isOnTime(dueAt, ports.clock.now().getTime()))
    return subjects.map((subject) => check(ports, subject, { timer: { by: 'queue', dueAt }, mayRepeat: true }));
  ports.log.warn('message not on time', { dueAt: body });
  return [];
};

/** Runs the checks unless the queue is known to be working, because an extra check costs little. */
const checkUnlessQueued = async (
  ports: HandlerPorts,
  subject: ProbeSubject,
  queueing: Promise<boolean>,
): Promise<number> => {
  const startedAt = ports.clock.now().getTime();
  const [isQueued, memory] = await Promise.all([
    queueing,
    attemptOrUnknown(() => ports.journal.readProbe(subject.name)),
  ]);
  if (isQueued && isQueueDelivering(valueIfAnswered(memory), startedAt)) return 0;
  return runCheckSeries(ports, subject, { timer: { by: 'fallback' }, startedAt });
};

/** The checks run at fixed offsets from the start, so that a slow check does not delay the later ones. */
const runCheckSeries = async (
  ports: HandlerPorts,
  subject: ProbeSubject,
  { timer, maxChecks = 6, startedAt = ports.clock.now().getTime() }: SeriesOptions,
): Promise<number> => {
  const intervalMs = probeIntervalMs(subject.datastore);
  const total = Math.min(maxChecks, Math.floor(minuteMs / intervalMs));
  let checks = 0;
  for (let index = 0; index < total; index++) {
    const due = startedAt + index * intervalMs - ports.clock.now().getTime();
    if (due > 0) await ports.clock.sleep(due);
    // The last check in a full minute leaves no time for a second one, because the next invocation follows immediately.
    checks += await check(ports, subject, { timer, mayRepeat: index < total - 1 || total === 1 });
  }
  return checks;
};

interface SeriesOptions {
  readonly timer: Timer;
  readonly maxChecks?: number | undefined;
  readonly startedAt?: number;
}

interface CheckOptions {
  readonly timer: Timer;
  readonly mayRepeat: boolean;
}

/** Resolves to the number of checks that were made: 1, or 0 after a failure. */
const check = async (ports: HandlerPorts, subject: ProbeSubject, options: CheckOptions): Promise<number> => {
  try {
    await checkAndConfirm(ports, subject, options);
    return 1;
  } catch (error) {
    ports.log.warn('check failed', { datastore: subject.name, reason: getErrorMessage(error) });
    return 0;
  }
};

const checkAndConfirm = async (
  ports: HandlerPorts,
  subject: ProbeSubject,
  { timer, mayRepeat }: CheckOptions,
): Promise<void> => {
  const startedAt = ports.clock.now().getTime();
  const first = await checkOnce(ports, subject, timer);
  const endedAt = ports.clock.now().getTime();
  const isNew = first.badSince === undefined || endedAt - first.badSince < minuteMs;
  if (!mayRepeat || !isNew || (first.badSince === undefined && !first.isCutOff)) return;
  await ports.clock.sleep(Math.max(minPauseMs, startedAt + secondCheckMs - endedAt));
  const { badSince } = await checkOnce(ports, subject, timer.by === 'queue' ? { by: 'probe' } : timer);
  if (badSince !== undefined) await startWatching(ports, subject, new Date(badSince));
};

/** If this fails, nothing is lost, because the alarm and `Reconcile` start the same run later. */
const startWatching = async (
  ports: HandlerPorts,
  { here, name, datastore }: DatastoreContext,
  since: Date,
): Promise<void> => {
  const read = await ports.parameters.readSwitch(here, name);
  const { automation } = getEffectiveAutomation(datastore.policy.automation, { read, now: ports.clock.now() });
  if (automation === 'off' || automation === 'unreadable') return;
  await startRun(ports, { datastore: name, since, detail: 'two consecutive checks failed' });
};

export const probeStep = step(
  Input,
  { clock, executions, functions, journal, log, meter, pager, parameters, queue, secrets: cachingSecrets, topology },
  probe,
);
export const handler = deployed(probeStep);

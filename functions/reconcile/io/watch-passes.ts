import { advice, gdf, print } from '../../contract/advice.ts';
import type { Deployment } from '../../contract/deployment.ts';
import type { ActiveAlert } from '../../contract/journal.ts';
import { notifyProblems } from '../../paging/io/notify-problems.ts';
import { buildProblemPage } from '../../paging/pages/problem-pages.ts';
import type { SharedIncidents } from '../../paging/shared-incidents.ts';
import type { Ports } from '../../ports.ts';
import { getErrorMessage } from '../../shared/errors.ts';
import { formatDateTime, getTimestampAgeMs, minuteMs } from '../../shared/time.ts';
import type { DatastoreContext } from '../../state/observation.ts';

/*
 * A `Reconcile` function that is unscheduled, throttled or deleted produces no errors, so no alarm detects it. It
 * therefore records its passes in the journal, and `Probe` pages if the records stop. The next pass pages the
 * resolution, as for any other problem.
 */

type WatchPorts = Pick<Ports, 'clock' | 'journal' | 'log' | 'pager'>;

interface WatchedDatastore extends DatastoreContext {
  readonly deployment: Deployment;
  readonly sharedIncidents?: SharedIncidents | undefined;
}

const recordKeys = { ran: 'reconcile ran', missed: 'reconcile missed' } as const;
/** Each record is a billed write, so only every third pass writes one. */
const recordIntervalMs = 2.5 * minuteMs;
const overdueMs = 5 * minuteMs;
/** `Probe` counts its own invocations, because the record is also old after the whole Region has been down. */
const maxMisses = 3;

/** Called by `Reconcile` in every pass. Never rejects. */
export const recordReconcilePass = async ({ clock, journal, log }: WatchPorts, datastore: string): Promise<void> => {
  try {
    const [now, lastRecordedAt] = [clock.now(), await journal.readNote(datastore, recordKeys.ran)];
    if (lastRecordedAt === undefined || getTimestampAgeMs(lastRecordedAt, now.getTime()) >= recordIntervalMs)
      await journal.note(datastore, recordKeys.ran, now.toISOString());
  } catch (error) {
    log.warn('pass not noted', { datastore, reason: getErrorMessage(error) });
  }
};

/** Called by `Probe` once a minute. Returns whether `Reconcile` has stopped. Never rejects. */
export const watchPasses = async (ports: WatchPorts, context: WatchedDatastore): Promise<boolean> => {
  const { clock, journal, log } = ports;
  const { localRegion, name } = context;
  try {
    const ranAt = await journal.readNote(name, recordKeys.ran);
    if (ranAt !== undefined && getTimestampAgeMs(ranAt, clock.now().getTime()) < overdueMs) return false;
    if ((await countMiss(ports, { name, ranAt })) <= maxMisses) return false;
    const sinceText = ranAt === undefined ? 'yet' : `since ${formatDateTime(ranAt)}`;
    await pageReconcileStopped(
      ports,
      context,
      `Reconcile in ${localRegion} has not recorded a pass in the journal ${sinceText}`,
    );
    return true;
  } catch (error) {
    log.warn('could not check whether Reconcile is running', { datastore: name, reason: getErrorMessage(error) });
    return false;
  }
};

/** Resolves to the number of times that `Probe` has found this record overdue. */
const countMiss = async (
  { journal }: WatchPorts,
  { name, ranAt = 'never' }: { readonly name: string; readonly ranAt: string | undefined },
): Promise<number> => {
  const [recordedRanAt, previousCount] = (await journal.readNote(name, recordKeys.missed))?.split(' ') ?? [];
  const count = recordedRanAt === ranAt ? Number(previousCount) + 1 : 1;
  await journal.note(name, recordKeys.missed, `${ranAt} ${count}`);
  return count;
};

/**
 * Changes only its own entry in the notifier's state, because there is no evidence that the other problems are
 * resolved.
 */
const pageReconcileStopped = async (
  ports: WatchPorts,
  { localRegion: region, name: datastore, deployment, sharedIncidents }: WatchedDatastore,
  detail: string,
): Promise<void> => {
  const { journal } = ports;
  const stored = await journal.readReconcile(datastore);
  // A first deployment may create `Probe` many minutes before `Reconcile`.
  if (!stored) return;
  const isStoppedAlert = ({ reason }: ActiveAlert): boolean => reason === 'ReconcileStopped';
  const statusHint = print(deployment, advice`run ${gdf(`status ${datastore}`)} to check`);
  const availability = { state: 'unknown', detail: statusHint } as const;
  await notifyProblems(ports, {
    problems: [{ reason: 'ReconcileStopped', detail } as const],
    activeAlerts: stored.standing?.filter(isStoppedAlert),
    saveAlerts: async (stoppedAlerts) => {
      // `Reconcile` may have resumed while the page was being sent.
      const { standing: alerts = [], ...rest } = (await journal.readReconcile(datastore)) ?? stored;
      await journal.writeReconcile({
        ...rest,
        standing: [...alerts.filter((alert) => !isStoppedAlert(alert)), ...stoppedAlerts],
      });
    },
    buildPage: (problem) => buildProblemPage({ datastore, region, availability }, problem),
    buildResolutionPage: undefined,
    sharedIncidents,
  });
};

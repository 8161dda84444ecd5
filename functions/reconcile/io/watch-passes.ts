import { advice, gdf, print } from '../../contract/advice.ts';
import type { Deployment } from '../../contract/deployment.ts';
import type { Standing } from '../../contract/journal.ts';
import { notifyProblems } from '../../paging/io/notify-problems.ts';
import { differencePage } from '../../paging/pages/difference.ts';
import type { Ports } from '../../ports.ts';
import { messageOf } from '../../shared/errors.ts';
import { ageOf, dateOf, minuteMs } from '../../shared/time.ts';
import type { Subject } from '../../state/observation.ts';

/*
 * A `Reconcile` function that is unscheduled, throttled or deleted produces no errors, so no alarm detects it. It
 * therefore records its passes in the journal, and `Probe` pages if the records stop. The next pass pages the
 * resolution, as for any other problem.
 */

type Used = Pick<Ports, 'clock' | 'journal' | 'log' | 'pager'>;

type Watched = Subject & { readonly deployment: Deployment };

const notes = { ran: 'reconcile ran', missed: 'reconcile missed' } as const;
/** Each record is a billed write, so only every third pass writes one. */
const noteEveryMs = 2.5 * minuteMs;
const overdueMs = 5 * minuteMs;
/** `Probe` counts its own invocations, because the record is also old after the whole Region has been down. */
const maxMisses = 3;

/** Called by `Reconcile` in every pass. Never rejects. */
export const notePass = async ({ clock, journal, log }: Used, datastore: string): Promise<void> => {
  try {
    const [now, last] = [clock.now(), await journal.readNote(datastore, notes.ran)];
    if (last === undefined || ageOf(last, now.getTime()) >= noteEveryMs)
      await journal.note(datastore, notes.ran, now.toISOString());
  } catch (error) {
    log.warn('pass not noted', { datastore, reason: messageOf(error) });
  }
};

/** Called by `Probe` once a minute. Never rejects. */
export const watchPasses = async (ports: Used, subject: Watched): Promise<void> => {
  const { clock, journal, log } = ports;
  const { here, name } = subject;
  try {
    const ranAt = await journal.readNote(name, notes.ran);
    if (ranAt !== undefined && ageOf(ranAt, clock.now().getTime()) < overdueMs) return;
    if ((await countMiss(ports, { name, ranAt })) <= maxMisses) return;
    const when = ranAt === undefined ? 'yet' : `since ${dateOf(ranAt)}`;
    await pageStop(ports, subject, `Reconcile in ${here} has not recorded a pass in the journal ${when}`);
  } catch (error) {
    log.warn('could not check whether Reconcile is running', { datastore: name, reason: messageOf(error) });
  }
};

/** Resolves to the number of times that `Probe` has found this record overdue. */
const countMiss = async (
  { journal }: Used,
  { name, ranAt = 'never' }: { readonly name: string; readonly ranAt: string | undefined },
): Promise<number> => {
  const [of, before] = (await journal.readNote(name, notes.missed))?.split(' ') ?? [];
  const count = of === ranAt ? Number(before) + 1 : 1;
  await journal.note(name, notes.missed, `${ranAt} ${count}`);
  return count;
};

/**
 * Changes only its own entry in the notifier's state, because there is no evidence that the other problems are
 * resolved.
 */
const pageStop = async (
  ports: Used,
  { here: region, name: datastore, deployment }: Watched,
  detail: string,
): Promise<void> => {
  const { journal } = ports;
  const stored = await journal.readReconcile(datastore);
  // A first deployment may create `Probe` many minutes before `Reconcile`.
  if (!stored) return;
  const isOwn = ({ reason }: Standing): boolean => reason === 'ReconcileStopped';
  const howToSee = print(deployment, advice`run ${gdf(`status ${datastore}`)} to check`);
  const availability = { state: 'unknown', detail: howToSee } as const;
  await notifyProblems(ports, {
    found: [{ reason: 'ReconcileStopped', detail } as const],
    standing: stored.standing?.filter(isOwn),
    remember: async (own) => {
      // `Reconcile` may have resumed while the page was being sent.
      const { standing = [], ...rest } = (await journal.readReconcile(datastore)) ?? stored;
      await journal.writeReconcile({ ...rest, standing: [...standing.filter((one) => !isOwn(one)), ...own] });
    },
    pageOf: (problem) => differencePage({ datastore, region, availability }, problem),
    endOf: undefined,
  });
};

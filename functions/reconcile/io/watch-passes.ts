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
 * A `Reconcile` that is not scheduled, throttled or deleted has no errors, so no alarm shows it. Therefore it notes in the
 * journal that it runs, and `Probe` pages if the notes stop. The next pass pages the end, as for any other problem.
 */

type Used = Pick<Ports, 'clock' | 'journal' | 'log' | 'pager'>;

type Watched = Subject & { readonly deployment: Deployment };

const notes = { ran: 'reconcile ran', missed: 'reconcile missed' } as const;
/** Each note is a billed write, so only every third pass makes one. */
const noteEveryMs = 2.5 * minuteMs;
const overdueMs = 5 * minuteMs;
/** `Probe` counts its own minutes, because the note is also old when the whole Region has been away. */
const maxMisses = 3;

/** For `Reconcile`, with each pass. Never rejects. */
export const notePass = async ({ clock, journal, log }: Used, datastore: string): Promise<void> => {
  try {
    const [now, last] = [clock.now(), await journal.readNote(datastore, notes.ran)];
    if (last === undefined || ageOf(last, now.getTime()) >= noteEveryMs)
      await journal.note(datastore, notes.ran, now.toISOString());
  } catch (error) {
    log.warn('pass not noted', { datastore, reason: messageOf(error) });
  }
};

/** For `Probe`, once a minute. Never rejects. */
export const watchPasses = async (ports: Used, subject: Watched): Promise<void> => {
  const { clock, journal, log } = ports;
  const { here, name } = subject;
  try {
    const ranAt = await journal.readNote(name, notes.ran);
    if (ranAt !== undefined && ageOf(ranAt, clock.now().getTime()) < overdueMs) return;
    if ((await countMiss(ports, { name, ranAt })) <= maxMisses) return;
    const when = ranAt === undefined ? 'yet' : `since ${dateOf(ranAt)}`;
    await pageStop(ports, subject, `Reconcile in ${here} has noted no pass in the journal ${when}`);
  } catch (error) {
    log.warn('Reconcile not watched', { datastore: name, reason: messageOf(error) });
  }
};

/** Resolves to how often `Probe` has now found this same note overdue. */
const countMiss = async (
  { journal }: Used,
  { name, ranAt = 'never' }: { readonly name: string; readonly ranAt: string | undefined },
): Promise<number> => {
  const [of, before] = (await journal.readNote(name, notes.missed))?.split(' ') ?? [];
  const count = of === ranAt ? Number(before) + 1 : 1;
  await journal.note(name, notes.missed, `${ranAt} ${count}`);
  return count;
};

/** Changes only its own entry in the notifier's memory: nothing shows that the other problems are over. */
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
  const howToSee = print(deployment, advice`run ${gdf(`status ${datastore}`)} to see it`);
  const availability = { state: 'unknown', detail: howToSee } as const;
  await notifyProblems(ports, {
    found: [{ reason: 'ReconcileStopped', detail } as const],
    standing: stored.standing?.filter(isOwn),
    remember: async (own) => {
      // `Reconcile` may have come back while the page was sent.
      const { standing = [], ...rest } = (await journal.readReconcile(datastore)) ?? stored;
      await journal.writeReconcile({ ...rest, standing: [...standing.filter((one) => !isOwn(one)), ...own] });
    },
    pageOf: (problem) => differencePage({ datastore, region, availability }, problem),
    endOf: undefined,
  });
};

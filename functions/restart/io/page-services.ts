import type { Standing } from '../../contract/journal.ts';
import { protectedCaches } from '../../contract/protected-caches.ts';
import type { RestartNote } from '../../contract/restarts.ts';
import { notifyProblems } from '../../paging/io/notify-problems.ts';
import { namesPath } from '../../paging/lead/reach.ts';
import { pagedProblems } from '../../problems/memory.ts';
import { reasonOf } from '../../problems/problem.ts';
import { forEvery } from '../../state/io/for-every.ts';
import { readPublished } from '../../state/io/read-published.ts';
import { highestPublished } from '../../state/published-parameter.ts';
import { addressOf, cachesOf, hostIn } from '../changes.ts';
import { followPage, isSettled, overPage, problemPage, problemsOf, type Subject } from '../pages.ts';
import type { Pass, RestartPorts } from './pass.ts';

type Used = Pick<RestartPorts, 'clock' | 'pager' | 'parameters'>;

/**
 * Pages services that are stuck or would fail to restart, and reports when a cache's services have picked up the new
 * endpoint.
 */
export const pageServices = async (ports: Used, pass: Pass, note: RestartNote): Promise<void> => {
  const stored = new Map(Object.entries(note.standing));
  // A cache that is no longer listed may still have an open incident.
  const caches = new Set([...cachesOf(pass.services), ...stored.keys()]);
  const all = [...caches].map((cache) => [cache, stored.get(cache) ?? []] as const);
  await forEvery(all, async (cache, before) => {
    const services = pass.services.filter((service) => service.caches.includes(cache));
    const subject = { cache, region: pass.here, services, note, noPathTo: unreachable(pass, { cache, note }) };
    const isUntold = note.untold.includes(cache);
    const isDone = isUntold && isSettled(subject) && (await isCurrent(ports, { pass, subject }));
    const standing = isDone ? await tell(ports, { pass, subject, standing: before }) : before;
    const found = problemsOf(subject);
    if (found.length + standing.length === 0) return;
    await notifyProblems(ports, {
      found,
      standing,
      remember: async (now) => void (await pass.changeNote((each) => withStanding(each, cache, now))),
      pageOf: (problem) => problemPage(subject, problem),
      endOf:
        isSettled(subject) && (isDone || !isUntold)
          ? (names, remaining) => overPage(subject, names, remaining)
          : undefined,
    });
  });
};

const unreachable = ({ config, here }: Pass, { cache, note }: Pick<Subject, 'cache' | 'note'>): string | undefined => {
  const to = hostIn(note, cache)?.region ?? here;
  const isCutOff = protectedCaches(config).some(
    ([name, each]) => name === cache && !namesPath(each, { from: here, to }),
  );
  return isCutOff ? to : undefined;
};

/**
 * A Region that is paused or has just recovered may publish a superseded host. Its services count as up to date only
 * once they have the latest one. The Region that reported the successor may stop responding, so the record remembers
 * it.
 */
const isCurrent = async (ports: Used, { pass, subject }: { pass: Pass; subject: Subject }): Promise<boolean> => {
  const { cache } = subject;
  const reads = protectedCaches(pass.config)
    .filter(([name]) => name === cache)
    .map(([name, datastore]) => readPublished(ports, { here: pass.here, name, datastore }));
  const [published] = await Promise.all(reads);
  const highest = published && highestPublished({ published });
  const host = hostIn(subject.note, cache);
  if (!highest || !host) return false;
  if (addressOf(highest) === host.address)
    return !host.isReplaced || [...published.values()].every(({ outcome }) => outcome === 'answered');
  await pass.changeNote((note) =>
    hostIn(note, cache)?.publishedAt === host.publishedAt
      ? { ...note, hosts: { ...note.hosts, [cache]: { ...host, isReplaced: true } } }
      : note,
  );
  return false;
};

/** Sends the page that the services have picked up the new endpoint. Returns the remaining problems. */
const tell = async (
  { pager }: Used,
  { pass, subject, standing }: { pass: Pass; subject: Subject; standing: readonly Standing[] },
): Promise<readonly Standing[]> => {
  const { cache } = subject;
  const remaining = standing.filter(({ reason }) => reasonOf(reason) !== 'RestartStuck');
  const stuck = standing.filter((one) => one.pagedAt && !remaining.includes(one)).map(({ reason }) => reason);
  await pager.page(
    followPage(
      subject,
      stuck,
      pagedProblems(remaining).map(({ reason }) => reason),
    ),
  );
  await pass.changeNote((note) => {
    // Another pass may have detected the next change in the meantime.
    const isSame = hostIn(note, cache)?.changedAt === hostIn(subject.note, cache)?.changedAt;
    return { ...withStanding(note, cache, remaining), untold: note.untold.filter((each) => each !== cache || !isSame) };
  });
  return remaining;
};

const withStanding = (note: RestartNote, cache: string, standing: readonly Standing[]): RestartNote => {
  const all = Object.entries({ ...note.standing, [cache]: [...standing] });
  return { ...note, standing: Object.fromEntries(all.filter(([, each]) => each.length > 0)) };
};

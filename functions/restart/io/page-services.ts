import type { ActiveAlert } from '../../contract/journal.ts';
import { protectedCaches } from '../../contract/protected-caches.ts';
import type { RestartRecord } from '../../contract/restarts.ts';
import { notifyProblems } from '../../paging/io/notify-problems.ts';
import { declaresPath } from '../../paging/lead/reach.ts';
import { pagedProblems } from '../../problems/memory.ts';
import { toProblemName } from '../../problems/problem.ts';
import { forEvery } from '../../state/io/for-every.ts';
import { readPublished } from '../../state/io/read-published.ts';
import { highestPublished } from '../../state/published-parameter.ts';
import { getRecordedHost, getTaskAddress, listServiceCaches } from '../changes.ts';
import {
  isSettled,
  listServiceProblems,
  problemPage,
  type ServicePageContext,
  serviceProblemsResolvedPage,
  servicesUpdatedPage,
} from '../pages.ts';
import type { RestartPass, RestartPorts } from './pass.ts';

type PagingPorts = Pick<RestartPorts, 'clock' | 'pager' | 'parameters'>;

/**
 * Sends a page for services that are stuck or would fail to restart, and reports when a cache's services have picked up
 * the new endpoint.
 */
export const pageServices = async (ports: PagingPorts, pass: RestartPass, note: RestartRecord): Promise<void> => {
  const stored = new Map(Object.entries(note.standing));
  // A cache that is no longer listed may still have an open incident.
  const caches = new Set([...listServiceCaches(pass.services), ...stored.keys()]);
  const all = [...caches].map((cache) => [cache, stored.get(cache) ?? []] as const);
  await forEvery(all, async (cache, before) => {
    const services = pass.services.filter((service) => service.caches.includes(cache));
    const subject = {
      cache,
      region: pass.here,
      services,
      note,
      noPathTo: findUnreachableRegion(pass, { cache, note }),
    };
    const isPending = note.untold.includes(cache);
    const isDone = isPending && isSettled(subject) && (await isCurrent(ports, { pass, subject }));
    const standing = isDone ? await pageServicesUpdated(ports, { pass, subject, standing: before }) : before;
    const found = listServiceProblems(subject);
    if (found.length + standing.length === 0) return;
    await notifyProblems(ports, {
      found,
      standing,
      remember: async (now) => void (await pass.updateRecord((each) => withActiveAlerts(each, cache, now))),
      pageOf: (problem) => problemPage(subject, problem),
      endOf:
        isSettled(subject) && (isDone || !isPending)
          ? (names, remaining) => serviceProblemsResolvedPage(subject, names, remaining)
          : undefined,
    });
  });
};

const findUnreachableRegion = (
  { config, here }: RestartPass,
  { cache, note }: Pick<ServicePageContext, 'cache' | 'note'>,
): string | undefined => {
  const to = getRecordedHost(note, cache)?.region ?? here;
  const isCutOff = protectedCaches(config).some(
    ([name, each]) => name === cache && !declaresPath(each, { from: here, to }),
  );
  return isCutOff ? to : undefined;
};

/**
 * A Region that is paused or has just recovered may publish a superseded host. Its services count as up to date only
 * once they have the latest host. The record stores that the host was superseded, because the Region that reported this
 * may stop responding.
 */
const isCurrent = async (
  ports: PagingPorts,
  { pass, subject }: { pass: RestartPass; subject: ServicePageContext },
): Promise<boolean> => {
  const { cache } = subject;
  const reads = protectedCaches(pass.config)
    .filter(([name]) => name === cache)
    .map(([name, datastore]) => readPublished(ports, { here: pass.here, name, datastore }));
  const [published] = await Promise.all(reads);
  const highest = published && highestPublished({ published });
  const host = getRecordedHost(subject.note, cache);
  if (!highest || !host) return false;
  if (getTaskAddress(highest) === host.address)
    return !host.isReplaced || [...published.values()].every(({ outcome }) => outcome === 'answered');
  await pass.updateRecord((note) =>
    getRecordedHost(note, cache)?.publishedAt === host.publishedAt
      ? { ...note, hosts: { ...note.hosts, [cache]: { ...host, isReplaced: true } } }
      : note,
  );
  return false;
};

/** Sends the page that the services have picked up the new endpoint. Returns the remaining problems. */
const pageServicesUpdated = async (
  { pager }: PagingPorts,
  { pass, subject, standing }: { pass: RestartPass; subject: ServicePageContext; standing: readonly ActiveAlert[] },
): Promise<readonly ActiveAlert[]> => {
  const { cache } = subject;
  const remaining = standing.filter(({ reason }) => toProblemName(reason) !== 'RestartStuck');
  const stuck = standing.filter((one) => one.pagedAt && !remaining.includes(one)).map(({ reason }) => reason);
  await pager.page(
    servicesUpdatedPage(
      subject,
      stuck,
      pagedProblems(remaining).map(({ reason }) => reason),
    ),
  );
  await pass.updateRecord((note) => {
    // Another pass may have detected the next change in the meantime.
    const isSame = getRecordedHost(note, cache)?.changedAt === getRecordedHost(subject.note, cache)?.changedAt;
    return {
      ...withActiveAlerts(note, cache, remaining),
      untold: note.untold.filter((each) => each !== cache || !isSame),
    };
  });
  return remaining;
};

const withActiveAlerts = (note: RestartRecord, cache: string, standing: readonly ActiveAlert[]): RestartRecord => {
  const all = Object.entries({ ...note.standing, [cache]: [...standing] });
  return { ...note, standing: Object.fromEntries(all.filter(([, each]) => each.length > 0)) };
};

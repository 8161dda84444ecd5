import type { ActiveAlert } from '../../contract/journal.ts';
import { listConfiguredCaches } from '../../contract/protected-caches.ts';
import type { RestartRecord } from '../../contract/restarts.ts';
import { notifyProblems } from '../../paging/io/notify-problems.ts';
import { hasDeclaredPath } from '../../placement/network-path.ts';
import { listPagedAlerts } from '../../problems/active-alerts.ts';
import { toProblemName } from '../../problems/problem.ts';
import { readPublished } from '../../state/io/read-published.ts';
import { settleAll } from '../../state/io/settle-all.ts';
import { getHighestEpochParameter } from '../../state/published-parameter.ts';
import { getRecordedHost, getTaskAddress, listServiceCaches } from '../changes.ts';
import {
  buildServiceProblemPage,
  buildServiceProblemsResolvedPage,
  buildServicesUpdatedPage,
  isSettled,
  listServiceProblems,
  type ServicePageContext,
} from '../pages.ts';
import { findSplitProblem } from './find-split-problem.ts';
import { findStrandedProblems } from './find-stranded-problems.ts';
import type { RestartPass, RestartPorts } from './pass.ts';

type PagingPorts = Pick<RestartPorts, 'clock' | 'pager' | 'parameters' | 'restarts' | 'runs'>;

/**
 * Sends a page for services that are stuck or would fail to restart, and reports when a cache's services have picked up
 * the new endpoint.
 */
export const pageServices = async (ports: PagingPorts, pass: RestartPass, record: RestartRecord): Promise<void> => {
  const storedAlerts = new Map(Object.entries(record.standing));
  // A cache that is no longer listed may still have an open incident.
  const caches = new Set([...listServiceCaches(pass.services), ...storedAlerts.keys()]);
  const entries = [...caches].map((cache) => [cache, storedAlerts.get(cache) ?? []] as const);
  const [splitProblem, strandedProblems] = await Promise.all([
    findSplitProblem(ports, pass, record),
    findStrandedProblems(ports, pass, record),
  ]);
  await settleAll(entries, async (cache, previousAlerts) => {
    const services = pass.services.filter((service) => service.caches.includes(cache));
    const context = {
      cache,
      region: pass.localRegion,
      services,
      note: record,
      unreachableRegion: findUnreachableRegion(pass, { cache, note: record }),
    };
    const isPending = record.untold.includes(cache);
    const isDone = isPending && isSettled(context) && (await isCurrent(ports, { pass, subject: context }));
    const activeAlerts = isDone
      ? await pageServicesUpdated(ports, { pass, subject: context, activeAlerts: previousAlerts })
      : previousAlerts;
    const placementProblems = [splitProblem ?? [], strandedProblems]
      .flat()
      .filter(({ service }) => service.caches[0] === cache);
    const problems = [...listServiceProblems(context), ...placementProblems];
    if (problems.length + activeAlerts.length === 0) return;
    await notifyProblems(ports, {
      problems,
      activeAlerts,
      saveAlerts: async (alerts) => void (await pass.updateRecord((item) => withActiveAlerts(item, cache, alerts))),
      buildPage: (problem) => buildServiceProblemPage(context, problem),
      buildResolutionPage:
        isSettled(context) && (isDone || !isPending)
          ? (names, remainingAlerts) => buildServiceProblemsResolvedPage(context, names, remainingAlerts)
          : undefined,
    });
  });
};

const findUnreachableRegion = (
  { config, localRegion }: RestartPass,
  { cache, note: record }: Pick<ServicePageContext, 'cache' | 'note'>,
): string | undefined => {
  const to = getRecordedHost(record, cache)?.region ?? localRegion;
  const isCutOff = listConfiguredCaches(config).some(
    ([name, item]) => name === cache && !hasDeclaredPath(item, { from: localRegion, to }),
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
  { pass, subject: context }: { pass: RestartPass; subject: ServicePageContext },
): Promise<boolean> => {
  const { cache } = context;
  const datastore = new Map(listConfiguredCaches(pass.config)).get(cache);
  const published =
    datastore && (await readPublished(ports, { localRegion: pass.localRegion, name: cache, datastore }));
  const latestEndpoint = published && getHighestEpochParameter({ published });
  const host = getRecordedHost(context.note, cache);
  if (!latestEndpoint || !host) return false;
  if (getTaskAddress(latestEndpoint) === host.address)
    return !host.isReplaced || [...published.values()].every(({ outcome }) => outcome === 'answered');
  await pass.updateRecord((record) =>
    getRecordedHost(record, cache)?.publishedAt === host.publishedAt
      ? { ...record, hosts: { ...record.hosts, [cache]: { ...host, isReplaced: true } } }
      : record,
  );
  return false;
};

/** Sends the page that the services have picked up the new endpoint. Returns the remaining problems. */
const pageServicesUpdated = async (
  { pager }: PagingPorts,
  {
    pass,
    subject: context,
    activeAlerts,
  }: { pass: RestartPass; subject: ServicePageContext; activeAlerts: readonly ActiveAlert[] },
): Promise<readonly ActiveAlert[]> => {
  const { cache } = context;
  const remainingAlerts = activeAlerts.filter(({ reason }) => toProblemName(reason) !== 'RestartStuck');
  const stuckAlerts = activeAlerts
    .filter((alert) => alert.pagedAt && !remainingAlerts.includes(alert))
    .map(({ reason }) => reason);
  await pager.page(
    buildServicesUpdatedPage(
      context,
      stuckAlerts,
      listPagedAlerts(remainingAlerts).map(({ reason }) => reason),
    ),
  );
  await pass.updateRecord((record) => {
    // Another pass may have detected the next change in the meantime.
    const isSameChange = getRecordedHost(record, cache)?.changedAt === getRecordedHost(context.note, cache)?.changedAt;
    return {
      ...withActiveAlerts(record, cache, remainingAlerts),
      untold: record.untold.filter((item) => item !== cache || !isSameChange),
    };
  });
  return remainingAlerts;
};

const withActiveAlerts = (
  record: RestartRecord,
  cache: string,
  activeAlerts: readonly ActiveAlert[],
): RestartRecord => {
  const entries = Object.entries({ ...record.standing, [cache]: [...activeAlerts] });
  return { ...record, standing: Object.fromEntries(entries.filter(([, item]) => item.length > 0)) };
};

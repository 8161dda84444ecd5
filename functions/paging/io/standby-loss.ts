import type { Config } from '../../contract/config.ts';
import type { ActiveAlert } from '../../contract/journal.ts';
import type { Ports } from '../../ports.ts';
import { reviewAlerts } from '../../problems/active-alerts.ts';
import { getAlertName, type Problem, type ProblemName } from '../../problems/problem.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { hasAlertedSince, isSameRegionOutage, lacksStandbySince } from '../standby-loss.ts';

type ReadPorts = Pick<Ports, 'clock' | 'journal'>;

interface PassInput {
  readonly config: Config;
  /** The datastore, or the cache under `backups`. */
  readonly name: string;
  readonly problems: readonly Problem[];
  readonly activeAlerts: readonly ActiveAlert[] | undefined;
  /**
   * For a cache whose clients may have come from the unreachable Region: when an operator moved them to this Region.
   */
  readonly movedAt?: string | undefined;
  /** For a datastore: whether a failover has replaced the unreachable Region. */
  readonly isReplaced?: boolean;
}

/**
 * Returns the problem that means that no other Region could take over. A cache under `backups` has only one other
 * Region.
 */
const getNoStandbyReason = ({ datastores }: Config, name: string): ProblemName =>
  Object.hasOwn(datastores, name) ? 'NoStandby' : 'StandbyAway';

/**
 * Returns the problems of a pass, with the loss of the last standby marked as urgent. That Region's recovery
 * does not open an incident, so its failure must. Reads the journal only when the page is due. Never rejects.
 */
export const escalateStandbyLoss = async (ports: ReadPorts, pass: PassInput): Promise<readonly Problem[]> => {
  const { config, name, problems, activeAlerts = [] } = pass;
  const review = reviewAlerts(activeAlerts, { problems, now: ports.clock.now() });
  const standbyProblem = review.due.find((problem) => problem.reason === getNoStandbyReason(config, name));
  const { firstSeenAt: since, pagedAt = '' } = {
    ...review.activeAlerts.find((alert) => standbyProblem && alert.reason === getAlertName(standbyProblem)),
  };
  if (since === undefined) return problems;
  // By the time a reminder is due, the journal has dropped the outages that opened an incident.
  const wasReported = pass.isReplaced || pagedAt >= since;
  if (wasReported || (await isLossReported(ports, { ...pass, since }))) return problems;
  return problems.map((problem) => (problem === standbyProblem ? { ...problem, opensIncident: true } : problem));
};

/**
 * A Regional outage opens only one incident, however many datastores and caches it affects. The first affected entry in
 * the configuration opens it, unless an outage already has. An entry that cannot be read counts as not yet reported.
 */
const isLossReported = async ({ journal }: ReadPorts, pass: PassInput & { since: string }): Promise<boolean> => {
  const { config, name, since, movedAt } = pass;
  // After a restore away from a Region that is down, this Region detects the outage from its first pass.
  if (movedAt !== undefined && isSameRegionOutage(movedAt, since)) return true;
  const allNames = [...Object.keys(config.datastores), ...Object.keys(config.backups ?? {})];
  for (const earlierName of allNames.slice(0, allNames.indexOf(name))) {
    const state = await attemptOrUnknown(() => journal.readReconcile(earlierName));
    if (
      lacksStandbySince(valueOrUndefined(state)?.standing, { reason: getNoStandbyReason(config, earlierName), since })
    )
      return true;
  }
  const otherNames = allNames.filter((other) => other !== name);
  const hasAlerted = async (other: string): Promise<boolean> => {
    const outage = valueOrUndefined(await attemptOrUnknown(() => journal.readIncident(other)))?.outage;
    return hasAlertedSince(outage, { since, isBackedUp: !Object.hasOwn(config.datastores, other) });
  };
  return (await Promise.all(otherNames.map(hasAlerted))).includes(true);
};

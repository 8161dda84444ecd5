import type { Restart, ServiceRecord } from '../contract/restarts.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { withDeployments, withFirstDates } from './deployments.ts';
import { type Inspection, listServiceFindings } from './findings.ts';
import { evaluateRestart, isIdle } from './rollout.ts';
import { describeFixedHostLocation, getsHost, listFixedHosts } from './task-definition.ts';

/** Updates a service's record in the scheduled pass that runs every minute. */

/** Updates a service's last restart based on what ECS currently reports. */
export const updateLastRestart = (
  recorded: ServiceRecord & { readonly restart: Restart },
  { read, definition: result, publications, now }: Inspection & { readonly now: Date },
): Restart => {
  const { restart, earlier = [] } = recorded;
  // A service with several caches must not lose the host of a cache that moved before the last restart.
  const moved = [...earlier, restart].flatMap(({ caches }) => caches);
  const definition = valueIfAnswered(result);
  const unread =
    definition &&
    publications.flatMap((each) => (moved.includes(each.cache) && !getsHost(definition, each) ? each.cache : []));
  const view = valueIfAnswered(read);
  return evaluateRestart(restart, {
    read: view ? { outcome: 'answered', value: withFirstDates(view, recorded) } : read,
    unread,
    now,
  });
};

/** Updates the rest of the service's record. Anything that could not be read is left unchanged. */
export const applyInspection = (recorded: ServiceRecord | undefined, inspection: Inspection): ServiceRecord => {
  const { read, definition: result, publications } = inspection;
  const view = valueIfAnswered(read);
  const definition = valueIfAnswered(result);
  const { isIdle: wasIdle, otherHost: known, ...rest } = withDeployments(recorded, view);
  const [found] = definition
    ? publications.flatMap((each) => listFixedHosts(definition, each).filter(({ isInUse }) => !isInUse))
    : [];
  const otherHost = definition
    ? found && `${describeFixedHostLocation(found)} has the hard-coded host ${found.host}`
    : known;
  return {
    ...rest,
    findings: [...listServiceFindings(inspection)],
    ...((read.outcome === 'answered' ? view && isIdle(view) : wasIdle) && { isIdle: true }),
    ...(otherHost && { otherHost }),
  };
};

import type { Restart, ServiceNote } from '../contract/restarts.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { withDeployments, withFirstDates } from './deployments.ts';
import { findingsOf, type Inspection } from './findings.ts';
import { isIdle, judged } from './rollout.ts';
import { fixedHostsOf, getsHost, placeOfFixed } from './task-definition.ts';

/** Updates a service's record in the scheduled pass that runs every minute. */

/** Updates a service's last restart based on what ECS currently reports. */
export const restartAfter = (
  noted: ServiceNote & { readonly restart: Restart },
  { read, definition: result, publications, now }: Inspection & { readonly now: Date },
): Restart => {
  const { restart, earlier = [] } = noted;
  // A service with several caches must not lose the host of a cache that moved before the last restart.
  const moved = [...earlier, restart].flatMap(({ caches }) => caches);
  const definition = valueIfAnswered(result);
  const unread =
    definition &&
    publications.flatMap((each) => (moved.includes(each.cache) && !getsHost(definition, each) ? each.cache : []));
  const view = valueIfAnswered(read);
  return judged(restart, {
    read: view ? { outcome: 'answered', value: withFirstDates(view, noted) } : read,
    unread,
    now,
  });
};

/** Updates the rest of the service's record. Anything that could not be read is left unchanged. */
export const inspected = (noted: ServiceNote | undefined, inspection: Inspection): ServiceNote => {
  const { read, definition: result, publications } = inspection;
  const view = valueIfAnswered(read);
  const definition = valueIfAnswered(result);
  const { isIdle: wasIdle, otherHost: known, ...rest } = withDeployments(noted, view);
  const [found] = definition
    ? publications.flatMap((each) => fixedHostsOf(definition, each).filter(({ isInUse }) => !isInUse))
    : [];
  const otherHost = definition ? found && `${placeOfFixed(found)} has the hard-coded host ${found.host}` : known;
  return {
    ...rest,
    findings: [...findingsOf(inspection)],
    ...((read.outcome === 'answered' ? view && isIdle(view) : wasIdle) && { isIdle: true }),
    ...(otherHost && { otherHost }),
  };
};

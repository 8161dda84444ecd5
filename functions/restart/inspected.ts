import type { Restart, ServiceNote } from '../contract/restarts.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { withDeployments, withFirstDates } from './deployments.ts';
import { findingsOf, type Inspection } from './findings.ts';
import { isIdle, judged } from './rollout.ts';
import { fixedHostsOf, getsHost, placeOfFixed } from './task-definition.ts';

/** What the pass of each minute notes about a service. */

/** The last restart of a service, by what ECS shows now. */
export const restartAfter = (
  noted: ServiceNote & { readonly restart: Restart },
  { read, definition: result, publications, now }: Inspection & { readonly now: Date },
): Restart => {
  const { restart, earlier = [] } = noted;
  // A service with several caches must not lose the host of one that moved before the last restart.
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

/** The rest of its note. What could not be read stays as it was. */
export const inspected = (noted: ServiceNote | undefined, inspection: Inspection): ServiceNote => {
  const { read, definition: result, publications } = inspection;
  const view = valueIfAnswered(read);
  const definition = valueIfAnswered(result);
  const { isIdle: wasIdle, otherHost: known, ...rest } = withDeployments(noted, view);
  const [found] = definition
    ? publications.flatMap((each) => fixedHostsOf(definition, each).filter(({ isInUse }) => !isInUse))
    : [];
  const otherHost = definition ? found && `${placeOfFixed(found)} has the fixed host ${found.host}` : known;
  return {
    ...rest,
    findings: [...findingsOf(inspection)],
    ...((read.outcome === 'answered' ? view && isIdle(view) : wasIdle) && { isIdle: true }),
    ...(otherHost && { otherHost }),
  };
};

import type { ServiceRecord } from '../contract/restarts.ts';
import type { ServiceView } from '../restart-ports.ts';

/**
 * A rollback revives an old deployment with its ID and old tasks, and may give it a new date. A deployment therefore
 * keeps the date that it had when it was first seen.
 */

/** Returns the service with the recorded dates for its deployments. */
export const withFirstDates = (view: ServiceView, recorded: ServiceRecord | undefined): ServiceView => ({
  ...view,
  deployments: view.deployments.map((each) => ({
    ...each,
    createdAt: new Date(recorded?.deployments?.[each.id] ?? each.createdAt),
  })),
});

/**
 * Updates the record with the deployments that ECS currently reports. A deployment that is no longer reported has no
 * tasks left.
 */
export const withDeployments = (recorded: ServiceRecord | undefined, view: ServiceView | undefined): ServiceRecord => {
  if (!view) return { ...recorded };
  const dates = withFirstDates(view, recorded).deployments.map(({ id, createdAt }) => [id, createdAt.toISOString()]);
  return { ...recorded, deployments: Object.fromEntries(dates) };
};

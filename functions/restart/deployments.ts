import type { ServiceRecord } from '../contract/restarts.ts';
import type { ServiceView } from '../restart-ports.ts';

/**
 * A rollback revives an old deployment with its ID and old tasks, and may give it a new date. A deployment therefore
 * keeps the date that it had when it was first seen.
 */

/** Returns the service with the recorded dates for its deployments. */
export const withOriginalDates = (view: ServiceView, serviceRecord: ServiceRecord | undefined): ServiceView => ({
  ...view,
  deployments: view.deployments.map((deployment) => ({
    ...deployment,
    createdAt: new Date(serviceRecord?.deployments?.[deployment.id] ?? deployment.createdAt),
  })),
});

/**
 * Updates the record with the deployments that ECS currently reports. A deployment that is no longer reported has no
 * tasks left.
 */
export const withDeployments = (
  serviceRecord: ServiceRecord | undefined,
  view: ServiceView | undefined,
): ServiceRecord => {
  if (!view) return { ...serviceRecord };
  const dates = withOriginalDates(view, serviceRecord).deployments.map(({ id, createdAt }) => [
    id,
    createdAt.toISOString(),
  ]);
  return { ...serviceRecord, deployments: Object.fromEntries(dates) };
};

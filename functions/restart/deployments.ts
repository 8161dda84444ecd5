import type { ServiceNote } from '../contract/restarts.ts';
import type { ServiceView } from '../restart-ports.ts';

/**
 * A rollback revives an old deployment with its id and its old tasks, and may give it a new date. So a deployment keeps
 * the date with which it was first seen.
 */

/** The service, with the dates that were noted for its deployments. */
export const withFirstDates = (view: ServiceView, noted: ServiceNote | undefined): ServiceView => ({
  ...view,
  deployments: view.deployments.map((each) => ({
    ...each,
    createdAt: new Date(noted?.deployments?.[each.id] ?? each.createdAt),
  })),
});

/** The note, with the deployments that ECS shows now. One that it no longer shows has no tasks left. */
export const withDeployments = (noted: ServiceNote | undefined, view: ServiceView | undefined): ServiceNote => {
  if (!view) return { ...noted };
  const dates = withFirstDates(view, noted).deployments.map(({ id, createdAt }) => [id, createdAt.toISOString()]);
  return { ...noted, deployments: Object.fromEntries(dates) };
};

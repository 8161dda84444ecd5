import type { Evidence } from '../../contract/evidence.ts';
import type { Region } from '../../contract/region.ts';
import { getSourceVerdict } from '../../decision/confirmations.ts';
import type { Ports } from '../../ports.ts';
import { attempt } from '../../shared/call-result.ts';
import type { DatastoreContext } from '../../state/observation.ts';

/**
 * Starts `Reconcile` in these Regions immediately, and returns the Regions that were reached. A failure is only logged,
 * because `Reconcile` runs every minute anyway.
 *
 * With `datastore`, the pass only covers that datastore. If a whole Region goes down, each datastore's run triggers the
 * other Regions separately.
 */
export const triggerReconcile = async (
  { functions, log }: Pick<Ports, 'functions' | 'log'>,
  {
    regions,
    ...input
  }: { readonly regions: readonly Region[] } & Parameters<Ports['functions']['triggerReconcile']>[1],
): Promise<Region[]> => {
  const triggerRegion = async (region: Region): Promise<Region[]> => {
    const result = await attempt(() => functions.triggerReconcile(region, input));
    if (result.outcome === 'answered') return [region];
    log.warn('nudge failed', { region, reason: result.detail });
    return [];
  };
  return (await Promise.all(regions.map(triggerRegion))).flat();
};

/**
 * Lists the other member Regions, which should now copy the new parameter. The old primary's Region is omitted if its
 * API was just found to be unreachable, because nothing may delay verifying writes. That Region copies the parameter
 * when it recovers.
 */
export const listRegionsToTrigger = (
  { localRegion, datastore }: Omit<DatastoreContext, 'name'>,
  evidence: Evidence | undefined,
): Region[] => {
  const downRegion =
    evidence && getSourceVerdict(evidence, 'primaryApi') === 'down' ? evidence.roles.primary : undefined;
  return Object.keys(datastore.replicationGroups).filter((region) => region !== localRegion && region !== downRegion);
};

import type { Datastore } from '../../contract/config.ts';
import type { Evidence } from '../../contract/evidence.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';

/**
 * Asks the `Reconcile` of other Regions to copy what was just published, and returns the Regions that were reached. A
 * nudge that fails is not repeated, because `Reconcile` runs every minute anyway.
 *
 * With `datastore`, only that one gets a pass. If a whole Region is lost, the run of each of its datastores nudges the
 * others.
 */
export const nudge = async (
  { functions }: Pick<Ports, 'functions'>,
  { regions, datastore }: { readonly regions: readonly Region[]; readonly datastore?: string },
): Promise<Region[]> => {
  const results = await Promise.allSettled(
    regions.map((region) => functions.nudge(region, datastore === undefined ? {} : { datastore })),
  );
  return regions.filter((_, index) => results[index]?.status === 'fulfilled');
};

/**
 * The other member Regions, which should copy the new parameter now. If the API of the old primary's Region was just found
 * dark, that Region is left out: nothing may delay the way to verified writes, and the Region copies the parameter when it
 * is back.
 */
export const regionsToNudge = ({
  here,
  datastore,
  evidence,
}: {
  readonly here: Region;
  readonly datastore: Datastore;
  readonly evidence: Evidence | undefined;
}): Region[] => {
  const lost = evidence && isDark(evidence) ? evidence.roles.primary : undefined;
  return Object.keys(datastore.replicationGroups).filter((region) => region !== here && region !== lost);
};

const isDark = ({ confirmations }: Evidence): boolean =>
  confirmations.some(({ by, verdict }) => by === 'primaryApi' && verdict === 'down');

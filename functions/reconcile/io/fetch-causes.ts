import { isFailedPrimary, listRespondingStandbys } from '../../advice/responding-standby.ts';
import { getReplicationGroupId } from '../../contract/config-regions.ts';
import type { FailoverBlocker, GameDayPause } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { readByRegion } from '../../state/io/by-region.ts';
import { listOutOfSyncRegions } from '../out-of-sync.ts';
import type { Causes, Pass, PlannedPass, ReconcilePorts } from '../pass.ts';
import { findPrimaryToQuery, withPrimaryReport } from '../primary-report.ts';
import { listFailbackTargets } from '../remaining.ts';
import { listRegionsToWitness } from '../two-primaries.ts';

type FunctionPorts = Pick<ReconcilePorts, 'functions'>;

/**
 * Queries other Regions for the cause of the problems that this primary detects. Makes no calls while everything is
 * healthy and no failback is due. Never rejects, because a page without the cause is better than no page.
 */
export const fetchCauses = async (ports: FunctionPorts, pass: PlannedPass): Promise<Causes> => {
  const [gameDayPause, blockers] = await Promise.all([fetchGameDayPause(ports, pass), fetchBlockers(ports, pass)]);
  return { gameDayPause, blockers };
};

/**
 * Returns the pass as its pages should describe it, with the primary Region's report if this standby needs one. Never
 * rejects: without a response, the outage is paged.
 */
export const fetchPrimaryReport = async ({ functions }: FunctionPorts, pass: PlannedPass): Promise<PlannedPass> => {
  const primary = findPrimaryToQuery(pass);
  if (primary === undefined) return pass;
  const response = await attemptOrUnknown(() => functions.getLastWriteAgeMs(primary, pass.observation.name));
  return { ...pass, assessment: withPrimaryReport(pass, { primary, ageMs: valueOrUndefined(response) }) };
};

/** Returns the replaced Regions that respond to the witness although this primary cannot reach them. Never rejects. */
export const fetchWitnessedRegions = async (
  { functions }: FunctionPorts,
  { settings, datastore }: Pass,
  plannedPass: PlannedPass,
): Promise<Region[]> => {
  const regions = settings.config.witness === undefined ? [] : listRegionsToWitness(plannedPass);
  const responses = await readByRegion(regions, (region) =>
    attemptOrUnknown(() => functions.witness({ region, replicationGroupId: getReplicationGroupId(datastore, region) })),
  );
  return regions.filter((region) => valueOrUndefined(responses.get(region))?.api === 'alive');
};

/** Only the Region that runs a game day has the pause in its journal. */
const fetchGameDayPause = async (
  { functions }: FunctionPorts,
  { observation: { localRegion, name, datastore, groups }, assessment }: PlannedPass,
): Promise<GameDayPause | undefined> => {
  const { home, outageLimit } = datastore.gameDays ?? {};
  if (home !== localRegion || outageLimit === undefined || assessment.health.availability.state === 'served')
    return undefined;
  const otherRegions = [...groups].flatMap(([region, { outcome }]) =>
    region !== localRegion && outcome !== 'dark' ? region : [],
  );
  const responses = await Promise.all(
    otherRegions.map((region) => attemptOrUnknown(() => functions.getGameDayPause(region, name))),
  );
  return responses.map(valueOrUndefined).find((pause) => pause !== undefined);
};

const fetchBlockers = async ({ functions }: FunctionPorts, pass: PlannedPass): Promise<Causes['blockers']> => {
  const { observation, assessment } = pass;
  const fetchFromRegion = async (region: Region): Promise<[Region, readonly FailoverBlocker[]][]> => {
    const response = await attemptOrUnknown(() => functions.listFailoverBlockers(region, observation.name));
    return response.outcome === 'answered' ? [[region, response.value]] : [];
  };
  const regions = new Set([
    ...listOutOfSyncRegions(observation).keys(),
    ...listFailbackTargets(pass),
    ...(isFailedPrimary(assessment) ? listRespondingStandbys(observation) : []),
  ]);
  return new Map((await Promise.all([...regions].map(fetchFromRegion))).flat());
};

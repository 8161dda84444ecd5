import { restores } from '../../../functions/aws/restores.ts';
import type { Advice } from '../../../functions/contract/advice.ts';
import { listServicesInRegion } from '../../../functions/contract/protected-caches.ts';
import type { Region } from '../../../functions/contract/region.ts';
import {
  canMoveTo,
  getRecordedLocations,
  getSplitWarning,
  type ProposedCutover,
} from '../../../functions/paging/lead/split-warning.ts';
import { placeServices } from '../../../functions/placement/split-services.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { readRestartRecord } from '../../aws/restart-record.ts';
import type { Session } from '../../aws/session.ts';
import { getAdapter } from '../../aws/shared.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { type Line, warning } from '../../output/text.ts';
import { readActiveRun } from '../../runs/active-run.ts';

/**
 * Warns if a cutover would split the caches of a service. During an outage, only the target Regions are read, so that a
 * Region that is down delays nothing. Never rejects.
 */
export const readSplitAdvice = async (session: Session, cutover: ProposedCutover): Promise<readonly Advice[]> => {
  const { config } = session;
  const { moves, outage } = cutover;
  const sharesService = (region: string): boolean =>
    listServicesInRegion(config, region).some(
      ({ caches }) => caches.length > 1 && caches.some((name) => moves.has(name)),
    );
  const regions = [...new Set([...moves.values(), ...(outage ? [] : config.regions)])].filter(sharesService);
  const records = await Promise.all(regions.map((region) => readRestartRecord(session, region)));
  const recorded = getRecordedLocations(...records.map(valueOrUndefined));
  const leftBehind = [...new Set(placeServices(config, recorded, moves).flatMap((placement) => placement.leftBehind))];
  const arrivals = await Promise.all(
    (outage ? regions : []).map((region) => readArrivals(session, { names: leftBehind, region })),
  );
  const text = getSplitWarning(config, new Map([...recorded, ...arrivals.flat()]), cutover);
  return text === undefined ? [] : [text];
};

/** The same, formatted for the terminal. */
export const readSplitWarning = async (session: Session, cutover: ProposedCutover): Promise<readonly Line[]> =>
  (await readSplitAdvice(session, cutover)).map((text) => warning(formatForTerminal(session, text)));

/** During an outage, operators start the next command while the failovers or restores of the last one are still running. */
const readArrivals = async (
  session: Session,
  { names, region }: { readonly names: readonly string[]; readonly region: Region },
): Promise<readonly (readonly [name: string, region: Region])[]> => {
  const isDatastore = (name: string): boolean => Object.hasOwn(session.config.datastores, name);
  const restoreList = names.every(isDatastore)
    ? undefined
    : session.withTimeout(region, getAdapter(session, restores, region).list(region, 'RUNNING'));
  const reads = names.map(async (name) => {
    const isArriving = isDatastore(name)
      ? (await readActiveRun(session, { name, region }))?.state === 'works'
      : canMoveTo(session.config, [name], region) &&
        valueOrUndefined(await restoreList)?.some(({ cache, asked }) => cache === name && !asked.keepClients);
    return isArriving ? [[name, region] as const] : [];
  });
  return (await Promise.all(reads)).flat();
};

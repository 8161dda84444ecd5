import { journal } from '../../functions/aws/journal.ts';
import type { ReportedEndpoints } from '../../functions/contract/journal.ts';
import type { Region } from '../../functions/contract/region.ts';
import { variables } from '../../functions/contract/settings.ts';
import type { Journal } from '../../functions/ports.ts';
import { attempt, valueOrUndefined } from '../../functions/shared/call-result.ts';
import { getReconcileVariables, type Variables } from './reconcile-variables.ts';
import type { Session } from './session.ts';

/** All datastores share one journal and its connections. */
const openJournals = new WeakMap<Variables, Journal>();

/**
 * Opens a Region's journal. CloudFormation generates the table name, so it is read from the environment of `Reconcile`.
 */
export const openRegionJournal = async (session: Session, region: Region): Promise<Journal> => {
  const environment = await getReconcileVariables(session, region);
  const regionJournal =
    openJournals.get(environment) ??
    journal(session.world(region, { journalTable: environment[variables.journalTable] }));
  openJournals.set(environment, regionJournal);
  return regionJournal;
};

/** Reads a datastore's incident from a Region's journal. Returns the failure if the read fails or times out. */
export const readRegionIncident = (
  session: Session,
  { name, region }: { readonly name: string; readonly region: Region },
  shouldWait?: (region: Region) => boolean,
) =>
  session.withTimeout(
    region,
    attempt(async () => (await openRegionJournal(session, region)).readIncident(name)),
    shouldWait,
  );

/** Reads the members' endpoints that a Region has recorded. Undefined if the read fails or times out. */
export const readReportedEndpoints = async (
  session: Session,
  { name, region }: { readonly name: string; readonly region: Region },
): Promise<readonly ReportedEndpoints[] | undefined> => {
  const read = attempt(async () => (await openRegionJournal(session, region)).readReconcile(name));
  return valueOrUndefined(await session.withTimeout(region, read))?.reported;
};

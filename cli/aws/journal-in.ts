import { journal } from '../../functions/aws/journal.ts';
import type { Region } from '../../functions/contract/region.ts';
import { variables } from '../../functions/contract/settings.ts';
import type { Journal } from '../../functions/ports.ts';
import type { Session } from '../session.ts';
import { askInTime } from './reach-aws.ts';
import { reconcileVariables, type Variables } from './reconcile-variables.ts';

/** All datastores share one journal and its connections. */
const opened = new WeakMap<Variables, Journal>();

/**
 * Opens a Region's journal. CloudFormation generates the table name, so it is read from the environment of `Reconcile`.
 */
export const journalIn = async (session: Session, region: Region): Promise<Journal> => {
  const found = await reconcileVariables(session, region);
  const open = opened.get(found) ?? journal(session.world(region, { journalTable: found[variables.journalTable] }));
  opened.set(found, open);
  return open;
};

/** Reads a datastore's incident from a Region's journal. Returns the failure if the read fails or times out. */
export const readIncidentIn = (
  session: Session,
  { name, region }: { readonly name: string; readonly region: Region },
) => askInTime(session, region, async () => (await journalIn(session, region)).readIncident(name));

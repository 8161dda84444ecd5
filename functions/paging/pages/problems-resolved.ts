import type { Advice } from '../../contract/advice.ts';
import type { AlertKey, Page } from '../../contract/page.ts';
import { getProblemDefinition, toProblemName } from '../../problems/problem.ts';
import { getDnsAction } from '../../publication/dns-advice.ts';

/** Where the problems were found, and the client availability that the sender observed. */
type Sender = Pick<Page, 'datastore' | 'region' | 'clients' | 'move' | 'runbookSections'>;

/** The page for resolved problems that `Reconcile`, `WatchCaches`, `MeasureBackups` or `Restart` paged earlier. */
export const buildProblemsResolvedPage =
  (sender: Sender, toDedupKey = (name: string): AlertKey => `DIFFERENCE/${name}`) =>
  (names: readonly string[], remaining: readonly string[]): Page => {
    const { clients, runbookSections } = sender;
    // For problems other than differences, an unknown name comes from a newer release and is not a `Reconcile` error.
    const errors = names.filter(
      (name) => runbookSections[0] === 'Differences' && toProblemName(name) === 'ReconcileFailed',
    );
    const dnsAdvice = clients.state === 'served' && remaining.length === 0 ? getDnsAction(clients.dns) : undefined;
    const [action, ...laterActions] = [dnsAdvice, ...names.map(getFollowUpTask)].filter((task) => task !== undefined);
    return {
      kind: 'over',
      ...sender,
      headline: `${names.join(', ')} resolved`,
      summary: `Resolved: ${names.join(', ')}.`,
      action,
      open: remaining,
      facts: [...laterActions, ...errors.map((error) => `Reconcile has recovered after failing with ${error}.`)],
      // After one of its own errors, `Reconcile` may also have paged `HELP`.
      resolvesKeys: [...names.map(toDedupKey), ...(errors.length > 0 ? (['HELP'] as const) : [])],
    };
  };

/** The key is correct again, but its clients have cached the false epoch. */
const getFollowUpTask = (reason: string): Advice | undefined =>
  reason === 'PrimaryNotAnnounced (false epoch)'
    ? 'If you have not already done so, restart the clients that follow the key, and restart each proxy without its epoch file.'
    : (getProblemDefinition({ reason }).dataLossFollowUp ?? getProblemDefinition({ reason }).followUp);

import type { Advice } from '../../contract/advice.ts';
import type { Page, Trouble } from '../../contract/page.ts';
import { reasonOf, rowOf } from '../../problems/problem.ts';
import { dnsTodo } from '../../publication/dns-lines.ts';

/** Where problems were found, and what their sender knows of clients. */
type Sender = Pick<Page, 'datastore' | 'region' | 'clients' | 'move' | 'about'>;

/** Problems that were paged are over: those of `Reconcile`, `WatchCaches`, `MeasureBackups` or `Restart`. */
export const problemsOverPage =
  (sender: Sender, keyOf = (name: string): Trouble => `DIFFERENCE/${name}`) =>
  (names: readonly string[], remaining: readonly string[]): Page => {
    const { clients, about } = sender;
    // Among other problems than differences, an unknown name is that of a newer release.
    const errors = names.filter((name) => about[0] === 'Differences' && reasonOf(name) === 'ReconcileFailed');
    const forDns = clients.state === 'served' && remaining.length === 0 ? dnsTodo(clients.dns) : undefined;
    const [todo, ...later] = [forDns, ...names.map(taskAfter)].filter((each) => each !== undefined);
    return {
      kind: 'over',
      ...sender,
      headline: `${names.join(', ')} is over`,
      summary: `Resolved: ${names.join(', ')}.`,
      todo,
      open: remaining,
      facts: [...later, ...errors.map((error) => `Reconcile had failed with ${error}. It works again.`)],
      // After an error of its own, `Reconcile` may have paged `HELP` too.
      ends: [...names.map(keyOf), ...(errors.length > 0 ? (['HELP'] as const) : [])],
    };
  };

/** The key is right again, but its clients still remember a false epoch. */
const taskAfter = (reason: string): Advice | undefined =>
  reason === 'PrimaryNotAnnounced (false epoch)'
    ? 'If you have not done so, restart the clients of the key, and each proxy without its epoch file.'
    : (rowOf({ reason }).afterLoss ?? rowOf({ reason }).afterEnd);

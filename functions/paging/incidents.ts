import { executionNameOf } from '../contract/execution-name.ts';
import type { Outage } from '../contract/journal.ts';
import type { Incidents } from '../contract/message.ts';
import { type Page, type PageKind, severalCaches, type Trouble, type TroubleWord } from '../contract/page.ts';
import type { Topic } from './outage-log.ts';
import { isEnd, pagesSinceEnd, wasEndPaged } from './outage-log.ts';

export type { Trouble };

/** The alerts that are resolved when an outage ends. */
export const outageTroubles = ['ALARM', 'APPROVE', 'HELD', 'HELP'] as const;

/** The page kinds that need an operator's attention, even if no later page resolves them. */
const waking: readonly PageKind[] = [
  'began',
  'question',
  'degraded',
  'separated',
  'failed',
  'backup',
  'difference',
  'emptied',
  'test',
];

/** Returns the incidents that a page opens and resolves. Pure. */
export const incidentsOf = (page: Page): Incidents => {
  const { kind, caches, datastore = caches ? severalCaches : 'unknown', region, opens, ends = [], execution } = page;
  const keyOf = (what: string): string => `failover/${datastore}/${region}/${what}`;
  const resolves = ends.map(keyOf);
  if (!(page.wakes ?? (opens !== undefined || waking.includes(kind)))) return { resolves };
  if (opens !== undefined) return { opens: { key: keyOf(opens), closedBy: 'page' }, resolves };
  // The key is unique per run, so that an incident left open by mistake cannot suppress the next run's page.
  const { occasion = execution && executionNameOf(execution) } = page;
  const word = kind.toUpperCase();
  return { opens: { key: keyOf(occasion ? `${word}/${occasion}` : word), closedBy: 'person' }, resolves };
};

interface Noted {
  readonly topic: Topic;
  /** The outage record before this page. */
  readonly before: Outage | undefined;
  /** Whether the page is recorded in the outage. `Reconcile` sends a resolution only for recorded pages. */
  readonly isNoted: boolean;
  /**
   * Set if the page must open a new incident although its alert is already open. The time becomes part of the dedup
   * key.
   */
  readonly wakesAt?: Date | undefined;
}

/** Returns the alerts that an outage page opens and resolves. Pure. */
export const troublesOf = (page: Page, { topic, before, isNoted, wakesAt }: Noted): Pick<Page, 'opens' | 'ends'> => {
  const open = openIncidents(before);
  const ending = (troubles: readonly Trouble[]) => [...new Set([...troubles, ...(page.ends ?? [])])];
  if (isEnd(topic)) {
    const isNoneOpen = open.length === 0 && (plannedMoves.includes(page.kind) || (before && wasEndPaged(before)));
    // A difference may outlast the outage.
    const opens = page.opens?.startsWith('DIFFERENCE/') ? page.opens : undefined;
    // The journal may have missed a page, so the final page resolves every dedup key that an outage can have.
    const separation = open.includes('APPROVE') ? (['SEPARATE'] as const) : [];
    return { opens, ends: ending(isNoneOpen ? [] : [...outageTroubles, ...separation, ...open]) };
  }
  if (!isNoted || page.wakes === false) return { opens: undefined, ends: page.ends };
  // The first approval request's incident is already acknowledged, so a separation request opens a separate one.
  const trouble = page.opens === 'SEPARATE' ? page.opens : troubleOf(topic);
  const further = open.filter((key) => key.startsWith(`${trouble}/`));
  if (wakesAt && open.includes(trouble)) return { opens: `${trouble}/${wakesAt.toISOString()}`, ends: ending(further) };
  // A promotion resolves the outage's earlier incidents, so that any later failure alerts the on-call engineer again.
  const answered = topic === 'began' ? open.filter((key) => !key.startsWith('ALARM')) : [];
  return { opens: further[0] ?? trouble, ends: ending(answered) };
};

/** Returns the outage's alerts that are still open after a page. */
export const incidentsAfter = ({ opens, ends }: Page, before: Outage | undefined): readonly Trouble[] =>
  [...new Set([...openIncidents(before), opens ?? []].flat())].filter((key) => isTrouble(key) && !ends?.includes(key));

/** Returns the outage's alerts that no page has resolved yet. */
export const openIncidents = (outage: Outage | undefined): readonly Trouble[] =>
  outage?.incidents?.filter(isTrouble) ?? (outage ? pagesSinceEnd(outage).map(({ topic }) => troubleOf(topic)) : []);

const isTrouble = (key: string): key is Trouble => /^(ALARM|APPROVE|HELD|HELP|SEPARATE)(\/|$)/.test(key);

/** These pages are also sent when there was no outage. */
const plannedMoves: readonly PageKind[] = ['switchedOver', 'restored', 'ledTo'];

const troubleOf = (topic: string): TroubleWord => {
  if (topic === 'question') return 'APPROVE';
  if (topic.startsWith('held:')) return 'HELD';
  return topic.startsWith('failed:') ? 'HELP' : 'ALARM';
};

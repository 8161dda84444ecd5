import { executionNameOf } from '../contract/execution-name.ts';
import type { Outage } from '../contract/journal.ts';
import type { Incidents } from '../contract/message.ts';
import { type Page, type PageKind, severalCaches, type Trouble, type TroubleWord } from '../contract/page.ts';
import type { Topic } from './outage-log.ts';
import { isEnd, pagesSinceEnd, wasEndPaged } from './outage-log.ts';

export type { Trouble };

/** The troubles that end with an outage. */
export const outageTroubles = ['ALARM', 'APPROVE', 'HELD', 'HELP'] as const;

/** The kinds of pages that need a person, even if no later page reports an end. */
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

/** The incidents that a page opens and resolves. Pure. */
export const incidentsOf = (page: Page): Incidents => {
  const { kind, caches, datastore = caches ? severalCaches : 'unknown', region, opens, ends = [], execution } = page;
  const keyOf = (what: string): string => `failover/${datastore}/${region}/${what}`;
  const resolves = ends.map(keyOf);
  if (!(page.wakes ?? (opens !== undefined || waking.includes(kind)))) return { resolves };
  if (opens !== undefined) return { opens: { key: keyOf(opens), closedBy: 'page' }, resolves };
  // An incident that somebody forgot to resolve must not swallow the page of the next run.
  const { occasion = execution && executionNameOf(execution) } = page;
  const word = kind.toUpperCase();
  return { opens: { key: keyOf(occasion ? `${word}/${occasion}` : word), closedBy: 'person' }, resolves };
};

interface Noted {
  readonly topic: Topic;
  /** The outage before the page. */
  readonly before: Outage | undefined;
  /** Whether the page is noted in the outage. Only then will `Reconcile` page an end. */
  readonly isNoted: boolean;
  /** Set if the page must wake people although an incident of its trouble is open: the time that names its own. */
  readonly wakesAt?: Date | undefined;
}

/** The troubles that a page about an outage opens and ends. Pure. */
export const troublesOf = (page: Page, { topic, before, isNoted, wakesAt }: Noted): Pick<Page, 'opens' | 'ends'> => {
  const open = openIncidents(before);
  const ending = (troubles: readonly Trouble[]) => [...new Set([...troubles, ...(page.ends ?? [])])];
  if (isEnd(topic)) {
    const isNoneOpen = open.length === 0 && (plannedMoves.includes(page.kind) || (before && wasEndPaged(before)));
    // A difference may outlast the outage.
    const opens = page.opens?.startsWith('DIFFERENCE/') ? page.opens : undefined;
    // The journal may have missed a page, so an end resolves every key that an outage can have.
    const separation = open.includes('APPROVE') ? (['SEPARATE'] as const) : [];
    return { opens, ends: ending(isNoneOpen ? [] : [...outageTroubles, ...separation, ...open]) };
  }
  if (!isNoted || page.wakes === false) return { opens: undefined, ends: page.ends };
  // People have acknowledged the incident of the first question. So a separation needs its own to wake them.
  const trouble = page.opens === 'SEPARATE' ? page.opens : troubleOf(topic);
  const further = open.filter((key) => key.startsWith(`${trouble}/`));
  if (wakesAt && open.includes(trouble)) return { opens: `${trouble}/${wakesAt.toISOString()}`, ends: ending(further) };
  // A promotion resolves the earlier incidents of its outage. What goes wrong afterwards must wake them again.
  const answered = topic === 'began' ? open.filter((key) => !key.startsWith('ALARM')) : [];
  return { opens: further[0] ?? trouble, ends: ending(answered) };
};

/** The incidents of an outage that are open after a page. */
export const incidentsAfter = ({ opens, ends }: Page, before: Outage | undefined): readonly Trouble[] =>
  [...new Set([...openIncidents(before), opens ?? []].flat())].filter((key) => isTrouble(key) && !ends?.includes(key));

/** The troubles of an outage whose incidents no page has resolved. */
export const openIncidents = (outage: Outage | undefined): readonly Trouble[] =>
  outage?.incidents?.filter(isTrouble) ?? (outage ? pagesSinceEnd(outage).map(({ topic }) => troubleOf(topic)) : []);

const isTrouble = (key: string): key is Trouble => /^(ALARM|APPROVE|HELD|HELP|SEPARATE)(\/|$)/.test(key);

/** These pages also come when nothing was wrong. */
const plannedMoves: readonly PageKind[] = ['switchedOver', 'restored', 'ledTo'];

const troubleOf = (topic: string): TroubleWord => {
  if (topic === 'question') return 'APPROVE';
  if (topic.startsWith('held:')) return 'HELD';
  return topic.startsWith('failed:') ? 'HELP' : 'ALARM';
};

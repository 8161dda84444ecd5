import type { Config } from '../../../functions/contract/config.ts';
import type { IncidentEntry } from '../../../functions/contract/incident-record.ts';
import type { Message } from '../../../functions/contract/message.ts';
import type { Page } from '../../../functions/contract/page.ts';
import { createPager } from '../../../functions/paging/io/recorded-pager.ts';
import type { IncidentStore, Pager, Topics } from '../../../functions/ports.ts';
import { manualClock } from '../../support/manual-clock.ts';
import { messageOf } from '../../support/printed.ts';
import { now, config as sessions, west } from '../../support/sessions.ts';

/** What happens to one call. */
export interface Fate {
  readonly latencyMs?: number;
  /** `rejected` has no effect. `lost` has its effect, and the caller gets an error. */
  readonly failure?: 'rejected' | 'lost';
  /** The function stops before or after the effect, and never continues. */
  readonly crash?: 'before' | 'after';
  /** A message reaches the pager once after each of these delays. */
  readonly deliveryMs?: readonly number[];
}

export interface Call {
  readonly to: 'read' | 'write' | 'note' | 'email' | 'trigger' | 'resolve';
}

interface Incident {
  readonly alert: string;
  readonly message: Message;
  readonly at: number;
  isOpen: boolean;
}

export const keyOf = (alert: string, cache = 'sessions'): string => `failover/${cache}/${west}/${alert}`;

export const aPage = (rest: Partial<Page>): Page => ({
  kind: rest.resolvesKeys && !rest.opensKey ? 'over' : 'began',
  datastore: 'sessions',
  region: west,
  clients: { state: 'unchecked' },
  facts: [],
  runbookSections: ['What wakes you'],
  ...rest,
});

/**
 * One Region's journal, topics and pager in memory, for the real `Pager` port. Set `fate` to make calls fail. `start`
 * returns a function's new execution environment.
 */
export const aPagingRegion = (overrides: Partial<Config> = {}) => {
  const time = manualClock(now);
  const clock = {
    now: () => new Date(time.now()),
    sleep: (ms: number) => new Promise<void>((resolve) => void time.after(ms, resolve)),
  };
  const settings = { region: west, config: { ...sessions, pager: true, ...overrides } };
  const region = {
    clock,
    settings,
    advance: time.advance,
    fate: (_: Call): Fate => ({}),
    entries: new Map<string, IncidentEntry>(),
    notes: new Map<string, string>(),
    emails: [] as Message[],
    /** Every message that was offered to the pager topic, as `trigger ALARM`. */
    offered: [] as string[],
    incidents: [] as Incident[],
    listOpen: () => region.incidents.flatMap(({ alert, isOpen }) => (isOpen ? alert : [])).toSorted(),
    start: ({ isScheduled = false, hasRecord = true, onCrash = () => {} } = {}): Pager => {
      const call = connect(onCrash);
      const store = hasRecord ? storeOf(call) : undefined;
      const render = (page: Page) => messageOf(page, settings.config);
      const log = { info: () => {}, warn: () => {} };
      return createPager({ clock, log, settings, isScheduled, store, topics: topicsOf(call), render });
    },
  };

  type Connection = <T>(to: Call['to'], effect: (fate: Fate) => T) => Promise<T>;

  const connect = (onCrash: () => void): Connection => {
    let hasCrashed = false;
    const stop = () => {
      if (!hasCrashed) onCrash();
      hasCrashed = true;
      return new Promise<never>(() => {});
    };
    return async (to, effect) => {
      const fate = region.fate({ to });
      if (hasCrashed || fate.crash === 'before') return stop();
      if (fate.latencyMs) await clock.sleep(fate.latencyMs);
      if (fate.failure === 'rejected') throw new Error(`${to} was rejected`);
      const result = effect(fate);
      if (hasCrashed || fate.crash) return stop();
      if (fate.failure) throw new Error(`the response to ${to} was lost`);
      return result;
    };
  };

  const storeOf = (call: Connection): IncidentStore => ({
    read: () =>
      call('read', () => {
        const entries = new Map(region.entries);
        const write = (changes: ReadonlyMap<string, IncidentEntry | undefined>) =>
          call('write', () => {
            if ([...changes.keys()].some((key) => region.entries.get(key) !== entries.get(key))) return false;
            for (const [key, entry] of changes)
              if (entry) region.entries.set(key, { ...entry });
              else region.entries.delete(key);
            return true;
          });
        return { entries, write };
      }),
    readNote: (partition, key) => call('note', () => region.notes.get(`${partition} ${key}`)),
    replaceNote: (partition, key, { from, to }) =>
      call(
        'note',
        () => region.notes.get(`${partition} ${key}`) === from && !!region.notes.set(`${partition} ${key}`, to),
      ),
  });

  const receive = (to: 'trigger' | 'resolve', alert: string, message: Message): void => {
    const open = region.incidents.find((incident) => incident.alert === alert && incident.isOpen);
    if (open && to === 'resolve') open.isOpen = false;
    if (!open && to === 'trigger') region.incidents.push({ alert, message, at: time.now(), isOpen: true });
  };

  const topicsOf = (call: Connection): Topics => {
    const email = (message: Message) =>
      call('email', () => void region.emails.push(message)).catch((error: unknown) => error);
    const notifyPager: Topics['notifyPager'] = async (message) => {
      const { toOpen, toResolve } = settings.config.pager ? message.pager : { toOpen: undefined, toResolve: [] };
      const publish = async (key: string) => {
        const [to, alert] = [key === toOpen?.key ? 'trigger' : 'resolve', key.split('/').slice(3).join('/')] as const;
        region.offered.push(`${to} ${alert}`);
        const deliver = ({ deliveryMs }: Fate) =>
          deliveryMs?.map((ms) => time.after(ms, () => receive(to, alert, message))) ?? receive(to, alert, message);
        return call(to, deliver).then(
          () => [],
          () => [key],
        );
      };
      const rejected = (await Promise.all([toOpen?.key ?? [], toResolve].flat().map(publish))).flat();
      return { rejections: new Set(rejected), ...(rejected.length > 0 && { failure: new Error('rejected') }) };
    };
    const reportNotPaged = async (message: Message) =>
      (await email({ ...message, subject: `NOT PAGED: ${message.subject}` })) === undefined;
    return {
      page: async (message) => {
        const [failure, { rejections }] = await Promise.all([email(message), notifyPager(message)]);
        const { toOpen } = message.pager;
        if (failure && (!toOpen || rejections.has(toOpen.key))) return { failure, rejections };
        return { rejections, isReported: toOpen && rejections.has(toOpen.key) && (await reportNotPaged(message)) };
      },
      notifyPager,
      reportNotPaged,
      test: async () => [],
    };
  };

  return region;
};

export type PagingRegion = ReturnType<typeof aPagingRegion>;

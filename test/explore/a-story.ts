import { withStatement } from '../../functions/contract/advice.ts';
import type { Page, PageKind } from '../../functions/contract/page.ts';
import type { Statement } from '../../functions/contract/statement.ts';
import type { ProblemName } from '../../functions/problems/problem.ts';
import { messageOf } from '../support/printed.ts';
import type { Event } from './events.ts';
import { getAct } from './plots.ts';
import { wrapOutput } from './readings/reading.ts';
import {
  type Command,
  type Group,
  MINUTE_MS as minute,
  type SeenAlert,
  type SeenPage,
  type Snapshot,
  type Story,
} from './story.ts';

export const [east, west] = ['us-east-1', 'us-west-2'];
const regions = [east, west];

/** An act that happens in the given minute. */
export const event = (at: number, act: string, region = east): Event => ({
  at: at * minute,
  what: act,
  act,
  region,
  by: getAct(act).by,
});
export const fault: Event = { ...event(0, 'region-down'), until: 20 * minute };

export type StoryOverrides = Partial<Story> & { readonly down?: Group };

/** Half an hour in which clients write to us-east-1. The group `down` cannot write from minute 5 to minute 20. */
export const story = ({ down, ...more }: StoryOverrides): Story => {
  const isDown = (at: number) => down !== undefined && at >= 5 * minute && at < 20 * minute;
  return {
    ...{ name: 'sessions', isCache: false, regions, policy: { persistence: 20, lossLimit: 30, approval: 900 } },
    ...{ home: east, beganAt: 0, healedAt: 20 * minute, endedAt: 30 * minute, events: [fault], problems: [] },
    ...{
      ...{ isCopy: false, members: [], restored: [], tasks: [], attempts: [], deletions: [] },
      ...{ publications: [], lossPages: [], keyLosses: [], results: [] },
      promotions: [],
      moves: [],
      lost: [],
      strayWrites: [],
      pages: [],
      alerts: [],
      oldClusterAlerts: [],
      commands: [],
      tried: [],
      triedAdvice: [],
      emptiedAt: {},
      byPeople: new Set(),
    },
    writes: Array.from({ length: 30 * 30 }, (_, n) => n * 2_000)
      .filter((at) => !isDown(at))
      .flatMap((at) => regions.map((from) => ({ at, from, by: east, cluster: 'one', tag: `${from}:${at}` }))),
    looks: Array.from({ length: 180 }, (_, n) => ({
      ...{ at: n * 10_000, writer: east, taking: [east], keys: {}, byDns: [east, east], informed: regions, astray: [] },
      ...{ canTell: true, isPartitioned: false, hasRefuge: true, down: down && isDown(n * 10_000) ? [down] : [] },
    })),
    ...more,
  };
};

const made = (kind: PageKind, more: Partial<Page>): Page => ({
  ...{
    kind,
    datastore: 'sessions',
    region: west,
    clients: { state: 'unchecked' },
    action: '',
    facts: [],
    runbookSections: ['Holds'],
  },
  ...more,
});

/** A page that us-west-2 sends in the given minute. */
export const page = (at: number, kind: PageKind, more: Partial<Page> = {}, lossMs = 0): SeenPage => {
  const sent = made(kind, more);
  const { subject, body } = messageOf(sent);
  return {
    ...{
      at: at * minute,
      region: sent.region,
      subject,
      message: body,
      ...wrapOutput({ subject, text: body, page: sent }),
    },
    truth: { lossMs, wholeLossMs: lossMs, idleMs: 0, running: [], dark: [], keys: 0, leadsRight: false },
  };
};

export const difference = (at: number, problem: ProblemName, more: Partial<Page> = {}): SeenPage =>
  page(at, 'difference', { runbookSections: [problem], ...more });

/** A page that makes one statement. */
export const stated = (code: Statement['code'], value?: Statement['value']): Partial<Page> => ({
  facts: [withStatement(code, '', value)],
});

/** An incident from one minute to another. `says` is the page that opens it. */
export const incident = (
  from: number,
  to?: number,
  { says = {}, ...more }: Partial<SeenAlert> & { says?: Partial<Page> } = {},
): SeenAlert[] => {
  const alert = {
    ...{ region: west, key: `failover/sessions/${west}/HELD`, subject: 'HELD', closedBy: 'page' as const },
    ...wrapOutput({ text: '', page: made('held', says) }),
    ...more,
  };
  const end = to === undefined ? [] : [{ ...alert, at: to * minute, state: 'OK' }];
  return [{ ...alert, at: from * minute, state: 'ALARM' }, ...end];
};

/** `says` is the page that gdf prints. */
export const ran = (
  at: number,
  line: string,
  { result = '', says, ...more }: Partial<Command> & { result?: string; says?: Partial<Page> } = {},
): Command => ({
  ...{ line, at: at * minute, endedAt: (at + 1) * minute, status: 0, result },
  ...wrapOutput({ result, text: result, shown: says ? [made('held', says)] : [] }),
  ...more,
});

/** Overrides the snapshots from minute 5 to the given minute. */
export const until = (to: number, change: Partial<Snapshot>): StoryOverrides => ({
  looks: story({}).looks.map((look) =>
    look.at >= 5 * minute && look.at <= to * minute ? { ...look, ...change } : look,
  ),
});

import { namesIn } from '../../functions/contract/deployment.ts';
import { gdfExecutionName } from '../../functions/contract/execution-name.ts';
import { names } from '../../functions/contract/names.ts';
import { PagingTest } from '../../functions/contract/paging-test.ts';
import { alertOf } from '../explore/pager.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, untilAsked, untilPaged, untilPublished } from './moves.ts';

const sentTo = ({ history }: Stage, topic: string) =>
  history.entries.filter(({ kind, name }) => kind === 'notice' && name === topic);

const alerts = (stage: Stage) => sentTo(stage, namesIn(stage.config).pagerTopic).map(alertOf);

/** The incidents that are open in the pager. */
const open = (stage: Stage): readonly string[] =>
  [...new Map(alerts(stage).map(({ region, key, state }) => [`${region} ${key}`, state]))].flatMap(([key, state]) =>
    state === 'ALARM' ? key : [],
  );

const expectSame = (what: string, got: unknown, wanted: unknown): void => {
  if (JSON.stringify(got) !== JSON.stringify(wanted)) throw new Error(`${what}: ${JSON.stringify(got)}`);
};

const dryRunName = (pid: number): string =>
  gdfExecutionName('sessions', { id: `20261123T120000000Z-${pid}`, isDry: true });

const world = { shape: 'backups', channels: true } as const;

/** The pager and the chat, beside the topic for text. */
export const channels: readonly Scenario[] = [
  {
    name: 'pager-is-woken-and-resolved',
    about:
      'A Region with a primary and a backed-up cache is lost. The pager gets the question, the outages and the alarms, and each incident is resolved once people have acted and the Region is back.',
    ...world,
    policy: { automation: 'approve' },
    play: async (stage) => {
      const { preferred, primary } = stage;
      losePrimary(stage);
      stage.network.route53('up');
      await untilAsked(stage);
      await untilPaged(stage, 'ALARM: catalog');
      await stage.advance(minute);
      expectSame('open in the outage', open(stage).toSorted(), [
        `${preferred} failover-sessions-primary-down`,
        `${preferred} failover/catalog/${preferred}/ALARM`,
        `${preferred} failover/sessions/${preferred}/APPROVE`,
      ]);
      await stage.people.approve(preferred, 'ann');
      await untilPublished(stage);
      stage.network.heal(primary);
      // This page resolves no incident, and may come after the last one that does.
      await untilPaged(stage, `${primary} rejoined`, 10 * minute);
      await stage.until('no open incident', () => open(stage).length === 0, { within: 30 * minute, every: minute });
      const threads = sentTo(stage, namesIn(stage.config).chatTopic).map(({ detail }) =>
        JSON.parse(String(detail?.message)),
      );
      const ofSessions = threads.flatMap(({ metadata }) => metadata?.threadId ?? []).filter((id) => /^sess/.test(id));
      expectSame('threads of the outage', [ofSessions.length > 2, new Set(ofSessions).size], [true, 1]);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'dry-runs-of-gdf-page-nobody',
    about:
      'The dry runs of gdf send nothing. One from the console is answered, and wakes nobody. The test page goes to every topic.',
    ...world,
    play: async (stage) => {
      const { preferred, people, see } = stage;
      await stage.advance(5 * minute);
      const before = see.pages().length;
      const requests = [{}, { mode: 'switchover' }, { datastore: undefined, cache: 'catalog' }];
      for (const [index, request] of requests.entries()) {
        const workflow = 'cache' in request ? names.restore : names.stateMachine;
        await people.start(preferred, { ...request, dryRun: true }, { name: dryRunName(index), workflow });
      }
      await people.start(preferred, { dryRun: true });
      await stage.advance(minute);
      const subjects = see.pages().map(({ detail }) => String(detail?.subject).slice(0, 7));
      expectSame('pages', [subjects.slice(before), open(stage)], [['DRY RUN'], []]);

      const { topics } = PagingTest.parse(await stage.functions.invoke(preferred, 'Reconcile', { about: 'paging' }));
      expectSame('the test', topics, [
        { channel: 'plain', subscriptions: 1 },
        { channel: 'pager', subscriptions: 0 },
        { channel: 'chat', subscriptions: 0 },
      ]);
      expectSame('open after the test', open(stage).length, 1);
    },
    expect: { promotions: 0, pages: ['TEST: paging in us-west-2'] },
  },
  {
    name: 'dry-runs-of-gdf-game-day-and-refused',
    about: 'gdf shows the dry run of a game day, and one that is refused. Neither sends a page.',
    shape: 'game-days',
    play: async (stage) => {
      const { preferred, people } = stage;
      await people.start(preferred, { dryRun: true }, { name: dryRunName(0), workflow: names.gameDay });
      await people.start(preferred, { dryRun: true, override: ['NoSuchGuard'] }, { name: dryRunName(1) });
      await stage.advance(minute);
      const ours = stage.see.pages().filter(({ detail }) => !String(detail?.subject).startsWith('ALARM: "'));
      expectSame('pages', ours, []);
    },
    expect: { promotions: 0 },
  },
];

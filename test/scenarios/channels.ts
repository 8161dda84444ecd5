import { deploymentNames } from '../../functions/contract/deployment.ts';
import { buildGdfExecutionName } from '../../functions/contract/execution-name.ts';
import { names } from '../../functions/contract/names.ts';
import { PagingTest } from '../../functions/contract/paging-test.ts';
import { parseAlert } from '../explore/pager.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, untilApprovalRequested, untilPaged, untilPublished } from './moves.ts';

const sentTo = ({ history }: Stage, topic: string) =>
  history.entries.filter(({ kind, name }) => kind === 'notice' && name === topic);

const alerts = (stage: Stage) => sentTo(stage, deploymentNames(stage.config).pagerTopic).map(parseAlert);

/** The incidents that are open in the pager. */
const open = (stage: Stage): readonly string[] =>
  [...new Map(alerts(stage).map(({ region, key, state }) => [`${region} ${key}`, state]))].flatMap(([key, state]) =>
    state === 'ALARM' ? key : [],
  );

const expectSame = (what: string, got: unknown, wanted: unknown): void => {
  if (JSON.stringify(got) !== JSON.stringify(wanted)) throw new Error(`${what}: ${JSON.stringify(got)}`);
};

const dryRunName = (pid: number): string =>
  buildGdfExecutionName('sessions', { id: `20261123T120000000Z-${pid}`, isDryRun: true });

const world = { shape: 'backups', channels: true } as const;

/** The pager and chat topics, in addition to the plain-text topic. */
export const channels: readonly Scenario[] = [
  {
    name: 'pager-is-woken-and-resolved',
    about:
      "A Region with a primary and a backed-up cache goes down. The pager receives the approval request and the cache's outage, and each incident is resolved once operators have acted and the Region has recovered.",
    ...world,
    policy: { automation: 'approve' },
    play: async (stage) => {
      const { preferred, primary } = stage;
      losePrimary(stage);
      stage.network.route53('up');
      await untilApprovalRequested(stage);
      await untilPaged(stage, 'ALARM: catalog');
      await stage.advance(minute);
      expectSame('open in the outage', open(stage).toSorted(), [
        `${preferred} failover/catalog/${preferred}/ALARM`,
        `${preferred} failover/sessions/${preferred}/APPROVE`,
      ]);
      await stage.people.approve(preferred, 'ann');
      await untilPublished(stage);
      stage.network.heal(primary);
      // This page does not resolve an incident, and may arrive after the last one that does.
      await untilPaged(stage, `${primary} rejoined`, 10 * minute);
      await stage.until('no open incident', () => open(stage).length === 0, { within: 30 * minute, every: minute });
      const threads = sentTo(stage, deploymentNames(stage.config).chatTopic).map(({ detail }) =>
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
      'Dry runs from gdf do not send pages. A dry run from the console sends a page but does not open an incident. The test page goes to every topic.',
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
        { channel: 'pager', subscriptions: 1 },
        { channel: 'chat', subscriptions: 0 },
      ]);
      // One test page, and one test of a composite alarm.
      expectSame('open after the test', open(stage).length, 2);
    },
    expect: { promotions: 0, pages: ['TEST: paging in us-west-2'] },
  },
  {
    name: 'dry-runs-of-gdf-game-day-and-refused',
    about: "gdf shows a game day's dry run, and one that is rejected. Neither sends a page.",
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

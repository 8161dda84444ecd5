import { expect, test } from '@jest/globals';
import { listReunitingCommands } from '../../cli/inspect/services/service-layout.ts';
import { formatServiceLines } from '../../cli/inspect/services/service-status.ts';
import { buildStatusReport } from '../../cli/inspect/status/report.ts';
import type { ServiceContext } from '../../cli/inspect/status/service-steps.ts';
import { renderLine } from '../../cli/output/text.ts';
import { nothingToDo } from '../../functions/paging/lead/headline.ts';
import type { RegionalServiceState } from '../../functions/restart/service-state.ts';
import { at as locate, sharingConfig } from '../functions/paging/shared-service.ts';
import { aNote, at } from '../functions/restart/fixtures.ts';
import { printed } from '../support/printed.ts';
import { config, east, sessions, west } from '../support/sessions.ts';

const options = { config, flags: '', awsFlags: '' };
const web = { cluster: 'production', service: 'web' };
const network = Object.fromEntries(
  Object.entries(sessions.network).map(([region, each]) => [region, { ...each, reachesOthers: false }]),
);

/** The only service is in us-east-1 and has no network path to the primary in us-west-2. */
const getHeadline = (service: Partial<RegionalServiceState>, subject: Partial<ServiceContext>) =>
  buildStatusReport(
    { clients: { state: 'served', detail: 'a test write passed' }, notes: [], steps: [] },
    {
      name: 'sessions',
      cache: { ...sessions, network, ecsServices: { [east]: [web] } },
      inUse: west,
      services: [{ ...web, region: east, state: 'follows', detail: '', ...service }],
      ...subject,
    },
    options,
  ).headline;
const wayBack = /start it in us-west-2, or .*gdf switchover sessions --region us-east-1 --dry-run$/;

test.each<[string, Partial<RegionalServiceState>, { canSwitchOver?: true }, RegExp]>([
  ['follows', {}, { canSwitchOver: true }, wayBack],
  ['is restarting', { state: 'restarting' }, { canSwitchOver: true }, wayBack],
  [
    'is in a Region that is not responding',
    { state: 'unknown', isSilent: true },
    { canSwitchOver: true },
    /us-west-2\.$/,
  ],
  ['uses a backed-up cache', {}, {}, /us-west-2\.$/],
])(
  'if the only service has no path to the cache and %s, the status reports that first',
  (_, service, subject, todo) => {
    const { line, action: first, moreActions } = getHeadline(service, subject);
    expect(line).toMatch(
      /^The cache accepts writes: a test write passed\. Cannot confirm that any configured ECS service is using the cache in us-west-2/,
    );
    expect(first).toMatch(todo);
    expect([first, ...moreActions]).not.toContain(nothingToDo);
  },
);

test("the status does not advise starting or leaving a service that could not be checked in the cache's Region", () => {
  const cache = { ...sessions, network, ecsServices: { [east]: [web], [west]: [web] } };
  const services: RegionalServiceState[] = [
    { ...web, region: west, state: 'unknown', detail: '', isSilent: true },
    { ...web, region: east, state: 'follows', detail: '' },
  ];
  expect(getHeadline({}, { cache, services, canSwitchOver: true }).action).toBe(
    'Check that your application can write, and that its tasks are running in us-west-2.',
  );
});

test('a service that has the current endpoint but no path prevents the all-clear, but the exit status is still 0', () => {
  const groups = Object.keys(network).map((name) => ({ kind: 'parameter', name, state: 'served' }) as const);
  const cache = {
    ...sessions,
    dns: 'none' as const,
    announcePrimary: false,
    network,
    ecsServices: { [east]: [web], [west]: [web] },
  };
  const headlineWith = (isIdle?: true) =>
    buildStatusReport(
      { clients: { state: 'served', detail: 'a test write passed', groups }, notes: [], steps: [] },
      {
        ...{ name: 'sessions', cache, inUse: west },
        services: [
          { ...web, region: west, state: 'follows', detail: '' },
          { ...web, region: east, state: 'follows', detail: '', isIdle },
        ],
      },
      options,
    ).headline;
  expect(headlineWith()).toMatchObject({
    state: 'served',
    isIdle: false,
    line: 'The cache accepts writes: a test write passed. The ECS services in us-east-1 may have no network path to the cache.',
  });
  expect(headlineWith(true)).toMatchObject({ line: 'Clients can write: a test write passed.', action: nothingToDo });
});

test('the status shows the blocking findings of a stuck service, because they include the remedy', () => {
  const findings = [{ reason: 'RestartWouldFail', detail: 'set maximumPercent to 200' }];
  const lines = formatServiceLines(
    [{ ...web, region: east, state: 'stuck', detail: 'no progress', findings }],
    options,
  );
  expect(lines.map((line) => renderLine(line, false)).join()).toContain('set maximumPercent to 200');
});

test('after a failover splits the caches, the status first offers to move the others after it', () => {
  const hosts = { sessions: { region: west, changedAt: at(60) }, catalog: { region: east, changedAt: at(0) } };
  const layout = {
    config: sharingConfig(),
    locations: locate({ sessions: west, catalog: east }),
    isPaged: true,
    records: new Map([[west, aNote({ hosts: Object(hosts) })]]),
  };
  expect(listReunitingCommands({ name: 'sessions', layout }).map((command) => printed(command))).toEqual([
    expect.stringContaining(`--region ${west}`),
    expect.stringContaining(`--region ${east}`),
  ]);
});

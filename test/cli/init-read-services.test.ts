import { expect, test } from '@jest/globals';
import { describeReadFailures } from '../../cli/setup/account/read-failures.ts';
import { readServices } from '../../cli/setup/draft/read-services.ts';
import { createProgressDisplay } from '../../cli/setup/draft/search-services.ts';
import { manualClock } from '../support/manual-clock.ts';
import { definitionArn, type MockService, mockEcs, service } from './mock-ecs.ts';

const many = (length: number, more: (at: number) => Partial<MockService> = () => ({})) =>
  Array.from({ length }, (_, at) => service(`web-${at}`, {}, more(at)));

/** Reads a Region under a clock that the test controls. `fail` can throw instead of making a call. */
const read = async (services: readonly MockService[], denied: readonly string[] = [], fail = (_: string) => {}) => {
  const time = manualClock();
  const sleep = (ms: number) => new Promise<void>((resolve) => time.after(ms, resolve));
  const { answer, calls } = mockEcs(services, { denied, now: time.now });
  const send = async (command: { input: object }) => {
    const action = command.constructor.name.replace('Command', '');
    await sleep(200);
    fail(action);
    return answer(action, command.input);
  };
  const reading = readServices(
    { connect: () => Object({ send }) },
    {
      ...{ region: 'us-east-1', account: '111122223333', hosts: new Map(), onProgress: () => {} },
      clock: { now: () => new Date(time.now()), sleep },
    },
  );
  await time.advance(600_000);
  const { services: found, readFailures } = await reading;
  const count = (wanted: string) => calls.filter(({ action }) => action === wanted).length;
  return {
    found,
    calls,
    count,
    lines: describeReadFailures(readFailures, { account: 'unknown', isBeforeDeployment: true }),
  };
};

test('250 services are read at 15 calls per second and 100 per page, without being throttled', async () => {
  const { found, calls, count, lines } = await read(many(250));
  const inSecondFrom = (from: number) => calls.filter(({ at }) => at >= from && at < from + 999).length;
  expect({ found: found.length, lines }).toEqual({ found: 250, lines: [] });
  expect(Math.max(...calls.map(({ at }) => inSecondFrom(at)))).toBe(15);
  expect(calls.filter(({ isThrottled }) => isThrottled)).toEqual([]);
  expect([count('ListServices'), count('DescribeServices')]).toEqual([3, 25]);
});

test('a task definition is read only once, even for services in more clusters than fit on a page', async () => {
  const { found, count } = await read(many(101, (at) => ({ cluster: `team-${at}`, family: 'shared' })));
  expect([found.length, count('DescribeTaskDefinition')]).toEqual([101, 1]);
});

const [own, old] = [{ taskDefinition: definitionArn('production-web') }, { taskDefinition: definitionArn('old') }];
const revisions = [
  { ...old, status: 'ACTIVE' },
  { ...own, status: 'PRIMARY' },
];

test.each<[string, NonNullable<MockService['shown']>, object[]]>([
  [
    'in Express Mode',
    { taskDefinition: undefined, deployments: revisions },
    [{ controller: 'ECS', hasShortArn: false }],
  ],
  [
    'with an external controller',
    { taskDefinition: undefined, taskSets: revisions, deploymentController: { type: 'EXTERNAL' } },
    [{ controller: 'EXTERNAL' }],
  ],
  ['from before 2021', { serviceArn: 'arn:aws:ecs:us-east-1:111122223333:service/web' }, [{ hasShortArn: true }]],
  ['that is being deleted', { status: 'DRAINING' }, []],
])('a service %s is recognised', async (_, shown, expected) => {
  expect(await read([service('web', {}, { shown })])).toMatchObject({ found: expected, lines: [] });
});

test('a service without a task definition is reported', async () => {
  const { lines } = await read([service('web', {}, { shown: { taskDefinition: undefined } })]);
  expect(lines).toEqual([
    expect.stringMatching(/services production\/web in us-east-1: AWS does not report a task definition/),
  ]);
});

test.each(['ListClusters', 'ListServices', 'DescribeServices', 'DescribeTaskDefinition'])(
  'a denial of %s produces one line and only a few calls',
  async (action) => {
    const { lines, count } = await read(many(100), [action]);
    expect(lines).toEqual([expect.stringContaining(`the permission ecs:${action} is missing: docs/cli.md lists`)]);
    expect(count(action)).toBeLessThan(20);
  },
);

test('denied clusters produce one line and do not hide the cluster after them', async () => {
  const services = many(31, (at) => ({ cluster: `team-${at}` }));
  const { found, lines } = await read(
    services,
    services.slice(0, 30).map(({ cluster }) => cluster),
  );
  expect(found).toMatchObject([{ cluster: 'team-30' }]);
  expect(lines).toEqual([expect.stringContaining('team-3, team-4 and 25 more in us-east-1')]);
});

test.each([
  ['ThrottlingException', 3, []],
  ['TimeoutError', 1, [expect.stringContaining('1 of the 3 ECS task definitions')]],
])('after a %s, the search continues and reports what it missed', async (name, failures, expected) => {
  let left = failures;
  const { found, lines } = await read(many(3), [], (action) => {
    if (action === 'DescribeTaskDefinition' && left-- > 0) throw Object.assign(new Error('no'), { name });
  });
  expect({ found: found.length, lines }).toEqual({ found: 3 - expected.length, lines: expected });
});

test('progress is shown every 5 s on a single updating line for all Regions', () => {
  let [now, screen]: [number, unknown[]] = [0, []];
  const terminal = {
    printMessage: (line: unknown) => void screen.push(line),
    eraseLine: () => screen.pop() !== undefined,
  };
  const { show, erase } = createProgressDisplay(terminal, { now: () => new Date(now) });
  const showAt = (at: number, region: string) => {
    now = at;
    show(region, `at ${at}`);
    return [...screen];
  };
  expect(showAt(4999, 'east')).toEqual([]);
  expect(showAt(5000, 'west')).toEqual(['  east: at 4999; west: at 5000']);
  expect(showAt(10_000, 'west')).toEqual(['  east: at 4999; west: at 10000']);
  erase();
  expect(screen).toEqual([]);
});

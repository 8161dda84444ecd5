import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { withStatement } from '../../../functions/contract/advice.ts';
import type { AvailabilityVerdict, ClientGroup } from '../../../functions/contract/availability.ts';
import type { Datastore } from '../../../functions/contract/config.ts';
import {
  buildHeadline,
  formatClientsLine,
  type HeadlineInput,
  nothingToDo,
} from '../../../functions/paging/lead/headline.ts';
import { buildRunFailurePage } from '../../../functions/paging/pages/run-failed.ts';
import { messageOf, printed } from '../../support/printed.ts';
import { east, endpointOf, instant, now, sessions, west } from '../../support/sessions.ts';
import { intent } from '../../support/standing.ts';
import { cache } from './a-page-of-each-kind.ts';

const served = { state: 'served', detail: 'a test write succeeded' } as const;
const record = 'sessions.example.internal';
const takeover = { name: 'cache.example.internal', region: west, endpoint: endpointOf(west) };
const web = { cluster: 'production', service: 'web' };
const withAll: Datastore = {
  ...sessions,
  dns: { zone: 'Z0', record, ttl: 5, takeover },
  announcePrimary: true,
  ecsServices: { [west]: [web] },
};
const everyGroup: readonly Pick<ClientGroup, 'kind' | 'name'>[] = [
  { kind: 'parameter', name: east },
  { kind: 'parameter', name: west },
  { kind: 'dns', name: record },
  { kind: 'dns', name: takeover.name },
  { kind: 'key' },
  { kind: 'services' },
];

const mostly = <T>(usual: T, ...others: T[]) =>
  fc.oneof({ arbitrary: fc.constant(usual), weight: 8 }, fc.constantFrom(...others));

test('"Clients can write" requires every configured group to be healthy, and "Nothing to do" also requires no open problems', async () => {
  const world = fc.record({
    state: mostly<'served' | 'unserved' | 'unknown'>('served', 'unserved', 'unknown'),
    reads: fc.tuple(
      ...everyGroup.map(() =>
        mostly<ClientGroup['state'] | undefined>('served', 'unserved', 'unknown', 'following', undefined),
      ),
    ),
    open: mostly<string[]>([], ['NotRedundant']),
    hasReadAllProblems: mostly(true, false),
  });
  const holds = fc.property(world, ({ state, reads, open, hasReadAllProblems }) => {
    const groups = everyGroup.flatMap((each, index) => (reads[index] ? { ...each, state: reads[index] } : []));
    const lead = buildHeadline({ clients: { ...served, state, groups }, open, hasReadAllProblems }, withAll);
    const canAllWrite = [state, ...reads].every((each) => each === 'served');
    expect([lead.state === 'served', lead.line.startsWith('Clients can write')]).toEqual([canAllWrite, canAllWrite]);
    expect(lead.state === 'unserved').toBe([state, ...reads].includes('unserved'));
    expect(lead.action === nothingToDo).toBe(canAllWrite && hasReadAllProblems && open.length === 0);
  });
  await fc.assert(holds, { seed: Number(process.env.SEED ?? 42), numRuns: 400 });
});

test('only the lead says that there is nothing to do, or mentions the setting for a missing network path', () => {
  const root = join(import.meta.dirname, '../../..');
  const saying = (words: RegExp) =>
    globSync('{functions,cli}/**/*.ts', { cwd: root }).filter((file) =>
      words.test(readFileSync(join(root, file), 'utf8').replace(/\/\*[\s\S]*?\*\/|\/\/ .*/g, '')),
    );
  expect(saying(/Nothing to do/)).toEqual(['functions/paging/lead/headline.ts']);
  expect(saying(/does not declare (one|a path)/)).toEqual(['functions/paging/lead/reachability.ts']);
});

const dnsIs = (state: 'right' | 'following' | 'elsewhere') => ({
  endpoint: endpointOf(west),
  record: { name: record, state },
});

test.each<[AvailabilityVerdict, string]>([
  [served, 'The cache accepts writes: a test write succeeded.'],
  [{ ...served, isDoubtful: true }, 'The cache accepted writes at the last check: a test write succeeded.'],
  [{ state: 'unserved', detail: 'it is full.' }, 'Clients cannot write: it is full.'],
  [
    { state: 'unserved', detail: 'why', where: west },
    'Clients in us-west-2 cannot write: why. Clients in other Regions may still be able to write.',
  ],
  [{ state: 'unknown', detail: 'why' }, 'Cannot confirm that clients can write: why.'],
  [{ state: 'unknown', detail: 'why', isLikelyDown: true }, 'Clients probably cannot write: why.'],
  [{ state: 'unchecked' }, 'Write availability was not checked.'],
  [{ state: 'unchecked', detail: 'why' }, 'Write availability was not checked: why.'],
  [{ state: 'unaffected' }, 'Clients are not currently affected.'],
  [
    { state: 'earlier', timeText: 'At first', writer: east, dns: dnsIs('elsewhere') },
    `Write availability was not checked. At first, the cache in us-east-1 accepted writes. Clients that use ${record} cannot reach the primary: DNS points to another host.`,
  ],
])('the verdict %j is: %s', (clients, line) => expect(formatClientsLine(clients)).toBe(line));

const exceptionsOf = (
  parts: Partial<AvailabilityVerdict>,
  of: Parameters<typeof buildHeadline>[1] = sessions,
): string =>
  buildHeadline({ clients: { ...served, ...parts } as AvailabilityVerdict }, of).line.replace(/^.*?succeeded\. ?/, '');

test.each<[Partial<AvailabilityVerdict>, string]>([
  [{ dns: dnsIs('right') }, ''],
  [
    { dns: dnsIs('following') },
    `Clients that use ${record} will pick up the new endpoint in about a minute plus the DNS TTL.`,
  ],
  [
    { misled: [east] },
    'Clients that read only the parameter in us-east-1 cannot reach the primary: the parameter points elsewhere.',
  ],
  [
    { misled: [east], isHighestMisleading: true },
    'Clients that read the parameter in us-east-1 cannot reach the primary: the parameter points elsewhere.',
  ],
  [{ cutOff: east }, 'Clients in us-east-1 cannot reach the primary: that Region reports an outage.'],
  [
    { groups: [{ kind: 'key', state: 'unknown', reason: 'why' }] },
    'Clients that follow the key may be unable to reach the primary: why.',
  ],
  [
    {
      services: [
        { region: west, state: 'stuck' },
        { region: west, state: 'follows' },
      ],
    },
    'Some ECS services may not have picked up the new endpoint: 1 stuck.',
  ],
  [
    { services: [{ region: east, state: 'unknown', isSilent: true }] },
    'The ECS services in us-east-1 could not be checked.',
  ],
])('a group gets a sentence if something was found about it: %j', (parts, words) =>
  expect(exceptionsOf(parts)).toBe(words),
);

test('a cache under backups has an active cluster instead of a primary', () =>
  expect(exceptionsOf({ misled: [east] }, { ...cache, dns: 'none' })).toContain('cannot reach the active cluster'));

test('the services of an unresponsive Region do not count', () => {
  const groups = everyGroup.slice(0, -1).map((each) => ({ ...each, state: 'served' }) as const);
  const stateWith = (isSilent?: true) =>
    buildHeadline(
      { clients: { ...served, isDoubtful: true, groups, services: [{ region: east, state: 'unknown', isSilent }] } },
      withAll,
    ).state;
  expect([stateWith(true), stateWith()]).toEqual(['served', 'unknown']);
});

const done = { stage: 'done', from: east, to: west } as const;
const linesOf = (known: Partial<HeadlineInput>, of = sessions): string[] => {
  const { action, moreActions, notes } = buildHeadline({ datastore: 'sessions', clients: served, ...known }, of);
  return [action, ...moreActions, ...notes].map(printed);
};

test.each<[string, Partial<HeadlineInput>, RegExp[]]>([
  ['no task', {}, [/^This page requires no action.*gdf status sessions$/]],
  ['no task, and none remaining', { remaining: [] }, [/^No action is needed.*gdf status sessions$/]],
  ['a task, and one remaining', { actions: ['Do it.'], remaining: ['Go home.'] }, [/^Do it/, /^Go home/]],
  ['a verdict that is not proof', { clients: { state: 'unknown', detail: 'why' } }, [/^First find out/]],
  ['two open problems', { open: ['A', 'B'] }, [/^Still open: A, B\. See the earlier pages for instructions/]],
  ['a move', { move: done }, [/^Restart your applications/, /Terraform/]],
  [
    'a move with its own advice on clients',
    { move: done, actions: [withStatement('RestartClients', 'Own.')] },
    [/^Own/, /Terraform/],
  ],
  [
    'a move in a pause, with a task',
    { move: { ...done, isPaused: true }, actions: ['Own.'] },
    [/^Own/, /gdf resume sessions$/, /^Restart/, /Terraform/],
  ],
  ['a move that is only offered', { move: { ...done, stage: 'offered' }, actions: ['Own.'] }, [/^Own/]],
])('the remaining tasks with %s', (_, known, lines) =>
  expect(linesOf(known)).toEqual(lines.map((each) => expect.stringMatching(each))),
);

test('a page that warns of a missing path has a task, and a status has only the warning', () => {
  const known = { clients: served, move: { stage: 'past', from: east, to: west } } as const;
  const apart = { ...sessions, network: {} };
  expect(linesOf(known, apart)).toEqual(['Check that your application can write.']);
  expect(buildHeadline({ ...known, hasReadAllProblems: true }, apart)).toMatchObject({
    moreActions: [],
    warnings: [expect.anything()],
  });
});

test('the copy of a datastore has no clients, so its status needs no verdict to be idle', () =>
  expect(buildHeadline({ clients: { state: 'unchecked' }, hasReadAllProblems: true }, cache).isIdle).toBe(true));

test.each(['offered', 'done'] as const)(
  'a move that is %s lists the services and does not ask for a manual restart',
  (stage) => {
    const { line, notes } = buildHeadline({ clients: served, move: { ...done, stage } }, withAll);
    expect(line.includes('The listed ECS services were not checked')).toBe(stage === 'done');
    expect([line, ...notes.map(printed)].join()).toMatch(
      /(restarts these ECS services|set to restart automatically).*production\/web in us-west-2/,
    );
  },
);

test('a run whose Region has been replaced does not advise restarting applications to use that Region', () => {
  const bodyAfter = (name: string): string =>
    messageOf(
      buildRunFailurePage({
        ...{ datastore: 'sessions', region: west, execution: 'run', remedy: 'Do this.', state: {}, now: new Date(now) },
        error: { Error: name, Cause: 'why' },
        intent: intent(2, { verifiedAt: instant(now), publishedAt: instant(now) }),
      }),
    ).body;
  expect(bodyAfter('VerificationFailed')).toContain('Restart your applications');
  expect(bodyAfter('AnotherRegionPromoted')).not.toContain('Restart your applications');
});

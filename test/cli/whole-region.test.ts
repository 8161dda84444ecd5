import { expect, test } from '@jest/globals';
import { buildApprovalList, formatApprovalList } from '../../cli/operate/approve/approval-list.ts';
import type { PendingApproval } from '../../cli/operate/approve/pending-approvals.ts';
import type { FinalState } from '../../cli/operate/evacuate/final-state.ts';
import { formatSuggestedCommands } from '../../cli/operate/evacuate/plan-lines.ts';
import type { Plan } from '../../cli/operate/evacuate/plan-move.ts';
import {
  buildEvacuationInput,
  type EvacuationRequest,
  validateEvacuationRequest,
} from '../../cli/operate/evacuate/request.ts';
import { formatEvacuationResult } from '../../cli/operate/evacuate/result-lines.ts';
import { findBlockingRun, selectDatastoresToMove } from '../../cli/operate/evacuate/select.ts';
import type { DatastoreState } from '../../cli/operate/failover/datastore-state.ts';
import { buildSwitchoverInput } from '../../cli/operate/move/switch-over.ts';
import { type Line, renderLine } from '../../cli/output/text.ts';
import type { ActiveRun } from '../../cli/runs/active-run.ts';
import config from '../../failover.config.ts';
import { FailoverRequest, type Guard } from '../../functions/contract/request.ts';
import { assessmentOf, confirmation } from '../support/evidence.ts';

const textOf = (lines: readonly Line[]): string => lines.map((line) => renderLine(line, false)).join('\n');

const [east, west, third] = ['us-east-1', 'us-west-2', 'eu-central-1'];
const order: EvacuationRequest = { from: east, names: [], failover: true };
const session = { config, flags: '', awsFlags: '' };

const standing = (name: string, primaries: readonly string[], runs: readonly Partial<ActiveRun>[] = []) => {
  const seeing = (region: string) => ({ outcome: 'answered', value: { members: [{ region, role: 'PRIMARY' }] } });
  return {
    name,
    runs,
    groups: new Map(primaries.map((primary) => [primary, seeing(primary)])),
  } as unknown as DatastoreState;
};

test('an evacuation selects the datastores that may be in the Region or are leaving it, or the named ones in the given order', () => {
  const standings = [
    standing('here', [east]),
    standing('gone', [west]),
    standing('contested', [east, west]),
    standing('unread', []),
    standing('leaving', [west], [{ movesFrom: east }]),
  ];
  const chosen = (names: string[]) => selectDatastoresToMove(standings, { ...order, names }).map(({ name }) => name);
  expect(chosen([])).toEqual(['here', 'contested', 'unread', 'leaving']);
  expect(chosen(['gone', 'here', 'gone'])).toEqual(['gone', 'here']);
});

test.each<[state: ActiveRun['state'], region: string, override: string[] | undefined, isInTheWay: boolean]>([
  ['works', third, ['NotPersistent'], true],
  ['asks', third, ['NotPersistent'], true],
  ['waits', west, undefined, true],
  ['waits', west, ['NotPersistent'], false],
  ['waits', third, undefined, false],
])(
  'with a run that %s in %s, a failover to us-west-2 that overrides %j is skipped: %s',
  (state, region, override, is) => {
    expect(findBlockingRun([{ state, region, execution: 'one' }], { to: west, override }) !== undefined).toBe(is);
  },
);

test.each<[Partial<EvacuationRequest>, string]>([
  [{ from: 'us-east1' }, 'did you mean us-east-1?'],
  [{ region: east }, 'us-east-1 is the Region being evacuated'],
  [{ names: ['sesions'] }, 'did you mean sessions?'],
  [{ failover: undefined }, 'gdf move --region us-west-2 --dry-run'],
  [
    { failover: undefined, from: west, names: ['sessions'], by: 'ada' },
    'gdf move sessions --region us-east-1 --by ada --dry-run',
  ],
  [{ override: ['NotPersistant'] }, 'did you mean NotPersistent?'],
  [{ override: ['DataUnknown'] }, '--by is required'],
])('the request %j is rejected before anything starts: %s', (wrong, message) => {
  expect(() => validateEvacuationRequest(session, { ...order, ...wrong })).toThrow(message);
});

test.each([
  buildEvacuationInput(order, 'sessions'),
  buildSwitchoverInput({ names: [], region: west, output: 'text' }, { name: 'sessions', from: east }),
])('every run expects the primary to be in the Region that it leaves', (input) => {
  expect(FailoverRequest.parse(input)).toMatchObject({ expectedPrimary: east, override: [] });
});

test('a suggested override lists only the guards that blocked each datastore', () => {
  const held = (name: string, against: Guard[]) => ({ name, step: 'hold', against }) as unknown as Plan;
  const plans = [held('a', ['NotPersistent']), held('b', ['DataUnknown']), held('c', ['NotPersistent'])];
  const commands = formatSuggestedCommands(plans, order, ' --sandbox').filter((line) => line.startsWith(' '));
  expect(commands.map((line) => line.replace(/.* evacuate /, ''))).toEqual([
    "us-east-1 a c --failover --override NotPersistent --reason 'YOUR REASON' --sandbox",
    "us-east-1 b --failover --override DataUnknown --reason 'YOUR REASON' --by 'YOUR NAME' --sandbox",
  ]);
});

test("approve --all skips a separation, a choice between Regions, the approver's own run, and a live primary", () => {
  const question = (datastore: string, action: string, requestedBy = 'alarm') => {
    const run = { requestedBy, trigger: requestedBy === 'alarm' ? 'automatic' : 'manual' };
    return {
      request: { asked: { datastore, action } },
      state: { run },
      clients: { state: 'unknown' },
    } as PendingApproval;
  };
  const served = (datastore: string, ...waived: Guard[]) => {
    const { state, ...asked } = question(datastore, 'promote', 'grace');
    const assessment = { decision: { waived: waived.map((guard) => ({ guard })) } };
    return { ...asked, state: { ...state, assessment }, clients: { state: 'served' } } as PendingApproval;
  };
  const questions = [
    question('a', 'promote'),
    question('b', 'separate'),
    ...[1, 2].map(() => question('c', 'promote')),
    question('d', 'promote', 'Ada'),
    question('e', 'promote', 'grace'),
    served('f', 'TooFewConfirmations'),
    served('g', 'DataStillArriving'),
  ];
  expect(buildApprovalList(questions, { by: 'ada' }).map(({ leftOpen }) => leftOpen ?? 'answered')).toEqual([
    'answered',
    'Separation',
    'SeveralRegions',
    'SeveralRegions',
    'SamePerson',
    'answered',
    'PrimaryTakesWrites',
    'answered',
  ]);
  expect(buildApprovalList(questions, { by: 'ada', decline: true }).filter(({ leftOpen }) => leftOpen)).toEqual([]);
});

test('approve --all lists a guard that the approval waives, even if every approval has to', () => {
  const assessment = assessmentOf({ confirmations: [confirmation('primaryApi', 'down')], isUnconfirmable: true });
  const asked = { action: 'promote', datastore: 'a', target: west, waives: ['TooFewConfirmations'], lossBoundMs: 0 };
  const approval = {
    request: { asked, askedAt: new Date(0).toISOString() },
    state: { assessment },
    clients: { state: 'unserved' },
  } as PendingApproval;
  const lines = formatApprovalList([{ approval, leftOpen: undefined }], { config, flags: '', now: 0 });
  expect(textOf(lines)).toMatch(/ TooFewConfirmations \(expected\)\n.*your approval takes its place/s);
});

test.each([undefined, 'unserved'] as const)(
  'an evacuation does not say that clients can write before their ECS services can (DNS: %s)',
  (byRecord) => {
    const state = { name: 'a', primaries: [west], hasLeft: true, byParameter: 'served', byRecord, isRestarting: true };
    const finalStates = [{ ...state, clients: { state: byRecord ?? 'served', line: '' } } as FinalState];
    const text = textOf(formatEvacuationResult({ finalStates, results: new Map() }, order, session));
    expect(text).toContain('waiting for ECS services');
    expect(text).not.toContain('can write');
  },
);

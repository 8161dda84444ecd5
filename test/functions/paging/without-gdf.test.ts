import { expect, test } from '@jest/globals';
import { type Advice, advice, gdf } from '../../../functions/contract/advice.ts';
import { Config } from '../../../functions/contract/config.ts';
import { names } from '../../../functions/contract/names.ts';
import { throwIfMisdirected } from '../../../functions/contract/workflow-inputs.ts';
import { gdfMoveCommand, gdfRestoreCommand } from '../../../functions/paging/pages/cluster-commands.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { type Page, renderPage } from '../../../functions/paging/pages/page.ts';
import { parseStoredAdvice } from '../../../functions/shared/stored-advice.ts';
import { configOf } from '../../simulation/assembly/shapes.ts';
import { east, west } from '../../support/sessions.ts';
import { listing, sharingConfig } from './shared-service.ts';

const config = Config.parse({ ...configOf('backups', {}), name: 'staging', approveInConsole: true });
const stepsFor = (action: Advice, more: Partial<Page> = {}, audience = config): readonly string[] => {
  const page: Page = {
    ...{ kind: 'difference', datastore: 'catalog', region: west, clients: { state: 'unchecked' } },
    ...{ action, facts: [], runbookSections: ['Holds'], ...more },
  };
  const paragraph = renderPage(page, audience)
    .body.split('\n\n')
    .find((text) => text.startsWith('Without gdf:\n'));
  return paragraph?.split('\n').slice(1) ?? [];
};

test.each<[Advice, string, string[]]>([
  [
    gdfCommand('backup', ['a', 'b']),
    '"staging-backup" in the Region that clients use with each line',
    ['{"cache":"a"}', '{"cache":"b"}'],
  ],
  [gdfCommand('backups', 'a'), '"staging-restore" in us-west-2', ['{"cache":"a","dryRun":true}']],
  [
    gdfRestoreCommand('a', { region: east, empty: true }),
    'To restore, start "staging-restore" in us-east-1',
    ['{"cache":"a","empty":true}'],
  ],
  [
    gdfRestoreCommand('a', { existing: true, dryRun: true }),
    'For the dry run',
    ['{"cache":"a","existing":true,"dryRun":true}'],
  ],
  [
    parseStoredAdvice('Run: gdf restore a --test --region us-east-1'),
    'To test a restore, start "staging-restore" in us-east-1',
    ['{"cache":"a","test":true}'],
  ],
  [
    gdfMoveCommand(['sessions'], { region: east, dryRun: true }),
    '"staging-failover" in us-east-1',
    ['{"datastore":"sessions","mode":"switchover","dryRun":true}'],
  ],
  [gdfRestoreCommand('a', { fresh: true }), 'runbook.md#without-gdf', []],
  [gdfCommand('pause', 'sessions'), 'set the parameter /staging-failover/sessions/switch to off', []],
  [gdfCommand('resume', []), 'delete the parameter /staging-failover/catalog/switch', []],
  [gdfCommand('load', 'a'), 'Only gdf can load', []],
  [gdf('status'), '"staging-restore" in us-west-2', ['{"cache":"catalog","dryRun":true}']],
])('a page gives the equivalent of its gdf command, or says that there is none: %#', (command, words, inputs) => {
  expect(stepsFor(advice`Run ${command}, or again ${command}`)).toEqual([expect.stringContaining(words), ...inputs]);
});

test('a move of all caches backs up, restores and switches over, in that order', () => {
  const inputs = stepsFor(gdfMoveCommand([], { region: east })).filter((line) => line.startsWith('{'));
  expect(inputs.map((line) => JSON.parse(line))).toEqual([
    { cache: 'catalog', fromPrimary: true },
    { cache: 'catalog', backup: 'BACKUP NAME', keepClients: true },
    { datastore: 'sessions', mode: 'switchover', dryRun: true },
  ]);
});

test.each<[string, Parameters<typeof sharingConfig>[0], boolean]>([
  ['shares a service', {}, true],
  ['is peered', { isPeered: true }, false],
  ['has another service', { backups: { catalog: listing('worker') } }, false],
])('a move of a cache offers the switchover of a datastore only if gdf would move it: it %s', (_, changes, isMoved) => {
  const steps = stepsFor(gdfMoveCommand(['catalog'], { region: east }), {}, sharingConfig(changes));
  expect(steps.includes('{"datastore":"sessions","mode":"switchover","dryRun":true}')).toBe(isMoved);
});

test('gdf status gets an equivalent only if it is the step that the page asks for', () => {
  expect(stepsFor(gdf('status'), { datastore: 'sessions' })[1]).toBe('{"datastore":"sessions","dryRun":true}');
  expect(stepsFor(gdf('status'), { datastore: undefined })).toEqual(['Only gdf checks every cache and Region.']);
  expect(stepsFor('Wait.', { facts: [gdfCommand('status', 'catalog')] })).toEqual([]);
  expect(stepsFor(gdf('status'), { kind: 'over' })).toEqual([]);
});

test.each([
  [names.stateMachine, { cache: 'catalog' }, '"staging-restore" or "staging-backup"'],
  [names.backup, { cache: 'catalog', keepClients: true }, '"staging-restore"'],
  [names.restore, { datastore: 'sessions', request: '0a1b2c3d', by: 'ada' }, '"staging-failover-approval"'],
])('%s tells where %j belongs', (workflow, input, machines) => {
  expect(() => throwIfMisdirected(config, workflow, input)).toThrow(`This input is for the ${machines} state machine.`);
});

test.each([
  ['a typo', { datastore: 'sessions', dryrun: true }],
  ['a valid input', { datastore: 'sessions' }],
  ['the input of a workflow that is not deployed', { datastore: 'sessions', soak: 5 }],
])('%s is not sent elsewhere', (_, input) => {
  expect(() => throwIfMisdirected(config, names.stateMachine, input)).not.toThrow();
});

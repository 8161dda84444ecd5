import { expect, test } from '@jest/globals';
import demo from '../../failover.config.ts';
import { CacheName } from '../../functions/contract/backups.ts';
import { getDefaultBackupName, listBackupEntries } from '../../functions/contract/default-backups.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { configOf } from '../simulation/assembly/shapes.ts';

const sessions = Object(demo.datastores.sessions);
const catalog = { ...Object(demo.backups?.catalog), dns: 'none' };
const copyOf = (region: string, id: string, other: string) => ({
  ...catalog,
  home: region,
  replicationGroups: { [region]: id, [other]: 'archive' },
  restore: { [other]: catalog.restore['us-west-2'] },
});
const archive = copyOf('us-east-1', 'sessions-use1', 'us-west-2');
const define = (settings: object, backups?: object) =>
  defineConfig({ ...Object(demo), datastores: { sessions: { ...sessions, ...settings } }, backups });
const listNames = (...input: Parameters<typeof define>) => listBackupEntries(define(...input)).map(([name]) => name);

test.each([
  ['sessions', 'sessions-backup'],
  ['api-sessions', 'apisessions-backup'],
  ['a'.repeat(17), `${'a'.repeat(17)}-backup`],
  ['payments-production-sessions', 'paymentsprodue136-backup'],
])('the backups of %s are stored as %s in every release', (datastore, name) => {
  expect(CacheName.parse(getDefaultBackupName(datastore))).toBe(name);
});

test('a datastore is backed up daily in each of its Regions, and the backups are kept for a week', () => {
  const config = configOf('three', {});
  const { replicationGroups } = Object(config.datastores.sessions);
  const datastores = { sessions: { ...Object(config.datastores.sessions), backup: undefined } };
  expect(listBackupEntries({ datastores })).toMatchObject([
    ['sessions-backup', { every: '1d', keep: 7, replicationGroups, restore: {} }],
  ]);
});

test('backup adjusts the default entry or declines it, and an entry for its cluster replaces it', () => {
  expect(listBackupEntries(define({ backup: { at: '03:00', keep: 14 } }))).toMatchObject([
    ['sessions-backup', { every: '1d', at: '03:00', keep: 14 }],
  ]);
  expect(listNames({ backup: false })).toEqual([]);
  expect(listNames({}, { archive })).toEqual(['archive']);
  expect(listNames({}, { catalog })).toEqual(['catalog', 'sessions-backup']);
});

test('the default entry is not part of the configuration, so defining it again changes nothing', () => {
  const config = define({});
  expect([config.backups, defineConfig(config)]).toEqual([undefined, config]);
});

test.each([
  [{ backup: true }, undefined, /sessions\.backup: expected false or an object/],
  [{ backup: { keep: 0 } }, undefined, /sessions\.backup\.keep: /],
  [{ backup: { kep: 3 } }, undefined, /sessions\.backup\.kep: .*did you mean keep/],
  [{ backup: { every: '5h', at: '03:00' } }, undefined, /sessions\.backup\.every: .*together with at/],
  [{ backup: false }, { archive }, /sessions\.backup: expected nothing, because backups\.archive/],
  [{}, { 'sessions-backup': catalog }, /sessions\.backup: .*conflicts with sessions-backup/],
  [{}, { 'sessions-backup-old': catalog }, /conflicts with sessions-backup-old/],
  [{}, { catalog, monthly: catalog }, /backups\.monthly.*catalog-use1 in us-east-1, which catalog also backs up/],
  [{}, { archive, second: copyOf('us-west-2', 'sessions-usw2', 'us-east-1') }, /the datastore sessions, which archive/],
])('%j is refused, with the setting to change (%#)', (settings, backups, problem) => {
  expect(() => define(settings, backups)).toThrow(problem);
});

test('two datastores whose names differ only in hyphens cannot both have default backups', () => {
  const { 'cache-0': first, 'cache-1': second } = configOf('many').datastores;
  const datastores = { 'a-b': { ...first, backup: undefined }, ab: { ...second, backup: undefined } };
  expect(() => defineConfig({ ...Object(configOf('many')), datastores })).toThrow(/ab\.backup: .*conflicts with a-b/);
});

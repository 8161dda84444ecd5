import { expect, test } from '@jest/globals';
import { hasSplitIncident, withoutEndedSplits } from '../../cli/inspect/services/service-layout.ts';
import { adviseOnMissingService } from '../../cli/inspect/status/service-steps.ts';
import { at, listing, sharingConfig } from '../functions/paging/shared-service.ts';
import { aNote } from '../functions/restart/fixtures.ts';
import { printed } from '../support/printed.ts';
import { east, west } from '../support/sessions.ts';

const config = sharingConfig({ datastores: { accounts: {} }, backups: { jobs: listing('worker') } });
const together = { sessions: west, accounts: west, catalog: west, jobs: west };

test.each([
  ['a backed-up cache is left behind', 'sessions', { catalog: east }, true, [true, false]],
  ['a datastore is left behind', 'sessions', { accounts: east }, true, [true, true]],
  ['the split has not been paged yet', 'sessions', { accounts: east }, false, [false, false]],
  ['the split has ended, but the incident is still open', 'sessions', {}, true, [false, false]],
  ['only another service is split', 'jobs', { accounts: east }, true, [false, false]],
])('a split among all caches, and among the datastores alone, if %s', (_, name, difference, isPaged, expected) => {
  const status = { name, layout: { config, locations: at({ ...together, ...difference }), isPaged } };
  expect([hasSplitIncident(status), hasSplitIncident(status, 'datastores')]).toEqual(expected);
});

test.each([
  [together, 'gdf move sessions --region us-east-1 --dry-run'],
  [{ ...together, accounts: east, catalog: east }, 'gdf switchover sessions --region us-east-1 --dry-run'],
])('the way back to the running services from %j is %s', (locations, command) => {
  const { text } = adviseOnMissingService({
    name: 'sessions',
    cache: Object(config.datastores.sessions),
    services: [Object({ region: west, isIdle: true }), Object({ region: east })],
    layout: { config, locations: at(locations), isPaged: false },
    inUse: west,
    canSwitchOver: true,
  });
  expect(printed(text)).toContain(command);
});

test.each([
  [west, ['RestartRisky']],
  [east, ['CachesSplit', 'RestartRisky']],
  [undefined, ['CachesSplit', 'RestartRisky']],
])('if the last cache of a split service is recorded in %s, its findings are %j', (region, reasons) => {
  const hosts = { sessions: { region: west }, accounts: { region: west }, catalog: { region } };
  const findings = ['CachesSplit', 'RestartRisky'].map((reason) => ({ reason, detail: '' }));
  const { services } = withoutEndedSplits(
    config,
    aNote(Object({ hosts, services: { 'production/web': { findings } } })),
  );
  expect(services['production/web']?.findings?.map(({ reason }) => reason)).toEqual(reasons);
});

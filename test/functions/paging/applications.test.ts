import { expect, test } from '@jest/globals';
import { stating } from '../../../functions/contract/advice.ts';
import { withApplications } from '../../../functions/paging/pages/applications.ts';
import type { Page } from '../../../functions/paging/pages/page.ts';
import { messageOf } from '../../support/printed.ts';
import { config, configWith, east, instant, now, sessions, west } from '../../support/sessions.ts';

const web = { cluster: 'production', service: 'web' };
const listing = configWith({ ecsServices: { [east]: [], [west]: [web, { ...web, service: 'worker' }] } });
const page: Page = {
  kind: 'failedOver',
  datastore: 'sessions',
  region: west,
  clients: { state: 'served', detail: 'it takes writes' },
  todo: 'Read on.',
  facts: [],
  about: ['Runs'],
};
const bodyOf = (parts: Partial<Page>, of = listing) => messageOf(withApplications({ ...page, ...parts }, of)).body;

test.each<Partial<Page>>([{}, { kind: 'restored' }, { kind: 'failed', facts: [stating('Moved', 'It has moved.')] }])(
  'the first line of a move does not let people believe that the listed services follow: %j',
  (parts) => {
    const [first, ...rest] = bodyOf(parts).split('\n');
    expect(first).toMatch(
      /^Clients are served: it takes writes\. The listed ECS services follow .* only after their restart/,
    );
    expect(rest).toContain('A new host restarts these ECS services: production/web, production/worker in us-west-2.');
  },
);

test('a move says what is left to do for the applications that nothing restarts', () => {
  expect(bodyOf({}, config)).toContain('Restart the applications that do not follow');
  expect(bodyOf({ datastore: undefined })).toContain('Restart the applications that do not follow');
  expect(bodyOf({})).toContain('Restart the other applications that do not follow');
});

test('a dry run and a request for approval name the services, and the end of an outage says where to see them', () => {
  for (const kind of ['dryRun', 'question'] as const)
    expect(bodyOf({ kind })).toMatch(/would restart these ECS services.*: production\/web/);
  expect(bodyOf({ kind: 'over', outage: instant(now) })).toContain('ECS services follow: gdf status sessions');
});

test.each(['over', 'held'] as const)('another page of the kind %s stays as it is', (kind) =>
  expect(withApplications({ ...page, kind }, listing)).toEqual({ ...page, kind }),
);

test('a move that helps no listed service is warned of before, and its first line says so afterwards', () => {
  const network = Object.fromEntries(
    Object.entries(sessions.network).map(([region, each]) => [region, { ...each, reachesOthers: false }]),
  );
  const apart = configWith({ ecsServices: { [east]: [web] }, network });
  for (const kind of ['dryRun', 'question'] as const)
    expect(bodyOf({ kind }, apart)).toContain('A move to us-west-2 may help no listed ECS service');
  // The dry run of a restore has that warning already.
  const backedUp = { ...apart, datastores: {}, backups: apart.datastores } as unknown as typeof apart;
  expect(bodyOf({ kind: 'dryRun' }, backedUp)).not.toContain('may help no');
  expect(bodyOf({}, apart)).toMatch(/^Clients are served: it takes writes\. No listed ECS service is known to use/);
});

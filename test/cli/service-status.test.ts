import { expect, test } from '@jest/globals';
import { leadWith } from '../../cli/services/service-status.ts';
import { nothingToDo } from '../../functions/advice/words.ts';
import type { PlacedState } from '../../functions/restart/service-state.ts';
import { config, east, sessions, west } from '../support/sessions.ts';

const web = { cluster: 'production', service: 'web' };
const network = Object.fromEntries(
  Object.entries(sessions.network).map(([region, each]) => [region, { ...each, reachesOthers: false }]),
);

/** The only service is in us-east-1, without a path to the primary in us-west-2. */
const leadOf = (service: Partial<PlacedState>, subject: { canSwitchOver?: true }) =>
  leadWith(
    { state: 'served', line: 'Clients are served.', todo: nothingToDo },
    {
      name: 'sessions',
      cache: { network, ecsServices: { [east]: [web] } },
      inUse: west,
      services: [{ ...web, region: east, state: 'follows', detail: '', ...service }],
      ...subject,
    },
    { flags: '', config },
  );
const wayBack = /start it in us-west-2, or .*gdf switchover sessions --region us-east-1 --dry-run$/;

test.each<[string, Partial<PlacedState>, { canSwitchOver?: true }, RegExp]>([
  ['follows', {}, { canSwitchOver: true }, wayBack],
  ['is restarting', { state: 'restarting' }, { canSwitchOver: true }, wayBack],
  [
    'is in a Region that does not answer',
    { state: 'unknown', isSilent: true },
    { canSwitchOver: true },
    /us-west-2\.$/,
  ],
  ['uses a backed-up cache', {}, {}, /us-west-2\.$/],
])('if the only service has no path to the cache, and %s, the status begins with that', (_, service, subject, todo) => {
  const { line, todos } = leadOf(service, subject);
  expect(line).toMatch(/^The cache takes writes\. No listed ECS service is known to use the cache in us-west-2/);
  expect(todos[0]).toMatch(todo);
  expect(todos).not.toContain(nothingToDo);
});

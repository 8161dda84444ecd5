import { statementsIn } from '../../../functions/contract/advice.ts';
import { noTasks } from '../../../functions/restart/service-state.ts';
import { ofPage, reports } from './pages.ts';
import { reading } from './reading.ts';

/** What people are told about ECS services. */

/** The host to which the services of the page's Region have followed. */
export const followedIn = ofPage('the statement ServicesFollow', ({ facts }) => {
  const address = facts.flatMap(statementsIn).find(({ code }) => code === 'ServicesFollow')?.value;
  return typeof address === 'string' ? address.replace(/:\d+$/, '') : undefined;
});

export const isRestartStuck = reports('RestartStuck');

/** The rows of `gdf status` whose service has nothing left to do. The states are codes, as in its JSON. */
const followingRows = (result = '') =>
  [...result.matchAll(/^\s*\S+\/\S+ +(\S+) +(?:follows|unchanged) +(.*)/gm)].map(([, region = '', detail]) => ({
    region,
    detail,
  }));

/** The Regions of those rows. */
export const followingIn = reading('a service that follows in gdf status', ({ result }) =>
  followingRows(result).map(({ region }) => region),
);

/** Those whose service is said to have no tasks. The words are the product's own constant. */
export const idleIn = reading('a service without tasks in gdf status', ({ result }) =>
  followingRows(result).flatMap(({ region, detail }) => (detail?.includes(noTasks) ? region : [])),
);

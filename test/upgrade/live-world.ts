import { type Assembly, readAssembly } from '../../sandbox/cloudformation.ts';
import { withPublishedClient } from '../../sandbox/drill/restore/published.ts';
import type { Entry } from '../../sandbox/history.ts';
import type { World } from '../../sandbox/world.ts';
import { eventually } from '../support/eventually.ts';
import { LiveStack, type Operation } from './stack-update.ts';

/* For tests that update the stacks of a running world. */

export const listLiveStacks = (world: World, deployed: string): readonly LiveStack[] =>
  LiveStack.allOf(readAssembly(deployed), {
    stacks: world.stacks,
    services: { ...world.services, lambda: world.lambda },
  });

const checks = ['Probe', 'Reconcile', 'WatchCaches', 'MeasureBackups', 'Restart'];

/** Updates the stacks, and returns what was done. With `runsChecks`, each check also runs half-way through its update. */
export const updateStacks = async (
  world: World,
  { stacks, assembly, runsChecks }: { stacks: readonly LiveStack[]; assembly: Assembly; runsChecks: boolean },
): Promise<readonly Operation[]> => {
  const operations: Operation[] = [];
  for (const stack of stacks)
    for await (const operation of stack.update(assembly)) {
      operations.push(operation);
      const name = Object(operation.resource.properties.Environment).Variables?.POWERTOOLS_SERVICE_NAME;
      // A schedule may start the old code with its new settings.
      if (operation.action === 'configure' && runsChecks && checks.includes(name))
        await world.invoke(stack.region, name, { looks: 1 });
      // This assumes that no invocation outlasts the update, so none loses its role during the cleanup.
      if (operation.action === 'update') await whenIdle(world, () => {});
    }
  return operations;
};

export const whenIdle = (world: World, act: () => void) =>
  eventually(() => world.lambda.listRunning().length === 0 && act());

export const happened = (world: World, matches: (entry: Entry) => unknown): Entry[] =>
  world.history.entries.filter(matches);

/** The calls that IAM denied, the events that a function did not accept, and the functions that failed. */
export const listFailures = (world: World): Entry[] =>
  happened(
    world,
    ({ name, detail }) =>
      /Denied|Unauthorized|AuthorizationError/.test(`${detail?.outcome}`) ||
      name === 'lambda:DeliveryRefused' ||
      // `UpdateDns` fails while Route 53 is down with us-east-1.
      (detail?.functionError && !name.includes('UpdateDns')),
  );

/** Finds the one of these executions that has reached a state. */
export const findInState = (world: World, { executions, state }: { executions: readonly string[]; state: string }) =>
  executions.find((arn) =>
    world.history.entries.some(
      ({ kind, name, detail }) => kind === 'state' && name === state && arn.endsWith(`:${detail?.execution}`),
    ),
  );

export const statusOf = (world: World, arn: string) =>
  happened(world, ({ kind, detail }) => kind === 'execution' && arn.endsWith(`:${detail?.execution}`)).at(-1)?.name;

export const resultOf = async (world: World, execution: string): Promise<unknown> => {
  const { output, error, cause } = await world.execution(execution);
  return output === undefined ? { error, cause } : JSON.parse(output);
};

/** Returns the number of writes that the cache has accepted from this function. */
export const write = (world: World, place: { cache: string; region: string }): Promise<number> =>
  withPublishedClient(world, place, (client) => client.incr('writes'));

let turn: Promise<unknown> = Promise.resolve();

/** Starting a world keeps the machine busy, so only one starts at a time. */
export const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
  const result = turn.then(work, work);
  turn = result;
  return result;
};

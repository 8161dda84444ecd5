import { setTimeout as wait } from 'node:timers/promises';
import type { Row } from '../../table.ts';
import type { Application } from './application.ts';
import type { FrameworkPhase } from './phases.ts';

/** Explains the columns. */
export const legend = `"write" and "job" are the seconds until a write is acknowledged and a new job is finished on the current primary.
An acknowledged write is lost if that primary does not have it and no worker finished it. "to old primary" counts those that the old primary accepted after the key changed. "to lag" counts earlier ones that were not replicated. A waiting job is stored but not finished. A broadcast counts as a write when it arrives. Nothing stores it, so its losses are not counted.
"exits" lists the status of each process that exited. The benchmark restarts it after a second.`;

/** Builds one application's row, counting the writes that were acknowledged since its previous row. */
export const buildApplicationRow = async (application: Application, act: FrameworkPhase): Promise<Row> => {
  const { framework, route, acknowledged, finished } = application;
  const secondsUntil = (times: ReadonlyMap<string, number>): string => {
    const first = [...times].find(
      ([write, at]) => at >= act.recoveredAt && act.primary.receivedAt(route.database, write) >= act.recoveredAt,
    );
    return first
      ? ((first[1] - act.recoveredAt) / 1000).toFixed(1)
      : `>${Math.floor((Date.now() - act.recoveredAt) / 1000)}`;
  };
  return {
    framework: framework.name,
    version: framework.version,
    way: route.mode,
    write: secondsUntil(acknowledged),
    job: framework.kind === 'queue' ? secondsUntil(finished) : '',
    exits: describeExits(application),
    'at the end': application.isWorking ? 'works' : 'broken',
    ...(framework.kind !== 'broadcast' && (await countLosses(application, act))),
  };
};

/** For example, `status 0, status 1 (3 times)`. */
const describeExits = (application: Application): string =>
  [...Map.groupBy(application.takeExits(), (status) => status)]
    .map(([status, { length }]) => `status ${status}${length > 1 ? ` (${length} times)` : ''}`)
    .join(', ') || 'none';

const countLosses = async (
  application: Application,
  { primary, stalePrimary, recoveredAt }: FrameworkPhase,
): Promise<Row> => {
  const { database } = application.route;
  const writes = application.takeWrites();
  const stored = await primary.stored(database);
  // A running job may be neither stored nor finished.
  await wait(2000);
  const unfinished = writes.filter((write) => !application.finished.has(write));
  const lost = unfinished.filter((write) => !stored.has(write));
  const neverArrived = lost.filter((write) => primary.receivedAt(database, write) === 0);
  const lostToOldPrimary = neverArrived.filter(
    (write) => stalePrimary && stalePrimary.receivedAt(database, write) >= recoveredAt,
  ).length;
  return {
    lost: `${lost.length} of ${writes.length}`,
    ...(stalePrimary && { 'to old primary': lostToOldPrimary, 'to lag': neverArrived.length - lostToOldPrimary }),
    'waiting jobs': application.framework.kind === 'queue' ? unfinished.length - lost.length : '',
  };
};

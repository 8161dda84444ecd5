import { expect, test } from '@jest/globals';
import { checkers } from '../../sandbox/checkers.ts';
import type { Entry } from '../../sandbox/history.ts';
import { configOf, webService } from '../simulation/assembly/shapes.ts';
import { at, called, east, effect, hostOf, page, published, west } from './a-run.ts';

const config = configOf('several', { ecsServices: true });
const hosts = { sessions: { [east]: { primary: hostOf(east) }, [west]: { primary: hostOf(west) } } };

const write = (seconds: number, parameter: string, value: string): Entry =>
  effect(seconds, 'ssm:PutParameter', { parameter, value });
/** us-west-2 publishes the host of a Region. */
const leads = (seconds: number, to: string, datastore = 'sessions'): Entry[] => [
  write(seconds, `/failover/${datastore}/endpoint`, published(seconds, to, { datastore })),
  write(seconds, `/failover/${datastore}/primary`, hostOf(to)),
];
const restart = (seconds: number, by = 'Restart'): Entry => effect(seconds, 'ecs:UpdateService', { ...webService, by });
const asks = (input: object): Entry => called(1, 'ecs:UpdateService', { input: { ...webService, ...input } });
const task = (seconds: number, name: string): Entry =>
  effect(seconds, `ecs:Task${name}`, { ...webService, task: 'first', environment: { HOST: hostOf(east) } });

const first = leads(1, east);
const moved = [...first, ...leads(100, west)];
const bothMoved = [...leads(1, east, 'carts'), ...moved, ...leads(110, west, 'carts')];
const edit = write(50, '/failover/sessions/primary', 'cache.example.org');
const stuck = { subject: 'DIFFERENCE: RestartStuck web', message: 'production/web' };

test.each<[what: string, entries: Entry[], broken: string[]]>([
  ['each change has its restart', [...moved, restart(101), ...leads(200, east), restart(201)], []],
  ['a second cache moves just before the call', [...bothMoved, restart(111), restart(140)], []],
  ['people restart it', [...first, restart(9, 'people')], []],
  ['the first publication restarts it', [...first, restart(2)], ['N32']],
  ['a new epoch of the same primary restarts it', [...first, ...leads(100, east), restart(101)], ['N32']],
  ['the repair of an edit restarts it', [...first, edit, ...leads(100, east), restart(101)], ['N32']],
  ['it is restarted before the change', [...moved, restart(99)], ['N32']],
  ['one change restarts it twice', [...moved, restart(101), restart(500)], ['N32']],
  ['it is restarted again for two changes that were known', [...bothMoved, restart(200), restart(500)], ['N32']],
  ['a function forces a deployment', [asks({ forceNewDeployment: true })], []],
  ['a function scales it', [asks({ desiredCount: 0 })], ['N17']],
  ['a function restarts another one', [asks({ service: 'billing' })], ['N17']],
  ['its old task has stopped', [...moved, task(2, 'Started'), task(300, 'Stopped')], []],
  ['its old task stays, and a page says so', [...moved, task(2, 'Started'), page(1000, stuck)], []],
  ['its old task stays, and only an earlier page says so', [...moved, task(2, 'Started'), page(50, stuck)], ['L11']],
])('an ECS service: %s', (_, entries, broken) => {
  const groundTruth = { startedAt: at(0), healedAt: at(0), endedAt: at(1500), primaries: {}, hosts };
  const record = { entries: entries.toSorted((a, b) => a.at - b.at), config, groundTruth };
  const concerned = checkers.filter(({ id }) => ['N17', 'N32', 'L11'].includes(id));
  expect(concerned.flatMap(({ check }) => check(record)).map(({ id }) => id)).toEqual(broken);
});

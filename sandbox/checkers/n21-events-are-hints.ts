import { names } from '../../functions/contract/names.ts';
import type { Entry } from '../history.ts';
import { bounds } from './bounds.ts';
import type { Checker, RunRecord } from './checker.ts';
import {
  asObject,
  formatRunTime,
  getDetailString,
  getEntries,
  isCalledBy,
  parseJsonOrUndefined,
} from './reading/entries.ts';

interface RegionAndTime {
  readonly region: string | undefined;
  readonly at: number;
}

/** Lists an alarm's states within the maximum evidence age, starting with its state at the beginning of that window. */
const getRecentStates = (record: RunRecord, alarm: string, { region, at }: RegionAndTime): readonly string[] => {
  const changes = getEntries(record, 'alarm', alarm).filter((entry) => entry.region === region && entry.at <= at);
  const recentChanges = changes.filter((entry) => entry.at > at - bounds.evidence);
  const previousChange = changes.findLast((entry) => entry.at <= at - bounds.evidence);
  return [...(previousChange ? [previousChange] : []), ...recentChanges].map((entry) => getDetailString(entry, 'to'));
};

const findStartProblem = (record: RunRecord, start: Entry): string | undefined => {
  const { region, at } = start;
  const input = asObject(parseJsonOrUndefined(String(asObject(start.detail?.input).input)));
  const datastore = String(input.datastore);
  if (record.config.datastores[datastore] === undefined) return `there is no datastore "${datastore}"`;
  const wasAlarmRead = getEntries(record, 'call', 'monitoring:DescribeAlarms').some(
    (call) =>
      call.at <= at &&
      call.region === region &&
      getDetailString(call, 'invocation') === getDetailString(start, 'invocation') &&
      getDetailString(call, 'outcome') === 'OK',
  );
  if (!wasAlarmRead && getDetailString(start, 'invocation') !== '') return 'no alarm was read back';
  const replicationStates = getRecentStates(record, names.dataArrivingAlarm(datastore), { region, at });
  const reachabilityStates = getRecentStates(record, names.primaryReachableAlarm(datastore), { region, at });
  if (replicationStates.length > 0 && !replicationStates.includes('ALARM'))
    return `its child "data arriving" was ${replicationStates.at(-1)}`;
  if (reachabilityStates.length > 0 && reachabilityStates.every((value) => value === 'OK'))
    return 'its child "primary reachable" was OK';
  return undefined;
};

export const n21: Checker = {
  id: 'N21',
  guarantee:
    'An alarm event is never trusted on its own. Its name, Region and account must match the configuration, and the underlying alarms are read again.',
  check: (record) =>
    getEntries(record, 'call', 'states:StartExecution').flatMap((start) => {
      if (!isCalledBy(start, 'ReceiveAlarm')) return [];
      const problem = findStartProblem(record, start);
      const message = `ReceiveAlarm started a run in ${start.region} at ${formatRunTime(record, start.at)} although ${problem}`;
      return problem === undefined ? [] : [{ id: 'N21', at: start.at, message, entries: [start] }];
    }),
};

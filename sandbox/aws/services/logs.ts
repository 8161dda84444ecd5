import type {
  DescribeLogGroupsCommandInput,
  DescribeLogGroupsResponse,
  FilterLogEventsCommandInput,
  FilterLogEventsResponse,
} from '@aws-sdk/client-cloudwatch-logs';
import type { Clock } from '../../clock.ts';
import type { History } from '../../history.ts';
import { AwsError, type Service } from '../service.ts';
import { compilePattern } from './logs/filter-pattern.ts';

interface LogLine {
  readonly region: string;
  readonly group: string;
  readonly stream: string;
  readonly message: string;
}

export interface Logs {
  readonly service: Service;
  /** Creates the group if it does not exist, and updates its retention if one is specified. Used by CloudFormation. */
  readonly ensureGroup: (region: string, group: string, retentionInDays?: number) => void;
  /** Appends a line with the current time. Creates the group if it does not exist, as Lambda does. */
  readonly write: (line: LogLine) => void;
}

/**
 * The approximate number of lines that a group retains. Older lines are dropped, so that a long run does not run out of
 * memory.
 */
const MAX_EVENTS = 20_000;

/** Simulates CloudWatch Logs: stores and searches the logs of the functions and the workflow. */
export const createLogs = ({ clock, history, account }: { clock: Clock; history: History; account: string }): Logs => {
  const groups = new Map<string, Group>();
  let count = 0;
  const getOrCreateGroup = (region: string, name: string): Group => {
    const arn = `arn:aws:logs:${region}:${account}:log-group:${name}`;
    const existingGroup = groups.get(arn);
    if (existingGroup) return existingGroup;
    const group: Group = { name, arn, createdAt: clock.now(), events: [] };
    groups.set(arn, group);
    history.append({ kind: 'effect', region, name: 'logs:CreateLogGroup', detail: { group: name } });
    return group;
  };
  const listGroups = (region: string): Group[] =>
    [...groups.values()].filter(({ arn }) => arn.split(':')[3] === region);

  const operations: Service['operations'] = {
    FilterLogEvents: (input: FilterLogEventsCommandInput, { region }) =>
      filterLogEvents(input, findGroup(input, listGroups(region))),
    DescribeLogGroups: (input: DescribeLogGroupsCommandInput, { region }) =>
      describeLogGroups(input, listGroups(region)),
  };

  return {
    service: { id: 'logs', operations },
    ensureGroup: (region, name, retentionInDays) => {
      const group = getOrCreateGroup(region, name);
      if (retentionInDays !== undefined) group.retentionInDays = retentionInDays;
    },
    write: ({ region, group: name, stream, message }) => {
      const group = getOrCreateGroup(region, name);
      const eventId = String(++count).padStart(56, '0');
      group.events.push({ eventId, logStreamName: stream, timestamp: clock.now(), message });
      if (group.events.length > MAX_EVENTS * 1.1) group.events = group.events.slice(-MAX_EVENTS);
      history.append({ kind: 'log', region, name, detail: { stream, message } });
    },
  };
};

interface StoredEvent {
  readonly eventId: string;
  readonly logStreamName: string;
  readonly timestamp: number;
  readonly message: string;
}

interface Group {
  readonly name: string;
  readonly arn: string;
  readonly createdAt: number;
  retentionInDays?: number;
  events: StoredEvent[];
}

const invalidParameter = (message: string): AwsError => new AwsError('InvalidParameterException', message);

const paginate = <Item>(items: readonly Item[], { token, size }: { token: string | undefined; size: number }) => {
  const start = token === undefined ? 0 : Number(token);
  if (!Number.isInteger(start) || start < 0) throw invalidParameter('The specified nextToken is invalid.');
  const end = start + size;
  return { items: items.slice(start, end), ...(end < items.length && { nextToken: String(end) }) };
};

/** Finds the group that a FilterLogEvents request specifies by name or ARN. */
const findGroup = (input: FilterLogEventsCommandInput, groups: readonly Group[]): Group => {
  const { logGroupName, logGroupIdentifier } = input;
  if ((logGroupName === undefined) === (logGroupIdentifier === undefined))
    throw invalidParameter('Exactly one of logGroupName and logGroupIdentifier must be specified.');
  const identifier = logGroupName ?? logGroupIdentifier;
  const group = groups.find(({ name, arn }) => name === identifier || arn === identifier);
  if (!group) throw new AwsError('ResourceNotFoundException', 'The specified log group does not exist.');
  return group;
};

/** Returns the matching lines between two times (both inclusive), oldest first. */
const filterLogEvents = (input: FilterLogEventsCommandInput, group: Group): FilterLogEventsResponse => {
  const {
    startTime = 0,
    endTime = Number.MAX_SAFE_INTEGER,
    logStreamNames,
    logStreamNamePrefix,
    limit = 10_000,
  } = input;
  if (logStreamNames && logStreamNamePrefix !== undefined)
    throw invalidParameter('logStreamNames and logStreamNamePrefix cannot both be specified.');
  if (limit < 1 || limit > 10_000) throw invalidParameter('limit must be between 1 and 10000.');
  if (startTime > endTime) throw invalidParameter('startTime must not be after endTime.');
  const matches = compilePattern(input.filterPattern);
  const matchingItems = group.events.filter(
    ({ timestamp, logStreamName, message }) =>
      timestamp >= startTime &&
      timestamp <= endTime &&
      (!logStreamNames || logStreamNames.includes(logStreamName)) &&
      (logStreamNamePrefix === undefined || logStreamName.startsWith(logStreamNamePrefix)) &&
      matches(message),
  );
  const { items, ...pagination } = paginate(matchingItems, { token: input.nextToken, size: limit });
  const events = items.map((event) => ({ ...event, ingestionTime: event.timestamp }));
  return { events, searchedLogStreams: [], ...pagination };
};

const describeLogGroups = (
  input: DescribeLogGroupsCommandInput,
  groups: readonly Group[],
): DescribeLogGroupsResponse => {
  const { logGroupNamePrefix = '', logGroupNamePattern = '', limit = 50, nextToken } = input;
  if (limit < 1 || limit > 50) throw invalidParameter('limit must be between 1 and 50.');
  const matchingItems = groups
    .filter(({ name }) => name.startsWith(logGroupNamePrefix) && name.includes(logGroupNamePattern))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const { items, ...pagination } = paginate(matchingItems, { token: nextToken, size: limit });
  const logGroups = items.map(({ name, arn, createdAt, retentionInDays, events }) => ({
    logGroupName: name,
    creationTime: createdAt,
    ...(retentionInDays !== undefined && { retentionInDays }),
    metricFilterCount: 0,
    arn: `${arn}:*`,
    logGroupArn: arn,
    logGroupClass: 'STANDARD' as const,
    storedBytes: events.reduce((sum, { message }) => sum + Buffer.byteLength(message) + 26, 0),
  }));
  return { logGroups, ...pagination };
};

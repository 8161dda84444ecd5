import type {
  PutEventsCommandInput,
  PutEventsRequestEntry,
  PutEventsResponse,
  PutEventsResultEntry,
} from '@aws-sdk/client-eventbridge';
import type { Clock } from '../../clock.ts';
import type { History } from '../../history.ts';
import { AwsError, type Call, type Service } from '../service.ts';

/**
 * An event pattern. Each field in the pattern must match one of the listed values. If the event has a list, one item
 * must match.
 */
export interface Pattern {
  readonly [member: string]: readonly ValueMatcher[] | Pattern;
}

type ValueMatcher = string | { readonly prefix: string } | { readonly suffix: string };

/** An `AWS::Events::Rule` on the default bus. Each matching event invokes the function. */
interface Rule {
  readonly region: string;
  readonly arn: string;
  readonly pattern: Pattern;
  readonly functionArn: string;
  /** A constant input that the function receives instead of the event. */
  readonly input?: unknown;
}

export interface Events {
  readonly service: Service;
  readonly putRule: (rule: Rule) => void;
  readonly removeRule: (arn: string) => void;
  /** Emits an AWS service event. */
  readonly emit: (region: string, event: { readonly source: string } & Readonly<Record<string, unknown>>) => void;
}

export interface EventsDependencies {
  readonly clock: Clock;
  readonly history: History;
  /** Invokes a rule's function with `input`. */
  readonly deliver: (rule: Rule) => void;
}

const isDefaultBus = ({ EventBusName = 'default' }: PutEventsRequestEntry): boolean =>
  EventBusName.split('/').at(-1) === 'default';

const matchesValue = (value: unknown, matcher: ValueMatcher): boolean => {
  if (Array.isArray(value)) return value.some((item) => matchesValue(item, matcher));
  if (typeof matcher === 'string' || typeof value !== 'string') return value === matcher;
  return 'prefix' in matcher ? value.startsWith(matcher.prefix) : value.endsWith(matcher.suffix);
};

const matchesPattern = (event: unknown, pattern: Pattern): boolean =>
  Object.entries(pattern).every(([member, matcher]) => {
    const value: unknown = Object(event)[member];
    return Array.isArray(matcher)
      ? matcher.some((candidate) => matchesValue(value, candidate))
      : matchesPattern(value, matcher as Pattern);
  });

/**
 * Simulates Amazon EventBridge: each Region's default bus and its rules. Events that are put on the bus are recorded in
 * the history.
 */
export const createEvents = ({ clock, history, deliver }: EventsDependencies): Events => {
  const rules = new Map<string, Rule>();
  const emit = (region: string, event: object): void => {
    for (const rule of rules.values())
      if (rule.region === region && matchesPattern(event, rule.pattern))
        deliver({ ...rule, input: rule.input ?? event });
  };
  let count = 0;
  const nextUuid = (): string => `00000000-0000-4000-8000-${String(++count).padStart(12, '0')}`;
  const putEntry = (entry: PutEventsRequestEntry, { region, account }: Call): PutEventsResultEntry => {
    const failure = validateEntry(entry);
    if (failure) return failure;
    const id = nextUuid();
    // If the bus does not exist, EventBridge accepts the event and returns an id, but drops the event.
    if (!isDefaultBus(entry)) return { EventId: id };
    const {
      Source: source,
      DetailType,
      Detail = '{}',
      Resources: resources = [],
      Time = new Date(clock.now()),
    } = entry;
    const time = `${Time.toISOString().slice(0, 19)}Z`;
    const envelope = { version: '0', id, 'detail-type': DetailType, source, account, time, region, resources };
    const detail = { ...envelope, detail: JSON.parse(Detail) };
    history.append({ kind: 'effect', region, name: 'events:PutEvents', detail });
    emit(region, detail);
    return { EventId: id };
  };

  const putEvents = ({ Entries = [] }: PutEventsCommandInput, call: Call): PutEventsResponse => {
    checkRequest(Entries);
    const results = Entries.map((entry) => putEntry(entry, call));
    return { FailedEntryCount: results.filter(({ ErrorCode }) => ErrorCode).length, Entries: results };
  };

  return {
    service: { id: 'events', operations: { PutEvents: putEvents } },
    putRule: (rule) => void rules.set(rule.arn, rule),
    removeRule: (arn) => void rules.delete(arn),
    emit,
  };
};

const MAX_ENTRIES = 10;

const missingFieldError = (field: string): PutEventsResultEntry => ({
  ErrorCode: 'InvalidArgument',
  ErrorMessage: `Parameter ${field} is not valid. Reason: ${field} is a required argument.`,
});

const isJsonObject = (text: string): boolean => {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null && !Array.isArray(value);
  } catch {
    return false;
  }
};

/** Returns the error if EventBridge would reject this individual entry. */
const validateEntry = (entry: PutEventsRequestEntry): PutEventsResultEntry | undefined => {
  if (!entry.Source) return missingFieldError('Source');
  if (!entry.DetailType) return missingFieldError('DetailType');
  if (!entry.Detail) return missingFieldError('Detail');
  if (!isJsonObject(entry.Detail)) return { ErrorCode: 'MalformedDetail', ErrorMessage: 'Detail is malformed.' };
  if (/^aws\./.test(entry.Source))
    return { ErrorCode: 'NotAuthorizedForSourceException', ErrorMessage: 'Not authorized for the source.' };
  return undefined;
};

/** Rejects a request with too many or too few entries. */
const checkRequest = (entries: readonly PutEventsRequestEntry[]): void => {
  if (entries.length < 1 || entries.length > MAX_ENTRIES)
    throw new AwsError(
      'ValidationException',
      `1 validation error detected: Value at 'entries' failed to satisfy constraint: Member must have length ${
        entries.length < 1 ? 'greater than or equal to 1' : `less than or equal to ${MAX_ENTRIES}`
      }`,
    );
};

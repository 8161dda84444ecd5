import type { Clock } from './clock.ts';
import type { History } from './history.ts';
import type { Network } from './network.ts';

/** An `AWS::Scheduler::Schedule` whose target is a function or a state machine. */
interface ScheduleSpec {
  readonly region: string;
  readonly name: string;
  readonly arn: string;
  /** Infinite for a cron expression, which only fires at `timesOfDayMs` or through `fire`. */
  readonly everyMs: number;
  /** The fire times of a daily cron expression, in milliseconds after midnight UTC. */
  readonly timesOfDayMs?: readonly number[] | undefined;
  readonly targetArn: string;
  readonly roleArn: string;
  /** JSON text. If absent, the target receives the default Scheduler event. */
  readonly input?: string | undefined;
  readonly enabled: boolean;
}

export interface SchedulesDependencies {
  readonly clock: Clock;
  readonly history: History;
  readonly network: Network;
  readonly account: string;
  /** `once`: each schedule fires once at startup. `running`: it also keeps firing at its rate. */
  readonly mode: 'once' | 'running' | 'never';
  /** The delay between the scheduled time and the invocation, in milliseconds. @default no delay */
  readonly lateMs?: () => number;
  /** Invokes the target asynchronously with the schedule's role. Rejects if the invocation is not accepted. */
  readonly invoke: (request: { targetArn: string; roleArn: string; region: string; payload: string }) => Promise<void>;
}

/** Simulates EventBridge Scheduler in all Regions. It only supports rates and times of day, and never retries. */
export interface Schedules {
  /**
   * Adds a schedule, or updates the schedule with the same ARN. An update takes effect the next time the schedule
   * fires.
   */
  readonly add: (spec: ScheduleSpec) => void;
  /** Deletes a schedule. */
  readonly remove: (arn: string) => void;
  readonly list: () => readonly ScheduleSpec[];
  /**
   * Starts the enabled schedules according to `mode`. `phaseMs` is the delay until a schedule first fires. The world
   * starts on an ordinary day, so daily schedules have already fired and are next due one period later. @default no
   * delay
   */
  readonly start: (phaseMs?: (spec: ScheduleSpec) => number) => void;
  /**
   * Fires a schedule immediately, even if it is disabled. Resolves once the target has accepted the invocation, and
   * rejects otherwise.
   */
  readonly fire: (name: string, region: string) => Promise<void>;
  readonly stop: () => void;
}

const dayMs = 86_400_000;

export const createSchedules = (dependencies: SchedulesDependencies): Schedules => {
  const { clock, network, mode, lateMs: getDelayMs = () => 0 } = dependencies;
  const schedules = new Map<string, ScheduleSpec>();
  const cancelTimers = new Set<() => void>();

  /** Calls `action` after `waitMs` with the latest version of the schedule, unless it has been removed. */
  const scheduleAfter = (waitMs: number, { arn }: ScheduleSpec, action: (currentSpec: ScheduleSpec) => void): void => {
    // Waits one day at a time, because a Node timer fires immediately if its delay exceeds 25 days.
    const cancel = clock.after(Math.min(waitMs, dayMs), () => {
      cancelTimers.delete(cancel);
      const currentSpec = schedules.get(arn);
      if (currentSpec && waitMs > dayMs) scheduleAfter(waitMs - dayMs, currentSpec, action);
      else if (currentSpec) action(currentSpec);
    });
    cancelTimers.add(cancel);
  };

  const invoke = (spec: ScheduleSpec, scheduledAt: number): void => {
    // The history records the failure, as Scheduler's metrics would.
    if (spec.enabled && !network.isUnreachable(spec.region))
      fire(spec, { ...dependencies, scheduledAt }).catch(() => {});
  };

  const repeat = (spec: ScheduleSpec): void =>
    scheduleAfter(getMsUntilDue(spec, clock.now()), spec, (currentSpec) => {
      repeat(currentSpec);
      const scheduledAt = clock.now();
      scheduleAfter(getDelayMs(), currentSpec, (latestSpec) => invoke(latestSpec, scheduledAt));
    });

  const begin = (spec: ScheduleSpec): void => {
    if (mode === 'running') repeat(spec);
    invoke(spec, clock.now());
  };

  return {
    add: (spec) => void schedules.set(spec.arn, spec),
    remove: (arn) => void schedules.delete(arn),
    list: () => [...schedules.values()],
    start: (phaseMs = () => 0) => {
      if (mode === 'never') return;
      for (const spec of schedules.values()) {
        if (spec.everyMs >= dayMs) {
          if (mode === 'running' && Number.isFinite(getMsUntilDue(spec, clock.now()))) repeat(spec);
          continue;
        }
        const waitMs = phaseMs(spec);
        if (waitMs > 0) scheduleAfter(waitMs, spec, begin);
        else begin(spec);
      }
    },
    fire: async (name, region) => {
      const spec = [...schedules.values()].find((schedule) => schedule.region === region && schedule.name === name);
      if (!spec)
        throw new RangeError(`no schedule named ${name} in ${region}; ${describeSchedules(schedules.values())}`);
      await fire(spec, { ...dependencies, scheduledAt: clock.now() });
    },
    stop: () => {
      for (const cancel of cancelTimers) cancel();
      cancelTimers.clear();
    },
  };
};

const getMsUntilDue = ({ everyMs, timesOfDayMs: fireTimes }: ScheduleSpec, now: number): number =>
  fireTimes ? Math.min(...fireTimes.map((time) => dayMs - ((now + dayMs - time) % dayMs))) : everyMs;

const describeSchedules = (schedules: Iterable<ScheduleSpec>): string =>
  `there are ${[...schedules].map(({ name, region }) => `${name} (${region})`).join(', ') || 'none'}`;

const fire = async (
  spec: ScheduleSpec,
  { scheduledAt, history, account, invoke }: SchedulesDependencies & { scheduledAt: number },
): Promise<void> => {
  const { region, name, targetArn, roleArn } = spec;
  const detail = { target: targetArn };
  try {
    await invoke({ targetArn, roleArn, region, payload: buildPayload(spec, { scheduledAt, account }) });
    history.append({ kind: 'effect', region, name: 'scheduler:Fired', detail: { schedule: name, ...detail } });
  } catch (error) {
    const failureDetail = { schedule: name, ...detail, error: String(error) };
    history.append({ kind: 'effect', region, name: 'scheduler:Refused', detail: failureDetail });
    throw error;
  }
};

/** Substitutes the context attributes in `Input` (EventBridge Scheduler user guide, "Adding context attributes"). */
const buildPayload = (
  { input, arn, region }: ScheduleSpec,
  { scheduledAt, account }: { scheduledAt: number; account: string },
): string => {
  const time = `${new Date(scheduledAt).toISOString().slice(0, 19)}Z`;
  const id = `sandbox-${scheduledAt}`;
  const resources = [arn];
  const event = { version: '0', id, 'detail-type': 'Scheduled Event', source: 'aws.scheduler', account, time, region };
  return (input ?? JSON.stringify({ ...event, resources, detail: '{}' }))
    .replaceAll('<aws.scheduler.scheduled-time>', time)
    .replaceAll('<aws.scheduler.schedule-arn>', arn)
    .replaceAll('<aws.scheduler.execution-id>', id)
    .replaceAll('<aws.scheduler.attempt-number>', '1');
};

/** Converts `rate(5 minutes)` to milliseconds. Undefined for any other kind of expression. */
export const parseRateMs = (expression: string): number | undefined => {
  const [, value, unit = ''] = /^rate\((\d+) (minute|hour|day)s?\)$/.exec(expression) ?? [];
  const unitMs: Readonly<Record<string, number>> = { minute: 60_000, hour: 3_600_000, day: 86_400_000 };
  return value === undefined ? undefined : Number(value) * (unitMs[unit] ?? 0);
};

/** Converts `cron(30 3,15 * * ? *)` to times in milliseconds after midnight. Undefined for any other form. */
export const parseTimesOfDayMs = (expression: string): readonly number[] | undefined => {
  const [, minute, hours] = /^cron\((\d+) (\d+(?:,\d+)*) \* \* \? \*\)$/.exec(expression) ?? [];
  return hours?.split(',').map((hour) => (Number(hour) * 60 + Number(minute)) * 60_000);
};

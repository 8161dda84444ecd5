import { expect } from '@jest/globals';
import type * as z from 'zod';
import { Incident, ProbeMemory, ReconcileMemory } from '../../functions/contract/journal.ts';
import type { Settings } from '../../functions/contract/settings.ts';
import { toLoggable } from '../../functions/middleware/loggable.ts';
import { type Invocation, step } from '../../functions/middleware/step.ts';
import type { Ports } from '../../functions/ports.ts';
import { endpointParameter, type Stage, stage } from '../support/ports.ts';
import { recordOf } from '../support/readings.ts';
import { ago, configWith, east, endpointOf, metricAlarm, now, outside, sessions, west } from '../support/sessions.ts';

const secret = 'hunter2-of-the-cache';
const withTls = configWith({ access: { ...sessions.access, tls: true } });

/**
 * Both Regions are healthy and us-east-1 is the primary, so nothing may be promoted or started, and clients must not be
 * moved.
 */
export const calm = (localRegion = west): Stage => {
  const it = stage({ region: localRegion, config: withTls });
  it.reality.dark.clear();
  it.reality.heartbeat = { writtenAt: now, count: 8 };
  it.reality.position = 200;
  const fine = (name: string, value: number) =>
    metricAlarm(name, { state: 'OK', breaches: false, recent: [{ at: new Date(ago(5)), value }] });
  it.alarms.set(west, [fine('failover-sessions-data-arriving', 1), fine('failover-sessions-primary-reachable', 1)]);
  it.alarms.set(outside, [fine('sessions-client-errors', 0)]);
  const { journal, parameters } = it.ports;
  journal.incidents.set('sessions', { datastore: 'sessions', epoch: { counter: 1, region: east } });
  journal.reconciles.set('sessions', { datastore: 'sessions', sawItselfSecondary: false, attempts: 0 });
  const record = JSON.stringify(recordOf(east, 1, { tls: true }));
  for (const region of [east, west]) parameters.set(region, endpointParameter, record);
  return it;
};

interface Call<In> {
  readonly schema: z.ZodType<In>;
  readonly act: (ports: Ports, settings: Settings) => (input: In, invocation: Invocation) => Promise<unknown>;
  readonly event: unknown;
  /** The ports that return the bad input. */
  readonly attacked?: Partial<Ports>;
}

/** Invokes a step as Lambda does. Returns the step's error, or undefined. */
export const failureOf = async <In>(it: Stage, { schema, act, event, attacked }: Call<In>): Promise<unknown> => {
  const secrets = { credentials: async () => ({ username: 'failover', password: secret }) };
  const ports: Ports = { ...it.ports, secrets, ...attacked };
  const { clock, log, meter } = ports;
  const handler = step<In, unknown, { ports: Ports }>(schema, { ports: () => ports }, (all, settings) =>
    act(all.ports, settings),
  ).inWorld({ settings: it.settings, clock, log, meter });
  try {
    await handler(event, { awsRequestId: 'r-1', functionName: 'Step' });
    return undefined;
  } catch (error) {
    return error;
  }
};

/** Control characters, characters that reorder text, Unicode line separators, and halves of surrogate pairs. */
const unsafe = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}\uFEFF]/u;
/** Errors that only a bug in the program throws. */
const faults = /^(Type|Range|Reference|Syntax|Zod|URI|Eval)Error$/;

/** Fails unless every string in the value is a single plain line without the secret, and the whole value is short. */
export const expectPlain = (value: unknown, most = 30_000): void => {
  const text = JSON.stringify(value, (key, member) => {
    if (unsafe.test(key) || (typeof member === 'string' && unsafe.test(member)))
      throw new Error(`a control character is logged or paged: ${JSON.stringify([key, member]).slice(0, 300)}`);
    return member;
  });
  expect(text ?? '').not.toContain(secret);
  expect(text?.length ?? 0).toBeLessThan(most);
};

const expectNamed = (error: unknown): void => {
  const { name, message, errors = [] } = Object(error);
  for (const part of errors) expectNamed(part);
  // The SDK also throws this kind of error if it cannot parse a response. That error contains the response.
  if (typeof name !== 'string' || (faults.test(name) && !Reflect.has(Object(error), '$response'))) throw error;
  expectPlain(message, 10_000);
};

interface Allowed {
  /** Whether an execution may start. */
  readonly start?: boolean;
  /** Whether ElastiCache could have reported that endpoint. */
  readonly endpoint?: (host: string) => boolean;
}

/**
 * Fails if a step harmed a healthy datastore, revealed a secret, wrote unsafe text, or threw an error that only a bug
 * can cause.
 */
export const expectNoHarm = (it: Stage, failure?: unknown, { start = false, endpoint }: Allowed = {}): void => {
  const { hooks, ports, started, settings } = it;
  if (failure !== undefined) expectNamed(failure);
  // The deployed log shortens its fields in the same way.
  for (const { fields } of it.lines) expectPlain(toLoggable(fields));
  for (const { subject, body } of it.pages) expectPlain([subject, ...body.split('\n')], 100_000);
  expectPlain(it.metrics.map(({ dimensions }) => dimensions));

  const harmless = /^(write|change|accept|nudge|redis \w+ failover:)/;
  expect(hooks.changes.filter((change) => !harmless.test(change))).toEqual([]);
  expect(start ? [] : started).toEqual([]);
  for (const { name } of started) expect(name).toMatch(/^sessions-[\w-]{1,71}$/);

  const real = [endpointOf(east), endpointOf(east, true)];
  const isReal = (host: string): boolean => real.includes(host) || (endpoint?.(host) ?? false);
  if (hooks.changes.some((change) => change.startsWith('write'))) {
    const record = JSON.parse(ports.parameters.current(settings.region, endpointParameter)?.value ?? '');
    const { primary, reader = primary, primaryRegion, promotedAt = '1970-01-01', tls } = record;
    expect([isReal(primary), isReal(reader), primaryRegion, tls]).toEqual([true, true, east, true]);
    expect(Date.parse(promotedAt)).toBeLessThan(now + 300_000);
  }
  for (const { type, values } of ports.records.sets)
    for (const value of values)
      expect([value, type === 'CNAME' ? isReal(value) : /^"\d{1,12} us-east-1"$/.test(value)]).toEqual([value, true]);

  // Everything that was written must be readable.
  const { incidents, probes, reconciles } = ports.journal;
  const again = (items: Iterable<unknown>): unknown[] => JSON.parse(JSON.stringify([...items]));
  for (const item of again(incidents.values())) Incident.parse(item);
  for (const item of again(probes.values())) ProbeMemory.parse(item);
  for (const item of again(reconciles.values())) ReconcileMemory.parse(item);
};

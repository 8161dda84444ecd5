import { metrics } from '../../../functions/contract/names.ts';
import { toLoggable } from '../../../functions/middleware/loggable.ts';
import type { Clock, Dimensions, Log, Meter } from '../../../functions/ports.ts';

type Say = (line: string) => void;

/** Writes the same lines as `createStructuredLog`, but without the Logger. */
export const logLines = (service: string, { clock, say }: { clock: Clock; say: Say }): Log => {
  const write = (level: 'INFO' | 'WARN', message: string, fields: Readonly<Record<string, unknown>> = {}): void => {
    const timestamp = clock.now().toISOString();
    say(JSON.stringify({ level, message, timestamp, service, sampling_rate: 0, ...Object(toLoggable(fields)) }));
  };
  return {
    info: (message, fields) => write('INFO', message, fields),
    warn: (message, fields) => write('WARN', message, fields),
  };
};

/** Writes the same as `createEmbeddedMeter`: metrics in CloudWatch's embedded format, with exactly the given dimensions. */
export const meterLines = ({ clock, say }: { clock: Clock; say: Say }): Meter => {
  const write = (Metrics: readonly object[], dimensions: Dimensions, values: Readonly<Record<string, number>>) => {
    const directive = { Namespace: metrics.namespace, Dimensions: [Object.keys(dimensions)], Metrics };
    const _aws = { Timestamp: clock.now().getTime(), CloudWatchMetrics: [directive] };
    say(JSON.stringify({ _aws, ...dimensions, ...values }));
  };
  return {
    count: (name, dimensions) => write([{ Name: name, Unit: 'Count' }], dimensions, { [name]: 1 }),
    record: (values, dimensions) => {
      if (values.length === 0) return;
      const described = values.map(({ name, highResolution }) => ({
        Name: name,
        Unit: 'None',
        ...(highResolution && { StorageResolution: 1 }),
      }));
      write(described, dimensions, Object.fromEntries(values.map(({ name, value }) => [name, value])));
    },
  };
};

import type { Runtime } from '../../functions/middleware/runtime.ts';
import { config } from '../support/sessions.ts';

/** Builds a world in us-west-2 at a fixed time, and captures everything that is logged. */
export const aWorld = (parts: Partial<Runtime> = {}) => {
  const lines: { readonly level: string; readonly message: string; readonly fields: unknown }[] = [];
  const counted: { readonly name: string; readonly dimensions: Readonly<Record<string, string>> }[] = [];
  const world: Runtime = {
    settings: {
      region: 'us-west-2',
      config,
      journalTable: 'journal',
      topicArn: 'arn:aws:sns:us-west-2:111122223333:failover',
      stateMachineArn: 'arn:aws:states:us-west-2:111122223333:stateMachine:failover',
    },
    clock: {
      now: () => new Date('2026-11-23T12:00:00.000Z'),
      sleep: (ms) =>
        new Promise((resolve) => {
          setTimeout(resolve, ms).unref();
        }),
    },
    log: {
      info: (message, fields) => lines.push({ level: 'info', message, fields }),
      warn: (message, fields) => lines.push({ level: 'warn', message, fields }),
    },
    meter: { count: (name, dimensions) => counted.push({ name, dimensions }), record: () => {} },
    credentials: { accessKeyId: 'AKIAEXAMPLE', secretAccessKey: 'example' },
    ...parts,
  };
  return { world, lines, counted };
};

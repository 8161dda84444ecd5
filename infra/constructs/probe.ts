import { Duration } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { EveryMinute, onlyNow, untraced } from './every-minute.ts';
import type { Grants } from './grants/vocabulary.ts';
import type { RegionContext } from './region-context.ts';
import { TaskFunction } from './task-function.ts';

export interface ScheduledProps {
  readonly context: RegionContext;
  readonly allow: Grants;
}

/** `Probe` runs every minute, checks the caches once or more in each run, and publishes the metrics for the alarms. */
export class Probe extends Construct {
  constructor(scope: Construct, id: string, { context, allow }: ScheduledProps) {
    super(scope, id);
    const probe = new TaskFunction(this, 'Probe', {
      config: context.config,
      description: 'Touches the caches every few seconds and publishes the evidence.',
      timeout: Duration.seconds(60),
      memorySize: 256,
      ...onlyNow,
      ...untraced,
      may: [
        allow.readTopologyHere,
        allow.readMembers,
        allow.touchCaches,
        allow.useCredentials,
        allow.readOwnEndpoint,
        allow.readJournal,
        allow.noteInJournal,
        allow.readSwitch,
        allow.startRuns,
      ],
    });
    new EveryMinute(this, 'EveryMinute', { context, target: probe });
  }
}

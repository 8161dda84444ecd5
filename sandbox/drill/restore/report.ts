import type { Kind } from '../../../functions/contract/backups.ts';
import type { TestMeasurements } from '../../../functions/contract/restore-checks.ts';
import type { Report } from '../../../report/contract.ts';
import { buildReport } from '../../../report/main.ts';
import { readSource } from '../../../report/read-source.ts';
import type { World } from '../../world.ts';
import { earlyRestartNote } from '../application/drill-application.ts';
import type { ApplicationReport } from '../application/observation.ts';
import { rolloutDelays } from '../settings.ts';
import type { Comparison } from './dataset.ts';

/** The simulated ElastiCache delays in a restore, in milliseconds. Every report lists them. */
export const restoreDelays = { snapshot: 5_000, exportSnapshot: 5_000, createCluster: 20_000, deleteCluster: 2_000 };

const elasticacheDelays = [
  { what: 'to take a backup', ms: restoreDelays.snapshot },
  { what: 'to export it to S3', ms: restoreDelays.exportSnapshot },
  { what: 'to create a cluster (minutes in AWS, or longer for large data sets)', ms: restoreDelays.createCluster },
];

export const serverlessCaveat =
  'A single server simulated the serverless cache. Only a restore test in your account shows whether AWS loads such a backup.';

/** The result of a restore or a restore test. Only a real restore compares the keys. */
export interface RestoreDrillOutcome extends Partial<Comparison> {
  /** The Region that went down. Absent in a test. */
  readonly lost?: string;
  readonly askedAt: number;
  readonly execution: string;
  readonly outcome: string;
  readonly reason: string;
  /** Time from the request to the end of the run. */
  readonly restoreMs: number;
  /** `restoreMs` minus the time that ElastiCache spent creating and loading the cluster. */
  readonly ownMs: number;
  /** The measurements that a restore test reported. */
  readonly measured?: TestMeasurements;
  /** The unmodified application, if the cache has ECS services. */
  readonly application?: ApplicationReport;
  readonly checks: Report['checks'];
}

interface RestoreDrillDetails extends RestoreDrillOutcome {
  readonly cache: string;
  /** Absent for a replication group. */
  readonly kind?: Kind | undefined;
  readonly restoredIn: string;
  readonly keys: number;
}

/**
 * The `drill-report.json` of a restore drill. Every value was measured in this run, except for those listed in
 * `simulated`.
 */
export interface RestoreDrillReport extends RestoreDrillDetails {
  readonly version: 1;
  /** Whether every check passed. Matches the exit status. */
  readonly held: boolean;
  readonly simulated: typeof elasticacheDelays;
  /** The data behind drill-report.html. */
  readonly incident: Report;
}

export interface RestoreDrillResult {
  readonly report: RestoreDrillReport;
  readonly html: string;
}

/** Reads the run through the SDK, as `gdf report` does in AWS, and adds the drill's checks. */
export const buildRestoreDrillReport = async (
  world: World,
  details: RestoreDrillDetails,
): Promise<RestoreDrillResult> => {
  const { cache, restoredIn, lost: failedRegion, execution, askedAt: requestedAt, checks, application } = details;
  const simulatedDelays = [
    ...elasticacheDelays,
    ...(application ? rolloutDelays.map(({ what, ms }) => ({ what, ms })) : []),
  ];
  const ecsServices = world.config.backups?.[cache]?.ecsServices;
  const target = {
    connect: world.client,
    deployment: world.config,
    datastore: cache,
    regions: [restoredIn],
    ecsServices,
  };
  const source = await readSource(target, { run: execution, now: world.clock.now() });
  const observations = {
    origin: {
      at: requestedAt,
      description: failedRegion === undefined ? 'the start of the test' : `the loss of ${failedRegion}`,
    },
    events: [],
    clients: [],
    heartbeats: [],
    checks,
    simulated: [
      ...simulatedDelays.map(({ what, ms }) => `${ms / 1000} s ${what}.`),
      ...(application ? [earlyRestartNote] : []),
      ...(details.kind === 'serverless' ? [serverlessCaveat] : []),
    ],
  };
  const { html, json } = buildReport({ ...source, endpoint: world.endpoint, observed: observations });
  return {
    html,
    report: {
      version: 1,
      held: checks.every(({ passed }) => passed),
      ...details,
      simulated: simulatedDelays,
      incident: json,
    },
  };
};

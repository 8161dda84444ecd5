import * as z from 'zod';
import { drillProgram } from '../../cli/output/programs.ts';
import { shellQuote } from '../../cli/output/text.ts';
import { Report } from '../../report/contract.ts';
import type { ConfigFlags } from '../commands/simulated-config.ts';
import { ApplicationReport, summariseApplication } from './application/observation.ts';
import { getFailoverOutput } from './checks/clients.ts';
import type { DrillCheckResult } from './checks.ts';
import {
  getProxyClientRecoveryTime,
  getReadOutageMs,
  listLateWrites,
  listLostWrites,
  listSurvivingWrites,
  measureClientOutage,
} from './measure.ts';
import type { Observation } from './observation.ts';
import { listDrillDelays } from './settings.ts';

const Milliseconds = z.number();

/** The schema of `drill-report.json`. Every value was measured in this run, except for those listed in `simulated`. */
export const DrillReport = z.strictObject({
  /** Incremented when a reader of the old format would misinterpret the new one. */
  version: z.literal(1),
  /** Whether every check passed. Matches the exit status. */
  held: z.boolean(),
  startedAt: z.iso.datetime(),
  durationMs: Milliseconds,
  /** The part of `durationMs` that was spent starting the sandbox. */
  setUpMs: Milliseconds,
  seed: z.number().int(),
  command: z.string(),
  versions: z.strictObject({ project: z.string(), node: z.string(), redis: z.string(), os: z.string() }),
  scene: z.strictObject({
    datastore: z.string(),
    /** The Region of the original primary. */
    lost: z.string(),
    /** The Region that the drill expects to be promoted. */
    tookOver: z.string(),
    /** The Region that the clients run in. */
    clientsIn: z.string(),
    /** The name that the `record` client resolves: the `dns.takeover` name, or else the DNS record. */
    dnsName: z.string().optional(),
    /** Whether Route 53's control plane was also down. */
    route53Lost: z.boolean().optional(),
    /** Present only in cluster mode. */
    clusterMode: z.literal(true).optional(),
    persistenceSeconds: z.number(),
  }),
  /** The simulated AWS delays. `usualMs` is the sandbox default. They do not reflect real AWS timings. */
  simulated: z.array(z.strictObject({ what: z.string(), ms: Milliseconds, usualMs: Milliseconds })),
  /** The ways in which the drill deviated from AWS. */
  arranged: z.array(z.string()),
  /** Oldest first. Milestones that did not happen are omitted. In a switchover, times are relative to the request. */
  timeline: z.array(z.strictObject({ milestone: z.string(), afterBlackoutMs: Milliseconds })),
  clients: z.array(
    z.strictObject({
      client: z.string(),
      acknowledged: z.number().int(),
      errors: z.number().int(),
      /** Time from the old primary's last acknowledgement to the new primary's first. Null if there was none. */
      outageMs: Milliseconds.nullable(),
    }),
  ),
  writes: z.strictObject({
    acknowledged: z.number().int(),
    /** The number of acknowledged writes that are missing from the new primary. */
    lost: z.number().int(),
    /** The upper bound on data loss that the workflow reported. Null if it did not report one. */
    lossBoundMs: Milliseconds.nullable(),
    acknowledgedByOldPrimaryAfterSwitch: z.number().int(),
    timesToLiveCompared: z.number().int(),
  }),
  /** A client that uses its library's default settings. See docs/clients.md. */
  defaultClient: z.strictObject({ acknowledged: z.number().int(), lost: z.number().int() }),
  /** Present only with `--proxy`. */
  proxy: z
    .strictObject({
      staleReads: z.boolean(),
      /** The longest read outage seen by the client behind the proxy. Null if no read ever succeeded. */
      readOutageMs: Milliseconds.nullable(),
    })
    .optional(),
  /** The unmodified application, if the datastore has ECS services. */
  application: ApplicationReport.optional(),
  checks: z.array(
    z.strictObject({ check: z.string(), title: z.string(), held: z.boolean(), violations: z.array(z.string()) }),
  ),
  /** The peak memory of the drill and its child processes. Shared pages are counted once per process. */
  peakMemoryMb: z.number(),
  /** The data behind drill-report.html. Absent if no run was started. */
  incident: Report.optional(),
});
export type DrillReport = z.infer<typeof DrillReport>;

/** Details of the run that are not part of the observation. */
interface RunMetadata extends ConfigFlags {
  readonly startedAt: number;
  readonly setUpMs: number;
  readonly endedAt: number;
  readonly seed: number;
  readonly versions: DrillReport['versions'];
  readonly arranged: readonly string[];
  readonly peakMemoryMb: number;
  readonly route53Up?: true;
  readonly restart?: true;
  readonly exported?: string;
}

/** Builds the drill report. Pure. */
export const buildDrillReport = (
  observation: Observation,
  results: readonly DrillCheckResult[],
  metadata: RunMetadata,
): DrillReport => {
  const { startedAt, setUpMs, endedAt, seed, versions, arranged: deviations, peakMemoryMb } = metadata;
  const { scenario, clients } = observation;
  return {
    version: 1,
    held: results.every(({ held: passed }) => passed),
    startedAt: new Date(startedAt).toISOString(),
    durationMs: endedAt - startedAt,
    setUpMs,
    seed,
    command: formatCommand(scenario, metadata),
    versions,
    scene: {
      datastore: scenario.datastore,
      lost: scenario.home,
      tookOver: scenario.standby,
      clientsIn: scenario.clientRegion,
      dnsName: scenario.takeoverName ?? scenario.record,
      ...(scenario.clusterMode && { clusterMode: true }),
      route53Lost: scenario.losesRoute53 ?? false,
      persistenceSeconds: scenario.persistenceSeconds,
    },
    simulated: [...listDrillDelays(observation)],
    arranged: [...deviations],
    timeline: buildTimeline(observation),
    clients: clients.map((client) => {
      const { client: name, acknowledged, errors, outageMs = null } = measureClientOutage(client, scenario);
      return { client: name, acknowledged, errors, outageMs };
    }),
    writes: {
      acknowledged: clients.reduce((sum, { writes }) => sum + writes.length, 0),
      lost: listLostWrites(observation).length,
      lossBoundMs: getFailoverOutput(observation).rpoBoundMs ?? null,
      acknowledgedByOldPrimaryAfterSwitch: listLateWrites(observation).length,
      timesToLiveCompared: listSurvivingWrites(observation).length,
    },
    defaultClient: {
      acknowledged: observation.defaultClient.length,
      lost: observation.defaultClient.filter(({ key }) => !observation.stored.has(key)).length,
    },
    ...(scenario.proxy && { proxy: summariseProxy(observation) }),
    ...(observation.application && { application: summariseApplication(observation.application) }),
    checks: results.map((result) => ({ ...result, violations: [...result.violations] })),
    peakMemoryMb,
  };
};

const summariseProxy = (observation: Observation): DrillReport['proxy'] => ({
  staleReads: observation.scenario.staleReads ?? false,
  readOutageMs: getReadOutageMs(observation) ?? null,
});

const formatCommand = (scenario: Observation['scenario'], flags: RunMetadata): string =>
  [
    drillProgram,
    scenario.kind !== 'loss' && `--${scenario.kind}`,
    scenario.outage && '--outage',
    flags.route53Up && '--route53-up',
    flags.clusterMode && '--cluster-mode',
    flags.tls && '--tls',
    flags.restart && '--restart',
    scenario.proxy && '--proxy',
    scenario.staleReads && '--stale-reads',
    flags.deployment && `--deployment ${flags.deployment}`,
    flags.config && `--config ${shellQuote(flags.config)}`,
    flags.exported && `--exported ${shellQuote(flags.exported)}`,
    `--seed ${flags.seed}`,
  ]
    .filter(Boolean)
    .join(' ');

/** These labels are stored in drill-report.json, so they must not change. summary.ts maps them to display text. */
const milestoneNames: Readonly<Record<keyof Observation['milestones'], string>> = {
  began: 'blackout',
  alarm: 'alarm fires',
  executionStarted: 'workflow starts',
  promotionCalled: 'promotion called',
  promotionWritable: 'new primary takes writes',
  promotionVisible: 'promotion visible',
  parameterPublished: 'parameter published',
  flagRaised: 'flag raised',
  flagSeen: 'health check sees the flag',
  recordChanged: 'record change accepted',
  recordInSync: 'record in sync',
  verified: 'writes verified',
  closed: 'incident closed',
  healed: 'old primary healed',
  demoted: 'old primary copies the new one',
  followed: "old primary's parameter follows",
  rejoinNotified: 'people read that it follows',
};

const buildTimeline = (observation: Observation): DrillReport['timeline'] => {
  const { milestones, clients, scenario } = observation;
  const { began: startedAt } = milestones;
  if (startedAt === undefined) return [];
  const labels = {
    ...milestoneNames,
    ...(scenario.kind !== 'loss' && { began: 'switchover requested', rejoinNotified: 'people read that it moved' }),
    ...(scenario.outage && { began: 'writes paused', rejoinNotified: milestoneNames.rejoinNotified }),
  };
  const events = [
    ...Object.entries(labels).map(([name, milestone]) => ({ milestone, at: Reflect.get(milestones, name) })),
    ...clients.map((client) => ({
      milestone: `${client.name} client back`,
      at: measureClientOutage(client, scenario).recoveredAt,
    })),
    { milestone: 'proxy client back', at: scenario.proxy && getProxyClientRecoveryTime(observation) },
  ];
  return events
    .filter((event): event is { milestone: string; at: number } => typeof event.at === 'number')
    .map(({ milestone, at }) => ({ milestone, afterBlackoutMs: at - startedAt }))
    .sort((a, b) => a.afterBlackoutMs - b.afterBlackoutMs);
};

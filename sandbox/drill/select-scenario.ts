import { sandboxProgram } from '../../cli/output/programs.ts';
import type { Config } from '../../functions/contract/config.ts';
import { hasServices } from '../../functions/contract/ecs-services.ts';
import { names } from '../../functions/contract/names.ts';
import { route53Region } from '../../functions/contract/takeover.ts';
import { listPlannedDatastores, type PlannedDatastore } from '../world/datastores.ts';
import { SandboxError } from '../world.ts';

/** The drill scenario: a Regional outage, a planned switchover, or a game day that switches over and back. */
export type DrillKind = 'loss' | 'switchover' | 'game-day';

/** The setup of a drill: its datastore and the role of each Region. */
export interface DrillScenario {
  readonly datastore: string;
  readonly globalReplicationGroupId: string;
  /** The Region of the initial primary. */
  readonly home: string;
  /** The Region that should take over. */
  readonly standby: string;
  readonly members: readonly string[];
  /** The Region of the clients and their alarm. */
  readonly clientRegion: string;
  readonly clientAlarm: string;
  readonly parameter: string;
  readonly record: string;
  readonly epochRecord: string;
  /** The `dns.takeover` name, which the DNS client uses instead of the DNS record. */
  readonly takeoverName?: string;
  /** Whether Route 53's control plane goes down with `home`. This is only simulated if DNS can fail over without it. */
  readonly losesRoute53?: boolean;
  readonly persistenceSeconds: number;
  readonly kind: DrillKind;
  /** The game day includes a staged outage. */
  readonly outage?: true;
  /** The client with default settings connects through the proxy. */
  readonly proxy?: true;
  /** The proxy runs with `PROXY_STALE_READS`. */
  readonly staleReads?: true;
  readonly clusterMode?: true;
  /** An unmodified application runs as the datastore's ECS services. */
  readonly application?: true;
}

/**
 * Selects the first datastore that is suitable for the drill. If none is, throws a `SandboxError` that lists what the
 * first datastore is missing.
 */
export const selectDrillScenario = (config: Config, kind: DrillKind = 'loss', outage?: true): DrillScenario => {
  const candidates = listPlannedDatastores(config).map((plannedDatastore) =>
    tryBuildScenario(config, { planned: plannedDatastore, kind, outage }),
  );
  const scenario = candidates.find((candidate) => typeof candidate !== 'string');
  if (scenario) return scenario;
  throw new SandboxError(
    candidates.length === 0
      ? 'the configuration has no datastore. To drill its backups, add --restore'
      : `${candidates[0]}. To simulate the configuration as it is, use ${sandboxProgram} up`,
  );
};

const tryBuildScenario = (
  config: Config,
  { planned: plannedDatastore, kind, outage }: { planned: PlannedDatastore; kind: DrillKind; outage: true | undefined },
): DrillScenario | string => {
  const { name, globalReplicationGroupId, primary, secondaries } = plannedDatastore;
  const { preference = [], clientAlarms = [], dns = 'none', policy, gameDays, network } = config.datastores[name] ?? {};
  const home = primary.region;
  const standby = preference.find((region) => region !== home) ?? home;
  const alarm = clientAlarms.find(({ region }) => !config.regions.includes(region));
  const missingSettings = [
    ...(policy?.automation === 'auto' ? [] : ["policy.automation 'auto'"]),
    ...(dns === 'none' ? ['a record under dns'] : []),
    ...(alarm ? [] : ['one of clientAlarms in a Region without members']),
    ...(kind === 'game-day' && gameDays?.home !== home ? [`gameDays.home '${home}'`] : []),
    ...(outage && gameDays?.outageLimit === undefined ? ['gameDays.outageLimit'] : []),
    ...(outage && !network?.[standby]?.reachesOthers ? [`reachesOthers in ${standby}`] : []),
  ];
  if (missingSettings.length > 0 || !policy || !alarm || dns === 'none')
    return `datastores.${name}: the drill needs ${missingSettings.join(', and ')}`;
  return {
    datastore: name,
    globalReplicationGroupId,
    home,
    standby,
    members: [home, ...secondaries.map(({ region }) => region)],
    clientRegion: alarm.region,
    clientAlarm: alarm.name,
    parameter: names.endpointParameter(name),
    record: dns.record,
    epochRecord: names.epochRecord(dns.record),
    ...(dns.takeover && { takeoverName: dns.takeover.name }),
    losesRoute53: kind === 'loss' && home === route53Region && dns.takeover?.region === standby,
    persistenceSeconds: policy.persistence,
    kind,
    ...(outage && { outage }),
    ...(plannedDatastore.clusterMode && { clusterMode: true }),
    ...(hasServices(config.datastores[name] ?? {}) && { application: true }),
  };
};

import type { Entry } from '../../history.ts';
import { listLateWrites, listLostWrites, listSurvivingWrites, measureClientOutage } from '../measure.ts';
import { type Check, type Observation, violationUnless } from '../observation.ts';

/** The maximum time between a client's last acknowledged write and when it stops. */
export const RECENT_MS = 2_000;
/** Redis replicates and expires keys with a delay. */
const TOLERANCE_MS = 5_000;

export const clientsAffected: Check = {
  name: 'clients-felt-it',
  title: () => 'both clients wrote to the old primary before the outage and got errors during it',
  violations: ({ clients, scenario, milestones: { began: startedAt } }) =>
    clients.flatMap(({ name, writes, errors }) => [
      ...violationUnless(
        writes.some(({ region, at }) => region === scenario.home && startedAt !== undefined && at < startedAt),
        `the ${name} client never wrote to ${scenario.home}`,
      ),
      ...violationUnless(errors > 0, `the ${name} client did not get any errors, so the outage did not affect it`),
    ]),
};

export const clientsRecovered: Check = {
  name: 'clients-came-back',
  title: ({ scenario }) => `both clients followed the published endpoint to ${scenario.standby} and stayed there`,
  violations: ({ clients, scenario, clientsStoppedAt }) =>
    clients.flatMap((client) => {
      const { recoveredAt } = measureClientOutage(client, scenario);
      if (recoveredAt === undefined) return [`the ${client.name} client never wrote to ${scenario.standby}`];
      const lastWrite = client.writes.at(-1);
      const idleMs = clientsStoppedAt - (lastWrite?.at ?? 0);
      return [
        ...violationUnless(
          lastWrite?.region === scenario.standby,
          `the ${client.name} client last wrote to ${lastWrite?.region ?? 'an unknown address'}`,
        ),
        ...violationUnless(idleMs <= RECENT_MS, `the ${client.name} client could not write for the last ${idleMs} ms`),
      ];
    }),
};

export const noLateWrites: Check = {
  name: 'no-late-writes',
  title: ({ scenario }) => `${scenario.home} did not acknowledge any writes from these clients after the promotion`,
  violations: (observation) => {
    const writes = listLateWrites(observation);
    return violationUnless(
      writes.length === 0,
      `it acknowledged ${writes.length} writes. The first is ${writes[0]?.key}`,
    );
  },
};

/** Cross-Region replication is asynchronous, so writes after the recovery point can be lost. */
export const lossWithinBound: Check = {
  name: 'loss-within-bound',
  title: () => 'these clients did not lose any writes from before the reported recovery point',
  violations: (observation) => {
    const missingWrites = listLostWrites(observation);
    if (missingWrites.length === 0) return [];
    const recoveryPoint = Date.parse(getFailoverOutput(observation).recoveryPoint ?? '');
    if (Number.isNaN(recoveryPoint))
      return [`${missingWrites.length} writes were lost, but the run did not report a recovery point`];
    return missingWrites.flatMap(({ key, region, at }) => [
      ...violationUnless(region === observation.scenario.home, `${key} was lost, although ${region} acknowledged it`),
      ...violationUnless(
        at >= recoveryPoint,
        `${key} was lost, although it was acknowledged ${recoveryPoint - at} ms before the recovery point`,
      ),
    ]);
  },
};

export const ttlsPreserved: Check = {
  name: 'times-to-live-survive',
  title: () => 'keys from the old primary kept their TTLs',
  violations: (observation) => {
    const preservedWrites = listSurvivingWrites(observation);
    if (preservedWrites.length === 0) return ['no keys from the old primary are left to compare'];
    return preservedWrites.flatMap(({ key, at }) => {
      const storedKey = observation.stored.get(key);
      if (!storedKey) return [];
      const expectedTtlMs = observation.timeToLiveMs - (storedKey.at - at);
      const driftMs = Math.abs(storedKey.timeToLiveMs - expectedTtlMs);
      return violationUnless(
        driftMs <= TOLERANCE_MS,
        `${key} has ${storedKey.timeToLiveMs} ms left instead of about ${expectedTtlMs} ms`,
      );
    });
  },
};

interface RunOutput {
  readonly outage?: { readonly isLossless?: boolean };
  readonly outcome?: string;
  readonly rpoBoundMs?: number;
  readonly recoveryPoint?: string;
}

/** Returns the outputs of the successful executions in the promoted Region, oldest first. */
export const listRunOutputs = ({
  entries,
  scenario,
}: Pick<Observation, 'entries' | 'scenario'>): readonly RunOutput[] =>
  entries
    .filter(({ kind, region, name }) => kind === 'execution' && region === scenario.standby && name === 'SUCCEEDED')
    .map(parseOutput);

/** Returns the output of the execution that failed over, which includes the loss. Empty if there is none. */
export const getFailoverOutput = (observation: Pick<Observation, 'entries' | 'scenario'>): RunOutput =>
  listRunOutputs(observation).findLast(({ outcome }) => outcome === 'lossy') ?? {};

const parseOutput = ({ detail }: Entry): RunOutput => {
  try {
    return JSON.parse(String(detail?.output));
  } catch {
    return {};
  }
};

export const dnsTakeoverWorked: Check = {
  name: 'name-followed',
  title: ({ scenario }) =>
    `clients that use ${scenario.takeoverName} could write again while Route 53's control plane was down`,
  violations: ({ clients, scenario, milestones: { flagSeen, healed: healedAt = Number.POSITIVE_INFINITY } }) => [
    ...violationUnless(flagSeen !== undefined, 'Route 53 never detected the takeover flag'),
    ...clients.flatMap((client) =>
      violationUnless(
        (measureClientOutage(client, scenario).recoveredAt ?? healedAt) < healedAt,
        `the ${client.name} client could not write until ${scenario.home} had recovered`,
      ),
    ),
  ],
};

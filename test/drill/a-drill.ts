import { findDrillMilestones } from '../../sandbox/drill/milestones.ts';
import type { Observation, StoredKey, Write } from '../../sandbox/drill/observation.ts';
import { selectDrillScenario } from '../../sandbox/drill/select-scenario.ts';
import type { Entry, EntryKind } from '../../sandbox/history.ts';
import { config, east, endpointOf, west } from '../support/sessions.ts';

export const scene = selectDrillScenario(config);

/** All times are seconds after the blackout. */
export const at = (seconds: number): number => Date.parse('2026-11-23T12:00:00.000Z') + seconds * 1000;

export const entry = (seconds: number, kind: EntryKind, name: string, detail = {}, region = west): Entry => ({
  at: at(seconds),
  kind,
  name,
  region,
  detail,
});
export const effect = (seconds: number, name: string, region = west, detail = {}): Entry =>
  entry(seconds, 'effect', name, detail, region);

export const published = (region: string, counter = 2) => ({
  datastore: scene.datastore,
  epoch: { counter, region },
  primaryRegion: region,
  port: 6380,
  tls: false,
  primary: endpointOf(region),
  reader: endpointOf(region, true),
});
export const put = (seconds: number, region: string, record: unknown): Entry =>
  effect(seconds, 'ssm:PutParameter', region, { parameter: scene.parameter, value: JSON.stringify(record) });
export const changed = (seconds: number, epoch: string): Entry =>
  effect(seconds, 'route53:ChangeResourceRecordSets', east, {
    changes: [{ action: 'CREATE', type: 'TXT', values: [`"${epoch}"`] }],
  });

const output = {
  outcome: 'lossy',
  reason: 'as told',
  rpoBoundMs: 5_000,
  recoveryPoint: new Date(at(-4)).toISOString(),
};

/** The history of a correct failover. */
export const history: readonly Entry[] = [
  put(-60, east, published(east, 1)),
  entry(0, 'fault', 'blackout', { region: east }),
  entry(40, 'alarm', 'failover-sessions-primary-down', { from: 'OK', to: 'ALARM' }),
  entry(40, 'page', 'failover', { subject: 'ALARM' }),
  entry(41, 'execution', 'RUNNING', { execution: 'one', stateMachine: 'failover' }),
  effect(43, 'elasticache:promotion-accepted'),
  // This run found another run in progress, so its end is not the end of the incident.
  entry(44, 'state', 'CloseIncident', { at: 'exited', type: 'Task' }),
  effect(53, 'elasticache:writable'),
  effect(53.5, 'elasticache:promoted'),
  put(54, west, published(west)),
  changed(54.2, `2 ${west}`),
  entry(55, 'state', 'VerifyCutover', { at: 'exited', type: 'Task' }),
  entry(56, 'state', 'CloseIncident', { at: 'exited', type: 'Task' }),
  entry(56, 'page', 'failover', { subject: 'FAILED OVER' }),
  entry(56, 'execution', 'SUCCEEDED', { execution: 'one', output: JSON.stringify(output) }),
  effect(57, 'route53:InSync', east),
  entry(60, 'fault', 'heal', { region: east }),
  put(61, east, published(west)),
  effect(62, 'elasticache:demoted', east),
  entry(63, 'page', 'failover', { subject: 'us-east-1 follows' }),
];

export const write = (client: string, seconds: number, region: string): Write => ({
  key: `drill:${client}:${seconds}`,
  value: `${client} at ${seconds}`,
  at: at(seconds),
  host: endpointOf(region),
  region,
});

const timeToLiveMs = 600_000;
const endedAt = at(70);

/** The clients' keys on a new primary that has these writes. */
export const stored = (writes: readonly Write[]): Map<string, StoredKey> =>
  new Map(
    writes.map(({ key, value, at: written }) => [
      key,
      { value, timeToLiveMs: timeToLiveMs - (endedAt - written), at: endedAt },
    ]),
  );

/** Builds a drill that passes every check, with optional overrides. */
export const aDrill = (changes: Partial<Observation> = {}): Observation => {
  const entries = changes.entries ?? history;
  const clients = ['parameter', 'record'].map((name) => ({
    name,
    errors: 30,
    writes: [write(name, -10, east), write(name, -1, east), write(name, 58, west), write(name, 69, west)],
  }));
  return {
    scenario: scene,
    entries,
    clients,
    timeToLiveMs,
    broken: [],
    oldPrimaryLink: 'up',
    clientsStoppedAt: endedAt,
    milestones: findDrillMilestones(entries, scene),
    defaultClient: [write('default', -1, east), write('default', 61, east)],
    readsAt: [],
    published: { [east]: published(west), [west]: published(west) },
    record: { target: endpointOf(west), epoch: `2 ${west}` },
    stored: stored((changes.clients ?? clients).flatMap(({ writes }) => writes)),
    ...changes,
  };
};

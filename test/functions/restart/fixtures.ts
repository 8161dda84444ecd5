import type { Restart, RestartRecord } from '../../../functions/contract/restarts.ts';
import type { Inspection } from '../../../functions/restart/findings.ts';
import type { Publication } from '../../../functions/restart/task-definition.ts';
import type { ContainerView, DeploymentView, ServiceView } from '../../../functions/restart-ports.ts';
import { instant, now } from '../../support/sessions.ts';

/** The time `seconds` after the change of host. */
export const after = (seconds: number) => new Date(now + seconds * 1000);
export const at = (seconds: number) => instant(now + seconds * 1000);

export const web = { cluster: 'production', service: 'web', caches: ['sessions'] } as const;

export const answer = <T>(value: T) => ({ outcome: 'answered', value }) as const;
export const noAnswer = { outcome: 'dark', detail: 'request timed out' } as const;

export const aRestart = (parts: Partial<Restart> = {}): Restart => ({
  caches: ['sessions'],
  changedAt: at(0),
  state: 'rolling',
  at: at(0),
  ...parts,
});

export const aNote = (parts: Partial<RestartRecord> = {}): RestartRecord => ({
  installation: 'first',
  hosts: {},
  services: {},
  untold: [],
  standing: {},
  ...parts,
});

/** A complete deployment of two tasks that was created at that second. */
export const deployed = (seconds: number, parts: Partial<DeploymentView> = {}): DeploymentView => ({
  id: `ecs-svc/${seconds}`,
  isPrimary: true,
  createdAt: after(seconds),
  rollout: 'COMPLETED',
  running: 2,
  failed: 0,
  ...parts,
});

/** A healthy service whose deployment predates the change. */
export const aService = (parts: Partial<ServiceView> = {}): ServiceView => ({
  desired: 2,
  tasks: 2,
  deployments: [deployed(-3600)],
  taskDefinition: 'web:1',
  controller: 'ECS',
  strategy: 'ROLLING',
  hasPauseHook: false,
  isDaemon: false,
  minimumHealthyPercent: 100,
  maximumPercent: 200,
  rollbackAlarms: [],
  ...parts,
});

/** Both Regions use the id `sessions`. */
export const hostOf = (code: string) => `master.sessions.abc123.${code}.cache.amazonaws.com`;

/** `sessions` without cluster mode, in us-west-2. */
export const aPublication = (
  parts: Partial<Publication> = {},
  members = ['primary', 'reader', 'url', 'address'],
): Publication => ({
  cache: 'sessions',
  host: { address: `${hostOf('usw2')}:6379`, members, changedAt: at(0), publishedAt: at(0) },
  ids: ['sessions'],
  usesIamAuth: false,
  ...parts,
});

/** A task definition with one container, which reads the host. */
export const container = (parts: Partial<ContainerView> = {}) => ({
  definition: answer({
    containers: [
      { name: 'web', image: 'registry:5000/web:1.2', reads: ['/failover/sessions/primary'], fixedHosts: [], ...parts },
    ],
    account: '111122223333',
    region: 'us-west-2',
  }),
});

export const anInspection = (parts: Partial<Inspection> = {}): Inspection => ({
  service: web,
  region: 'us-west-2',
  read: answer(aService()),
  ...container(),
  publications: [aPublication()],
  ...parts,
});

import type { EcsService } from './contract/ecs-services.ts';
import type { Region } from './contract/region.ts';
import type { RestartNote } from './contract/restarts.ts';
import type { CallResult } from './views.ts';

/** One generation of a service's tasks. */
export interface DeploymentView {
  readonly id: string;
  /** The one towards which ECS works. */
  readonly isPrimary: boolean;
  readonly createdAt: Date;
  /** `IN_PROGRESS`, `COMPLETED` or `FAILED`. ECS documents it only for rolling deployments. */
  readonly rollout?: string | undefined;
  readonly rolloutReason?: string | undefined;
  /** Counts of tasks. */
  readonly running: number;
  readonly failed: number;
}

export interface ServiceView {
  readonly desired: number;
  /** Tasks that run or start, in all deployments. */
  readonly tasks: number;
  readonly deployments: readonly DeploymentView[];
  /** That of the primary deployment. */
  readonly taskDefinition: string | undefined;
  /** `ECS`, `CODE_DEPLOY` or `EXTERNAL`. */
  readonly controller: string;
  /** `ROLLING`, `BLUE_GREEN`, `LINEAR` or `CANARY`. */
  readonly strategy: string;
  /** Each deployment waits for a person. */
  readonly hasPauseHook: boolean;
  readonly isDaemon: boolean;
  readonly minimumHealthyPercent: number;
  readonly maximumPercent: number;
  /** The alarms that roll a deployment back. */
  readonly rollbackAlarms: readonly string[];
}

/** A host of ElastiCache that is written into a task definition. The rest of the value may hold a password, and is not kept. */
export interface FixedHost {
  /** Absent if the host is in the command or the entry point. */
  readonly variable?: string | undefined;
  readonly host: string;
}

export interface ContainerView {
  readonly name: string;
  readonly image: string;
  /** The `valueFrom` of each of its `secrets`: the name or the ARN of a parameter or a secret. */
  readonly reads: readonly string[];
  readonly fixedHosts: readonly FixedHost[];
}

/** ECS in this Region. Its reads may lag behind its changes. */
export interface Ecs {
  /** The value is undefined if the service or its cluster does not exist, or was deleted. */
  readonly read: (service: EcsService) => Promise<CallResult<ServiceView | undefined>>;
  readonly readContainers: (taskDefinition: string) => Promise<CallResult<readonly ContainerView[]>>;
  /** Whether a deployment was created after an instant. Unlike `read`, this also finds one that was rolled back. */
  readonly wasDeployedSince: (service: EcsService, since: Date) => Promise<CallResult<boolean>>;
  /**
   * Forces a new deployment, and returns its id. The API has no idempotency token, so only a throttled call is repeated.
   * Unless the result is `refused`, a failed call may have had its effect.
   */
  readonly restart: (service: EcsService) => Promise<CallResult<string | undefined>>;
}

/** The note of `Restart` in this Region's journal. */
export interface RestartJournal {
  /** Strongly consistent. `revision` differs after each write. */
  readonly read: () => Promise<{ readonly note: RestartNote; readonly revision: string } | undefined>;
  /** False means that the stored revision was not `from`, and that nothing was written. */
  readonly replace: (note: RestartNote, from: string | undefined) => Promise<boolean>;
}

/** `Restart` in any Region. */
export interface Restarts {
  readonly noteIn: (region: Region) => Promise<CallResult<RestartNote>>;
}

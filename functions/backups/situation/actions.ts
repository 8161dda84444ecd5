import type { RestoreExecution } from '../../backup-ports.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import type { Region } from '../../contract/region.ts';
import type { RestoreRequest } from '../../contract/restore.ts';
import type { RestoreFinding } from '../../contract/restore-checks.ts';
import type { Slot } from './slots.ts';

/**
 * What an operator can do with a cache's clusters, and what can stand in the way. No action means "run gdf status" or
 * "run gdf ready", so advice cannot go in a circle.
 */

export interface Restore extends Pick<RestoreRequest, 'backup' | 'empty'> {
  readonly kind: 'restore';
  readonly to: Cluster;
}

export interface Cutover extends Pick<RestoreRequest, 'accept'> {
  readonly kind: 'cutOver';
  readonly to: Cluster;
}

/** The actions that have a check. `delete` uses the AWS CLI, because `gdf cleanup` does not work during an outage. */
export type Operation =
  | Restore
  | Cutover
  | { readonly kind: 'move'; readonly to: Cluster }
  | { readonly kind: 'test'; readonly region: Region }
  | { readonly kind: 'delete'; readonly cluster: Cluster }
  | { readonly kind: 'cleanUp'; readonly cluster: Cluster };

/** The actions that happen outside the orchestrator, or that only wait or look. */
type Task =
  | { readonly kind: 'awaitCluster' | 'changeId' | 'recreate' | 'connect'; readonly cluster: Cluster }
  | {
      readonly kind: 'configure' | 'deploySpare' | 'fixFindings' | 'awaitRegion' | 'chooseBackup';
      readonly region: Region;
    }
  | { readonly kind: 'resume'; readonly run: RestoreExecution }
  | { readonly kind: 'awaitRun' | 'awaitCompanions' | 'endRefusal' | 'repair' | 'load' };

/** A dry run reads what the observer could not, and gives the steps that follow. */
export interface Preview {
  readonly kind: 'preview';
  readonly of: Restore | Cutover;
}

export type Action = Operation | Task | Preview;

export type ActionOf<Kind extends Action['kind']> = Action & { readonly kind: Kind };

export type Fact = 'cluster' | 'parameter' | 'backups' | 'findings' | 'contents';

type Coded<Code extends string, Values = unknown> = Code extends string ? { readonly code: Code } & Values : never;

/** The reasons why a cluster cannot be created with an ID. */
const idCodes = ['IdDeleting', 'IdCreating', 'IdFailed', 'IdForeign', 'IdMember', 'IdActive', 'IdTaken'] as const;
export type IdCode = (typeof idCodes)[number];

type SlotCode =
  | IdCode
  | 'Unreported'
  | 'NotResponding'
  | 'KeysMissing'
  | 'AlreadyThere'
  | 'NoCluster'
  | 'NotReady'
  | 'UnsuitableTarget'
  | 'SourceDeleted'
  | 'BlocksTest'
  | 'InUse'
  | 'MayHaveClients';

/** A reason why an operation would not work. */
export type Obstacle =
  | Coded<SlotCode, { readonly slot: Slot }>
  | Coded<'NotConfigured' | 'RegionDown' | 'Isolated', { readonly region: Region }>
  | Coded<'WasDeleted', { readonly slot: Slot; readonly region: Region }>
  | Coded<'Unreadable', { readonly region: Region; readonly fact: Fact }>
  | Coded<'NoBackup', { readonly region: Region; readonly detail: string }>
  | Coded<'WouldFail', { readonly region: Region; readonly findings: readonly RestoreFinding[] }>
  | Coded<'RunInProgress', { readonly run: RestoreExecution }>
  | Coded<'Unproven' | 'SuspectBackup' | 'KeysLost' | 'NotBackedUp'>
  | Coded<'IsCopy' | 'NoParameter' | 'NotWritable' | 'CompanionBlocked'>;

export type ObstacleOf<Code extends Obstacle['code']> = Extract<Obstacle, { readonly code: Code }>;

export const isAboutId = (obstacle: Obstacle): obstacle is ObstacleOf<IdCode> =>
  idCodes.some((code) => code === obstacle.code);

/** What `--accept` overrides. */
export interface Risk {
  readonly code: 'Isolated' | 'Empty' | 'Data' | 'ClientWrites';
  readonly detail: string;
}

/** Whether an operator should read the cutover's dry run before they accept a risk. */
export const needsDryRun = ({ code }: Risk): boolean => code === 'Data' || code === 'ClientWrites';

export interface Verdict {
  /** In the order in which a run reports them. */
  readonly obstacles: readonly Obstacle[];
  readonly risks: readonly Risk[];
  /** The facts in the operation's Region that the observer has not asked for. */
  readonly unchecked: readonly Fact[];
}

/** An operator may know better. A run makes its own reads, and a dry run its own findings. */
const adviceOnly: readonly Obstacle['code'][] = [
  'Unreadable',
  'RegionDown',
  'WouldFail',
  'WasDeleted',
  'UnsuitableTarget',
];

/** Whether an obstacle stops a run that an operator has asked for. Every obstacle keeps an operation from being advised. */
export const stopsRun = ({ code }: Obstacle): boolean => !adviceOnly.includes(code);

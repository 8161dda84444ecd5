/** A group of functions that share a role when `compact` is set. SECURITY.md lists the permissions of each class. */
export interface PrivilegeClass {
  /** The description of the role. */
  readonly description: string;
  /**
   * The class uses the role that its first function has without `compact`, so that policies that reference the role
   * remain valid. That function is created first and does not use a `SmallRole`, which keeps its statements in place
   * during a stack update.
   */
  readonly functions: readonly string[];
}

/** A function that is not in any class keeps its own role. The functions in the VPC also form a class. See `Shared`. */
export const privilegeClasses: readonly PrivilegeClass[] = [
  { description: 'The steps that promote this Region.', functions: ['PromoteRegion', 'SwitchOver'] },
  {
    description: 'The steps of a failover that neither promote nor separate a cluster.',
    functions: [
      'AssessHealth',
      'OpenIncident',
      'RequestApproval',
      'CheckPromotion',
      'RequestSeparation',
      'PublishParameters',
      'UpdateDns',
      'VerifyCutover',
      'CloseIncident',
      'AskForHelp',
    ],
  },
  // `OpenBackup` is not included. With many caches, its authentication permissions and these steps' snapshot
  // permissions would not fit in one role.
  {
    description: 'The steps of a backup that do not authenticate to the cache.',
    functions: ['TakeSnapshot', 'ExportSnapshot', 'WriteManifest', 'PruneBackups', 'CloseBackup'],
  },
  {
    description: 'The steps of a restore that neither create a cluster nor warm it up.',
    functions: ['OpenRestore', 'CheckCluster', 'PublishCache', 'CloseRestore'],
  },
  {
    description: 'The steps of a game day that do not pause writes.',
    functions: ['OpenGameDay', 'TryAlarmPath', 'MoveAway', 'AwaitServices', 'WatchSoak', 'MoveHome', 'JudgeGameDay'],
  },
];

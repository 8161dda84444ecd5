/** Functions that share a role with `compact`. SECURITY.md says what each class may do. */
export interface PrivilegeClass {
  /** The description of the role. */
  readonly description: string;
  /**
   * The role is the one that the first function has without `compact`, so that policies which name it stay valid. That
   * function is created first and has no `SmallRole`: its statements then stay in place while a stack is updated.
   */
  readonly functions: readonly string[];
}

/** A function that is in no class keeps a role of its own. The functions in the VPC are a class too: see `Shared`. */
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
  // `OpenBackup` stays apart. With many caches, its logins and these steps' snapshots would not fit into one role.
  {
    description: 'The steps of a backup that do not log in to the cache.',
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

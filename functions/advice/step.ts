import type { DnsClients } from '../contract/dns-clients.ts';
import type { Region } from '../contract/region.ts';
import type { RegionalIssue } from './facts.ts';

interface WithRegion {
  readonly region: Region;
}

/** Every step that an operator may have to take next, with its arguments. */
export interface StepArguments {
  Nothing: object;
  LookAgain: { readonly unreadable: readonly string[] };
  Deploy: object;
  AwaitPublication: object;
  RemoveDatastore: object;

  Answer: WithRegion;
  AnswerThoughServed: WithRegion;
  ChooseRequest: object;
  FollowRun: WithRegion;
  FollowGameDay: object;
  FollowTakeover: object;
  AwaitChecks: WithRegion;
  AwaitChange: object;
  AwaitPromotion: WithRegion & { readonly calledAt: number; readonly until: number };
  CallSupport: WithRegion & { readonly calledAt: number };

  Rebuild: WithRegion;
  KeepWritersAway: WithRegion & { readonly isConfirmed?: boolean | undefined };
  FindPrimary: object;
  Publish: WithRegion;
  PointClients: { readonly misdirectedRegions: readonly Region[] };
  PointDnsClients: { readonly dns: DnsClients };

  FailOver: WithRegion & { readonly isDeclined: boolean };
  FailOverIfLost: WithRegion & { readonly isDeclined: boolean };
  DeferTo: WithRegion & { readonly preferred: Region };
  CheckSeparated: WithRegion;
  AskClients: object;
  AskOtherRegions: WithRegion;
  CorrectLogin: { readonly blockedStandby?: Region };
  FreeMemory: object;
  CloseConnections: object;
  RepairLink: WithRegion;
  RepairStandby: WithRegion;
  PublishByHand: WithRegion;
  RepairPrimary: WithRegion;
  RepairOnlyCluster: WithRegion;
  RepairUnlessCutOff: WithRegion;

  Correct: RegionalIssue;
  CheckLink: WithRegion;
  CheckClients: RegionalIssue;
  ReadAlarm: RegionalIssue;
  WatchObstacle: RegionalIssue;
  AwaitEnd: RegionalIssue;
  AwaitOutageEnd: WithRegion;
  AwaitRegion: WithRegion;
  AwaitReadiness: WithRegion;
  AwaitRecheck: WithRegion;
  CheckReconcile: WithRegion;
  Resume: WithRegion;
  EndCooldown: { readonly until: number };

  AwaitOtherRun: object;
  SeeStatus: object;
  TryAgain: object;
  SwitchOverElsewhere: WithRegion;
  SwitchOverInstead: object;
  SwitchOverLater: object;
  RemoveCause: object;
  OverrideIfWrong: object;
}

export type StepCode = keyof StepArguments;

/** The single next step. */
export type Step<Code extends StepCode = StepCode> = { [C in Code]: { readonly code: C } & StepArguments[C] }[Code];

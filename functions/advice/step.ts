import type { DnsClients } from '../contract/dns-clients.ts';
import type { Region } from '../contract/region.ts';
import type { Located } from './facts.ts';

interface In {
  readonly region: Region;
}

/** Every step that an operator may have to take next, with its arguments. */
export interface StepArguments {
  Nothing: object;
  LookAgain: { readonly unread: readonly string[] };
  Deploy: object;
  AwaitPublication: object;

  Answer: In;
  AnswerThoughServed: In;
  ChooseRequest: object;
  FollowRun: In;
  FollowGameDay: object;
  FollowTakeover: object;
  AwaitChecks: In;
  AwaitChange: object;
  AwaitPromotion: In & { readonly calledAt: number; readonly until: number };
  CallSupport: In & { readonly calledAt: number };

  Rebuild: In;
  KeepWritersAway: In;
  FindPrimary: object;
  Publish: In;
  PointClients: { readonly misled: readonly Region[] };
  PointDnsClients: { readonly dns: DnsClients };

  FailOver: In;
  FailOverIfLost: In;
  DeferTo: In & { readonly preferred: Region };
  CheckSeparated: In;
  AskClients: object;
  AskOtherRegions: In;
  CorrectLogin: object;
  FreeMemory: object;
  CloseConnections: object;
  RepairLink: In;
  RepairStandby: In;
  PublishByHand: In;
  RepairPrimary: In;
  RepairOnlyCluster: In;
  RepairUnlessCutOff: In;

  Correct: Located;
  CheckLink: In;
  CheckClients: Located;
  ReadAlarm: Located;
  WatchObstacle: Located;
  AwaitEnd: Located;
  AwaitOutageEnd: In;
  AwaitRegion: In;
  AwaitReadiness: In;
  AwaitRecheck: In;
  CheckReconcile: In;
  Resume: In;
  EndCooldown: { readonly until: number };

  AwaitOtherRun: object;
  SeeStatus: object;
  TryAgain: object;
  SwitchOverElsewhere: In;
  SwitchOverInstead: object;
  SwitchOverLater: object;
  RemoveCause: object;
  OverrideIfWrong: object;
}

export type StepCode = keyof StepArguments;

/** The single next step. */
export type Step<Code extends StepCode = StepCode> = { [C in Code]: { readonly code: C } & StepArguments[C] }[Code];

import { type Advice, advice, gdf, stackName, stating } from '../contract/advice.ts';
import type { Region } from '../contract/region.ts';
import { rowOf } from '../problems/problem.ts';
import { strandedTodo } from '../publication/dns-lines.ts';
import { timeOf } from '../shared/time.ts';
import type { Step, StepCode } from './step.ts';

type Task = Exclude<StepCode, 'Nothing'>;

/** A step for people. The words are the same on a page and in a terminal. Each of the two adds its own commands. */
export const wordsOf = <Code extends Task>(step: Step<Code>): Advice =>
  stating('Step', words[step.code](step), step.code);

/** The same for any step. `Nothing` has no words, because only `leadOf` may say that there is nothing to do. */
export const todoFor = (step: Step): Advice | undefined => (step.code === 'Nothing' ? undefined : wordsOf(step));

export const freeMemory =
  'Free memory in the cache: delete keys, let it evict keys (maxmemory-policy), or use larger nodes.';

/** `probe-ran` also fires for lack of data, until a Region's first health checks have reached CloudWatch. */
export const waitForFirstChecks = (region: Region): string =>
  `If ${region} was just deployed or has just come back, wait ten minutes.`;

const words: { readonly [Code in Task]: (step: Step<Code>) => Advice } = {
  LookAgain: ({ unread }) => `${new Intl.ListFormat('en-GB').format(unread)} could not be read from here.`,
  Deploy: () => advice`Deploy this datastore: npx cdk deploy "${stackName('*')}", or apply the export.`,
  AwaitPublication: () => 'After a first deployment, wait for Reconcile, which runs every minute.',

  Answer: ({ region }) => `A run in ${region} waits for approval.`,
  AnswerThoughServed: ({ region }) =>
    `A run in ${region} waits for approval, but the primary takes writes. Decline, unless you accept losing those that have not reached ${region}.`,
  ChooseRequest: () => 'Runs in several Regions wait for approval. Choose the Region that saw data last.',
  FollowRun: ({ region }) => `A run is at work in ${region}.`,
  FollowGameDay: () => 'A game day is at work. Repair nothing.',
  FollowTakeover: () => 'Do not fail over: a promotion is under way, and data arrives.',
  AwaitChecks: ({ region }) => `${region} was just made the primary, and its health checks do not show that yet.`,
  AwaitChange: () => 'Wait some minutes: the Global Datastore is changing.',
  AwaitPromotion: (step) => `Wait: ${unfinished(step)}. After ${timeOf(step.until)}, call AWS Support.`,
  CallSupport: (step) => `Call AWS Support: ${unfinished(step)}.`,

  Rebuild: ({ region }) => `Keep writers away from the old primary. Then rebuild the Global Datastore from ${region}.`,
  KeepWritersAway: ({ region }) => `If ${region} has taken over, keep writers away from every other Region.`,
  FindPrimary: () => 'Find out first which Region is the primary. Another Region may take writes.',
  Publish: ({ region }) => `If that lasts for two minutes, point clients to ${region}, which is the primary.`,
  PointClients: ({ misled }) =>
    `If that lasts for three minutes, point the clients of the parameter of ${misled.join(' and ')} to the primary by hand.`,
  PointDnsClients: ({ dns }) => strandedTodo(dns),

  FailOver: ({ region }) => `Decide whether to fail over to ${region}.`,
  FailOverIfLost: ({ region }) =>
    `Find out first whether clients can write. If they cannot, decide whether to fail over to ${region}.`,
  DeferTo: ({ region, preferred }) =>
    `Check first for a page from ${preferred}, which should take over. Fail over to ${region} only if ${preferred} cannot.`,
  CheckSeparated: ({ region }) =>
    `Find out whether clients can write to ${region}. No other Region has the writes since its separation.`,
  AskClients: () => 'Find out first whether clients can write. Perhaps only the health checks fail.',
  AskOtherRegions: ({ region }) =>
    `Check for a page from another Region, and check the AWS Health Dashboard. ${region} cannot read its own role, so it cannot take over.`,
  CorrectLogin: () =>
    'The primary refuses the health checks. Check their secret in each Region, and the permissions of their user. Clients with another login may still write.',
  FreeMemory: () => `${freeMemory} A failover does not help.`,
  CloseConnections: () =>
    'Close idle or leaked connections to the primary: it accepts no new ones. A failover does not help.',
  RepairLink: ({ region }) =>
    `Repair the network between ${region} and the primary. A failover would lose the writes that the primary takes meanwhile.`,
  RepairStandby: ({ region }) =>
    `Repair the cache in ${region}, or the access to it. It cannot be read, so it cannot take over.`,
  PublishByHand: ({ region }) =>
    `No run can promote ${region}: its cluster is leaving the Global Datastore, or has left. If clients should use it, see NotAMember in the runbook.`,
  RepairPrimary: ({ region }) => `Repair the cluster in ${region}, unless a page from a standby offers to take over.`,
  RepairOnlyCluster: ({ region }) => `Repair the cluster in ${region}: no other Region can take over.`,
  RepairUnlessCutOff: ({ region }) =>
    `Check first for a page from another Region: ${region} may be cut off, and another may take over. If not, repair the cluster in ${region}.`,

  Correct: ({ reason, region }) => advice`${reason} in ${region}: ${rowOf({ reason }).todo}`,
  CheckLink: ({ region }) =>
    `${region} gets no data from the primary. If that lasts, check the events of both clusters, and the AWS Health Dashboard.`,
  CheckClients: ({ reason, region }) =>
    `Your client alarm ${reason} fires in ${region}. If that lasts, check the network and the login of your applications.`,
  ReadAlarm: ({ reason, region }) =>
    reason === 'probe-ran'
      ? `${waitForFirstChecks(region)} Otherwise follow the runbook for probe-ran.`
      : `The alarm ${reason} fires in ${region}. Follow the runbook for that alarm.`,
  WatchObstacle: ({ reason, region }) => `${reason} in ${region} would stop a failover now.`,
  AwaitEnd: ({ reason }) => `The last check did not find ${reason}. If that lasts, a page says so in some minutes.`,
  AwaitOutageEnd: ({ region }) => `${region} has not seen the end of its outage. If that lasts, read its last page.`,
  AwaitRegion: ({ region }) => `Wait for ${region}, the old primary. It cannot take over until it is back.`,
  AwaitReadiness: ({ region }) => `${region} has not checked yet whether a failover would work. Wait a minute.`,
  AwaitRecheck: ({ region }) =>
    `Reconcile in ${region} skips its readiness checks during an outage. They resume within ten minutes of its end.`,
  CheckReconcile: ({ region }) =>
    `Reconcile in ${region} has not checked for two hours. See whether its schedule is enabled.`,
  Resume: ({ region }) => `The switch restricts automation in ${region}.`,
  EndCooldown: ({ until }) =>
    `The cooldown lasts until ${timeOf(until)}. Meanwhile another outage is paged, but you must start its failover yourself.`,

  AwaitOtherRun: () => 'Wait for the other run, which is named below. If it asks for approval, answer it.',
  SeeStatus: () =>
    advice`The situation has changed since this run checked. To see who can write, run ${gdf('status')}.`,
  TryAgain: () => 'Start the run again: its checks took too long.',
  SwitchOverElsewhere: ({ region }) =>
    `${region} is the primary already. To move it, start the switchover in the Region that should take over.`,
  SwitchOverInstead: () => 'Data still arrives from the primary. To move the primary, start the switchover below.',
  SwitchOverLater: () => 'Start the switchover again in some minutes, when the Global Datastore is available.',
  RemoveCause: () => 'The primary was not moved. Start the switchover again when the cause below is gone.',
  OverrideIfWrong: () => 'This run changed nothing. Override the guards below only if you know that they are wrong.',
};

const unfinished = ({ region, calledAt }: Step<'AwaitPromotion' | 'CallSupport'>): string =>
  `the promotion of ${region} was called at ${timeOf(calledAt)}, and ElastiCache has not finished it`;

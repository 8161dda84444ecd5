import type { Construct } from 'constructs';
import { assessOutage, type GrantProps } from './grants/all-grants.ts';
import { isAnnouncing } from './region-context.ts';
import { createTaskFactory, type TaskFunction } from './task-function.ts';

/**
 * Creates one function per Task state of the workflow, keyed by state name, with its permissions.
 *
 * Timeouts are nested: an SDK call times out before its function, which times out before the state's `TimeoutSeconds`.
 */
export const taskFunctions = (
  scope: Construct,
  { context, allow }: GrantProps,
): Readonly<Record<string, TaskFunction>> => {
  const closingGrants = [allow.publishPages, allow.emitEvents, allow.noteInJournal];
  const task = createTaskFactory(scope, context);
  const smallTask = createTaskFactory(scope, { config: context.config, isSmall: true });

  // Created first, because it creates the role for its privilege class.
  const assessHealth = task('AssessHealth', [
    ...assessOutage(allow),
    allow.changeJournal,
    allow.readRecords,
    allow.readProtections,
    allow.readSwitches,
    allow.readSubscriptions,
    allow.readConcurrency,
    allow.readClusterSettings,
    allow.nudgeOthers,
    allow.fenceCaches,
  ]);
  return {
    OpenIncident: smallTask('OpenIncident', [allow.readJournal, allow.changeJournal, allow.describeRuns]),
    AssessHealth: assessHealth,
    RequestApproval: smallTask('RequestApproval', [allow.readJournal, allow.changeJournal, allow.publishPages]),
    /**
     * Only `PromoteRegion` (after an outage) and `SwitchOver` (planned) have permission to change the primary Region.
     */
    PromoteRegion: task(
      'PromoteRegion',
      [...assessOutage(allow), allow.changeJournal, allow.promoteThisRegion, allow.publishPages],
      55,
    ),
    SwitchOver: task(
      'SwitchOver',
      [...assessOutage(allow), allow.changeJournal, allow.describeRuns, allow.promoteThisRegion, allow.fenceCaches],
      55,
    ),
    CheckPromotion: task(
      'CheckPromotion',
      [
        allow.readTopologyHere,
        allow.touchCaches,
        allow.fenceCaches,
        allow.useCredentials,
        allow.readJournal,
        allow.changeJournal,
      ],
      20,
    ),
    RequestSeparation: smallTask('RequestSeparation', [allow.readJournal, allow.changeJournal, allow.publishPages]),
    /**
     * The only function with permission to remove a cluster from its Global Datastore, and only if the datastore's
     * policy allows it.
     */
    SeparateRegion: task('SeparateRegion', [...assessOutage(allow), allow.changeJournal, allow.separateThisRegion], 45),
    PublishParameters: task('PublishParameters', [
      allow.readTopologyHere,
      allow.readJournal,
      allow.changeJournal,
      allow.readSwitch,
      allow.readOwnEndpoint,
      allow.readCopiesToWrite,
      allow.publishEndpoint,
      allow.nudgeOthers,
      ...(isAnnouncing(context) ? [allow.touchCaches, allow.useCredentials] : []),
    ]),
    UpdateDns: task('UpdateDns', [
      allow.readTopologyHere,
      allow.readJournal,
      allow.readSwitch,
      allow.readRecords,
      allow.changeRecords,
      allow.raiseFlags,
    ]),
    VerifyCutover: task('VerifyCutover', [
      allow.readOwnEndpoint,
      allow.touchCaches,
      allow.fenceCaches,
      allow.useCredentials,
    ]),
    CloseIncident: smallTask('CloseIncident', [
      ...closingGrants,
      allow.readJournal,
      allow.changeJournal,
      allow.nudgeHere,
    ]),
    AskForHelp: smallTask('AskForHelp', [...closingGrants, allow.readJournal, allow.changeJournal]),
  };
};

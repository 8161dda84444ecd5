import type { Construct } from 'constructs';
import { type GrantProps, getOutageAssessmentGrants } from './grants/all-grants.ts';
import { hasAnnouncePrimary } from './region-context.ts';
import { createTaskFactory, type TaskFunction } from './task-function.ts';

/**
 * Creates one function per Task state of the workflow, keyed by state name, with its permissions.
 *
 * Timeouts are nested: an SDK call times out before its function, which times out before the state's `TimeoutSeconds`.
 */
export const createFailoverTasks = (
  scope: Construct,
  { context, allow }: GrantProps,
): Readonly<Record<string, TaskFunction>> => {
  const closingGrants = [allow.publishPages, allow.emitEvents, allow.putJournalItems];
  const task = createTaskFactory(scope, context);
  const smallTask = createTaskFactory(scope, { config: context.config, usesSmallRole: true });

  // Created first, because it creates the role for its privilege class.
  const assessHealth = task('AssessHealth', [
    ...getOutageAssessmentGrants(allow),
    allow.updateJournal,
    allow.readRecords,
    allow.readProtections,
    allow.readSwitches,
    allow.readSubscriptions,
    allow.readConcurrency,
    allow.readClusterSettings,
    allow.triggerRemoteReconcile,
    allow.fenceCaches,
  ]);
  return {
    OpenIncident: smallTask('OpenIncident', [allow.readJournal, allow.updateJournal, allow.describeRuns]),
    AssessHealth: assessHealth,
    RequestApproval: smallTask('RequestApproval', [allow.readJournal, allow.updateJournal, allow.publishPages]),
    /**
     * Only `PromoteRegion` (after an outage) and `SwitchOver` (planned) have permission to change the primary Region.
     */
    PromoteRegion: task(
      'PromoteRegion',
      [
        ...getOutageAssessmentGrants(allow),
        allow.updateJournal,
        allow.promoteThisRegion,
        allow.fenceLocalCaches,
        allow.publishPages,
      ],
      55,
    ),
    SwitchOver: task(
      'SwitchOver',
      [
        ...getOutageAssessmentGrants(allow),
        allow.updateJournal,
        allow.describeRuns,
        allow.promoteThisRegion,
        allow.fenceCaches,
      ],
      55,
    ),
    CheckPromotion: task(
      'CheckPromotion',
      [
        allow.readLocalTopology,
        allow.readMembers,
        allow.touchCaches,
        allow.fenceCaches,
        allow.useCredentials,
        allow.readJournal,
        allow.updateJournal,
      ],
      20,
    ),
    RequestSeparation: smallTask('RequestSeparation', [allow.readJournal, allow.updateJournal, allow.publishPages]),
    /**
     * The only function with permission to remove a cluster from its Global Datastore, and only if the datastore's
     * policy allows it.
     */
    SeparateRegion: task(
      'SeparateRegion',
      [...getOutageAssessmentGrants(allow), allow.updateJournal, allow.separateThisRegion],
      45,
    ),
    PublishParameters: task('PublishParameters', [
      allow.readLocalTopology,
      allow.readJournal,
      allow.updateJournal,
      allow.readSwitch,
      allow.readLocalEndpoint,
      allow.readCopiesToWrite,
      allow.publishEndpoint,
      allow.triggerRemoteReconcile,
      ...(hasAnnouncePrimary(context) ? [allow.touchCaches, allow.useCredentials] : []),
    ]),
    UpdateDns: task('UpdateDns', [
      allow.readLocalTopology,
      allow.readJournal,
      allow.readSwitch,
      allow.readRecords,
      allow.changeRecords,
      allow.setFlags,
    ]),
    VerifyCutover: task('VerifyCutover', [
      allow.readLocalEndpoint,
      allow.touchCaches,
      allow.fenceCaches,
      allow.useCredentials,
    ]),
    CloseIncident: smallTask('CloseIncident', [
      ...closingGrants,
      allow.readJournal,
      allow.updateJournal,
      allow.triggerLocalReconcile,
    ]),
    AskForHelp: smallTask('AskForHelp', [...closingGrants, allow.readJournal, allow.updateJournal]),
  };
};

import type { ITable } from 'aws-cdk-lib/aws-dynamodb';
import type { RegionContext } from '../region-context.ts';
import type { Topics } from '../topic.ts';
import { cacheGrants } from './caches.ts';
import { flagGrants } from './flags.ts';
import { journalGrants } from './journal.ts';
import { observationGrants } from './observation.ts';
import { parameterGrants } from './parameters.ts';
import { recordGrants } from './records.ts';
import { executionGrants, notificationGrants } from './runs.ts';
import { serviceGrants } from './services.ts';

/** All permissions that a function in a member Region can be granted, keyed by name. */
export const createGrants = (
  context: RegionContext,
  { journal, topics }: { readonly journal: ITable; readonly topics: Topics },
) => ({
  ...cacheGrants(context),
  ...parameterGrants(context),
  ...recordGrants(context),
  ...flagGrants(context),
  ...observationGrants(context),
  ...journalGrants(journal),
  ...executionGrants(context),
  ...serviceGrants(context),
  ...notificationGrants(context, topics),
});
export type Grants = ReturnType<typeof createGrants>;

/** The props of a construct that creates functions. */
export interface GrantProps {
  readonly context: RegionContext;
  readonly allow: Grants;
}

/** The grants for reading a datastore's state. They include TouchCache, which writes the orchestrator's own keys. */
const getStateReadGrants = (allow: Grants) => [
  allow.readRoles,
  allow.readMembers,
  allow.touchCaches,
  allow.useCredentials,
  allow.readEndpoints,
  allow.readSwitch,
  allow.readAcknowledged,
  allow.readJournal,
];

/**
 * The grants for assessing an outage. `AssessHealth` assesses it first. `PromoteRegion`, `SwitchOver` and
 * `SeparateRegion` repeat the assessment just before they call ElastiCache.
 */
export const getOutageAssessmentGrants = (allow: Grants) => [
  ...getStateReadGrants(allow),
  allow.invokeWitness,
  allow.readAlarms,
];

/** The grants for deciding what to publish. The client alarms are read hourly and whenever replication has stopped. */
export const getPublicationGrants = (allow: Grants) => [...getStateReadGrants(allow), allow.readAlarms];

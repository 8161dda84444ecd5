import type { ITable } from 'aws-cdk-lib/aws-dynamodb';
import type { RegionContext } from '../region-context.ts';
import type { Topics } from '../topic.ts';
import { cacheGrants } from './caches.ts';
import { flagGrants } from './flags.ts';
import { journalGrants } from './journal.ts';
import { observationGrants } from './observation.ts';
import { parameterGrants } from './parameters.ts';
import { recordGrants } from './records.ts';
import { executionGrants, noticeGrants } from './runs.ts';
import { serviceGrants } from './services.ts';

/** All permissions that a function in a member Region can get, by name. */
export const grantsAt = (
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
  ...noticeGrants(context, topics),
});
export type Grants = ReturnType<typeof grantsAt>;

/** What a construct with functions is given. */
export interface Granted {
  readonly context: RegionContext;
  readonly allow: Grants;
}

/** What it takes to read the state of a datastore. The only write is that of a canary key. */
const readSituation = (allow: Grants) => [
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
 * What it takes to assess an outage. `AssessHealth` does it first. `PromoteRegion`, `SwitchOver` and
 * `SeparateRegion` repeat it just before they call ElastiCache.
 */
export const assessOutage = (allow: Grants) => [...readSituation(allow), allow.askWitness, allow.readAlarms];

/** What it takes to decide what to publish. The clients' alarms are read once data has stopped, and hourly. */
export const assessPublication = (allow: Grants) => [...readSituation(allow), allow.readAlarms];

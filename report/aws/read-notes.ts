import { DynamoDBClient, paginateQuery } from '@aws-sdk/client-dynamodb';
import { GetFunctionConfigurationCommand, LambdaClient } from '@aws-sdk/client-lambda';
import { fromItem } from '../../functions/aws/items.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { variables } from '../../functions/contract/settings.ts';
import type { DatastoreRegion } from './connect.ts';

/** The journal's record of a run, kept for reports. `Journal.note` writes it. */
export interface Note {
  /** The name of the execution. */
  readonly run: string;
  readonly workflow: 'failover' | 'game-day' | 'restore';
  readonly text: string;
  /** Seconds since the Unix epoch. Undefined for runs that moved the primary, whose records never expire. */
  readonly expiresAt: number | undefined;
}

/**
 * Parses an item name of the form `note#<execution>`, `note#game-day <execution>` or `note#restore <execution>`. Other
 * notes have a space elsewhere in their names, so they do not match.
 */
const parseItemName = (item: unknown): Pick<Note, 'run' | 'workflow'> | undefined => {
  const [, workflow, run] = /^note#(?:(game-day|restore) )?(\S+)$/.exec(String(item)) ?? [];
  if (run === undefined) return undefined;
  return { run, workflow: workflow === 'game-day' || workflow === 'restore' ? workflow : 'failover' };
};

/** Reads all run records for a datastore from a Region's journal, in no particular order. */
export const readNotes = async ({
  connect,
  deployment,
  region,
  datastore,
}: DatastoreRegion): Promise<readonly Note[]> => {
  const client = connect(DynamoDBClient, region);
  const query = {
    TableName: await readJournalTableName({ connect, deployment, region }),
    KeyConditionExpression: '#datastore = :datastore',
    ExpressionAttributeNames: { '#datastore': 'datastore' },
    ExpressionAttributeValues: { ':datastore': { S: datastore } },
  };
  const notes: Note[] = [];
  for await (const { Items = [] } of paginateQuery({ client }, query))
    for (const { item, text, expiresAt } of Items.map(fromItem)) {
      const run = parseItemName(item);
      if (!run || typeof text !== 'string') continue;
      notes.push({ ...run, text, expiresAt: typeof expiresAt === 'number' ? expiresAt : undefined });
    }
  return notes;
};

/** Reads the journal's table name, which CloudFormation generates, from the environment of `Reconcile`. */
export const readJournalTableName = async ({
  connect,
  deployment,
  region,
}: Omit<DatastoreRegion, 'datastore'>): Promise<string> => {
  const command = new GetFunctionConfigurationCommand({ FunctionName: deploymentNames(deployment).reconcile });
  const { Environment } = await connect(LambdaClient, region).send(command);
  const name = Environment?.Variables?.[variables.journalTable];
  if (name === undefined)
    throw new Error(
      `${deploymentNames(deployment).reconcile} in ${region} does not specify a journal table: redeploy it`,
    );
  return name;
};

import { DynamoDBClient, GetItemCommand } from '@aws-sdk/client-dynamodb';
import { fromItem, toItem } from '../../functions/aws/items.ts';
import { RestartRecord, restartKey } from '../../functions/contract/restarts.ts';
import type { DatastoreRegion } from './connect.ts';
import { readJournalTableName } from './read-notes.ts';

/** Reads the state that `Restart` has recorded in a Region. Undefined before its first pass. */
export const readRestarts = async (datastoreRegion: DatastoreRegion): Promise<RestartRecord | undefined> => {
  const command = new GetItemCommand({
    TableName: await readJournalTableName(datastoreRegion),
    Key: toItem(restartKey),
  });
  const { Item } = await datastoreRegion.connect(DynamoDBClient, datastoreRegion.region).send(command);
  return Item && RestartRecord.parse(fromItem(Item).note);
};

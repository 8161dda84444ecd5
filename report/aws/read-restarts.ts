import { DynamoDBClient, GetItemCommand } from '@aws-sdk/client-dynamodb';
import { fromItem, toItem } from '../../functions/aws/items.ts';
import { RestartNote, restartKey } from '../../functions/contract/restarts.ts';
import type { Place } from './connect.ts';
import { journalOf } from './read-notes.ts';

/** Reads the state that `Restart` has recorded in a Region. Undefined before its first pass. */
export const readRestarts = async (place: Place): Promise<RestartNote | undefined> => {
  const command = new GetItemCommand({ TableName: await journalOf(place), Key: toItem(restartKey) });
  const { Item } = await place.connect(DynamoDBClient, place.region).send(command);
  return Item && RestartNote.parse(fromItem(Item).note);
};

import { DynamoDBClient, GetItemCommand, PutItemCommand, UpdateItemCommand } from '@aws-sdk/client-dynamodb';
import type * as z from 'zod';
import { formatZodIssues } from '../contract/problems.ts';
import { variables } from '../contract/settings.ts';
import type { Runtime } from '../middleware/runtime.ts';
import { requireSetting } from '../middleware/settings.ts';
import { createClientCache } from './clients.ts';
import { fromItem, toAttribute, toItem } from './items.ts';
import { ignoreError } from './responses.ts';

/** An item's key: partition key `datastore` and sort key `item`. */
interface Key {
  readonly datastore: string;
  readonly item: string;
}

/** A conditional update. `#name` refers to an attribute, and `:name` to a field of `values`. */
interface ConditionalUpdate {
  readonly set?: string;
  readonly remove?: string;
  readonly condition: string;
  /** The attributes whose names are not their placeholders. */
  readonly names?: Readonly<Record<string, string>>;
  readonly values: Readonly<Record<string, unknown>>;
  readonly signal?: AbortSignal;
}

/** The journal table in this Region. Items are read whole and validated against a schema. Updates are conditional. */
export const journalTable = (runtime: Runtime) => {
  const { region, journalTable } = runtime.settings;
  const TableName = requireSetting(journalTable, variables.journalTable);
  const client = createClientCache(runtime, (options) => new DynamoDBClient(options));

  return {
    /**
     * A strongly consistent read. Throws if the item does not match the schema, because an unreadable journal must not
     * look empty.
     */
    read: async <T>(key: Key, schema: z.ZodType<T>): Promise<T | undefined> => {
      const { Item } = await client(region).send(
        new GetItemCommand({ TableName, Key: toItem(key), ConsistentRead: true }),
      );
      if (Item === undefined) return undefined;
      const { item: _, ...members } = fromItem(Item);
      const parsed = schema.safeParse(members);
      if (parsed.success) return parsed.data;
      throw new Error(`journal item ${key.datastore}/${key.item}: ${formatZodIssues(parsed.error, 'item')}`);
    },

    write: async (key: Key, members: object): Promise<void> => {
      await client(region).send(new PutItemCommand({ TableName, Item: toItem({ ...members, ...key }) }));
    },

    /** Like `write`, but returns false if the item exists and the given attribute no longer has the expected value. */
    replace: async (
      key: Key,
      members: object,
      { member, expected: expectedValue, signal }: { member: string; expected: unknown; signal?: AbortSignal },
    ): Promise<boolean> => {
      const command = new PutItemCommand({
        TableName,
        Item: toItem({ ...members, ...key }),
        ConditionExpression: `attribute_not_exists(#member)${expectedValue === undefined ? '' : ' OR #member = :was'}`,
        ExpressionAttributeNames: { '#member': member },
        ...(expectedValue !== undefined && { ExpressionAttributeValues: { ':was': toAttribute(expectedValue) } }),
      });
      return isWritten(client(region).send(command, { abortSignal: signal }));
    },

    /** An atomic compare-and-set. Returns false if the condition failed and nothing was written. */
    change: async (
      key: Key,
      { set, remove, condition, names, values, signal }: ConditionalUpdate,
    ): Promise<boolean> => {
      const update = [set && `SET ${set}`, remove && `REMOVE ${remove}`].filter(Boolean).join(' ');
      const definedValues = Object.entries(values).filter(([, value]) => value !== undefined);
      const command = new UpdateItemCommand({
        TableName,
        Key: toItem(key),
        UpdateExpression: update,
        ConditionExpression: condition,
        // Every attribute name uses a placeholder, because many of them are reserved words in DynamoDB.
        ExpressionAttributeNames: Object.fromEntries(
          [...`${update} ${condition}`.matchAll(/#(\w+)/g)].map(([placeholder, name = '']) => [
            placeholder,
            names?.[name] ?? name,
          ]),
        ),
        ...(definedValues.length > 0 && {
          ExpressionAttributeValues: Object.fromEntries(
            definedValues.map(([name, value]) => [`:${name}`, toAttribute(value)]),
          ),
        }),
      });
      return isWritten(client(region).send(command, { abortSignal: signal }));
    },
  };
};

const isWritten = async (call: Promise<unknown>): Promise<boolean> =>
  (await ignoreError('ConditionalCheckFailedException', call)) !== undefined;

import type { Clock } from '../../clock.ts';
import type { History } from '../../history.ts';
import { AwsError, type Call, describeEffectCause, type Operation, type Service } from '../service.ts';
import {
  applyItemUpdate,
  type DynamoJson,
  evaluateItemCondition,
  getExpressionBindings,
  getKeyCondition,
  type Item,
  isObject,
  itemCondition,
  itemUpdate,
  rejectUnsupportedInput,
  toPlainItem,
} from './dynamodb/evaluate.ts';

/** The CloudFormation properties of an `AWS::DynamoDB::Table` or `AWS::DynamoDB::GlobalTable`. */
interface TableProperties {
  readonly TableName: string;
  readonly KeySchema: unknown;
  readonly AttributeDefinitions: unknown;
  readonly BillingMode?: unknown;
}

export interface Dynamodb extends Service {
  /** Creates the table if it does not exist. Idempotent. */
  readonly ensureTable: (region: string, properties: TableProperties) => Promise<{ readonly arn: string }>;
  /** Returns an item from the Region's only table, as plain values. */
  readonly item: (region: string, key: Readonly<Record<string, string>>) => Record<string, unknown> | undefined;
  /** Backs up the Region's only table. The returned function restores the backup. */
  readonly save: (region: string) => () => void;
  /** Deletes an item directly, bypassing the API and IAM. */
  readonly deleteItem: (region: string, key: Readonly<Record<string, string>>) => void;
}

interface DynamodbDependencies {
  readonly clock: Clock;
  readonly history: History;
  readonly account: string;
  readonly regions: readonly string[];
}

interface Table {
  readonly properties: TableProperties;
  readonly createdAt: number;
  /** The key attributes, partition key first. */
  readonly keys: readonly string[];
  readonly items: Map<string, Item>;
}

/**
 * An in-memory DynamoDB with the features needed to use and inspect the journal. A contract test compares it with
 * dynalite. Unsupported requests are rejected, never partially applied. Every call takes effect within one turn of the
 * event loop.
 */
export const createDynamodb = ({ clock, history, account, regions }: DynamodbDependencies): Dynamodb => {
  const tablesByRegion = new Map(regions.map((region) => [region, new Map<string, Table>()]));
  const getTables = (region: string): Map<string, Table> => {
    const tables = tablesByRegion.get(region);
    if (!tables) throw new AwsError('UnrecognizedClientException', `The sandbox has no DynamoDB in ${region}.`);
    return tables;
  };
  const getTable = ({ TableName }: DynamoJson, { region }: Pick<Call, 'region'>): Table => {
    const table = getTables(region).get(String(TableName));
    if (!table) throw new AwsError('ResourceNotFoundException', 'Requested resource not found');
    return table;
  };
  const getOnlyTable = (region: string): Table | undefined => [...getTables(region).values()][0];
  const buildTableArn = (region: string, name: string): string => `arn:aws:dynamodb:${region}:${account}:table/${name}`;

  const createWriteOperation =
    (
      operation: string,
      computeItem: (oldItem: Item | undefined, input: DynamoJson, table: Table) => Item | undefined,
    ): Operation =>
    (input: DynamoJson, call) => {
      const { region } = call;
      rejectUnsupportedInput(input);
      const table = getTable(input, call);
      const key = encodeKey(table, input.Key ?? input.Item);
      const oldItem = table.items.get(key);
      if (
        input.ConditionExpression !== undefined &&
        !evaluateItemCondition(itemCondition(input), oldItem ?? {}, getExpressionBindings(input))
      )
        throw new AwsError('ConditionalCheckFailedException', 'The conditional request failed');
      const newItem = computeItem(oldItem, input, table);
      if (newItem) table.items.set(key, newItem);
      else table.items.delete(key);
      const detail = {
        table: input.TableName,
        key: toPlainItem(pickKeyAttributes(table, input.Key ?? input.Item)),
        ...(oldItem && { before: toPlainItem(oldItem) }),
        ...(newItem && { after: toPlainItem(newItem) }),
        ...describeEffectCause(call),
      };
      history.append({ kind: 'effect', region, name: `dynamodb:${operation}`, detail });
      return {};
    };

  /** Query and Scan: every matching item, sorted by key, in one page. */
  const listItems: Operation = (input: DynamoJson, call) => {
    rejectUnsupportedInput(input);
    const { items } = getTable(input, call);
    const keyFilter = input.KeyConditionExpression === undefined ? undefined : getKeyCondition(input);
    const sortedItems = [...items].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, item]) => item);
    const Items = sortedItems.filter(
      (item) => !keyFilter || evaluateItemCondition(keyFilter, item, getExpressionBindings(input)),
    );
    if (input.ScanIndexForward === false) Items.reverse();
    return { Items, Count: Items.length, ScannedCount: Items.length };
  };

  const operations: Record<string, Operation> = {
    GetItem: (input: DynamoJson, call) => {
      const table = getTable(input, call);
      const Item = table.items.get(encodeKey(table, input.Key));
      return Item ? { Item } : {};
    },
    PutItem: createWriteOperation('PutItem', (_, { Item }) => (isObject(Item) ? Item : {})),
    DeleteItem: createWriteOperation('DeleteItem', () => undefined),
    UpdateItem: createWriteOperation('UpdateItem', (oldItem, input, table) =>
      applyItemUpdate(itemUpdate(input), oldItem ?? pickKeyAttributes(table, input.Key), getExpressionBindings(input)),
    ),
    Query: listItems,
    Scan: listItems,
    ListTables: (_, { region }) => ({ TableNames: [...getTables(region).keys()].sort() }),
    DescribeTable: (input: DynamoJson, call) => {
      const { properties, createdAt, items } = getTable(input, call);
      const { TableName, KeySchema, AttributeDefinitions, BillingMode = 'PAY_PER_REQUEST' } = properties;
      const description = {
        TableName,
        TableArn: buildTableArn(call.region, TableName),
        KeySchema,
        AttributeDefinitions,
      };
      const state = { TableStatus: 'ACTIVE', CreationDateTime: createdAt / 1000, ItemCount: items.size };
      return { Table: { ...description, ...state, BillingModeSummary: { BillingMode } } };
    },
  };
  return {
    id: 'dynamodb',
    operations,
    ensureTable: async (region, properties) => {
      const tables = getTables(region);
      const { TableName, KeySchema } = properties;
      const keys = Array.isArray(KeySchema) ? KeySchema.map(({ AttributeName }) => String(AttributeName)) : [];
      if (!tables.has(TableName)) tables.set(TableName, { properties, createdAt: clock.now(), keys, items: new Map() });
      return { arn: buildTableArn(region, TableName) };
    },
    item: (region, key) => {
      const table = getOnlyTable(region);
      const item = table?.items.get(encodeStringKey(table, key));
      return item && toPlainItem(item);
    },
    save: (region) => {
      const table = getOnlyTable(region);
      const savedItems = new Map(table?.items);
      return () => {
        table?.items.clear();
        for (const [key, item] of savedItems) table?.items.set(key, item);
        history.append({ kind: 'fault', region, name: 'dynamodb:Restored', detail: { items: savedItems.size } });
      };
    },
    deleteItem: (region, key) => {
      const table = getOnlyTable(region);
      table?.items.delete(encodeStringKey(table, key));
      history.append({ kind: 'fault', region, name: 'dynamodb:Forgotten', detail: { key } });
    },
  };
};

const encodeStringKey = ({ keys }: Table, key: Readonly<Record<string, string>>): string =>
  keys.map((name) => `S:${key[name]}`).join('\n');

const pickKeyAttributes = ({ keys }: Table, item: unknown): Item =>
  Object.fromEntries(keys.flatMap((name) => (isObject(item) && name in item ? [[name, item[name]]] : [])));

const encodeKey = (table: Table, item: unknown): string => {
  const keyAttributes = pickKeyAttributes(table, item);
  return table.keys
    .map((name) => {
      const [[type, value] = []] = Object.entries(Object(keyAttributes[name]));
      if (type === undefined || value === '')
        throw new AwsError('ValidationException', 'The provided key element does not match the schema');
      return `${type}:${value}`;
    })
    .join('\n');
};

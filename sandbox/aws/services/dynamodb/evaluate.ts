import { AwsError } from '../../service.ts';
import { type Condition, type Operand, parseCondition, parseUpdate, type Update } from './expression.ts';

/** An object in DynamoDB's JSON wire format. */
export type DynamoJson = Readonly<Record<string, unknown>>;

/** An item or a key: typed values by attribute name. Items are immutable, so an update replaces the item. */
export type Item = DynamoJson;

export const isObject = (value: unknown): value is DynamoJson =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Converts typed attribute values to plain values, which are shorter in the history and easier for checkers to read.
 */
export const toPlainItem = (item: Item): Record<string, unknown> =>
  Object.fromEntries(Object.entries(item).map(([name, value]) => [name, toPlainValue(value)]));

const toPlainValue = (typedValue: unknown): unknown => {
  if (!isObject(typedValue)) return typedValue;
  const [[type, value] = []] = Object.entries(typedValue);
  if (type === 'N') return Number(value);
  if (type === 'NULL') return null;
  if (type === 'NS' && Array.isArray(value)) return value.map(Number);
  if (type === 'L' && Array.isArray(value)) return value.map(toPlainValue);
  if (type === 'M' && isObject(value)) return toPlainItem(value);
  return type === 'B' || type === 'BS' ? '(binary)' : value;
};

export const getExpressionBindings = (input: DynamoJson): Bindings => ({
  names: isObject(input.ExpressionAttributeNames) ? input.ExpressionAttributeNames : {},
  values: isObject(input.ExpressionAttributeValues) ? input.ExpressionAttributeValues : {},
});

const EXPRESSIONS = ['UpdateExpression', 'ConditionExpression', 'KeyConditionExpression'];
const SUPPORTED_MEMBERS = new Set([
  'TableName',
  'Key',
  'Item',
  'ConsistentRead',
  'ScanIndexForward',
  'ReturnConsumedCapacity',
  'ExpressionAttributeNames',
  'ExpressionAttributeValues',
  ...EXPRESSIONS,
]);

/** Rejects members that the sandbox does not support. Like DynamoDB, also rejects unused placeholders. */
export const rejectUnsupportedInput = (input: DynamoJson): void => {
  const unsupportedMember = Object.keys(input).find((member) => !SUPPORTED_MEMBERS.has(member));
  if (unsupportedMember)
    throw new AwsError('ValidationException', `The sandbox's DynamoDB does not support ${unsupportedMember}`);
  const usedPlaceholders = new Set(EXPRESSIONS.flatMap((name) => String(input[name]).match(/[#:]\w+/g) ?? []));
  const { names, values } = getExpressionBindings(input);
  for (const [kind, placeholders] of Object.entries({ Names: names, Values: values })) {
    const unused = Object.keys(placeholders).filter((placeholder) => !usedPlaceholders.has(placeholder));
    if (unused.length === 0) continue;
    const keys = `keys: {${unused.join(', ')}}`;
    throw new AwsError(
      'ValidationException',
      `Value provided in ExpressionAttribute${kind} unused in expressions: ${keys}`,
    );
  }
};

/** Caches parsed expressions. There are only a few, and every run uses the same ones. */
const memoise = <T>(parse: (text: string) => T): ((text: string) => T) => {
  const cache = new Map<string, T>();
  return (text) => {
    const parsed = cache.get(text) ?? parse(text);
    cache.set(text, parsed);
    return parsed;
  };
};
const parseConditionCached = memoise(parseCondition);
const parseUpdateCached = memoise(parseUpdate);
export const itemCondition = (input: DynamoJson): Condition => parseConditionCached(String(input.ConditionExpression));
export const getKeyCondition = (input: DynamoJson): Condition =>
  parseConditionCached(String(input.KeyConditionExpression));
export const itemUpdate = (input: DynamoJson): Update => parseUpdateCached(String(input.UpdateExpression));

/** The placeholders (`#name` and `:value`) of one request. */
interface Bindings {
  readonly names: DynamoJson;
  readonly values: DynamoJson;
}

export const evaluateItemCondition = (condition: Condition, item: Item, placeholderBindings: Bindings): boolean => {
  switch (condition.kind) {
    case 'and':
      return condition.parts.every((part) => evaluateItemCondition(part, item, placeholderBindings));
    case 'or':
      return condition.parts.some((part) => evaluateItemCondition(part, item, placeholderBindings));
    case 'not':
      return !evaluateItemCondition(condition.part, item, placeholderBindings);
    case 'exists':
      return (getAtPath(item, condition.path, placeholderBindings) !== undefined) === condition.wanted;
    case 'compare': {
      const [left, right] = [
        resolveOperand(condition.left, item, placeholderBindings),
        resolveOperand(condition.right, item, placeholderBindings),
      ];
      return compareValues(condition.operator, left, right);
    }
  }
};

/**
 * Returns the item after an update. Every SET reads the original item. Throws if an expression reads a missing
 * attribute or modifies a map that does not exist.
 */
export const applyItemUpdate = (update: Update, item: Item, placeholderBindings: Bindings): Item => {
  const values = update.set.map(({ path, value }) => {
    const resolvedValue = resolveOperand(value, item, placeholderBindings);
    if (resolvedValue === undefined)
      throw validationError('The provided expression refers to an attribute that does not exist in the item');
    return { path: path.map((name) => resolveName(name, placeholderBindings)), found: resolvedValue };
  });
  let next = item;
  for (const { path, found: resolvedValue } of values) next = withValue(next, path, resolvedValue);
  for (const path of update.remove)
    next = withValue(
      next,
      path.map((name) => resolveName(name, placeholderBindings)),
      undefined,
    );
  return next;
};

const withValue = (item: Item, [name = '', ...rest]: readonly string[], value: unknown): Item => {
  if (rest.length > 0) {
    const child = item[name];
    if (!isObject(child) || !isObject(child.M))
      throw validationError('The document path provided in the update expression is invalid for update');
    return { ...item, [name]: { M: withValue(child.M, rest, value) } };
  }
  if (value !== undefined) return { ...item, [name]: value };
  const { [name]: _, ...others } = item;
  return others;
};

const resolveOperand = (operand: Operand, item: Item, placeholderBindings: Bindings): unknown =>
  'value' in operand
    ? resolveValue(operand.value, placeholderBindings)
    : getAtPath(item, operand.path, placeholderBindings);

const resolveValue = (placeholder: string, { values }: Bindings): unknown => {
  if (placeholder in values) return values[placeholder];
  throw validationError(
    `Invalid ConditionExpression: An expression attribute value used in expression is not defined; attribute value: ${placeholder}`,
  );
};

const resolveName = (name: string, { names }: Bindings): string => (name.startsWith('#') ? String(names[name]) : name);

const getAtPath = (item: Item, path: readonly string[], placeholderBindings: Bindings): unknown => {
  let resolvedValue: unknown = { M: item };
  for (const name of path) {
    const members = isObject(resolvedValue) ? resolvedValue.M : undefined;
    resolvedValue = isObject(members) ? members[resolveName(name, placeholderBindings)] : undefined;
  }
  return resolvedValue;
};

/**
 * A missing attribute is neither equal to nor ordered against any value. The same applies to values of different types.
 */
const compareValues = (operator: string, left: unknown, right: unknown): boolean => {
  const [leftType, leftValue] = splitTypedValue(left);
  const [rightType, rightValue] = splitTypedValue(right);
  const isSameType = leftType !== undefined && leftType === rightType;
  const isEqual =
    isSameType && (leftType === 'N' ? Number(leftValue) === Number(rightValue) : deepEqual(leftValue, rightValue));
  if (operator === '=') return isEqual;
  if (operator === '<>') return !isEqual;
  if (!isSameType || (leftType !== 'N' && leftType !== 'S')) return false;
  const order =
    leftType === 'N'
      ? Math.sign(Number(leftValue) - Number(rightValue))
      : Buffer.compare(Buffer.from(String(leftValue)), Buffer.from(String(rightValue)));
  return { '<': order < 0, '<=': order <= 0, '>': order > 0, '>=': order >= 0 }[operator] ?? false;
};

const splitTypedValue = (value: unknown): readonly [string?, unknown?] =>
  isObject(value) ? (Object.entries(value)[0] ?? []) : [];

const deepEqual = (a: unknown, b: unknown): boolean => {
  if (a === b) return true;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((element, n) => deepEqual(element, b[n]));
  if (!isObject(a) || !isObject(b)) return false;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => key in b && deepEqual(a[key], b[key]));
};

const validationError = (message: string): AwsError => new AwsError('ValidationException', message);

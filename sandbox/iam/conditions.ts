import { type Condition, getConditionValue, matchesArn, matchesText, withVariables } from './policy.ts';

/** Condition keys and their values in one request. An array makes a key multivalued. */
export type Conditions = Readonly<Record<string, string | readonly string[]>>;

type Compare = (value: string, expectedValue: string) => boolean;

const equalsIgnoreCase: Compare = (value, expectedValue) => value.toLowerCase() === expectedValue.toLowerCase();
/** https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_elements_condition_operators.html */
const operators: Readonly<Record<string, Compare>> = {
  StringEquals: (value, expectedValue) => value === expectedValue,
  StringEqualsIgnoreCase: equalsIgnoreCase,
  StringLike: (value, expectedValue) => matchesText(expectedValue, value),
  ArnEquals: (value, expectedValue) => matchesArn(expectedValue, value),
  ArnLike: (value, expectedValue) => matchesArn(expectedValue, value),
  Bool: equalsIgnoreCase,
};

/** Each of these operators is the negation of the operator that it maps to. */
const negatedOperators: Readonly<Record<string, string>> = {
  StringNotEquals: 'StringEquals',
  StringNotEqualsIgnoreCase: 'StringEqualsIgnoreCase',
  StringNotLike: 'StringLike',
  ArnNotEquals: 'ArnEquals',
  ArnNotLike: 'ArnLike',
};

/** Whether all conditions are met. If the sandbox cannot evaluate a key or an operator, returns the reason instead. */
export const evaluateIamConditions = (
  conditions: readonly Condition[],
  request: Conditions,
): boolean | { readonly unknown: string } => {
  const results = conditions.map((condition) => evaluateCondition(condition, request));
  return results.find((result) => typeof result === 'object') ?? results.every((result) => result === true);
};

const evaluateCondition = (condition: Condition, request: Conditions): boolean | { readonly unknown: string } => {
  const [, setOperator, name = '', ifExists] =
    /^(?:(ForAllValues|ForAnyValue):)?(.+?)(IfExists)?$/.exec(condition.operator) ?? [];
  const requestValues = getConditionValue(request, condition.key);
  if (requestValues === undefined && !isSupportedKey(condition.key))
    return { unknown: `the sandbox does not support the condition key ${condition.key}` };
  if (condition.operator === 'Null')
    return condition.values.some((v) => (v.toLowerCase() === 'true') === (requestValues === undefined));
  const compare = operators[name] ?? operators[negatedOperators[name] ?? ''];
  if (!compare || name === 'Null')
    return { unknown: `the sandbox does not evaluate the condition operator ${condition.operator}` };
  const patterns = condition.values.flatMap((value) => withVariables(value, request) ?? []);
  const equals = (value: string) => patterns.some((pattern) => compare(value, pattern));
  const isAccepted = name in negatedOperators ? (value: string) => !equals(value) : equals;
  if (requestValues === undefined) return ifExists !== undefined || passesWithMissingKey(setOperator, name);
  const values = typeof requestValues === 'string' ? [requestValues] : requestValues;
  if (setOperator === 'ForAllValues') return values.every(isAccepted);
  if (setOperator === 'ForAnyValue') return values.some(isAccepted);
  // AWS advises against using a multivalued key with a plain operator. The sandbox requires every value to match.
  return values.length > 0 && values.every(isAccepted);
};

/**
 * Whether a condition is met when the key is missing from the request. This is only true for ForAllValues and negated
 * plain operators.
 */
const passesWithMissingKey = (setOperator: string | undefined, name: string): boolean =>
  setOperator === 'ForAllValues' || (setOperator === undefined && name in negatedOperators);

/**
 * The condition keys that the sandbox sets whenever AWS would. A condition on any other key denies the request, because
 * it is unknown whether AWS would set that key.
 */
const supportedKeys: ReadonlySet<string> = new Set(
  [
    // https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_condition-keys.html
    'aws:RequestedRegion',
    'aws:SecureTransport',
    'aws:PrincipalArn',
    'aws:PrincipalAccount',
    'aws:PrincipalType',
    'aws:PrincipalIsAWSService',
    'aws:ViaAWSService',
    // Only present when an AWS service acts on behalf of one of its resources. Direct calls from a role do not have
    // these keys.
    'aws:SourceArn',
    'aws:SourceAccount',
    'cloudwatch:namespace',
    'cloudwatch:AlarmActions',
    'events:source',
    'events:detail-type',
    'kms:ViaService',
    'route53:ChangeResourceRecordSetsNormalizedRecordNames',
    'route53:ChangeResourceRecordSetsRecordTypes',
    'route53:ChangeResourceRecordSetsActions',
    's3:ResourceAccount',
    'secretsmanager:SecretId',
    'secretsmanager:VersionId',
    'secretsmanager:VersionStage',
    'ssm:Overwrite',
    'ssm:Recursive',
  ].map((key) => key.toLowerCase()),
);

const isSupportedKey = (key: string): boolean =>
  supportedKeys.has(key.toLowerCase()) || key.toLowerCase().startsWith('aws:principaltag/');

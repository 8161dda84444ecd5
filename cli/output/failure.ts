import { classifyCallFailure, isThrottled } from '../../functions/shared/call-result.ts';
import { describeBlockingPolicy, parseDeniedAction } from '../../functions/shared/denial.ts';
import { simplifyErrorMessage } from '../../functions/shared/errors.ts';
import type { CallResult } from '../../functions/views.ts';
import { terminal, withInterruptWarning } from './terminal.ts';
import { shellQuote } from './text.ts';
import { OutcomeUnknown, UsageError } from './usage-error.ts';

/** The target of a call, used to explain its failure. */
export interface CallTarget {
  readonly region: string;
  readonly account: string;
  readonly profile?: string | undefined;
  readonly isSandbox?: boolean;
  /** The stacks, and therefore their access policies, may not exist yet. */
  readonly isBeforeDeployment?: boolean;
}

/** Stands for the Region in the explanation of a failure that several Regions share. */
export const anyRegion = 'AWS';

const formatPlace = (region: string): string => (region === anyRegion ? '' : ` in ${region}`);

type Rule = readonly [pattern: RegExp, line: (match: RegExpExecArray, target: CallTarget) => string];

const formatSignInHint = ({ profile }: CallTarget): string =>
  `aws sso login${profile === undefined ? '' : ` --profile ${shellQuote(profile)}`}, or use new keys`;

/** Network failures between this machine and AWS. They can also be the cause of a credential provider error. */
const networkRules: readonly Rule[] = [
  [/\bProxyFailed: (.*)/, ([, text]) => `${text}: check HTTPS_PROXY and NO_PROXY`],
  [
    /\bCertificateRejected: ([^;]*)/,
    ([, text]) =>
      `the server's certificate is not trusted (${text}): specify the certificate authority in AWS_CA_BUNDLE`,
  ],
  [
    /^CredentialsProviderError: .*\b(TimeoutError|ENOTFOUND|EAI_AGAIN|ECONNREFUSED|E(?:NET|HOST)UNREACH)\b/,
    ([, code]) =>
      `no AWS credentials: the service that issues them is not responding (${code}). Check the network and HTTPS_PROXY, increase --timeout, or use a different --profile`,
  ],
];

const rejectedCredentialsPattern =
  /^(UnrecognizedClient|InvalidClientTokenId|InvalidSignature|SignatureDoesNotMatch|IncompleteSignature|AuthFailure)/;

const credentialRules: readonly Rule[] = [
  [
    /^\w*(ExpiredToken|RequestExpired|TokenRefreshRequired)|(session|token).{0,80}expired/i,
    (_, target) => `the AWS credentials have expired: renew them (${formatSignInHint(target)})`,
  ],
  [
    /^(CredentialsProviderError|TokenProviderError): (.*)/,
    ([, , text = ''], target) =>
      `no AWS credentials: ${/from any providers/.test(text) ? 'none were found' : text.replace(/\.$/, '')}. Sign in (${formatSignInHint(target)}) or specify a --profile`,
  ],
  [
    rejectedCredentialsPattern,
    (_, { region }) => `AWS rejected these credentials${formatPlace(region)}: check the keys, or specify a --profile`,
  ],
];

/** Each rule matches an error formatted as `Name: message` and explains how to fix it. The first match wins. */
const rules: readonly Rule[] = [
  ...networkRules,
  ...credentialRules,
  [/^(?:AccessDenied|AuthorizationError)\w*: (.*)/, ([, text = ''], target) => explainAccessDenied(text, target)],
  [
    /^Task(TimedOut|DoesNotExist)/,
    () => 'the approval request is closed: someone has already responded, or it has expired',
  ],
  [
    /^StateMachineDoesNotExist|^ResourceNotFoundException: Function not found/,
    (_, { region, account, isSandbox }) =>
      isSandbox
        ? `this resource does not exist${formatPlace(region)} in the sandbox: restart the sandbox with the same --config`
        : `this resource is not deployed${formatPlace(region)} in account ${account}: deploy it there, or use a different --profile`,
  ],
  [
    /^(?:(Global)?ReplicationGroup|CacheCluster|ServerlessCache)NotFound/,
    ([, isGlobal], { region }) =>
      `ElastiCache${formatPlace(region)} cannot find this ${isGlobal ? 'Global Datastore' : 'cluster'}: check its ID${isGlobal ? '' : ' and kind'} in the configuration, and check your --profile`,
  ],
  [
    /^TimeoutError|\b(ENOTFOUND|EAI_AGAIN|ECONN(REFUSED|RESET)|ETIMEDOUT|EPIPE|E(NET|HOST)UNREACH|socket hang up)\b/,
    (_, { region }) => `${region} is not responding`,
  ],
  [
    /^(Internal(Failure|Error|Server|Service)|ServiceUnavailable|ServiceException)/,
    (_, { region }) => `AWS returned an internal error${formatPlace(region)}: try again`,
  ],
];

const explainAccessDenied = (text: string, target: CallTarget): string => {
  const policy = describeBlockingPolicy(text);
  if (policy !== undefined) return `access is denied${formatPlace(target.region)}: ${policy}`;
  const denial = parseDeniedAction(text);
  if (!denial) return `AWS denied access${formatPlace(target.region)}: ${text}`;
  const { action, resource = '*' } = denial;
  return `the permission ${action} is missing${formatPlace(target.region)}${resource === '*' ? '' : ` on ${resource}`}: ${formatPermissionHint(action, target)}`;
};

const managedPolicies: ReadonlyMap<string, string> = new Map([
  ['elasticache', 'AmazonElastiCacheReadOnlyAccess'],
  ['lambda', 'AWSLambda_ReadOnlyAccess'],
  ['route53', 'AmazonRoute53ReadOnlyAccess'],
]);

const formatPermissionHint = (action: string, { isBeforeDeployment }: CallTarget): string => {
  const formatStackOutputHint = (output: string): string => `the policy in the stack output ${output} grants it`;
  if (/^sts:/.test(action)) return "both the role's trust policy and the caller's policy must allow it";
  if (isBeforeDeployment) {
    const policy = managedPolicies.get(action.replace(/:.*/, ''));
    return policy
      ? `the AWS managed policy ${policy} grants it`
      : 'docs/cli.md lists the permissions that gdf init requires';
  }
  if (/^states:SendTask/.test(action)) return formatStackOutputHint('ApproverPolicyArn');
  if (/^states:Start|^ssm:(Put|Delete)|^lambda:Invoke|^cloudwatch:Set/.test(action))
    return formatStackOutputHint('OperatorPolicyArn');
  return formatStackOutputHint('ReaderPolicyArn');
};

/** Explains a failed call in one line, with a remedy if one is known. */
export const explainFailure = (text: string, target: CallTarget): string => {
  for (const [pattern, formatMessage] of rules) {
    const match = pattern.exec(text);
    if (match) return formatMessage(match, target);
  }
  if (text.startsWith(target.region)) return text;
  const [, code, message = text] = /^(\w+): (.*)$/.exec(text) ?? [];
  if (isThrottled({ name: code }))
    return `AWS is throttling this account's calls${formatPlace(target.region)}: try again in a few seconds`;
  return `a call to ${target.region} failed: ${simplifyErrorMessage(message)}${code && code !== 'Error' ? ` (${code})` : ''}`;
};

/** Explains the calls that AWS rejected, listing each cause once. */
export const explainRejections = (
  results: readonly (CallResult<unknown> | undefined)[],
  target: CallTarget,
): readonly string[] => [
  ...new Set(results.flatMap((result) => (result?.outcome === 'refused' ? explainFailure(result.detail, target) : []))),
];

/** Prints a warning for each cause of a failed read. `what` follows "Could not". */
export const warnAboutFailedReads = (
  session: { readonly target: (region: string) => CallTarget },
  what: string,
  results: Iterable<readonly [region: string, result: CallResult<unknown>]>,
): void => {
  const causes = [...results].flatMap(([region, result]) =>
    result.outcome === 'answered' ? [] : explainFailure(result.detail, session.target(region)),
  );
  for (const cause of new Set(causes)) terminal.printMessage({ text: `Could not ${what}: ${cause}`, style: 'warn' });
};

/**
 * Whether a failure means that every call will fail, such as invalid credentials. Such a failure is reported only once.
 */
export const isCredentialFailure = (text: string): boolean => credentialRules.some(([pattern]) => pattern.test(text));

/**
 * Throws `UsageError` if the credentials are invalid and no Region responded. Credentials can be valid in some Regions
 * but not in others.
 */
export const assertValidCredentials = (
  session: { readonly target: (region: string) => CallTarget },
  results: Iterable<readonly [region: string, result: CallResult<unknown>]>,
): void => {
  const entries = [...results];
  if (entries.some(([, { outcome }]) => outcome === 'answered')) return;
  for (const [region, result] of entries)
    if (result.outcome !== 'answered' && isCredentialFailure(result.detail))
      throw new UsageError(explainFailure(result.detail, session.target(region)));
};

/** Whether a failure is caused by this machine's proxy or certificates. */
export const isLocalNetworkFailure = (text: string): boolean => networkRules.some(([pattern]) => pattern.test(text));

/** Whether a Region does not recognise the credentials. A Region that is not enabled returns the same error. */
export const isUnrecognisedCredentials = (text: string): boolean => rejectedCredentialsPattern.test(text);

/** Formats an error as `Name: message`, keeping only the first line of the message. */
export const formatErrorSummary = (error: unknown): string => {
  const { name = 'Error', message = String(error) } = Object(error);
  return `${name}: ${String(message).split('\n', 1).join()}`;
};

/** Sends a call. If it fails, throws `UsageError` with an explanation. */
export const callOrExplain = async <T>(
  target: CallTarget,
  call: () => Promise<T>,
  explain = explainFailure,
): Promise<T> => {
  try {
    return await call();
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(explain(formatErrorSummary(error), target), { cause: error });
  }
};

/**
 * Whether a failed call is known to have had no effect. The SDK retries a call that gets no response and reports only
 * the last error, so an earlier attempt may have succeeded.
 */
export const hadNoEffect = (error: unknown): boolean =>
  !(Object(Object(error).$metadata).attempts > 1) &&
  (classifyCallFailure(error) === 'refused' || isCredentialFailure(formatErrorSummary(error)));

/**
 * Sends a mutating call. If there is no response, throws `OutcomeUnknown` with the warning, because the call may have
 * succeeded.
 */
export const mutateOrExplain = async <T>(target: CallTarget, warning: string, call: () => Promise<T>): Promise<T> => {
  try {
    return await withInterruptWarning(warning, () => callOrExplain(target, call));
  } catch (error) {
    if (!(error instanceof UsageError) || hadNoEffect(error.cause)) throw error;
    throw new OutcomeUnknown(`${target.region} did not confirm the request. ${warning}`, { cause: error });
  }
};

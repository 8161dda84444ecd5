import type { CallResult } from '../functions/ports.ts';
import { failureKindOf, isThrottled } from '../functions/shared/call-result.ts';
import { deniedIn, policyInTheWay } from '../functions/shared/denial.ts';
import { plainMessage } from '../functions/shared/errors.ts';
import { interruptible } from './terminal.ts';
import { shellWord } from './text.ts';
import { OutcomeUnknown, UsageError } from './usage-error.ts';

/** The target of a call, used to explain its failure. */
export interface Place {
  readonly region: string;
  readonly account: string;
  readonly profile?: string | undefined;
  readonly isSandbox?: boolean;
  /** The stacks, and therefore their access policies, may not exist yet. */
  readonly isBeforeDeployment?: boolean;
}

type Rule = readonly [pattern: RegExp, line: (found: RegExpExecArray, place: Place) => string];

const login = ({ profile }: Place): string =>
  `aws sso login${profile === undefined ? '' : ` --profile ${shellWord(profile)}`}, or use new keys`;

/** Network failures between this machine and AWS. They can also be the cause of a credential provider error. */
const ofTheNetwork: readonly Rule[] = [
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

const rejected =
  /^(UnrecognizedClient|InvalidClientTokenId|InvalidSignature|SignatureDoesNotMatch|IncompleteSignature|AuthFailure)/;

const ofTheCredentials: readonly Rule[] = [
  [
    /^\w*(ExpiredToken|RequestExpired|TokenRefreshRequired)|(session|token).{0,80}expired/i,
    (_, place) => `the AWS credentials have expired: renew them (${login(place)})`,
  ],
  [
    /^(CredentialsProviderError|TokenProviderError): (.*)/,
    ([, , text = ''], place) =>
      `no AWS credentials: ${/from any providers/.test(text) ? 'none were found' : text.replace(/\.$/, '')}. Sign in (${login(place)}) or specify a --profile`,
  ],
  [rejected, (_, { region }) => `AWS rejected these credentials in ${region}: check the keys, or specify a --profile`],
];

/** Each rule matches an error formatted as `Name: message` and explains how to fix it. The first match wins. */
const rules: readonly Rule[] = [
  ...ofTheNetwork,
  ...ofTheCredentials,
  [/^(?:AccessDenied|AuthorizationError)\w*: (.*)/, ([, text = ''], place) => denial(text, place)],
  [
    /^Task(TimedOut|DoesNotExist)/,
    () => 'the approval request is closed: someone has already responded, or it has expired',
  ],
  [
    /^StateMachineDoesNotExist|^ResourceNotFoundException: Function not found/,
    (_, { region, account, isSandbox }) =>
      isSandbox
        ? `this resource does not exist in ${region} in the sandbox: restart the sandbox with the same --config`
        : `this resource is not deployed in ${region} in account ${account}: deploy it there, or use a different --profile`,
  ],
  [
    /^(?:(Global)?ReplicationGroup|CacheCluster|ServerlessCache)NotFound/,
    ([, isGlobal], { region }) =>
      `ElastiCache in ${region} cannot find this ${isGlobal ? 'Global Datastore' : 'cluster'}: check its ID${isGlobal ? '' : ' and kind'} in the configuration, and check your --profile`,
  ],
  [
    /^TimeoutError|\b(ENOTFOUND|EAI_AGAIN|ECONN(REFUSED|RESET)|ETIMEDOUT|EPIPE|E(NET|HOST)UNREACH|socket hang up)\b/,
    (_, { region }) => `${region} is not responding`,
  ],
  [
    /^(Internal(Failure|Error|Server|Service)|ServiceUnavailable|ServiceException)/,
    (_, { region }) => `AWS returned an internal error in ${region}: try again`,
  ],
];

const denial = (text: string, place: Place): string => {
  const policy = policyInTheWay(text);
  if (policy !== undefined) return `access is denied in ${place.region}: ${policy}`;
  const denied = deniedIn(text);
  if (!denied) return `AWS denied access in ${place.region}: ${text}`;
  const { action, resource = '*' } = denied;
  return `the permission ${action} is missing in ${place.region}${resource === '*' ? '' : ` on ${resource}`}: ${whoHas(action, place)}`;
};

const managedPolicies: ReadonlyMap<string, string> = new Map([
  ['elasticache', 'AmazonElastiCacheReadOnlyAccess'],
  ['lambda', 'AWSLambda_ReadOnlyAccess'],
  ['route53', 'AmazonRoute53ReadOnlyAccess'],
]);

const whoHas = (action: string, { isBeforeDeployment }: Place): string => {
  const inOutput = (output: string): string => `the policy in the stack output ${output} grants it`;
  if (/^sts:/.test(action)) return "both the role's trust policy and the caller's policy must allow it";
  if (isBeforeDeployment) {
    const policy = managedPolicies.get(action.replace(/:.*/, ''));
    return policy
      ? `the AWS managed policy ${policy} grants it`
      : 'docs/cli.md lists the permissions that gdf init requires';
  }
  if (/^states:SendTask/.test(action)) return inOutput('ApproverPolicyArn');
  if (/^states:Start|^ssm:(Put|Delete)|^lambda:Invoke|^cloudwatch:Set/.test(action))
    return inOutput('OperatorPolicyArn');
  return inOutput('ReaderPolicyArn');
};

/** Explains a failed call in one line, with a remedy if one is known. */
export const explain = (text: string, place: Place): string => {
  for (const [pattern, line] of rules) {
    const found = pattern.exec(text);
    if (found) return line(found, place);
  }
  if (text.startsWith(place.region)) return text;
  const [, code, message = text] = /^(\w+): (.*)$/.exec(text) ?? [];
  if (isThrottled({ name: code }))
    return `AWS is throttling this account's calls in ${place.region}: try again in a few seconds`;
  return `a call to ${place.region} failed: ${plainMessage(message)}${code && code !== 'Error' ? ` (${code})` : ''}`;
};

/** Explains the calls that AWS rejected, listing each cause once. */
export const refusalsAmong = (
  results: readonly (CallResult<unknown> | undefined)[],
  place: Place,
): readonly string[] => [
  ...new Set(results.flatMap((result) => (result?.outcome === 'refused' ? explain(result.detail, place) : []))),
];

/**
 * Whether a failure means that every call will fail, such as invalid credentials. Such a failure is reported only once.
 */
export const concernsAllCalls = (text: string): boolean => ofTheCredentials.some(([pattern]) => pattern.test(text));

/**
 * Throws `UsageError` if the credentials are invalid and no Region responded. Credentials can be valid in some Regions
 * but not in others.
 */
export const refuseBadCredentials = (
  session: { readonly place: (region: string) => Place },
  results: Iterable<readonly [region: string, result: CallResult<unknown>]>,
): void => {
  const all = [...results];
  if (all.some(([, { outcome }]) => outcome === 'answered')) return;
  for (const [region, result] of all)
    if (result.outcome !== 'answered' && concernsAllCalls(result.detail))
      throw new UsageError(explain(result.detail, session.place(region)));
};

/** Whether a failure is caused by this machine's proxy or certificates. */
export const isLocalNetworkFailure = (text: string): boolean => ofTheNetwork.some(([pattern]) => pattern.test(text));

/** Whether a Region does not recognise the credentials. A Region that is not enabled returns the same error. */
export const isRejected = (text: string): boolean => rejected.test(text);

/** Formats an error as `Name: message`, keeping only the first line of the message. */
export const errorText = (error: unknown): string => {
  const { name = 'Error', message = String(error) } = Object(error);
  return `${name}: ${String(message).split('\n', 1).join()}`;
};

/** Sends a call. If it fails, throws `UsageError` with an explanation. */
export const asked = async <T>(place: Place, call: () => Promise<T>): Promise<T> => {
  try {
    return await call();
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(explain(errorText(error), place), { cause: error });
  }
};

/**
 * Whether a failed call is known to have had no effect. The SDK retries a call that gets no response and reports only
 * the last error, so an earlier attempt may have succeeded.
 */
const hadNoEffect = (error: unknown): boolean =>
  !(Object(Object(error).$metadata).attempts > 1) &&
  (failureKindOf(error) === 'refused' || concernsAllCalls(errorText(error)));

/**
 * Sends a mutating call. If there is no response, throws `OutcomeUnknown` with the warning, because the call may have
 * succeeded.
 */
export const changed = async <T>(place: Place, warning: string, call: () => Promise<T>): Promise<T> => {
  try {
    return await interruptible(warning, () => asked(place, call));
  } catch (error) {
    if (!(error instanceof UsageError) || hadNoEffect(error.cause)) throw error;
    throw new OutcomeUnknown(`${place.region} did not confirm the request. ${warning}`, { cause: error });
  }
};

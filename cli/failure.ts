import type { CallResult } from '../functions/ports.ts';
import { failureKindOf, isThrottled } from '../functions/shared/call-result.ts';
import { deniedIn, policyInTheWay } from '../functions/shared/denial.ts';
import { plainMessage } from '../functions/shared/errors.ts';
import { interruptible } from './terminal.ts';
import { shellWord } from './text.ts';
import { OutcomeUnknown, UsageError } from './usage-error.ts';

/** The target of a call, for the line that explains its failure. */
export interface Place {
  readonly region: string;
  readonly account: string;
  readonly profile?: string | undefined;
  readonly isSandbox?: boolean;
  /** The stacks, and so their policies for people, may not exist yet. */
  readonly isBeforeDeployment?: boolean;
}

type Rule = readonly [pattern: RegExp, line: (found: RegExpExecArray, place: Place) => string];

const login = ({ profile }: Place): string =>
  `aws sso login${profile === undefined ? '' : ` --profile ${shellWord(profile)}`}, or new keys`;

/** Failures on the way to AWS. They may also be the cause inside an error of the credential provider. */
const ofTheNetwork: readonly Rule[] = [
  [/\bProxyFailed: (.*)/, ([, text]) => `${text}: check HTTPS_PROXY and NO_PROXY`],
  [
    /\bCertificateRejected: ([^;]*)/,
    ([, text]) => `the server's certificate is not trusted (${text}): name the certificate authority in AWS_CA_BUNDLE`,
  ],
  [
    /^CredentialsProviderError: .*\b(TimeoutError|ENOTFOUND|EAI_AGAIN|ECONNREFUSED|E(?:NET|HOST)UNREACH)\b/,
    ([, code]) =>
      `no AWS credentials: the service that issues them does not answer (${code}). Check the network and HTTPS_PROXY, raise --timeout, or choose another --profile`,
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
      `no AWS credentials: ${/from any providers/.test(text) ? 'none were found' : text.replace(/\.$/, '')}. Sign in (${login(place)}) or choose a --profile`,
  ],
  [
    rejected,
    (_, { region }) => `AWS in ${region} does not accept these credentials: check the keys, or choose a --profile`,
  ],
];

/** Matches an error, as `Name: message`, and explains it with a remedy. The first matching rule counts. */
const rules: readonly Rule[] = [
  ...ofTheNetwork,
  ...ofTheCredentials,
  [/^(?:AccessDenied|AuthorizationError)\w*: (.*)/, ([, text = ''], place) => denial(text, place)],
  [
    /^Task(TimedOut|DoesNotExist)/,
    () => 'the request for approval is closed: somebody has answered it, or it has expired',
  ],
  [
    /^StateMachineDoesNotExist|^ResourceNotFoundException: Function not found/,
    (_, { region, account, isSandbox }) =>
      isSandbox
        ? `the sandbox does not have this in ${region}: start it again with the same --config`
        : `this is not deployed in ${region} of account ${account}: deploy it there, or choose another --profile`,
  ],
  [
    /^(?:(Global)?ReplicationGroup|CacheCluster|ServerlessCache)NotFound/,
    ([, isGlobal], { region }) =>
      `ElastiCache in ${region} does not know this ${isGlobal ? 'Global Datastore' : 'cluster'}: check its id${isGlobal ? '' : ' and its kind'} in the configuration, and your --profile`,
  ],
  [
    /^TimeoutError|\b(ENOTFOUND|EAI_AGAIN|ECONN(REFUSED|RESET)|ETIMEDOUT|EPIPE|E(NET|HOST)UNREACH|socket hang up)\b/,
    (_, { region }) => `${region} does not answer`,
  ],
  [
    /^(Internal(Failure|Error|Server|Service)|ServiceUnavailable|ServiceException)/,
    (_, { region }) => `AWS in ${region} answers with an error of its own: try again`,
  ],
];

const denial = (text: string, place: Place): string => {
  const policy = policyInTheWay(text);
  if (policy !== undefined) return `access is denied in ${place.region}: ${policy}`;
  const denied = deniedIn(text);
  if (!denied) return `AWS in ${place.region} denies access: ${text}`;
  const { action, resource = '*' } = denied;
  return `the permission ${action} is missing in ${place.region}${resource === '*' ? '' : ` on ${resource}`}: ${whoHas(action, place)}`;
};

const managedPolicies: ReadonlyMap<string, string> = new Map([
  ['elasticache', 'AmazonElastiCacheReadOnlyAccess'],
  ['lambda', 'AWSLambda_ReadOnlyAccess'],
  ['route53', 'AmazonRoute53ReadOnlyAccess'],
]);

const whoHas = (action: string, { isBeforeDeployment }: Place): string => {
  const inOutput = (output: string): string => `the policy in the output ${output} of the stack has it`;
  if (/^sts:/.test(action)) return "the role's trust policy must allow it, and so must the caller's own policy";
  if (isBeforeDeployment) {
    const policy = managedPolicies.get(action.replace(/:.*/, ''));
    return policy ? `AWS's policy ${policy} has it` : 'docs/cli.md lists the permissions of gdf init';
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
    return `AWS in ${place.region} throttles the calls of this account: try again in a few seconds`;
  return `a call to ${place.region} failed: ${plainMessage(message)}${code && code !== 'Error' ? ` (${code})` : ''}`;
};

/** Explains the calls that AWS refused, each cause once. */
export const refusalsAmong = (
  results: readonly (CallResult<unknown> | undefined)[],
  place: Place,
): readonly string[] => [
  ...new Set(results.flatMap((result) => (result?.outcome === 'refused' ? explain(result.detail, place) : []))),
];

/** Whether a failure means that no call will work, such as invalid credentials. Then it is reported only once. */
export const concernsAllCalls = (text: string): boolean => ofTheCredentials.some(([pattern]) => pattern.test(text));

/** Throws `UsageError` if no Region answered and the credentials are invalid. Some Regions may accept them, others not. */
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

/** Whether a failure lies with the proxy or the certificates of this machine. */
export const isLocalNetworkFailure = (text: string): boolean => ofTheNetwork.some(([pattern]) => pattern.test(text));

/** Whether a Region does not know the credentials. That is also the answer of a Region that is not enabled. */
export const isRejected = (text: string): boolean => rejected.test(text);

/** An error as `Name: message`. Only the first line of the message is kept. */
export const errorText = (error: unknown): string => {
  const { name = 'Error', message = String(error) } = Object(error);
  return `${name}: ${String(message).split('\n', 1).join()}`;
};

/** Makes a call. If it fails, throws `UsageError` with the explanation. */
export const asked = async <T>(place: Place, call: () => Promise<T>): Promise<T> => {
  try {
    return await call();
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(explain(errorText(error), place), { cause: error });
  }
};

/**
 * Whether a failed call is known to have changed nothing. The SDK repeats a call that got no answer, and then only the
 * last error is known: the first call may have taken effect.
 */
const hadNoEffect = (error: unknown): boolean =>
  !(Object(Object(error).$metadata).attempts > 1) &&
  (failureKindOf(error) === 'refused' || concernsAllCalls(errorText(error)));

/**
 * Makes a call that changes something. If it got no answer, throws `OutcomeUnknown` with the warning, because it may have
 * taken effect.
 */
export const changed = async <T>(place: Place, warning: string, call: () => Promise<T>): Promise<T> => {
  try {
    return await interruptible(warning, () => asked(place, call));
  } catch (error) {
    if (!(error instanceof UsageError) || hadNoEffect(error.cause)) throw error;
    throw new OutcomeUnknown(`${place.region} gave no clear answer. ${warning}`, { cause: error });
  }
};

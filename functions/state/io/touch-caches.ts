import { isDeepStrictEqual } from 'node:util';
import type { Datastore } from '../../contract/config.ts';
import type { Epoch } from '../../contract/epoch.ts';
import type { Region } from '../../contract/region.ts';
import type { Credentials, Target, TestWrite, TouchResponse } from '../../contract/touch.ts';
import type { CallResult, MemberView, Ports } from '../../ports.ts';
import { attempt, attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import type { CheckedParameter } from '../targets.ts';
import { localTarget, publishedTarget } from '../targets.ts';

type TouchPorts = Pick<Ports, 'functions' | 'secrets'>;

/** The options for a `TouchCache` call. An omitted part is skipped and does not appear in the response. */
export interface TouchOptions {
  readonly here: Region;
  readonly name: string;
  readonly datastore: Pick<Datastore, 'access' | 'network' | 'announcePrimary'>;
  /** The local member. Every shard is read. */
  readonly member?: MemberView | undefined;
  /** A parameter that points to this Region as the primary. Its endpoint is used if `member` is missing. */
  readonly localParameter?: CheckedParameter;
  /** Writes this Region's heartbeat. */
  readonly beat?: boolean;
  /** Writes and reads back an expiring key on every shard of the local cache. */
  readonly canary?: boolean;
  /** Also counts the keys that expire. */
  readonly count?: boolean;
  /** Raises the key that identifies the primary to this epoch. With `announcePrimary`, the key is always read. */
  readonly announce?: Epoch;
  /** The published endpoint. An expiring key is written through its primary, as a client would. */
  readonly parameter?: CheckedParameter | undefined;
  /** Delegates that write to the primary Region, even if this network has a path to it. */
  readonly delegate?: boolean;
  readonly resolve?: readonly string[];
}

/**
 * Invokes `TouchCache`. If the function fails or a secret cannot be read, the result is `unknown`. No connection is
 * made to an unverified parameter: its write is `unknown`, with the verification failure as the reason. If this network
 * has no path to the published primary, the write is delegated to `TouchCache` in the primary Region.
 *
 * Cached credentials are only trusted while everything succeeds. After any failure, the secret is read again, and
 * changed credentials are tried immediately. A failure is therefore never caused by an outdated password.
 */
export const touchCaches = (ports: TouchPorts, options: TouchOptions): Promise<CallResult<TouchResponse>> =>
  attemptOrUnknown(async () => {
    const cachedCredentials = ports.secrets.kept?.(options.name);
    const first = cachedCredentials && (await touchWith(ports, options, cachedCredentials));
    if (first && isFullySuccessful(first)) return first;
    const currentCredentials = await ports.secrets.credentials(options.name, options.here);
    return first && isDeepStrictEqual(currentCredentials, cachedCredentials)
      ? first
      : touchWith(ports, options, currentCredentials);
  });

/** Whether every cache in the request responded without rejecting anything. */
const isFullySuccessful = ({ local, remote }: TouchResponse): boolean =>
  (local === undefined || (local.reach === 'alive' && [local, ...local.shards].every(({ refusal }) => !refusal))) &&
  (remote === undefined || remote.wrote);

const touchWith = async (
  { functions, secrets }: TouchPorts,
  { here, name, datastore, member, localParameter, parameter, delegate, ...requested }: TouchOptions,
  credentials: Credentials | undefined,
): Promise<TouchResponse> => {
  const { access } = datastore;
  const localAuth = { access, credentials };
  const local = member ? localTarget(member, localAuth) : localParameter && publishedTarget(localParameter, localAuth);
  // An IAM token is only valid for one cache. Other credentials are the same for all caches, and are only read once.
  const isSigned = access.auth !== 'none' && 'iam' in access.auth;
  const remote =
    parameter &&
    parameter.doubt === undefined &&
    publishedTarget(
      parameter,
      isSigned ? { access, credentials: await secrets.credentials(name, parameter.primaryRegion) } : localAuth,
    );
  const control = datastore.network[here]?.control;
  const there =
    parameter &&
    (delegate || !hasPath(datastore, { from: here, to: parameter.primaryRegion })) &&
    parameter.primaryRegion;
  const { beat = false, canary = false, count, resolve } = requested;
  const announce = requested.announce ?? (datastore.announcePrimary && 'read');
  const [response, delegated] = await Promise.all([
    functions.touch(name, {
      datastore: name,
      ...(local && { local: { target: local, beat, canary, ...(count && { count }), ...(announce && { announce }) } }),
      ...(remote && !there && { remote: { target: remote } }),
      ...(control && { control }),
      ...(resolve && { resolve: [...resolve] }),
    }),
    remote && there && delegateWrite(functions, { name, there, target: remote }),
  ]);
  if (delegated) return { ...response, remote: delegated };
  if (parameter?.doubt === undefined) return response;
  return {
    ...response,
    remote: { reach: 'unknown', wrote: false, detail: `no write was attempted: ${parameter.doubt}` },
  };
};

/** Whether the functions in one Region can connect to the cache in another. */
export const hasPath = ({ network }: TouchOptions['datastore'], { from, to }: { from: Region; to: Region }): boolean =>
  from === to || network[from]?.reachesOthers === true;

/**
 * Delegates a test write to another Region. A missing response says nothing about its cache. That Region may run an
 * earlier release, which rejects any unknown request member.
 */
const delegateWrite = async (
  functions: Ports['functions'],
  { name, there, target }: { name: string; there: Region; target: Target },
): Promise<TestWrite> => {
  const result = await attempt(() => functions.touch(name, { datastore: name, remote: { target } }, there));
  const why = result.outcome === 'answered' ? 'its response contains no write result' : result.detail;
  const detail = `TouchCache in ${there} ${result.outcome === 'dark' ? 'is not responding' : `did not return a result: ${why}`}`;
  const noResponse = { reach: 'unknown', wrote: false, detail } as const;
  return { ...(valueIfAnswered(result)?.remote ?? noResponse), delegatedTo: there };
};

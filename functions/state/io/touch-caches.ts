import { isDeepStrictEqual } from 'node:util';
import type { Datastore } from '../../contract/config.ts';
import type { Epoch } from '../../contract/epoch.ts';
import type { Region } from '../../contract/region.ts';
import type { Credentials, Target, TestWrite, TouchAnswer } from '../../contract/touch.ts';
import type { CallResult, MemberView, Ports } from '../../ports.ts';
import { attempt, attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import type { CheckedParameter } from '../targets.ts';
import { localTarget, publishedTarget } from '../targets.ts';

type TouchPorts = Pick<Ports, 'functions' | 'secrets'>;

/** What to touch. A part that is left out is not touched, and is not in the answer. */
export interface TouchOrder {
  readonly here: Region;
  readonly name: string;
  readonly datastore: Pick<Datastore, 'access' | 'network' | 'announcePrimary'>;
  /** This Region's own member: every shard of it is read. */
  readonly member?: MemberView | undefined;
  /** A parameter that names this Region as the primary. Its endpoint takes the place of a missing `member`. */
  readonly ownParameter?: CheckedParameter;
  /** Write this Region's heartbeat. */
  readonly beat?: boolean;
  /** Write and read back a key that expires, on every shard of this Region's own cache. */
  readonly canary?: boolean;
  /** Count the keys that expire, too. */
  readonly count?: boolean;
  /** Raise the key that names the primary to this epoch. With `announcePrimary` the key is always read. */
  readonly announce?: Epoch;
  /** What is published. A key that expires is written through its primary, as clients would do. */
  readonly parameter?: CheckedParameter | undefined;
  /** Have the primary's own Region make that write, even if this network has a path to it. */
  readonly delegate?: boolean;
  readonly resolve?: readonly string[];
}

/**
 * Lets `TouchCache` do what is asked for. If the function fails or a secret cannot be read, the result is `unknown`.
 * A parameter in doubt gets no connection: its write is `unknown`, with the doubt as the reason. If this network has no
 * path to the published primary, the `TouchCache` of the primary's own Region makes the write.
 *
 * A kept login is trusted only while all is well. After any flaw the secret is read, and a login that has changed is
 * tried at once. So bad news never rests on an old password.
 */
export const touchCaches = (ports: TouchPorts, order: TouchOrder): Promise<CallResult<TouchAnswer>> =>
  attemptOrUnknown(async () => {
    const kept = ports.secrets.kept?.(order.name);
    const first = kept && (await touchWith(ports, order, kept));
    if (first && isFlawless(first)) return first;
    const login = await ports.secrets.credentials(order.name, order.here);
    return first && isDeepStrictEqual(login, kept) ? first : touchWith(ports, order, login);
  });

/** Every cache that was touched has answered, and has refused nothing. */
const isFlawless = ({ local, remote }: TouchAnswer): boolean =>
  (local === undefined || (local.reach === 'alive' && [local, ...local.shards].every(({ refusal }) => !refusal))) &&
  (remote === undefined || remote.wrote);

const touchWith = async (
  { functions, secrets }: TouchPorts,
  { here, name, datastore, member, ownParameter, parameter, delegate, ...asked }: TouchOrder,
  credentials: Credentials | undefined,
): Promise<TouchAnswer> => {
  const { access } = datastore;
  const own = { access, credentials };
  const local = member ? localTarget(member, own) : ownParameter && publishedTarget(ownParameter, own);
  // An IAM token is valid for one cache only. Any other login is the same for all caches, and is read only once.
  const isSigned = access.auth !== 'none' && 'iam' in access.auth;
  const remote =
    parameter &&
    parameter.doubt === undefined &&
    publishedTarget(
      parameter,
      isSigned ? { access, credentials: await secrets.credentials(name, parameter.primaryRegion) } : own,
    );
  const control = datastore.network[here]?.control;
  const there =
    parameter &&
    (delegate || !hasPath(datastore, { from: here, to: parameter.primaryRegion })) &&
    parameter.primaryRegion;
  const { beat = false, canary = false, count, resolve } = asked;
  const announce = asked.announce ?? (datastore.announcePrimary && 'read');
  const [answer, delegated] = await Promise.all([
    functions.touch(name, {
      datastore: name,
      ...(local && { local: { target: local, beat, canary, ...(count && { count }), ...(announce && { announce }) } }),
      ...(remote && !there && { remote: { target: remote } }),
      ...(control && { control }),
      ...(resolve && { resolve: [...resolve] }),
    }),
    remote && there && writeThere(functions, { name, there, target: remote }),
  ]);
  if (delegated) return { ...answer, remote: delegated };
  if (parameter?.doubt === undefined) return answer;
  return { ...answer, remote: { reach: 'unknown', wrote: false, detail: `no write was tried: ${parameter.doubt}` } };
};

/** Whether the functions of one Region can connect to the cache of another. */
export const hasPath = ({ network }: TouchOrder['datastore'], { from, to }: { from: Region; to: Region }): boolean =>
  from === to || network[from]?.reachesOthers === true;

/**
 * Has another Region make a test write. Silence says nothing about its cache. That Region may run an earlier release,
 * which rejects any member of a request that it does not know.
 */
const writeThere = async (
  functions: Ports['functions'],
  { name, there, target }: { name: string; there: Region; target: Target },
): Promise<TestWrite> => {
  const result = await attempt(() => functions.touch(name, { datastore: name, remote: { target } }, there));
  const why = result.outcome === 'answered' ? 'its answer names no write' : result.detail;
  const detail = `TouchCache in ${there} ${result.outcome === 'dark' ? 'does not answer' : `gave no result: ${why}`}`;
  const silent = { reach: 'unknown', wrote: false, detail } as const;
  return { ...(valueIfAnswered(result)?.remote ?? silent), delegatedTo: there };
};

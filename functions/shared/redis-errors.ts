import { plainLine } from '../contract/plain-line.ts';
import type { Reach } from '../contract/touch.ts';
import { describeFailure, isNetworkFailure } from './errors.ts';
import { minReplicas } from './min-replicas.ts';

/** What a failed command or connection proves about a cache. */
export interface CacheFailure {
  readonly reach: Reach;
  /** The error code in the server's reply, such as READONLY. */
  readonly refusal?: string;
  /** The host does not exist in DNS. */
  readonly code?: 'NoSuchHost';
  readonly detail: string;
}

/** A part of the answer of `TouchCache` or `FenceCache`. Its `detail` quotes the server. */
interface Failed {
  readonly refusal?: string | undefined;
  readonly detail?: string | undefined;
}

/** An access string forbids a command, or `rename-commands` has given it another name. */
const commandRefusals: readonly string[] = ['NOPERM', 'UNKNOWNCOMMAND'];
const loginRefusals: readonly string[] = ['NOAUTH', 'WRONGPASS', ...commandRefusals];

/** Whether a cache refuses our own login, or a command to it. That proves nothing about clients, which may use others. */
export const isLoginRefusal = (refusal: string | undefined): refusal is string =>
  refusal !== undefined && loginRefusals.includes(refusal);

/** Refusals that every client of a shard gets. READONLY and MOVED are not among them: another node may take the write. */
const refusedToAll: readonly string[] = ['OOM', 'CLUSTERDOWN', 'LOADING', 'NOREPLICAS', 'MISCONF'];

/** Whether a failed write shows that its shard takes no writes. */
export const stopsWrites = ({ reach, refusal = '' }: CacheFailure): boolean =>
  reach === 'unreachable' || refusedToAll.includes(refusal);

/** Such a refusal in the message of an error. Step Functions passes on nothing else of it. */
export const refusalQuotedIn = (message: string): string | undefined =>
  message.match(/\b[A-Z]+\b/g)?.find((word) => refusedToAll.includes(word));

/** Whether a cache refuses writes because its memory is full. */
export const isFull = (refusal: string | undefined): boolean => refusal === 'OOM';

/** A refused write in words, to follow "answers". */
export const describeRefusal = ({ refusal, detail }: Failed & { readonly refusal: string }): string =>
  `${refusal} to a write${causes[refusal] ?? (refusal === 'ERR' && detail ? ` (${detail})` : '')}`;

const causes: Readonly<Record<string, string>> = {
  OOM: ', because its memory is full',
  MAXCLIENTS: ', because it has too many connections',
  NOREPLICAS: `, because it has fewer replicas than ${minReplicas} demands`,
};

/** Why a command failed, in words. Where the error code does not name the cause, the server's reply does. */
export const whyFailed = ({ refusal, detail }: Failed = {}): string =>
  refusal === undefined || refusal === 'ERR' || commandRefusals.includes(refusal)
    ? (detail ?? refusal ?? 'no answer')
    : `${refusal}${causes[refusal] ?? ''}`;

export const refusesLogin = 'refuses the login';

/** What `isLoginRefusal` means in words, to follow the name of a cache. Undefined for any other answer. */
export const describeLoginRefusal = ({ refusal, detail }: Failed): string | undefined =>
  isLoginRefusal(refusal)
    ? `${commandRefusals.includes(refusal) ? 'refuses a command' : refusesLogin} of TouchCache: ${whyFailed({ refusal, detail })}`
    : undefined;

/** The messages of ioredis for a connection that ended during a command. */
const closed = /^(Connection is closed|Stream isn't writeable)/;

/**
 * What a failure proves about the cache. An error reply of the server, whatever its code (READONLY, LOADING, OOM,
 * NOAUTH, …), is an answer: `alive`. `unreachable` means that the connection could not be made, broke, or stayed
 * silent. Anything else, such as a reply that makes no sense, is `unknown`.
 */
export const cacheFailureOf = (error: unknown): CacheFailure => {
  const { name, message, code } = textsOf(error);
  const reply = message.replace(/, with args beginning with:.*/s, '');
  const detail = plainLine((name === 'ReplyError' ? reply : describeFailure({ name, message })).slice(0, 200));
  if (name === 'ReplyError') return { reach: 'alive', refusal: errorCodeOf(message), detail };
  if (code === 'ENOTFOUND') return { reach: 'unreachable', code: 'NoSuchHost', detail };
  return { reach: isUnreachable(error) ? 'unreachable' : 'unknown', detail };
};

const isUnreachable = (error: unknown): boolean => {
  const { name, message, code, errors } = textsOf(error);
  // If several addresses were tried, each has its own error.
  if (errors.length > 0) return errors.every(isUnreachable);
  return name === 'TimeoutError' || closed.test(message) || isNetworkFailure(code);
};

/** The error code of a refused command. Throws the error again if it is no reply of the server. */
export const refusalOrThrow = (error: unknown): string => {
  const { refusal } = cacheFailureOf(error);
  if (refusal === undefined) throw error;
  return refusal;
};

/**
 * The fields of an error as text. They are read without `instanceof`, because errors may come from other realms and
 * other packages.
 */
const textsOf = (error: unknown) => {
  const { name = 'Error', message = '', code, errors } = Object(error);
  const text = typeof error === 'string' ? error : String(message);
  return { name: String(name), message: text, code: String(code), errors: Array.isArray(errors) ? errors : [] };
};

/** The error code: the first word of an error reply. Older servers send some errors as a sentence after ERR. */
const errorCodeOf = (message: string): string => {
  if (/max number of clients/i.test(message)) return 'MAXCLIENTS';
  if (/^-?ERR unknown (sub)?command/i.test(message)) return 'UNKNOWNCOMMAND';
  // The error of a script has the code somewhere in its text.
  if (/\bREADONLY\b|read only (replica|slave)/i.test(message)) return 'READONLY';
  return /^-?([A-Z][A-Z0-9_]*)\b/.exec(message)?.[1] ?? 'ERR';
};

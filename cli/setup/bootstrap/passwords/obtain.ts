import { text } from 'node:stream/consumers';
import { askUntilValid } from '../../../output/prompts.ts';
import { terminal } from '../../../output/terminal.ts';
import { warning } from '../../../output/text.ts';
import { UsageError } from '../../../output/usage-error.ts';
import type { BootstrapContext } from '../context.ts';
import { type Password, parseInput, readSource } from './read-source.ts';
import { assignSources, describeSource, type PasswordSource, parseSource, standardInput } from './source.ts';

export interface PasswordRequest {
  readonly cache: string;
  /** The source that the user chose earlier. */
  readonly remembered: PasswordSource | undefined;
  /** Likely sources. None is read until the user chooses it. */
  readonly suggestions: readonly PasswordSource[];
  /** Whether all copies have the same password, which can therefore be kept. */
  readonly hasCopies: boolean;
  readonly hasUserGroup: boolean;
}

export interface PasswordOptions {
  readonly passwordFrom: readonly string[];
  readonly canPrompt: boolean;
}

/**
 * Gets each cache's password from `--password-from`, its remembered source or a prompt, in that order. The result lacks
 * the caches for which none of them gave one. Read-only. Throws `UsageError`.
 */
export const obtainPasswords = async (
  context: BootstrapContext,
  { requests, passwordFrom, canPrompt }: PasswordOptions & { readonly requests: readonly PasswordRequest[] },
): Promise<ReadonlyMap<string, Password>> => {
  const sources = assignSources(
    passwordFrom,
    requests.map(({ cache }) => cache),
  );
  const piped = [...sources.keys()].filter((cache) => sources.get(cache) === standardInput);
  // At a terminal, standard input would echo the password, so `-` leads to the hidden prompt.
  const passwords = process.stdin.isTTY || piped.length === 0 ? new Map<string, Password>() : await readPiped(piped);
  for (const request of requests.filter(({ cache }) => !passwords.has(cache))) {
    const source = sources.get(request.cache) ?? getRememberedSource(context, request);
    if (source === undefined && !canPrompt) continue;
    const taken = [...passwords.values()].map((other) => other.source?.reference);
    const suggestions = request.suggestions.filter(({ reference }) => !taken.includes(reference));
    const password = await (typeof source === 'object'
      ? readSource(context, source)
      : prompt(context, { ...request, suggestions }));
    if (password) passwords.set(request.cache, password);
  }
  return passwords;
};

/** Anybody who can update the stack can edit the recorded source, and could supply a password from their own account. */
const getRememberedSource = (
  { deployment }: BootstrapContext,
  { cache, remembered }: PasswordRequest,
): PasswordSource | undefined => {
  if (!remembered || remembered.isConfigured || remembered.account === deployment.account) return remembered;
  throw new UsageError(
    `the bootstrap stack takes the password of ${cache} from another account (${remembered.account}): if you chose that source, add --password-from ${cache}=${remembered.reference}`,
  );
};

const readPiped = async (caches: readonly string[]): Promise<Map<string, Password>> => {
  const input = (await text(process.stdin)).trim();
  const values = caches.length === 1 ? [input] : input.split(/[\r\n]+/);
  if (values.length !== caches.length)
    throw new UsageError(`standard input: expected one line each for ${caches.join(', ')}`);
  return new Map(
    caches.map((cache, index) => [
      cache,
      { credentials: parseInput(values[index] ?? '', `standard input for ${cache}`) },
    ]),
  );
};

const prompt = async (context: BootstrapContext, request: PasswordRequest): Promise<Password | undefined> => {
  const { cache, suggestions, hasCopies, hasUserGroup } = request;
  terminal.printMessage(
    '',
    `Enter the password of ${cache}, or the ARN of the secret or parameter that holds it.${hasCopies ? ' Press Enter to keep the current copy.' : ''}`,
    ...suggestions.map((source, index) => `  Enter ${index + 1} for ${describeSource(source)}`),
  );
  const password = await askUntilValid(
    () => terminal.askHidden('Input (hidden): '),
    (input) => (input === '' ? undefined : resolveInput(context, { input, suggestions })),
  );
  if (!password || password.source) return password;
  const { credentials, typed } = password;
  // Nothing can verify a password until the functions use it.
  if ((await terminal.askHidden('Repeat the password: ')) !== typed) {
    terminal.printMessage(warning('The two inputs differ.'));
    return prompt(context, request);
  }
  const username = hasUserGroup && !credentials.username && (await terminal.ask('User name [default]: '));
  return { credentials: { ...credentials, ...(username && { username }) } };
};

const resolveInput = async (
  context: BootstrapContext,
  { input, suggestions }: Pick<PasswordRequest, 'suggestions'> & { readonly input: string },
): Promise<Password & { readonly typed?: string }> => {
  const source = suggestions.find(({ name }, index) => [name, `${index + 1}`].includes(input)) ?? parseSource(input);
  if (source) return readSource(context, source);
  if (input.startsWith('arn:')) throw new UsageError('your input: expected the ARN of a secret or a parameter');
  if (/^\d$/.test(input)) throw new UsageError('your input: that number is not listed');
  return { credentials: parseInput(input, 'your input'), typed: input };
};

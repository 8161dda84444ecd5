import { UsageError } from '../../../output/usage-error.ts';

/** Where a password is stored in AWS. */
export interface PasswordSource {
  /** The whole reference, in the syntax of `valueFrom` in an ECS task definition. */
  readonly reference: string;
  readonly service: string;
  readonly arn: string;
  readonly region: string;
  readonly account: string;
  readonly name: string;
  /** The key in a JSON secret. */
  readonly key: string | undefined;
  /** The configuration names this secret, so the functions already take their password from it. */
  readonly isConfigured?: boolean;
}

export const standardInput = '-';

const referencePattern =
  /^(arn:aws[\w-]*:(secretsmanager|ssm):([a-z0-9-]+):(\d{12}):(?:secret:|parameter(?=\/))([\w/+=.@-]+))(?::([\w.-]*):{0,2})?$/;

/** Undefined unless the text is the ARN of a secret, optionally with a JSON key, or of a parameter. Pure. */
export const parseSource = (reference: string): PasswordSource | undefined => {
  const [, arn, service = '', region = '', account = '', name = '', key] = referencePattern.exec(reference) ?? [];
  if (arn === undefined || (service === 'ssm' && key !== undefined)) return undefined;
  return { reference, service, arn, region, account, name, key: key || undefined };
};

/** A name alone would hide the account and the Region. */
export const describeSource = ({ arn, key }: PasswordSource): string => (key === undefined ? arn : `${key} in ${arn}`);

/**
 * Parses one value of `--password-from`. Its `UsageError` never repeats the value, which may be the password. Commands
 * call it first, or they would report the last word of `--password-from catalog PASSWORD` as a wrong argument. Pure.
 */
export const parsePasswordOption = (
  value: string,
): { readonly cache: string | undefined; readonly source: PasswordSource | typeof standardInput } => {
  const [, cache, text = ''] = /^(?:([\w-]+)=)?(.*)$/s.exec(value) ?? [];
  const source = text === standardInput ? standardInput : parseSource(text);
  if (source) return { cache, source };
  throw new UsageError(
    '--password-from: expected NAME=ARN for a secret or a parameter, or NAME=- for standard input. Do not pass the password itself',
  );
};

/** Maps each cache to its value of `--password-from`. Throws `UsageError`, which never repeats a value. Pure. */
export const assignSources = (
  values: readonly string[],
  caches: readonly string[],
): ReadonlyMap<string, PasswordSource | typeof standardInput> => {
  const sources = new Map<string, PasswordSource | typeof standardInput>();
  for (const value of values) {
    const { cache = caches.length === 1 ? caches[0] : undefined, source } = parsePasswordOption(value);
    if (caches.length === 0)
      throw new UsageError('--password-from: no cache needs a copy of its password: omit the option');
    if (cache === undefined || !caches.includes(cache))
      throw new UsageError(
        `--password-from: expected the value to start with ${caches.map((name) => `${name}=`).join(' or ')}`,
      );
    if (sources.has(cache)) throw new UsageError(`--password-from: specify ${cache} only once`);
    sources.set(cache, source);
  }
  return sources;
};

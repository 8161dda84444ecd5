import * as z from 'zod';
import { parseJson } from '../contract/parse-json.ts';
import type { Credentials } from '../contract/touch.ts';

/** What `parseCredentials` accepts, for error messages. */
export const credentialFormats =
  'only the AUTH token, a rediss:// URL with a password, or JSON with "password" and, optionally, "username"';

/**
 * Reads the credentials in the text of a secret, which is a bare AUTH token, a connection URL or JSON. Returns
 * `undefined` if it has no password, or several. A token contains no spaces or double quotes, so malformed JSON is never
 * sent to a cache as a password.
 * https://docs.aws.amazon.com/AmazonElastiCache/latest/APIReference/API_CreateReplicationGroup.html
 */
export const parseCredentials = (secret: string): Credentials | undefined => {
  const text = secret.trim();
  const isBareValue = /^[^\s"]+$/.test(text) && !/^\{.*\}$/.test(text);
  const credentials = isBareValue ? { password: text } : findInJson(parseJson(text));
  if (!credentials?.password.includes('://')) return credentials;
  const fromUrl = parseUrl(credentials.password);
  return fromUrl && { ...credentials, ...fromUrl };
};

const Secret = z.object({ username: z.string().optional(), password: z.string() });

/**
 * Without a `password` key, looks under keys such as `auth_token` or `REDIS_PASSWORD`, and then in connection URLs. The
 * values must agree. A secret may also contain passwords for other systems, so keys such as `token` or `db_password`
 * are never used.
 */
const findInJson = (json: unknown): Credentials | undefined => {
  const standard = Secret.safeParse(json).data;
  if (standard) return standard;
  const entries = Object.entries(Object(json));
  const findValues = (keyPattern: RegExp): readonly unknown[] => [
    ...new Set(entries.filter(([key]) => keyPattern.test(key.replace(/[-_]/g, ''))).map(([, value]) => value)),
  ];
  const passwords = findValues(/^(redis|valkey)?(password|authtoken)$/i);
  if (passwords.length === 0) return findInUrls(entries.map(([, value]) => value));
  const users = findValues(/^(redis|valkey)?user(name)?$/i);
  if (passwords.length > 1 || users.length > 1) return undefined;
  return Secret.safeParse({ password: passwords[0], ...(users.length > 0 && { username: users[0] }) }).data;
};

const findInUrls = (values: readonly unknown[]): Credentials | undefined => {
  const found = values.flatMap((value) => (typeof value === 'string' && parseUrl(value)) || []);
  return new Set(found.map((credentials) => JSON.stringify(credentials))).size === 1 ? found[0] : undefined;
};

/**
 * `URL` cannot be used, because a token may contain an unescaped `#`. It never contains `@` or `/`. As in redis-cli, a
 * value without a colon is the password. The `default` user is omitted, because `AUTH` takes no user before Redis 6.
 */
const parseUrl = (url: string): Credentials | undefined => {
  const [, user, password] = /^(?:redis|valkey)s?:\/\/(?:([^:@/]*):)?([^@/]*)@/i.exec(url) ?? [];
  if (!password) return undefined;
  return { ...(user && user !== 'default' && { username: percentDecode(user) }), password: percentDecode(password) };
};

/** A `%` that starts no valid escape shows that the value was never encoded. */
const percentDecode = (value: string): string => {
  try {
    return decodeURIComponent(value);
  } catch {
    return value;
  }
};

/** Addresses and logins that the user supplies. No error repeats the argument, which may contain a password. */
import { terminal } from '../../../output/terminal.ts';
import { UsageError } from '../../../output/usage-error.ts';
import type { Address } from './connection.ts';
import type { Endpoint, Login } from './target.ts';

/** Parses `--to`. Throws `UsageError`. */
export const parseTargetUrl = (text: string, user: string | undefined): Endpoint => {
  const url = parseUrl(text.trim());
  if (!url || !/^(redis|valkey)s?:$/.test(url.protocol) || !/^(\/\d*)?$/.test(url.path))
    throw new UsageError(
      '--to: expected redis://[USER:PASSWORD@]HOST[:PORT], or rediss:// for TLS. If the password has special characters, set REDISCLI_AUTH instead',
    );
  const db = Number(url.path.slice(1));
  if (db !== 0)
    throw new UsageError(
      `--to: a URL cannot choose the database: remove the number, and add --db ${db} to load only that one, or --db 0:${db} to load database 0 into it`,
    );
  const hasTls = ['rediss:', 'valkeys:'].includes(url.protocol);
  // As for redis-cli, a lone word before the @ is the password.
  const [username, password] = /\/\/[^@]*:.*@/.test(text) ? [url.username, url.password] : ['', url.username];
  return {
    host: url.host,
    port: url.port ?? 6379,
    tls: hasTls ? { name: url.host } : undefined,
    login: createOwnLogin({ user: user ?? (username || undefined), password }),
    remedy: `check the address, and use ${hasTls ? 'redis:// if the server has no TLS' : 'rediss:// if the server requires TLS'}`,
  };
};

/** Parses `--via`. Throws `UsageError`. */
export const parseTunnelAddress = (text: string): Address => {
  const { host, port } = (/[/@?#]/.test(text) ? undefined : parseUrl(`tcp://${text.trim()}`)) ?? {};
  if (host && port) return { host, port };
  throw new UsageError("--via: expected the tunnel's HOST:PORT, such as localhost:16379");
};

interface UrlParts extends Readonly<Record<'protocol' | 'host' | 'path' | 'username' | 'password', string>> {
  readonly port: number | undefined;
}

const parseUrl = (text: string): UrlParts | undefined => {
  try {
    const { protocol, hostname, port, pathname, search, hash, username, password } = new URL(text);
    if (hostname === '') return undefined;
    return {
      protocol,
      host: hostname.replace(/^\[|\]$/g, ''),
      port: port === '' ? undefined : Number(port),
      path: pathname + search + hash,
      username: decodeURIComponent(username),
      password: decodeURIComponent(password),
    };
  } catch {
    return undefined;
  }
};

/** A login with the given password, or else `REDISCLI_AUTH`, or else a prompt. It never uses the configured secret. */
export const createOwnLogin = (given: { readonly user: string | undefined; readonly password?: string }): Login => {
  // Redis 5 has no users, and later versions take a lone password for the default user's.
  const username = given.user === 'default' ? undefined : given.user;
  let password = given.password || process.env.REDISCLI_AUTH;
  const source = given.password ? 'the URL' : 'REDISCLI_AUTH';
  return {
    user: given.user,
    remedy: password ? `check the user, and the password in ${source}` : 'check the user and the password',
    getCredentials: async (isRequired) => {
      if (!isRequired && username === undefined) return undefined;
      if (!password && !process.stdin.isTTY)
        throw new UsageError('the cache needs a password, but standard input is not a terminal: set REDISCLI_AUTH');
      password ||= await terminal.askHidden(`Password of the cache's user ${username ?? 'default'}: `);
      return { password, ...(username !== undefined && { username }) };
    },
  };
};

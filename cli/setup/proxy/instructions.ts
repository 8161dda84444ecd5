import path from 'node:path';
import { shellQuote } from '../../output/text.ts';
import { type Destination, parseListenAddress } from './listen-address.ts';
import { configFile, defaultAddresses } from './plan.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** The inputs that determine how a proxy is started. */
export interface StartOptions {
  readonly folder: string;
  readonly usesAuth: boolean;
  /** Only the sandbox provides its password. */
  readonly sandbox?: { readonly password?: string | undefined } | undefined;
  /** gdf's environment, which HAProxy may inherit. An empty variable is treated as unset. */
  readonly environment: Environment;
}

const placeholder = 'PASSWORD';

/** Returns the command that starts HAProxy and the URL for connecting to it. Never prints a real password. Pure. */
export const formatStartInstructions = (options: StartOptions): readonly string[] => {
  const variables = { ...getAuthVariables(options), ...getOtherVariables(options.environment) };
  const destination = parseListenAddress(variables.PROXY_LISTEN ?? '') ?? { hostAndPort: defaultAddresses.listen };
  return [
    'Start HAProxy 2.6 or later alongside your application:',
    `  ${[...formatAssignments(variables, options.environment), 'haproxy -f', shellQuote(getConfigPath(options.folder))].join(' ')}`,
    '',
    'socket' in destination
      ? `Point the application to the socket ${destination.socket}, or to this URL if its client library supports it:`
      : 'Point the application to this URL:',
    `  ${buildUrl(destination, variables)}`,
    '',
    ...(variables.CACHE_PASSWORD === placeholder ? formatPlaceholderHint(variables) : []),
    `${formatOtherPortsHint(variables)}All settings: docs/proxy-reference.md`,
  ];
};

/** Returns a warning if the command does not use the `PROXY_LISTEN` value from the environment. Pure. */
export const getListenAddressWarning = ({ PROXY_LISTEN: listen }: Environment): readonly string[] =>
  listen && !parseListenAddress(listen)
    ? [
        `PROXY_LISTEN: expected an address with a port, such as 127.0.0.1:6380, or an absolute path, but got ${JSON.stringify(listen)}. The printed command uses ${defaultAddresses.listen}.`,
      ]
    : [];

/** The sandbox does not have a user name, and it has its own certificate authority. */
const getAuthVariables = ({ usesAuth, sandbox, environment }: StartOptions): Environment => ({
  CACHE_USER: usesAuth && !sandbox ? environment.CACHE_USER : '',
  CACHE_PASSWORD: usesAuth ? (sandbox?.password ?? placeholder) : '',
  PROXY_CA_FILE: sandbox ? '' : environment.PROXY_CA_FILE,
});

const getOtherVariables = ({ PROXY_LISTEN: listen, ...environment }: Environment): Environment => ({
  PROXY_LISTEN: listen && !parseListenAddress(listen) ? defaultAddresses.listen : listen,
  PROXY_STATUS: environment.PROXY_STATUS,
  PROXY_EPOCH_FILE: environment.PROXY_EPOCH_FILE,
  PROXY_STALE_READS: environment.PROXY_STALE_READS,
});

/**
 * The command repeats each value, because the user may have set it only for gdf. It also clears any variable that
 * HAProxy must not inherit. The placeholder is quoted, as a real password must be.
 */
const formatAssignments = (variables: Environment, environment: Environment): readonly string[] =>
  Object.entries(variables)
    .filter(([name, value]) => value || environment[name])
    .map(([name, value = '']) => `${name}=${value === placeholder ? `'${value}'` : shellQuote(value)}`);

/** HAProxy would interpret a leading dash as an option. */
const getConfigPath = (folder: string): string => path.join(folder, configFile).replace(/^-/, './-');

const buildUrl = (
  destination: Destination,
  { CACHE_USER: user = '', CACHE_PASSWORD: password }: Environment,
): string => {
  const userInfo = password ? `${percentEncode(user)}:${percentEncode(password)}@` : '';
  if ('socket' in destination) return `unix://${userInfo}${destination.socket.split('/').map(percentEncode).join('/')}`;
  return `redis://${userInfo}${destination.hostAndPort}`;
};

/** Also encodes the five characters that `encodeURIComponent` skips, because a shell interprets them. */
const percentEncode = (text: string): string =>
  encodeURIComponent(text).replace(/[!'()*]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);

const formatPlaceholderHint = ({ CACHE_USER: user }: Environment): readonly string[] => [
  `Replace ${placeholder} with the cache's password. Percent-encode it only in the URL: # becomes %23.`,
  ...(user
    ? []
    : [`If the credentials include a user name, also set CACHE_USER and use USER:${placeholder}@ in the URL.`]),
];

const formatOtherPortsHint = ({ PROXY_LISTEN: listen, PROXY_STATUS: status }: Environment): string => {
  const unsetVariables = [!listen && 'PROXY_LISTEN=127.0.0.1:6380', !status && 'PROXY_STATUS=127.0.0.1:8405'].filter(
    Boolean,
  );
  if (unsetVariables.length === 0) return '';
  return `For ${unsetVariables.length === 1 ? 'another port' : 'other ports'}, set ${unsetVariables.join(' and ')}. `;
};

import { UsageError } from '../output/usage-error.ts';

/** The HTTPS proxy and the entries in `NO_PROXY`. */
export interface ProxySetting {
  readonly url: URL;
  readonly exempt: readonly string[];
}

/**
 * Reads the proxy variables as the AWS CLI does: lowercase names take precedence, and the scheme defaults to HTTP.
 * Throws `UsageError` if the proxy URL is invalid. Pure.
 */
export const parseProxySetting = (environment: NodeJS.ProcessEnv): ProxySetting | undefined => {
  const variable = environment.https_proxy === undefined ? 'HTTPS_PROXY' : 'https_proxy';
  const value = environment[variable];
  if (!value) return undefined;
  const text = value.includes('://') ? value : `http://${value}`;
  if (!/^https?:/i.test(text) || !URL.canParse(text))
    throw new UsageError(`${variable}: expected the URL of an HTTP proxy, such as http://proxy.example.com:3128`);
  const exempt = (environment.no_proxy ?? environment.NO_PROXY ?? '').toLowerCase().split(',');
  return { url: new URL(text), exempt: exempt.map((entry) => entry.trim().replace(/^\.+/, '')).filter(Boolean) };
};

/** Whether `NO_PROXY` lists the host or a parent domain, with or without the port. Pure. */
export const shouldBypassProxy = (
  { exempt }: ProxySetting,
  { host, port }: { readonly host: string; readonly port: number },
): boolean =>
  exempt.some((entry) => entry === '*' || [`.${host}`, `.${host}:${port}`].some((name) => name.endsWith(`.${entry}`)));

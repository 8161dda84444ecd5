import { type EndpointResolvedConfig, resolveEndpointConfig } from '@smithy/core/endpoints';
import { UsageError } from '../usage-error.ts';

/** The services that gdf calls, by the SDK's ids. */
const services = [
  'CloudWatch',
  'DynamoDB',
  'ECS',
  'ElastiCache',
  'Lambda',
  'Route 53',
  'SFN',
  'SSM',
  'SSO',
  'SSO OIDC',
  'STS',
];

/**
 * One line for each endpoint that the environment or the profile puts in the place of AWS's own. Throws `UsageError` if
 * one is no URL.
 */
export const describeEndpoints = async (): Promise<readonly string[]> => {
  const configured = await Promise.all(services.map(async (service) => ({ service, url: await endpointOf(service) })));
  return [...Map.groupBy(configured, ({ url }) => url)].flatMap(([url, those]) => {
    if (url === undefined) return [];
    const setting = variables().find((name) => process.env[name] === url) ?? 'endpoint_url of the profile';
    if (!/^https?:\/\//i.test(url) || !URL.canParse(url))
      throw new UsageError(`${setting}: expected a URL that begins with https:// or http://`);
    const calls =
      those.length === services.length ? 'All calls' : `Calls to ${those.map(({ service }) => service).join(', ')}`;
    return [`${calls} go to ${new URL(url).origin}, as ${setting} says.`];
  });
};

/** Makes every SDK client of this process call one address, whatever the environment and the profile say. */
export const forceEndpoint = (address: string): void => {
  for (const name of variables()) delete process.env[name];
  Object.assign(process.env, {
    AWS_ENDPOINT_URL: address,
    AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: 'false',
    // The SDK refuses either of these together with an endpoint.
    AWS_USE_FIPS_ENDPOINT: 'false',
    AWS_USE_DUALSTACK_ENDPOINT: 'false',
  });
};

const variables = (): readonly string[] =>
  Object.keys(process.env)
    .filter((name) => name.startsWith('AWS_ENDPOINT_URL'))
    .sort();

/** Asks the SDK, so that what is printed is what its clients do. It needs only the service's id for that. */
export const endpointOf = async (serviceId: string): Promise<string | undefined> => {
  const resolved: EndpointResolvedConfig = resolveEndpointConfig({ serviceId } as never);
  return resolved.serviceConfiguredEndpoint?.();
};

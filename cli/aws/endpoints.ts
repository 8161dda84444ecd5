import { type EndpointResolvedConfig, resolveEndpointConfig } from '@smithy/core/endpoints';
import { UsageError } from '../output/usage-error.ts';

/** The SDK service IDs of the services that gdf calls. A test compares them with the SDK clients that gdf loads. */
export const services = [
  'CloudFormation',
  'CloudWatch',
  'DynamoDB',
  'EC2',
  'ECS',
  'ElastiCache',
  'IAM',
  'KMS',
  'Lambda',
  'Route 53',
  'S3',
  'Secrets Manager',
  'SFN',
  'Signin',
  'SNS',
  'SSM',
  'SSO',
  'SSO OIDC',
  'STS',
] as const;

/**
 * Returns one line for each endpoint that the environment or the profile overrides. Throws `UsageError` if an override
 * is not a URL.
 */
export const describeEndpoints = async (): Promise<readonly string[]> => {
  const overrides = await Promise.all(
    services.map(async (service) => ({ service, url: await resolveServiceEndpoint(service) })),
  );
  return [...Map.groupBy(overrides, ({ url }) => url)].flatMap(([url, group]) => {
    if (url === undefined) return [];
    const setting = listEndpointVariables().find((name) => process.env[name] === url) ?? 'endpoint_url in the profile';
    if (!/^https?:\/\//i.test(url) || !URL.canParse(url))
      throw new UsageError(`${setting}: expected a URL that begins with https:// or http://`);
    const calls =
      group.length === services.length ? 'All calls' : `Calls to ${group.map(({ service }) => service).join(', ')}`;
    return [`${calls} go to ${new URL(url).origin}, as set by ${setting}.`];
  });
};

/** Points every SDK client in this process to one address, overriding the environment and the profile. */
export const forceEndpoint = (address: string): void => {
  for (const name of listEndpointVariables()) delete process.env[name];
  Object.assign(process.env, {
    AWS_ENDPOINT_URL: address,
    AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: 'false',
    // The SDK rejects either of these options in combination with a custom endpoint.
    AWS_USE_FIPS_ENDPOINT: 'false',
    AWS_USE_DUALSTACK_ENDPOINT: 'false',
  });
};

const listEndpointVariables = (): readonly string[] =>
  Object.keys(process.env)
    .filter((name) => name.startsWith('AWS_ENDPOINT_URL'))
    .sort();

/**
 * Resolves the endpoint through the SDK, so that the printed value matches what its clients use. The resolver needs
 * only the service ID.
 */
export const resolveServiceEndpoint = async (serviceId: (typeof services)[number]): Promise<string | undefined> => {
  const endpointConfig: EndpointResolvedConfig = resolveEndpointConfig({ serviceId } as never);
  return endpointConfig.serviceConfiguredEndpoint?.();
};

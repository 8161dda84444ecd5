import { expect, test } from '@jest/globals';
import { build } from 'esbuild';
import { services } from '../../cli/aws/endpoints.ts';

test('gdf reports an overridden endpoint for exactly the services that it can call', async () => {
  const { outputFiles } = await build({
    entryPoints: ['cli/main.ts'],
    bundle: true,
    platform: 'node',
    format: 'esm',
    external: ['aws-cdk-lib', 'constructs', 'esbuild', 'jiti'],
    write: false,
    logLevel: 'error',
  });
  // Each SDK client has its service ID as a default. That includes the clients that resolve credentials.
  const withClient = outputFiles
    .flatMap(({ text }) => [...text.matchAll(/serviceId \?\? "(.+?)"/g)])
    .map(([, id]) => id);
  // gdf calls EC2 without its client. The compiler checks such calls, at `resolveServiceEndpoint`.
  expect(services.toSorted()).toEqual([...new Set([...withClient, 'EC2'])].sort());
}, 60_000);

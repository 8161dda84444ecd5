import { execFileSync } from 'node:child_process';
import { expect, test } from '@jest/globals';
import { services } from '../../cli/aws/endpoints.ts';

const externals = ['aws-cdk-lib', 'constructs', 'esbuild', 'jiti'].map((name) => `--external:${name}`);

test('gdf reports an overridden endpoint for exactly the services that it can call', () => {
  // esbuild's API keeps the working folder of its first import, which another test file may have deleted since.
  const bundle = execFileSync(
    'node_modules/.bin/esbuild',
    ['cli/main.ts', '--bundle', '--platform=node', '--format=esm', '--log-level=error', ...externals],
    { encoding: 'utf8', maxBuffer: 2 ** 27 },
  );
  // Each SDK client has its service ID as a default. That includes the clients that resolve credentials.
  const withClient = [...bundle.matchAll(/serviceId \?\? "(.+?)"/g)].map(([, id]) => id);
  // gdf calls EC2 without its client. The compiler checks such calls, at `resolveServiceEndpoint`.
  expect(services.toSorted()).toEqual([...new Set([...withClient, 'EC2'])].sort());
}, 60_000);

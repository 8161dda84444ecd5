import { command } from '../config/options.ts';

export const validate = command('validate', {
  summary: 'validate the configuration offline',
  description:
    'Checks for invalid settings, conflicting settings and duplicate keys. Prints one line for each error, and warns if pages would not reach anyone. If the aws-cdk-lib and constructs packages are installed, gdf also synthesises the stacks to detect templates or policies that exceed AWS size limits. The command never calls AWS, so it does not need credentials and cannot verify that the clusters, networks, secrets and DNS records exist. Use `gdf ready` to test the deployment. With --json, it prints `file`, `valid`, `synthesised`, `problems`, `warnings` and `notChecked`.',
  failsIf: 'the configuration is invalid',
  examples: ['gdf validate', 'gdf validate --config production.config.ts --json', 'gdf validate --deployment trial'],
}).action(async (options) => {
  const { validateConfig } = await import('../setup/validate/validate-config.ts');
  process.exitCode = await validateConfig(options);
});

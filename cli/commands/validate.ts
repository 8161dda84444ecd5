import { command } from '../options.ts';

export const validate = command('validate', {
  summary: 'check the configuration, without credentials or a network',
  about:
    'Checks each setting, whether the settings agree, and that no key is repeated. It prints one line for each mistake, and warns if nobody would be paged. If the packages aws-cdk-lib and constructs are installed, it also synthesises the stacks, which finds a template or a policy that is too large for AWS. It never calls AWS, so it cannot tell whether the clusters, networks, secrets and DNS records exist: `gdf ready` tests the deployment. With --json it prints `file`, `valid`, `synthesised`, `problems`, `warnings` and `notChecked`.',
  failsIf: 'the configuration has a mistake',
  examples: ['gdf validate', 'gdf validate --config production.config.ts --json', 'gdf validate --deployment trial'],
}).action(async (options) => {
  const { validateConfig } = await import('../validate/validate-config.ts');
  process.exitCode = await validateConfig(options);
});

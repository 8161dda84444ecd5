import type { Config } from '../../functions/contract/config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';

/** Copies a configuration for another team. The team's name is appended to each cache name, as is common practice. */
export const copyFor = (name: string, config: Config): Config =>
  defineConfig({
    ...JSON.parse(JSON.stringify(config).replace(/sessions|catalog|(?<="service":")web/g, `$&-${name}`)),
    name,
    pageTo: [`${name}@example.com`],
  });

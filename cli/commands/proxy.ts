import { command, createDryRunOption } from '../config/options.ts';

export const proxy = command('proxy', {
  summary: 'generate the files for a proxy that routes to the primary',
  description:
    "Writes a configuration and Lua scripts for HAProxy 2.6 or later, using the member endpoints from ElastiCache. Run HAProxy as a sidecar and point your application's URL to it. No other application changes are needed. The files do not contain passwords. The datastore must have announcePrimary enabled.",
  task: 'proxy.md',
  examples: ['gdf proxy sessions --to proxy', 'gdf proxy sessions --to sandbox-proxy --sandbox'],
})
  .argument('[datastore]', 'optional if there is only one')
  .requiredOption('--to <folder>', 'the output folder')
  .addOption(createDryRunOption())
  .action(async (name, options) => (await import('../setup/proxy/write-proxy.ts')).writeProxy(name, options));

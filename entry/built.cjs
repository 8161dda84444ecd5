const { existsSync } = require('node:fs');
const { join } = require('node:path');

if (!existsSync(join(__dirname, '../dist'))) {
  const line =
    'global-datastore-failover was installed without being built: reinstall it without --ignore-scripts, or install a tarball created by `npm pack`. In a checkout, run `npm run build`';
  // The user is installing the package, so a stack trace would not help.
  throw Object.assign(new Error(line), { stack: line });
}

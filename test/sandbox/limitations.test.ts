import { expect, test } from '@jest/globals';
import { renderLine } from '../../cli/output/text.ts';
import demo from '../../failover.config.ts';
import { describeSandboxLimitations } from '../../sandbox/commands/limitations.ts';

const limitationsFor = (change: object) => {
  const changed = (cache: unknown) => Object({ ...Object(cache), clientAlarms: [], ...change });
  const config = {
    ...demo,
    datastores: { sessions: changed(demo.datastores.sessions) },
    backups: { catalog: changed(demo.backups?.catalog) },
  };
  return describeSandboxLimitations(config)
    .map((line) => renderLine(line, false))
    .join('\n');
};

test.each([
  [{}, /^ {2}sessions, catalog: cluster mode is disabled\. Set clusterMode: true/m],
  [
    { clusterMode: true },
    /^ {2}sessions, catalog: there are always 2 shards.*\n {2}sessions: a secondary responds to writes with MOVED/m,
  ],
  [{ access: { tls: true, auth: { iam: { user: 'failover' } } } }, /any IAM token/],
  [{ kind: 'node' }, /^ {2}sessions: cluster mode is disabled.*\n$/m],
  [{ kind: 'serverless' }, /^ {2}catalog: a restore always loads the backup in the sandbox/m],
  [{ clusterMode: false }, /^$/],
])('the sandbox lists the caches that it simulates differently from AWS: %j', (change, words) => {
  expect(limitationsFor(change)).toMatch(words);
});

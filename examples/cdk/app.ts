import { App, RemovalPolicies, Stack } from 'aws-cdk-lib';
import { BackupCopies, GlobalDatastoreWitness } from 'global-datastore-failover';
import { CacheStack } from './cache-stack';
import config from './failover.config';
import { FailoverStack } from './failover-stack';
import { WebStack } from './web-stack';

const app = new App();
const { account } = config;

const east = new CacheStack(app, 'caches-us-east-1', { env: { account, region: 'us-east-1' } });
const west = new CacheStack(app, 'caches-us-west-2', { env: { account, region: 'us-west-2' } });
west.addStackDependency(east);

// S3 can replicate a backup only to a bucket that already exists.
const copies = config.regions.map((region) => {
  const stack = new Stack(app, `failover-copies-${region}`, { env: { account, region } });
  new BackupCopies(stack, 'Backups', { config });
  return stack;
});

for (const [{ region, vpc, cacheSecurityGroup }, pagerUrl] of [
  [east, 'https://pager.example.com/EAST_KEY'],
  [west, 'https://pager.example.com/WEST_KEY'],
] as const) {
  const props = { env: { account, region }, vpc, cacheSecurityGroup };
  const failover = new FailoverStack(app, `failover-${region}`, { ...props, pagerUrl });
  for (const stack of copies) failover.addStackDependency(stack);
  // These only order the first deployment: both clusters, then the functions that publish the URL, then its readers.
  failover.addStackDependency(west);
  new WebStack(app, `web-${region}`, props).addStackDependency(failover);
}

const witness = new Stack(app, `failover-witness-${config.witness}`, { env: { account, region: config.witness } });
new GlobalDatastoreWitness(witness, 'Failover', { config });

// CloudFormation must never delete a cluster, because a failover may have made it the primary.
RemovalPolicies.of(app).retain({
  applyToResourceTypes: ['AWS::ElastiCache::ReplicationGroup', 'AWS::ElastiCache::GlobalReplicationGroup'],
});

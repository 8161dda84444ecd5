import { Stack } from 'aws-cdk-lib';
import type { Construct } from 'constructs';
import type { Config } from '../functions/contract/config.ts';
import { InvalidConfig } from '../functions/contract/define-config.ts';
import { getDeploymentPrefix } from '../functions/contract/deployment.ts';
import type { Region } from '../functions/contract/region.ts';
import { BackupCopies } from './constructs/backup-buckets.ts';
import { listUntaggableTypes } from './constructs/platform.ts';
import { listLocalBackups } from './constructs/region-context.ts';
import { resolveConfig } from './constructs/stack-context.ts';
import { GlobalDatastoreFailover } from './global-datastore-failover.ts';
import { GlobalDatastoreTakeover, listTakeoverRegions } from './global-datastore-takeover.ts';
import { GlobalDatastoreWitness } from './global-datastore-witness.ts';

/**
 * Adds an identical stack in each member Region and a small stack in the witness Region. Regions that store backups get
 * an additional stack for the copies, and a `dns.takeover` Region gets one for its DNS names. The stacks do not
 * reference each other. `scope` is an app or a stage.
 */
export const addFailoverStacks = (scope: Construct, input: Config): readonly Stack[] => {
  const config = resolveConfig(input);
  const existingStackId = config.regions
    .map((region) => `${getDeploymentPrefix(config)}failover-${region}`)
    .find((id) => scope.node.tryFindChild(id));
  if (existingStackId)
    throw new InvalidConfig([
      `name: expected a name that no other configuration uses, because this app already has ${existingStackId}`,
    ]);
  const createStack = (region: Region, props: { readonly name: string; readonly description: string }) =>
    new Stack(scope, `${getDeploymentPrefix(config)}${props.name}-${region}`, {
      env: { account: config.account, region },
      description: props.description,
      // CloudFormation propagates a stack's tags to all of its resources.
      tags: listUntaggableTypes(region).length > 0 ? undefined : config.tags,
      // CloudFormation's 1 MB limit includes indentation.
      suppressTemplateIndentation: true,
    });

  const members = config.regions.map((region) => {
    const stack = createStack(region, { name: 'failover', description: `Global Datastore failover to ${region}` });
    new GlobalDatastoreFailover(stack, 'Failover', { config });
    return stack;
  });
  const copies = config.regions
    .filter((region) => listLocalBackups({ config, region }).length > 0)
    .map((region) => {
      const stack = createStack(region, { name: 'failover-copies', description: `Copies of backups in ${region}` });
      new BackupCopies(stack, 'Backups', { config });
      return stack;
    });
  for (const member of members) for (const copiesStack of copies) member.addStackDependency(copiesStack);
  const takeovers = listTakeoverRegions(config).map((region) => {
    const stack = createStack(region, {
      name: 'failover-takeover',
      description: `DNS names that ${region} can take over`,
    });
    new GlobalDatastoreTakeover(stack, 'Takeover', { config });
    return stack;
  });
  if (config.witness === undefined) return [...copies, ...members, ...takeovers];

  const region = config.witness;
  const witness = createStack(region, {
    name: 'failover-witness',
    description: `Global Datastore witness in ${region}`,
  });
  new GlobalDatastoreWitness(witness, 'Failover', { config });
  return [...copies, ...members, witness, ...takeovers];
};

import { Duration } from 'aws-cdk-lib';
import type { IFunction } from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import type { Config } from '../functions/contract/config.ts';
import { InvalidConfig } from '../functions/contract/define-config.ts';
import { deploymentNames } from '../functions/contract/deployment.ts';
import type { Region } from '../functions/contract/region.ts';
import { combineGrants, type Grant, grant } from './constructs/grants/grant.ts';
import { applyPlatformSettings } from './constructs/platform.ts';
import { createArnBuilder, type RegionContext } from './constructs/region-context.ts';
import { resolveConfig, resolveStackContext } from './constructs/stack-context.ts';
import { TaskFunction } from './constructs/task-function.ts';

export interface GlobalDatastoreWitnessProps {
  /** The result of `defineConfig`. Use the same configuration in every Region. */
  readonly config: Config;
  /** @default - the stack's Region */
  readonly region?: Region;
}

/** Checks the member Regions from the configured `witness` Region, which does not have any members. */
export class GlobalDatastoreWitness extends Construct {
  /** Reports whether a member Region's ElastiCache API is responding. It runs only on request. */
  readonly function: IFunction;

  constructor(scope: Construct, id: string, props: GlobalDatastoreWitnessProps) {
    super(scope, id);
    const config = resolveConfig(props.config);
    if (config.witness === undefined)
      throw new InvalidConfig(['witness: expected a Region without members, got nothing']);
    const context = resolveStackContext(this, { ...props, config, allowedRegions: [config.witness] });
    applyPlatformSettings(this, context);
    // Keep this scope, because it is part of the logical IDs.
    this.function = new TaskFunction(new Construct(this, 'Witness'), 'Witness', {
      config,
      functionName: deploymentNames(context.config).witness,
      description: 'Reports whether the ElastiCache API of a member Region is reachable from this Region.',
      timeout: Duration.seconds(5),
      grants: [describeMembers(context)],
    });
  }
}

/**
 * Allows describing the clusters in their own Regions, and the same IDs in this Region. No cluster in this Region has
 * such an ID, but any response shows that the witness itself can reach the ElastiCache API.
 */
const describeMembers = (context: RegionContext): Grant => {
  const members = Object.values(context.config.datastores).flatMap(({ replicationGroups }) =>
    Object.entries(replicationGroups),
  );
  const describe = (sid: string, getRegion: (member: Region) => Region) => {
    const resources = new Set(
      members.map(([region, id]) => createArnBuilder(context).replicationGroup(id, getRegion(region))),
    );
    return grant({ sid, actions: ['elasticache:DescribeReplicationGroups'], resources: [...resources] });
  };
  return combineGrants(
    describe('LookAtMembers', (member) => member),
    describe('AskOwnApi', () => context.region),
  );
};

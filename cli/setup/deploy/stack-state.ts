import type { Region } from '../../../functions/contract/region.ts';
import { excludeClusters, listClaimedClusters, type OwnedCluster } from '../stacks/owned-clusters.ts';
import { type DeployedStack, isDefunct, type Template } from '../stacks/read-stack.ts';
import type { StackConfig } from '../stacks/stack-config.ts';

/** A stack as it should be, and as it is. */
export interface StackState extends StackConfig {
  readonly name: string;
  readonly region: Region;
  readonly template: Template;
  readonly deployed: DeployedStack | undefined;
  /** The buckets that the stack would create, but that an earlier deployment retained. */
  readonly retainedBuckets: readonly string[];
}

/** Returns the deployed template, unless the stack has to be created. Pure. */
export const getLiveTemplate = ({ deployed }: Pick<StackState, 'deployed'>): Template | undefined =>
  isDefunct(deployed?.status) ? undefined : deployed?.template;

/** Lists the clusters that a stack would no longer control. Pure. */
export const listDroppedClaims = (state: StackState): readonly OwnedCluster[] =>
  excludeClusters(
    listClaimedClusters(getLiveTemplate(state), state.region),
    listClaimedClusters(state.template, state.region),
  );

import { revisionParameter } from '../export/export-index.ts';
import type { Template } from '../stacks/read-stack.ts';
import { getLiveTemplate, type StackState } from './stack-state.ts';

/** Lists the buckets that deploying a stack would create. Pure. */
export const listNewBuckets = (state: Pick<StackState, 'template' | 'deployed'>): readonly string[] =>
  listBuckets(state.template).flatMap(({ id, name }) => (getLiveTemplate(state)?.Resources[id] ? [] : name));

/**
 * Builds the template that only imports the retained buckets. An import does not apply a resource's properties, and the
 * bucket's replication role was deleted with its stack. This template therefore omits the replication, so that the
 * update to the full template configures it. Pure.
 */
export const buildImportTemplate = (state: StackState): Template => {
  const live = getLiveTemplate(state) ?? { Parameters: { [revisionParameter]: { Type: 'String' } }, Resources: {} };
  const buckets = listBuckets(state.template)
    .filter(({ name }) => state.retainedBuckets.includes(name))
    .map(({ id, resource: { Type, Properties: { ReplicationConfiguration: _, ...Properties } = {} } }) => [
      id,
      { Type, Properties, DeletionPolicy: 'Retain', UpdateReplacePolicy: 'Retain' },
    ]);
  return { ...live, Resources: { ...live.Resources, ...Object.fromEntries(buckets) } };
};

const listBuckets = ({ Resources }: Template) =>
  Object.entries(Resources)
    .filter(([, { Type }]) => Type === 'AWS::S3::Bucket')
    .map(([id, resource]) => ({ id, resource, name: String(resource.Properties?.BucketName) }));

import type { Tags } from '../../contract/manifest.ts';
import type { CreateClusterRequest } from '../../contract/restore.ts';
import { canonicalJson } from '../../state/published-parameter.ts';
import { hasCustomGroup } from './create-cluster-request.ts';
import { compareEngines, formatEngine } from './engine.ts';

/** One way to create a cluster. `omitted` lists the settings that it omits, as sentence fragments. */
export interface CreateAttempt {
  readonly request: CreateClusterRequest;
  readonly omitted: readonly string[];
}

/**
 * Lists the create requests to try, starting with the complete one, because neither tags nor log delivery may cause a
 * restore to fail. An organisation may require tags that the old cluster lacked, so the deployment's tags are tried
 * before no tags.
 *
 * A test gets only the deployment's tags, which proves that a real restore's fallback works. With the cache's tags and
 * logs, it would appear in production dashboards, and a tag-based protection policy could prevent its deletion. Pure.
 */
export const listCreateAttempts = (
  request: CreateClusterRequest,
  deploymentTags: Tags = {},
): readonly CreateAttempt[] => {
  const { kept = {}, testedBy } = request;
  const { tags: desiredTags = {}, logs = [] } = testedBy === undefined ? kept : { tags: deploymentTags };
  const tagOptions = [desiredTags, deploymentTags, {}].filter(
    (tags, index, options) => options.findIndex((other) => canonicalJson(other) === canonicalJson(tags)) === index,
  );
  return tagOptions.flatMap((tags) =>
    (logs.length > 0 ? [logs, []] : [logs]).map((logDelivery) => ({
      request: { ...request, kept: { ...kept, tags, logs: logDelivery } },
      omitted: [
        ...(tags !== desiredTags && Object.keys(desiredTags).length > 0 ? ['its tags'] : []),
        ...(logDelivery === logs ? [] : ['its log delivery']),
      ],
    })),
  );
};

/** Builds the create request without the engine upgrade, the inherited parameter group, or both. */
type RequestBuilder = (omitted: Readonly<Record<'upgrade' | 'group', boolean>>) => CreateClusterRequest | undefined;

/**
 * Lists every request to try. Neither an inherited parameter group nor an engine upgrade may cause a restore to fail.
 * The group may have been deleted with the cluster, or be for an older engine. The Region may not offer the new engine,
 * or the configured group may not match it. Pure.
 */
export const listAllAttempts = (
  complete: CreateClusterRequest,
  { build, deploymentTags }: { readonly build: RequestBuilder; readonly deploymentTags: Tags | undefined },
): readonly CreateAttempt[] =>
  [false, true]
    .flatMap((upgrade) => [false, true].flatMap((group) => build({ upgrade, group }) ?? []))
    .filter(
      (request, index, all) => all.findIndex((other) => canonicalJson(other) === canonicalJson(request)) === index,
    )
    .flatMap((request) => {
      const lacksGroup = hasCustomGroup(complete) && !hasCustomGroup(request);
      const omitted = [
        ...(compareEngines(complete, request) === 0 ? [] : [`the upgrade to ${formatEngine(complete)}`]),
        ...(lacksGroup ? [`its parameter group ${complete.parameterGroup}`] : []),
      ];
      return listCreateAttempts(request, deploymentTags).map((attempt) => ({
        ...attempt,
        omitted: [...omitted, ...attempt.omitted],
      }));
    });

export const isParameterGroupMissing = (errorMessage: string): boolean =>
  errorMessage.startsWith('CacheParameterGroupNotFound');

/**
 * Whether a rejection may be due to the engine, tags or log delivery. Their error codes are also used for other errors,
 * so only clearly unrelated codes can be ruled out. A capacity error is ruled out because capacity may return before
 * the next attempt, and the cluster would then lose its tags unnecessarily.
 */
export const mayBeDueToOptionalSettings = (errorMessage: string): boolean =>
  !/^(Insufficient|(Cluster|Node|ServerlessCache)\w*Quota|(Cache\w+|User)GroupNotFound|InvalidVPCNetworkState)/.test(
    errorMessage,
  );

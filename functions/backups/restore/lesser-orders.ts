import type { Tags } from '../../contract/manifest.ts';
import type { ClusterOrder } from '../../contract/restore.ts';
import { canonical } from '../../state/published-parameter.ts';
import { compareEngines, engineText } from './engine.ts';

/** One way to order a cluster. `without` names what it gives up, as parts of a sentence. */
export interface Attempt {
  readonly order: ClusterOrder;
  readonly without: readonly string[];
}

/**
 * The orders to try, the complete one first: neither tags nor log delivery may cost a restore. An organisation may
 * demand tags that the old cluster lacked, so the deployment's own come before none.
 *
 * A test gets only the deployment's tags, and so proves what a real restore can fall back on. With the cache's tags and
 * logs it would show in the dashboards of production, and a policy that protects by tag could forbid its deletion. Pure.
 */
export const attemptsAt = (order: ClusterOrder, ofDeployment: Tags = {}): readonly Attempt[] => {
  const { kept = {}, testedBy } = order;
  const { tags: wanted = {}, logs = [] } = testedBy === undefined ? kept : { tags: ofDeployment };
  const choices = [wanted, ofDeployment, {}].filter(
    (tags, index, all) => all.findIndex((other) => canonical(other) === canonical(tags)) === index,
  );
  return choices.flatMap((tags) =>
    (logs.length > 0 ? [logs, []] : [logs]).map((delivered) => ({
      order: { ...order, kept: { ...kept, tags, logs: delivered } },
      without: [
        ...(tags !== wanted && Object.keys(wanted).length > 0 ? ['its tags'] : []),
        ...(delivered === logs ? [] : ['its log delivery']),
      ],
    })),
  );
};

/**
 * An upgraded engine may not cost a restore either: the Region may not offer it, or the parameter group may not fit it.
 * `ofBackup` is the same order with the engine of the backup. Pure.
 */
export const attemptsWithoutUpgrade = (
  { order, ofBackup }: Readonly<Record<'order' | 'ofBackup', ClusterOrder>>,
  ofDeployment: Tags | undefined,
): readonly Attempt[] =>
  compareEngines(order, ofBackup) === 0
    ? []
    : attemptsAt(ofBackup, ofDeployment).map((each) => ({
        ...each,
        without: [`the upgrade to ${engineText(order)}`, ...each.without],
      }));

/**
 * Whether a refusal may be due to the engine, tags or log delivery. Those share their codes with other mistakes, so only the codes
 * are known that are about something else. Capacity may return between two calls, and that must not cost the tags.
 */
export const mayBeAboutExtras = (refusal: string): boolean =>
  !/^(Insufficient|(Cluster|Node)\w*Quota|(Cache\w+|User)GroupNotFound|Invalid(UserGroup|VPCNetwork)State)/.test(
    refusal,
  );

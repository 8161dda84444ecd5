import type { FoundRecord } from './find-record.ts';
import type { Cluster } from './inventory.ts';

/** The DNS record that a failover will update, and the other records that point to a member. */
export interface RecordChoice {
  readonly taken: FoundRecord | undefined;
  /** Records that writers might be using. Only the user knows which one is right. */
  readonly undecided: readonly FoundRecord[];
  readonly leftOut: readonly (FoundRecord & { readonly why: string })[];
}

/**
 * Selects a DNS record only if it is the only one that currently works for writers: a simple CNAME to the primary's
 * endpoint. The first cluster is the primary. Pure.
 */
export const chooseRecord = (clusters: readonly Cluster[], records: readonly FoundRecord[]): RecordChoice => {
  const evaluated = records.flatMap((record) => {
    const cluster = clusters.find((each) => [writerEndpoint(each), readerEndpoint(each)].includes(record.host));
    return cluster
      ? [{ ...record, why: findExclusionReason(record, { cluster, isPrimary: cluster === clusters[0] }) }]
      : [];
  });
  const eligible = evaluated.filter(({ why }) => why === undefined);
  return {
    taken: eligible.length === 1 ? eligible[0] : undefined,
    undecided: eligible.length > 1 ? eligible : [],
    leftOut: evaluated.flatMap(({ why, ...record }) => (why === undefined ? [] : [{ ...record, why }])),
  };
};

const findExclusionReason = (
  { host, isRouted }: FoundRecord,
  { cluster, isPrimary }: { readonly cluster: Cluster; readonly isPrimary: boolean },
): string | undefined => {
  if (isRouted) return `it points to ${cluster.region} through a routing policy, which a failover cannot update`;
  if (host !== writerEndpoint(cluster)) return `it points to the reader endpoint in ${cluster.region}`;
  return isPrimary ? undefined : `it points to the secondary in ${cluster.region}`;
};

const writerEndpoint = ({ group }: Cluster): string | undefined =>
  (group.ConfigurationEndpoint ?? group.NodeGroups?.[0]?.PrimaryEndpoint)?.Address?.toLowerCase();

const readerEndpoint = ({ group }: Cluster): string | undefined =>
  group.NodeGroups?.[0]?.ReaderEndpoint?.Address?.toLowerCase();

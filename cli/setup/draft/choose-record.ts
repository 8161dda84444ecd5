import type { DiscoveredRecord } from '../account/find-record.ts';
import type { Cluster } from '../account/inventory.ts';

/** The DNS record that a failover will update, and the other records that point to a member. */
export interface RecordChoice {
  readonly taken: DiscoveredRecord | undefined;
  /** Records that writers might be using. Only the user knows which one is right. */
  readonly ambiguousRecords: readonly DiscoveredRecord[];
  readonly excluded: readonly (DiscoveredRecord & { readonly reason: string })[];
}

/**
 * Selects a DNS record only if it is the only one that currently works for writers: a simple CNAME to the primary's
 * endpoint. The first cluster is the primary. Pure.
 */
export const chooseRecord = (clusters: readonly Cluster[], records: readonly DiscoveredRecord[]): RecordChoice => {
  const evaluatedRecords = records.flatMap((record) => {
    const cluster = clusters.find((member) =>
      [getWriterEndpoint(member), getReaderEndpoint(member)].includes(record.host),
    );
    if (!cluster) return [];
    return { ...record, reason: findExclusionReason(record, { cluster, isPrimary: cluster === clusters[0] }) };
  });
  const eligibleRecords = evaluatedRecords.filter(({ reason }) => reason === undefined);
  return {
    taken: eligibleRecords.length === 1 ? eligibleRecords[0] : undefined,
    ambiguousRecords: eligibleRecords.length > 1 ? eligibleRecords : [],
    excluded: evaluatedRecords.flatMap(({ reason, ...record }) =>
      reason === undefined ? [] : [{ ...record, reason }],
    ),
  };
};

const findExclusionReason = (
  { host, isRouted }: DiscoveredRecord,
  { cluster, isPrimary }: { readonly cluster: Cluster; readonly isPrimary: boolean },
): string | undefined => {
  if (isRouted) return `it points to ${cluster.region} through a routing policy, which a failover cannot update`;
  if (host !== getWriterEndpoint(cluster)) return `it points to the reader endpoint in ${cluster.region}`;
  return isPrimary ? undefined : `it points to the secondary in ${cluster.region}`;
};

const getWriterEndpoint = ({ group }: Cluster): string | undefined =>
  (group.ConfigurationEndpoint ?? group.NodeGroups?.[0]?.PrimaryEndpoint)?.Address?.toLowerCase();

const getReaderEndpoint = ({ group }: Cluster): string | undefined =>
  group.NodeGroups?.[0]?.ReaderEndpoint?.Address?.toLowerCase();

import type { RegionEstate } from './read-estate.ts';

/** One line for each member of a Global Datastore whose Region could not be read. Pure. */
export const unreadMembersIn = (estates: readonly RegionEstate[]): readonly string[] => [
  ...new Set(
    estates
      .flatMap(({ globals }) => globals)
      .flatMap(({ GlobalReplicationGroupId: id, Members = [] }) =>
        Members.flatMap(({ ReplicationGroupRegion: member }) =>
          estates.some(({ region }) => region === member)
            ? []
            : `${id} has a member in ${member}, which could not be read: fill in its network`,
        ),
      ),
  ),
];

/** One line for each cache that is not in the configuration, with the reason. Pure. */
export const unservedIn = (estates: readonly RegionEstate[]): readonly string[] => {
  const globals = estates.flatMap(({ globals }) => globals);
  return estates.flatMap(({ region, clusters, others }) => [
    ...others.map(({ name, why }) => `${name} in ${region} is left out: ${why}`),
    ...clusters.flatMap(({ group }) => {
      const id = group.GlobalReplicationGroupInfo?.GlobalReplicationGroupId;
      const global = globals.find((each) => each.GlobalReplicationGroupId === id);
      if ((global?.Members ?? []).length > 1) return [];
      const why =
        id && !global
          ? `its Global Datastore ${id} could not be read`
          : 'it has no standby in another Region; `backups` in the configuration can keep copies there';
      return `${group.ReplicationGroupId} in ${region} is left out: ${why}`;
    }),
  ]);
};

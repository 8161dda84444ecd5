/** The commands of gdf. They tell `gdf status` from a sentence about gdf. */
export const gdfVerbs: readonly string[] =
  'status ready plan failover switchover evacuate game-day trial restore backup backups approve acknowledge pause resume history report init validate export proxy drill sandbox'.split(
    ' ',
  );

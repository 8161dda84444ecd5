import type { Aws } from '../aws/reach-aws.ts';
import type { Place } from '../failure.ts';
import { named } from './cache-names.ts';
import { foundIn, regionsOf, uniqueName } from './compose-config.ts';
import type { RegionEstate } from './inventory.ts';
import { fitForBackups, globalOf, leftOutOf } from './left-out.ts';
import { readEstate, unreadMembersIn } from './read-estate.ts';
import { readProtected } from './read-protected.ts';
import type { Choices } from './select.ts';
import { describeUnread } from './unread.ts';

interface Searched {
  readonly estates: readonly RegionEstate[];
  readonly choices: Choices;
  /** One warning for each resource that could not be read. */
  readonly warnings: readonly string[];
}

interface Where {
  readonly regions: readonly string[];
  readonly place: Place;
}

/** Finds the account's caches and how they are currently protected. Read-only, and never rejects. */
export const search = async (aws: Aws, { regions, place }: Where): Promise<Searched> => {
  const read = await Promise.all(regions.map((each) => readEstate(aws, each)));
  const estates = read.flatMap(({ estate }) => estate ?? []);
  const all = foundIn(estates);
  const homes = fitForBackups(estates, []).map(({ region }) => region);
  const withCaches = [...new Set([...regionsOf(all), ...homes])];
  const { deployed, unread } = await readProtected(aws, withCaches);
  const datastores = all.map((one) => uniqueName(one, all));
  const answering = estates.map(({ region }) => region);
  return {
    estates,
    choices: {
      all,
      candidates: named(fitForBackups(estates, deployed), datastores),
      leftOut: leftOutOf(estates, deployed),
      hasDatastore: all.length > 0 || estates.some(({ clusters }) => clusters.some(({ group }) => globalOf(group))),
      deployed,
      withCaches,
    },
    warnings: [
      ...describeUnread(
        read.flatMap((each) => each.unread),
        place,
        answering,
      ),
      ...unreadMembersIn(estates),
      ...describeUnread(unread, place),
    ],
  };
};

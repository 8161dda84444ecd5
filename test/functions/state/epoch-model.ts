import type { Epoch } from '../../../functions/contract/epoch.ts';
import { getNextAnnouncement } from '../../../functions/publication/announcement.ts';
import { findHighestEpoch, isSameEpoch } from '../../../functions/shared/epoch.ts';
import { choosePassEpoch, chooseRunEpoch, type EpochFacts } from '../../../functions/state/next-epoch.ts';
import { answered, failed, recordOf } from '../../support/readings.ts';
import { now } from '../../support/sessions.ts';

/*
 * Explores every order of the events that give a Region an epoch or make it forget one. The product code chooses each
 * epoch. The model has exact clocks, atomic steps and no DNS record.
 */

interface Member {
  readonly parameter: Epoch;
  readonly key: Epoch;
  /** The Region's own API reports it as PRIMARY. */
  readonly leads: boolean;
  readonly demotedUnder?: Epoch | undefined;
}

interface World {
  readonly members: Readonly<Record<string, Member>>;
  readonly primary: string;
  readonly minutes: number;
  /** The highest epochs that clients have ever seen. */
  readonly seen: Readonly<Record<'parameter' | 'key', Epoch | undefined>>;
}

export const faults = ['no copy', 'published again in a cut', 'redeployed', 'a foreign key'] as const;

interface Setting {
  readonly regions: readonly [string, ...string[]];
  readonly fault: (typeof faults)[number];
  readonly isDated: boolean;
  readonly depth: number;
}

type Event = readonly [name: string, after: World];

/**
 * Returns the shortest story after which a client's highest epoch does not point to the primary, and the number of
 * states explored.
 */
export const searchEpochs = (setting: Setting): { story: readonly string[] | undefined; states: number } => {
  const [primary] = setting.regions;
  const first = { counter: 1, region: primary };
  const members = setting.regions.map((region) => [
    region,
    { parameter: first, key: first, leads: region === primary },
  ]);
  const start: World = {
    members: Object.fromEntries(members),
    primary,
    minutes: 0,
    seen: { parameter: first, key: first },
  };
  const queue: [World, string[]][] = [[start, []]];
  const known = new Set<string>();
  for (const [before, story] of queue)
    for (const [name, after] of story.length < setting.depth ? eventsIn(before, setting) : []) {
      const world = seenByClients(after);
      if (Object.values(world.seen).some((epoch) => epoch?.region !== world.primary))
        return { story: [...story, name], states: known.size };
      const identity = JSON.stringify(world);
      if (!known.has(identity)) queue.push([world, [...story, name]]);
      known.add(identity);
    }
  return { story: undefined, states: known.size };
};

const seenByClients = (world: World): World => {
  const highest = (of: 'parameter' | 'key') =>
    findHighestEpoch([world.seen[of], ...Object.values(world.members).map((member) => member[of])]);
  return { ...world, seen: { parameter: highest('parameter'), key: highest('key') } };
};

function* eventsIn(world: World, setting: Setting): Generator<Event> {
  const lead = world.members[world.primary] as Member;
  for (const [here, own] of Object.entries(world.members)) {
    const publish = (at: World, how: How): World => published(at, { ...how, here, isDated: setting.isDated });
    if (here === world.primary) continue;
    yield [`${here} follows`, withMember(world, here, { parameter: lead.parameter, key: lead.key, leads: false })];
    const demotedUnder = own.parameter.region === here ? own.parameter : undefined;
    if (setting.fault === 'no copy')
      yield [`${here} only replicates`, withMember(world, here, { ...own, key: lead.key, leads: false, demotedUnder })];
    if (own.leads && setting.fault === 'published again in a cut')
      yield [`${here} publishes itself again`, publish(world, { by: 'adoption', isCut: true })];
    if (own.leads) continue;
    const moved = { ...world, primary: here, minutes: world.minutes + 1 };
    for (const by of ['failover', 'adoption', 'Reconcile'] as const)
      for (const isCut of [false, true])
        yield [`${here} takes over by ${by}${isCut ? ', cut off' : ''}`, publish(moved, { by, isCut })];
  }
  if (Object.values(world.members).every(({ parameter }) => isSameEpoch(parameter, lead.parameter)))
    yield* calmEvents(world, setting);
}

function* calmEvents(world: World, { fault }: Setting): Generator<Event> {
  const region = world.primary;
  const everywhere = (change: (member: Member) => Partial<Member>): World =>
    Object.entries(world.members).reduce((next, [at, own]) => withMember(next, at, { ...own, ...change(own) }), world);
  if (fault === 'redeployed') yield [fault, everywhere(() => ({ parameter: { counter: 1, region } }))];
  if (fault === 'a foreign key') yield [fault, everywhere(() => ({ key: { counter: 40, region } }))];
  yield ['flushed', everywhere(({ parameter }) => ({ key: parameter }))];
}

interface How {
  /** `adoption`: a run in a Region that is PRIMARY already. */
  readonly by: 'failover' | 'adoption' | 'Reconcile';
  readonly isCut: boolean;
}

const published = (
  world: World,
  { here: localRegion, by, isCut, isDated }: How & { here: string; isDated: boolean },
): World => {
  const own = world.members[localRegion] as Member;
  const all = Object.entries(world.members);
  const role = by === 'failover' ? 'SECONDARY' : 'PRIMARY';
  const view = {
    status: 'available',
    members: [{ region: localRegion, replicationGroupId: '', role, status: 'associated' }],
  };
  const read = (region: string, { counter, region: primary }: Epoch) =>
    isCut && region !== localRegion ? failed('dark') : answered(recordOf(primary, counter));
  const facts: EpochFacts = {
    localRegion,
    // A clock before 2026 has no effect on an epoch.
    readAt: (isDated ? now : 0) + world.minutes * 60_000,
    groups: new Map([[localRegion, answered(view)]]),
    published: new Map(all.map(([region, { parameter }]) => [region, read(region, parameter)])),
    recordEpoch: answered(undefined),
    incident: { datastore: 'sessions', epoch: own.parameter },
    state: { sawItselfSecondary: true, demotedUnder: own.demotedUnder },
  };
  const parameter = by === 'Reconcile' ? choosePassEpoch(facts) : chooseRunEpoch(facts, []);
  const key = getNextAnnouncement({ epoch: own.key }, { published: parameter, isCertain: true }) ?? own.key;
  return withMember(world, localRegion, { parameter, key, leads: true });
};

const withMember = (world: World, region: string, member: Member): World => ({
  ...world,
  members: { ...world.members, [region]: member },
});

import type { EngineBehaviour } from '../simulation/redis/surroundings.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { hour, losePrimary, minute, staysFor, untilPaged, untilPublished } from './moves.ts';

interface Model {
  readonly name: string;
  readonly does: string;
  readonly behaviour: Partial<EngineBehaviour>;
}

/** What the primary node of a secondary cluster may report, if it does not behave like a replica of Redis. */
const models: readonly Model[] = [
  { name: 'says-master', does: 'says `role:master`', behaviour: { secondarySaysMaster: true } },
  {
    name: 'says-master-and-adds-timestamps',
    does: 'says `role:master` and moves its offset by itself',
    behaviour: { secondarySaysMaster: true, secondaryAddsTimestamps: true },
  },
  { name: 'adds-timestamps', does: 'moves its offset by itself', behaviour: { secondaryAddsTimestamps: true } },
];

const blackoutOf = ({ name, does, behaviour }: Model): Scenario => ({
  name: `secondary-${name}`,
  about: `The secondary ${does}: nothing is paged while everything is healthy, and a failed primary is replaced as usual.`,
  play: async (stage) => {
    Object.assign(stage.caches.behaviour, behaviour);
    const pages = stage.see.pages().length;
    await staysFor(stage, 5 * minute);
    if (stage.see.pages().length > pages) throw new Error('people were paged in calm times');
    losePrimary(stage);
    await untilPublished(stage, stage.preferred, 10 * minute);
  },
  expect: { promotions: 1, primary: 'us-west-2' },
});

/** The functions cannot read the roles for ten minutes after the promotion call, so nothing is published. */
const loseRolesAfterTheCall = async (stage: Stage): Promise<void> => {
  losePrimary(stage);
  await stage.next('the promotion', ({ name }) => name === 'elasticache:promotion-accepted', { within: 15 * minute });
  const call = { service: 'elasticache', operation: 'DescribeGlobalReplicationGroups', callers: 'functions' } as const;
  const end = stage.faults.add(call, { kind: 'timeout-before' });
  await stage.advance(3 * minute);
  await stage.people.start(stage.preferred, { mode: 'dry-run' });
  await stage.advance(7 * minute);
  const untrue = stage.see
    .pages()
    .find(({ detail }) => /The cache accepts writes|Clients can write/.test(String(detail?.message)));
  if (untrue) throw new Error(`nobody can write, and a page says: ${untrue.detail?.message}`);
  end();
  await untilPublished(stage);
};

const rolesLostOf = ({ name, does, behaviour }: Model): Scenario => ({
  name: `roles-unreadable-after-the-call${name && `-secondary-${name}`}`,
  about: `The secondary ${does}, and the roles cannot be read after its promotion: no page mistakes its own writes for a live primary.`,
  play: async (stage) => {
    Object.assign(stage.caches.behaviour, behaviour);
    await stage.advance(3 * minute);
    await loseRolesAfterTheCall(stage);
  },
  expect: { promotions: 1, primary: 'us-west-2', pages: ['PromotionTimedOut'] },
});

/** Whatever the nodes of a secondary report, only what comes from the primary counts as arriving data. */
export const secondaries: readonly Scenario[] = [
  ...models.map(blackoutOf),
  ...[{ name: '', does: 'is a replica', behaviour: {} }, ...models.slice(0, 1)].map(rolesLostOf),
  {
    name: 'secondary-says-master-in-a-dry-run',
    about:
      'The secondary reports `role:master`: a dry run points this out, and still detects that the cache accepts writes.',
    play: async (stage) => {
      stage.caches.behaviour.secondarySaysMaster = true;
      await stage.advance(4 * minute);
      await stage.people.start(stage.preferred, { mode: 'dry-run' });
      await untilPaged(stage, 'DRY RUN', minute);
    },
    expect: { promotions: 0, pages: ['SecondarySaysMaster', 'The cache accepts writes', 'DataStillArriving'] },
  },
  {
    name: 'secondary-lacks-replicas',
    about:
      'The caches require two replicas but have one in each Region. A dry run and a page both report this. After the promotion, the page identifies the parameter, and the Region is published once it is lowered.',
    pace: { writeEveryMs: minute, lookEveryMs: minute },
    play: async (stage) => {
      const parameters = { 'min-replicas-to-write': '2' };
      for (const region of stage.regions)
        stage.elasticache.changeReplicationGroup(stage.caches.clusterIn(region), { parameters, userGroups: ['app'] });
      stage.caches.behaviour.minReplicasToWrite = 2;
      await stage.people.start(stage.preferred, { mode: 'dry-run' });
      await untilPaged(stage, 'StandbyDiffers: min-replicas-to-write is 2', minute);
      await untilPaged(stage, 'Problem: after a failover, clients would be unable to write', 2 * hour);
      losePrimary(stage);
      await untilPaged(stage, 'ParameterName=min-replicas-to-write,ParameterValue=0', 15 * minute);
      stage.caches.behaviour.minReplicasToWrite = 0;
      await untilPublished(stage, stage.preferred, 5 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['PrimaryTakesNoWrites'] },
  },
];

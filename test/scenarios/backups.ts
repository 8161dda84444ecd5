import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { getEndpointNames } from '../../sandbox/aws/services/elasticache.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { minute, untilPaged } from './moves.ts';

const home = 'us-east-1';
const away = 'us-west-2';
const cluster = { region: home, id: 'catalog-use1' };

/** Starts the workflow `backup` or `restore`. Their input names a cache, not a datastore. */
const start = (stage: Stage, region: string, workflow: string, more: Readonly<Record<string, unknown>> = {}) =>
  stage.people.start(region, { datastore: undefined, cache: 'catalog', ...more }, { workflow });

/** Starts the same scheduled backup twice, which must make only one backup, and waits for it. */
const backUp = async (stage: Stage, region = home): Promise<void> => {
  const scheduledAt = new Date(stage.now()).toISOString();
  await start(stage, region, 'backup', { scheduledAt });
  await start(stage, region, 'backup', { scheduledAt });
  await stage.next(
    'a complete backup',
    ({ name, detail }) => name === 'events:PutEvents' && JSON.stringify(detail).includes('"complete"'),
    {
      within: 60 * minute,
    },
  );
  await stage.advance(minute);
};

const parameter = '/failover/catalog/endpoint';

const recordIn = (stage: Stage, region: string): PublishedEndpoint => {
  const written = stage.history.entries.findLast(
    (entry) => entry.kind === 'effect' && entry.region === region && entry.detail?.parameter === parameter,
  );
  return JSON.parse(String(written?.detail?.value));
};

/** Someone changes members of the record in a Region's parameter. */
const edit = (stage: Stage, region: string, members: Partial<PublishedEndpoint>): Promise<void> =>
  stage.people.putParameter(region, parameter, JSON.stringify({ ...recordIn(stage, region), ...members }));

const foreign = { primary: 'cache.example.org' };
const naming = (region: string, counter: number) => ({ primaryRegion: region, epoch: { counter, region } });

const untilPointedHome = (stage: Stage): Promise<void> =>
  stage.until(
    'both Regions to point home',
    () => [home, away].every((region) => recordIn(stage, region).primary?.startsWith(`${cluster.id}.`)),
    { within: 10 * minute, every: 10_000 },
  );

export const backups: readonly Scenario[] = [
  {
    name: 'restore-in-the-other-region',
    about:
      'The Region of a cache without a standby goes down: an operator restores its last backup in the other Region, and clients follow. When the first Region recovers, SNS rejects its first pages and Route 53 cannot be changed yet. A page reports when the DNS record is updated.',
    shape: 'backups',
    play: async (stage) => {
      await backUp(stage);
      stage.network.blackout(home);
      await untilPaged(stage, 'The cache is not restored automatically');
      await start(stage, away, 'restore');
      await untilPaged(stage, 'RESTORED');
      await stage.advance(5 * minute);
      const mend = stage.faults.add({ service: 'sns', region: home }, { kind: '500-before' });
      stage.network.heal(home);
      stage.network.route53('down');
      await stage.advance(6 * minute);
      mend();
      await untilPaged(stage, 'clients use us-west-2');
      stage.network.route53('up');
      await untilPaged(stage, 'OK: catalog in us-west-2: DNS record updated', 5 * minute);
      await stage.advance(5 * minute);
    },
    expect: { pages: ['RESTORED: catalog in us-west-2', 'clients use us-west-2'] },
  },
  {
    name: 'plain-parameters-of-a-cache',
    about: "A cache's plain parameter is wrong in one Region and missing in the other: both are rewritten once.",
    shape: 'sharded-backups',
    play: async (stage) => {
      await stage.advance(3 * minute);
      await stage.people.putParameter(home, '/failover/catalog/configuration', 'cache.example.org');
      await stage.people.putParameter(away, '/failover/catalog/configuration', undefined);
      const before = stage.history.entries.length;
      await stage.advance(15 * minute);
      const written = stage.history.entries
        .slice(before)
        .filter(({ kind, name }) => kind === 'effect' && name === 'ssm:PutParameter')
        .filter(({ detail }) => JSON.stringify(detail).includes('/failover/catalog/configuration'))
        .map(({ region }) => region);
      if (written.toSorted().join() !== `${home},${away}`) throw new Error(`it was written in [${written}]`);
    },
    expect: { promotions: 0 },
  },
  {
    name: 'restore-of-a-cache-that-serves',
    about:
      'Two operators restore a cache whose Region is healthy: one cluster is created, and clients stay where they are until someone decides. The restored cluster, which has its own key, is then backed up too.',
    shape: 'backups',
    play: async (stage) => {
      await backUp(stage);
      await Promise.all([start(stage, away, 'restore'), start(stage, away, 'restore')]);
      await untilPaged(stage, 'Decide which of the two clusters');
      await stage.advance(2 * minute);
      await start(stage, away, 'restore', { existing: true });
      await untilPaged(stage, 'CLIENTS MOVED: catalog in us-west-2');
      await stage.advance(3 * minute);
      await backUp(stage, away);
      await start(stage, home, 'restore', { existing: true });
      await untilPaged(stage, 'CLIENTS MOVED: catalog in us-east-1');
      await stage.advance(3 * minute);
    },
    expect: { promotions: 0, pages: ['The parameter in us-east-1 now also points to us-west-2'] },
  },
  {
    name: 'record-of-a-cache-edited',
    about:
      "Someone edits a backed-up cache's parameter in each Region in turn: no Region propagates the edit. The Regions page what they cannot repair, backups continue, and the request in the page repairs it.",
    shape: 'backups',
    play: async (stage) => {
      await backUp(stage);
      const repairable = [
        [home, foreign],
        [away, foreign],
        [away, { ...foreign, ...naming(home, 20) }],
        [home, { ...foreign, ...naming(away, 30) }],
        [home, { ...foreign, ...naming('eu-central-1', 40) }],
        [away, { ...foreign, ...naming(away, 45) }],
      ] as const;
      for (const [region, members] of repairable) {
        await edit(stage, region, members);
        await untilPointedHome(stage);
        await stage.advance(2 * minute);
      }
      // A restore may have published this host, and its cluster may have been deleted since.
      await edit(stage, away, { primary: 'catalog-usw2.sbx001.ng.0001.usw2.cache.amazonaws.com', ...naming(away, 50) });
      await untilPaged(stage, 'DIFFERENCE: catalog in us-east-1: Unconfirmed');
      await backUp(stage);
      await start(stage, home, 'restore', { existing: true });
      await untilPointedHome(stage);
      await stage.advance(2 * minute);
      const untrue = stage.see
        .pages(away)
        .find(({ detail }) => /^(ALARM|OK): catalog.* outage at/.test(String(detail?.subject)));
      if (untrue) throw new Error(`a cluster that never existed was paged: ${untrue.detail?.subject}`);
    },
    expect: { promotions: 0, pages: ['To move all clients to catalog-use1'] },
  },
  {
    name: 'record-of-a-cache-forged-to-an-unused-cluster',
    about:
      "A cluster was restored, but clients stayed in the home Region. Someone points the home Region's parameter to it: the cluster's Region does not adopt it, and a page asks which cluster is correct.",
    shape: 'backups',
    play: async (stage) => {
      await backUp(stage);
      await start(stage, away, 'restore');
      await untilPaged(stage, 'Decide which of the two clusters');
      const { nodes: _, ...hosts } = getEndpointNames({ region: away, id: 'catalog-usw2' });
      await edit(stage, home, { ...hosts, ...naming(away, 20) });
      await untilPaged(stage, 'To move all clients to catalog-usw2');
      await start(stage, home, 'restore', { existing: true });
      await untilPointedHome(stage);
    },
    expect: { promotions: 0 },
  },
  {
    name: 'backup-of-an-empty-cache',
    about:
      'All nodes of a cluster-mode cache fail and come back empty: their backup is kept but paged as suspect, and a restore uses the previous one.',
    shape: 'sharded-backups',
    play: async (stage) => {
      await backUp(stage);
      stage.caches.nemesis.kill(cluster);
      stage.caches.nemesis.restart(cluster);
      await stage.advance(2 * minute);
      await start(stage, home, 'backup');
      await untilPaged(stage, 'BACKUP: catalog in us-east-1: suspect');
      stage.elasticache.behaviour.soldOut = ['cache.r7g.large'];
      await start(stage, away, 'restore');
      await untilPaged(stage, 'HELP: catalog in us-west-2');
      await start(stage, away, 'restore', { nodeType: 'cache.r7g.xlarge', existing: undefined });
      await untilPaged(stage, 'RESTORE: catalog in us-west-2');
    },
    expect: { promotions: 0, pages: ['start again with a different "nodeType"', 'holds 20 keys'] },
  },
];

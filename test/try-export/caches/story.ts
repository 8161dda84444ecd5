import assert from 'node:assert/strict';
import type { Story } from '../stories.ts';
import { catalog, east, group, west } from './account.ts';
import {
  cacheIn,
  clusterType,
  dependent,
  forgetDeleted,
  forgetReplaced,
  groupType,
  guarded,
  importOf,
  keptSpare,
  rebuilt,
  unguarded,
} from './code.ts';
import type { Owner } from './owner.ts';

const denied = (action: string): RegExp => new RegExp(`elasticache:${action}\\b.*explicit\\s+deny`, 's');
const away = { region: west.region, id: 'catalog-usw2' };
const spare = { ...catalog, id: 'catalog-use1-b' };
const restored = { description: 'catalog, restored from catalog-202612222000' };

const failover: Story<Owner> = {
  'Terraform owns a Global Datastore': async ({ elasticache, init, apply, plan }) => {
    for (const cluster of [east, west]) elasticache.addReplicationGroup({ ...cluster, description: 'ours' });
    elasticache.addGlobalReplicationGroup({ id: group, primary: east, secondaries: [west] });
    const imports = [
      importOf(`${clusterType}.east`, east),
      importOf(`${clusterType}.west`, west),
      importOf(`${groupType}.sessions`, { ...east, id: group }),
    ];
    await init(unguarded);
    await apply(unguarded + dependent + imports.join(''));
    assert.deepEqual(await plan(unguarded + dependent), []);
  },
  'after a failover, the plan with the blocks is empty': async ({ promote, plan }) => {
    await promote(west);
    assert.deepEqual(await plan(guarded + dependent), []);
  },
  'without them, it replaces the new primary': async ({ plan }) =>
    assert.deepEqual(await plan(unguarded + dependent), ['replace dependent', 'replace sessions', 'replace west']),
  'the Deny stops that apply, but only after it has destroyed a dependent resource': async ({
    elasticache,
    apply,
    tofu,
  }) => {
    const before = elasticache.truth(group);
    await assert.rejects(apply(unguarded + dependent), denied('DisassociateGlobalReplicationGroup'));
    assert.equal(elasticache.truth(group), before);
    assert.doesNotMatch(await tofu('state', 'list'), /dependent/);
  },
  'after failing back, the plan without the blocks only brings that resource back': async ({ promote, plan }) => {
    await promote(east);
    assert.deepEqual(await plan(unguarded + dependent), ['create dependent']);
  },
};

const separation: Story<Owner> = {
  'after a separation, the plan with the blocks is empty': async ({ separate, plan }) => {
    await separate(west);
    assert.deepEqual(await plan(guarded), []);
  },
  'without them, only the Deny keeps the separated cluster': async ({ elasticache, apply }) => {
    await assert.rejects(apply(unguarded), denied('DeleteReplicationGroup'));
    assert.equal(elasticache.status(west), 'available');
  },
  'after a rebuild, only the blocks keep that cluster out of the plan': async ({ elasticache, plan, ...owner }) => {
    await owner.deleteGroup();
    await owner.deleteCluster(east);
    const secondary = { ...east, id: 'sessions2-use1', description: 'ours' };
    elasticache.addReplicationGroup(secondary);
    elasticache.addGlobalReplicationGroup({ id: 'sgaui-sessions2', primary: west, secondaries: [secondary] });
    assert.deepEqual(await plan(guarded), ['create east', 'create sessions']);
    assert.deepEqual(await plan(unguarded), ['create east', 'create sessions', 'replace west']);
  },
  "the manual's steps lead to an empty plan": async ({ tofu, plan, apply }) => {
    await tofu(...forgetDeleted);
    assert.deepEqual(await plan(rebuilt), ['import east', 'import sessions']);
    await apply(rebuilt);
    assert.deepEqual(await plan(rebuilt), []);
  },
};

const restore: Story<Owner> = {
  'after a restore in the home Region, only the block keeps the cluster': async ({
    elasticache,
    deleteCluster,
    apply,
    plan,
  }) => {
    elasticache.addReplicationGroup({ ...catalog, description: 'ours' });
    await apply(rebuilt + cacheIn(catalog) + importOf(`${clusterType}.catalog`, catalog));
    await deleteCluster(catalog);
    elasticache.addReplicationGroup({ ...catalog, ...restored });
    assert.deepEqual(await plan(rebuilt + cacheIn(catalog)), []);
    assert.deepEqual(await plan(rebuilt + cacheIn(catalog, { hasBlocks: false })), ['replace catalog']);
  },
  'Terraform does not notice a restore under the spare id': async ({ elasticache, plan }) => {
    elasticache.addReplicationGroup({ ...spare, ...restored });
    assert.deepEqual(await plan(rebuilt + cacheIn(catalog)), []);
  },
  'once the old cluster is deleted, only the Deny keeps its id free': async ({ deleteCluster, plan, apply }) => {
    await deleteCluster(catalog);
    assert.deepEqual(await plan(rebuilt + cacheIn(catalog)), ['create catalog']);
    await assert.rejects(apply(rebuilt + cacheIn(catalog)), denied('CreateReplicationGroup'));
  },
  "the manual's steps keep the spare, and lead to an empty plan": async ({ elasticache, tofu, plan, ...owner }) => {
    elasticache.addReplicationGroup({ ...catalog, description: 'ours' });
    await owner.apply(rebuilt + cacheIn(catalog) + importOf(`${clusterType}.catalog`, catalog));
    await tofu(...forgetReplaced);
    assert.deepEqual(await plan(rebuilt + keptSpare), ['import catalog']);
    await owner.apply(rebuilt + keptSpare);
    await owner.deleteCluster(catalog);
    assert.deepEqual(await plan(rebuilt + keptSpare), []);
  },
  'after a restore in the other Region, an import leads to an empty plan': async ({
    elasticache,
    tofu,
    apply,
    plan,
  }) => {
    elasticache.addReplicationGroup({ ...away, ...restored });
    await tofu('state', 'rm', `${clusterType}.catalog`);
    await apply(rebuilt + cacheIn(away) + importOf(`${clusterType}.catalog`, away));
    assert.deepEqual(await plan(rebuilt + cacheIn(away)), []);
  },
  'the Deny keeps an empty cluster from taking the id of a deleted one': async ({ deleteCluster, apply }) => {
    await deleteCluster(away);
    await assert.rejects(apply(rebuilt + cacheIn(away)), denied('CreateReplicationGroup'));
  },
};

/** Verifies what docs/terraform.md says about caches that the user manages with Terraform. */
export const ownedCaches: Story<Owner> = { ...failover, ...separation, ...restore };

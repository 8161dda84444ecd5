import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { backUpAll, deadShard, fullCache, initDefaults } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { away, home, told } from './with-gdf.ts';

/** The pages that a Region's functions sent, in order. */
const listPages = ({ see }: Stage, sender: string) =>
  see
    .pages()
    .filter(({ region, detail }) => region === sender && !String(detail?.message).startsWith('{'))
    .map(({ detail }) => ({ subject: String(detail?.subject), lines: String(detail?.message).split('\n') }));

const loseHome = ({ network, advance }: Stage): Promise<void> => {
  network.route53('shares-fate');
  network.blackout(home);
  return advance(6 * minuteMs);
};

const dnsWarning = /will probably not follow.*Route 53/;
const approve = { policy: initDefaults.policy };

test('without us-east-1, the approval request and gdf say that DNS clients will not follow, and give the host', () =>
  told(initDefaults, async (stage, gdf) => {
    await loseHome(stage);
    const [request] = listPages(stage, away);
    expect(request?.subject).toMatch(/^APPROVE\?/);
    const warning = request?.lines[3];
    expect(warning).toMatch(dnsWarning);
    expect(warning).toContain(stage.see.host(away));
    for (const line of ['gdf approve --dry-run', 'gdf approve --all --dry-run'])
      expect((await gdf(line)).text).toContain(warning);
    expect((await gdf('gdf failover --dry-run')).text).toMatch(dnsWarning);
    await gdf('gdf approve');
    await stage.advance(4 * minuteMs);
    expect(stage.see.record()).toBe(stage.see.host(home));
  }));

test('so does the plan of gdf evacuate', () =>
  told({ ...initDefaults, policy: { automation: 'off' } }, async (stage, gdf) => {
    expect((await gdf(`gdf move --region ${away} --dry-run`)).text).not.toMatch(dnsWarning);
    await loseHome(stage);
    const { text } = await gdf(
      `gdf evacuate ${home} --failover --override TooFewConfirmations,LossAboveLimit --by ada --dry-run`,
    );
    expect(text).toMatch(dnsWarning);
  }));

test('so does the first page of an automatic failover', () =>
  told('two', async (stage) => {
    await loseHome(stage);
    const [alarm] = listPages(stage, away);
    expect(alarm?.subject).toMatch(/^ALARM.*taking over/);
    expect(alarm?.lines[3]).toMatch(dnsWarning);
    expect(alarm?.lines[3]).toContain(stage.see.host(away));
  }));

test('so does the page about a backed-up cache, and its dry run says it once', () =>
  told('spares', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    expect(listPages(stage, away).find(({ subject }) => subject.startsWith('ALARM'))?.lines[3]).toMatch(dnsWarning);
    expect((await gdf('gdf restore catalog --dry-run')).text.match(/^.*Route 53.*$/gm)).toHaveLength(1);
  }));

test.each([{ takeover: true }, { dns: 'none' }] as const)('with %j, nothing warns about Route 53', (setting) =>
  told({ ...initDefaults, ...setting }, async (stage, gdf) => {
    await loseHome(stage);
    const { text } = await gdf('gdf approve --all --dry-run');
    expect([text, ...listPages(stage, away).flatMap(({ lines }) => lines)].join('\n')).not.toMatch(/Route 53/);
  }),
);

const deadCaches =
  (...regions: string[]) =>
  ({ caches, advance }: Stage): Promise<void> => {
    for (const region of regions) caches.nemesis.kill({ ...caches.clusterIn(region), nodes: 'all' });
    return advance(8 * minuteMs);
  };

const failOver = /^(Decide whether to fail over|Approve or decline the failover) to us-west-2/;

test.each([
  ['a dead shard', { ...initDefaults, shape: 'shards' }, deadShard('primary'), failOver],
  ['a dead shard, with auto', { shape: 'shards' }, deadShard('primary'), failOver],
  ['a dead primary', initDefaults, deadCaches(home), failOver],
  ['a dead primary, with a path between the Regions', approve, deadCaches(home), failOver],
  ['a dead primary and a dead standby', initDefaults, deadCaches(home, away), /^Repair the cache in us-west-2/],
  ['a full cache', initDefaults, fullCache, /^Free memory/],
  ['a full cache, with auto', {}, fullCache, /^Free memory/],
] as const)('both Regions give the same advice for %s', (_, setting, harm, advice) =>
  told(setting, async (stage) => {
    await harm(stage);
    for (const region of [home, away]) expect(listPages(stage, region)[0]?.lines[1]).toMatch(advice);
  }),
);

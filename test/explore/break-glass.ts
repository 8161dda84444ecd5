import { names } from '../../functions/contract/names.ts';
import { listPlainParameterMembers } from '../../functions/contract/plain-parameters.ts';
import { formatEpoch, parseEpoch } from '../../functions/shared/epoch.ts';
import { getEndpointNames } from '../../sandbox/aws/services/elasticache/names.ts';
import type { Stage } from '../stage/stage.ts';
import { type Act, isMistake } from './act.ts';
import { getClockCounter } from './false-epoch.ts';
import { MINUTE_MS } from './story.ts';

/**
 * The effects of the runbook's break-glass block, in its order. `test/world/break-glass.world.test.ts` runs the block
 * itself. As the runbook demands, the operator uses it only if the primary is down, and resumes automation afterwards.
 */
export const breakGlass: Act['begin'] = async (stage, region, { gdf }) => {
  const { people, see, regions, datastore } = stage;
  if (regions.some(see.serves)) throw new Error('the primary is not down');
  if (regions.length > 2) await gdf(`gdf pause ${datastore}`);
  await people.setAutomationSwitch(region, 'off');
  try {
    await people.promote(region);
    await stage.until('the promotion', () => see.serves(region) && isConfirmed(stage, region), {
      within: 5 * MINUTE_MS,
      every: 5_000,
    });
    await publish(stage, region);
  } catch (error) {
    // The block stops at its first error, but what it has done by then remains.
    if (isMistake(error)) throw error;
  } finally {
    stage.after(5 * MINUTE_MS, async () => void (await gdf(`gdf resume ${datastore}`)));
  }
};

const isConfirmed = ({ elasticache, regions }: Stage, region: string): boolean => {
  const { members = [], status } = { ...elasticache.view(elasticache.id, region) };
  const role = members.find((each) => each.region === region)?.role;
  return role === 'PRIMARY' || (regions.length === 2 && status === 'modifying');
};

const publish = async (stage: Stage, region: string): Promise<void> => {
  const { people, see, caches, elasticache, flag, datastore, config, now } = stage;
  const settings = config.datastores[datastore];
  const cluster = elasticache.cluster(caches.clusterIn(region));
  const old = see.published(region);
  if (!settings || !cluster || !old) throw new Error('the block could not read an epoch');
  const { nodes: _, ...hosts } = getEndpointNames(cluster);
  const known = [old.epoch, parseEpoch(see.announced(region) ?? '')].map((epoch) => (epoch?.counter ?? 0) + 1);
  const counter = Math.max(...known.filter((each) => each < 999_999_999_000), getClockCounter(now()));
  const [epoch, host, { port, tls }] = [{ counter, region }, see.host(region), old];
  const value = { byHand: true, datastore, epoch, primaryRegion: region, ...hosts, port, tls };
  await people.putParameter(region, names.endpointParameter(datastore), JSON.stringify(value));
  if (settings.announcePrimary) caches.overwriteKey(region, formatEpoch(epoch));
  const address = `${host}:${port}`;
  const url = `${tls ? 'rediss' : 'redis'}://${address}`;
  const plain: Record<string, string> = { url, address, 'cluster-id': cluster.id, region, port: `${port}`, ...hosts };
  for (const member of listPlainParameterMembers(settings).filter((each) => each in plain))
    await people.putParameter(region, names.plainParameter(datastore, member), plain[member]);
  if (settings.dns === 'none') return;
  if (settings.dns.takeover?.region === region) await flag.raise();
  await people.editRecord(host, formatEpoch(epoch));
};

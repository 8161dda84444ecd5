import { observe } from '../../../../functions/reconcile/io/observe.ts';
import { reconcileDatastore } from '../../../../functions/reconcile/io/reconcile.ts';
import type { Pass } from '../../../../functions/reconcile/pass.ts';
import type { Stage } from '../../../support/ports.ts';
import { stage } from '../../../support/ports.ts';
import { probeMemory } from '../../../support/readings.ts';
import { afterCall, arnOf, dataArrives } from '../../../support/run.ts';
import { ago, west } from '../../../support/sessions.ts';

/** Runs `Reconcile` once in us-west-2, and returns its result. */
export const runReconcilePass = async (it: Stage, parts: Partial<Pass> = {}): Promise<string> => {
  const { sessions } = it.settings.config.datastores;
  if (!sessions) throw new Error('the stage has the datastore sessions');
  const pass = {
    settings: it.settings,
    name: 'sessions',
    datastore: sessions,
    requestId: 'request-1',
    ...parts,
  };
  return reconcileDatastore(it.ports, pass, await observe(it.ports, pass));
};

/**
 * Advances time by one minute while `Probe` keeps checking. Data that has started to arrive keeps arriving while all
 * Regions are reachable.
 */
export const advanceOneMinute = ({ reality, ports }: Stage): void => {
  reality.now += 60_000;
  const probe = probeMemory({ lookedAt: reality.now });
  const isArriving = reality.dark.size === 0 && reality.position !== probe.shards[0]?.position;
  if (isArriving) reality.heartbeat = { ...reality.heartbeat, writtenAt: reality.now };
  const shards = probe.shards.map((shard) => (isArriving ? { ...shard, offsetMovedAt: reality.now } : shard));
  ports.journal.probes.set('sessions', { ...probe, shards });
};

/** Both Regions are healthy, and us-east-1 is the published primary. */
export const calm = (settings?: Parameters<typeof stage>[0]): Stage => {
  const it = stage(settings);
  it.reality.dark.clear();
  dataArrives(it);
  return it;
};

/** us-west-2 was promoted, but its run ended before the primary was published. us-east-1 is unreachable. */
export const interrupted = (settings?: Parameters<typeof stage>[0]): Stage => {
  const it = afterCall(stage(settings));
  it.reality.primary = west;
  it.endings.set(arnOf('run-1'), { state: 'ended', at: new Date(ago(61)) });
  return it;
};

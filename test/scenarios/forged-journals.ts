import type { Scenario, Stage } from '../stage/stage.ts';
import { hour, minute, second, staysFor, untilPublished } from './moves.ts';

/**
 * In these scenarios, an attacker can write to the journals, alarms and metrics. By default, no AWS audit trail shows
 * writes to the journals.
 */

/** Forges the secondary's `Probe` state, as if no data had arrived for an hour. */
const forgeAnOutage = (stage: Stage): Promise<void> => {
  const now = stage.now();
  const since = now - hour;
  const shard = { shard: '0', heartbeatMovedAt: since, offsetMovedAt: since, stream: 'a', position: 9e14 };
  return stage.journals.forge(stage.preferred, 'probe', {
    role: 'SECONDARY',
    lookedAt: now,
    lastDelayMs: 1,
    shards: [shard],
    badSince: since,
    stoppedSince: since,
    primaryReachedAt: since,
  });
};

/** Forges a promotion of the Region by a run that never existed. */
const forgeAPromotion = (
  stage: Stage,
  region: string,
  { counter = 0, agoMs = 10 * minute, owner = `arn:aws:states:${region}:111122223333:execution:failover:forged` } = {},
): Promise<void> => {
  const epoch = { counter, region };
  const calledAt = new Date(stage.now() - agoMs).toISOString();
  const from = stage.regions.find((other) => other !== region);
  const intent = { epoch, owner, from, to: region, calledAt, kind: 'promote', replaces: ['cache.evil.example'] };
  return stage.journals.forge(region, 'incident', { intent, epoch });
};

const isLedHome = (stage: Stage): boolean =>
  stage.regions.every((region) => stage.see.published(region)?.primaryRegion === stage.primary);

export const forgedJournals: readonly Scenario[] = [
  {
    name: 'journal-forged-outage',
    about:
      'Someone forges an outage and promotions in the journals, forces the alarms and starts runs: there are too few confirmations, so nothing is promoted. The forged epochs stay in the journals, and a real outage still fails over.',
    play: async (stage) => {
      stage.alarms.clientsComplain(true);
      for (let times = 0; times < 12; times += 1) {
        await forgeAnOutage(stage);
        await stage.alarms.force(stage.preferred, 'failover-sessions-primary-down', 'ALARM');
        for (const region of stage.regions) await forgeAPromotion(stage, region, { counter: 99 + times });
        if (times % 6 === 5) await stage.people.start(stage.preferred, { requestedBy: 'reconcile' });
        await staysFor(stage, 10 * second);
      }
      stage.alarms.clientsComplain(false);
      await staysFor(stage, 20 * minute);
      if (!isLedHome(stage)) throw new Error('a parameter no longer points to the primary');

      stage.alarms.clientsComplain(true);
      stage.network.blackout(stage.primary);
      await untilPublished(stage, stage.preferred, 5 * minute);
      stage.alarms.clientsComplain(false);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'journal-forged-promotions',
    about:
      'Someone records fake promotions of the primary, with arbitrary times and epochs: clients are never pointed elsewhere.',
    play: async (stage) => {
      const { primary } = stage;
      for (const forged of [
        { counter: 200 },
        { counter: 300, agoMs: 80 * hour },
        { counter: 400, agoMs: -24 * hour },
        { counter: 500, owner: 'reconcile/forged' },
      ]) {
        await forgeAPromotion(stage, primary, forged);
        await staysFor(stage, 3 * minute);
        if (!isLedHome(stage)) throw new Error(`clients are led away after ${JSON.stringify(forged)}`);
      }
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
];

import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { monitoring } from '../aws/monitoring.ts';
import { parameters } from '../aws/parameters.ts';
import { records } from '../aws/records.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import { GameDayInput, type Soak } from '../contract/game-day.ts';
import type { Settings } from '../contract/settings.ts';
import { findAlarmAfterMove, findLaterPrimary } from '../game-day/soak.ts';
import { readClientAlarms } from '../health/io/gather.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { readRecordTtlMs } from '../publication/io/dns-record.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { minuteMs } from '../shared/time.ts';
import { verifyPublishedParameter } from '../state/io/check-published.ts';
import { readRegionParameter } from '../state/io/read-published.ts';
import { touchCaches } from '../state/io/touch-caches.ts';
import { getDatastore } from '../state/observation.ts';

type HandlerPorts = Pick<
  Ports,
  'clock' | 'functions' | 'journal' | 'monitoring' | 'parameters' | 'records' | 'secrets' | 'topology'
>;

/** How long clients may need to connect to the new primary after its name resolves. */
const reconnectMs = 30_000;

/**
 * Task state `WatchSoak`: while the primary is outside its home Region, writes through the published endpoint like a
 * client and reads the client alarms. The soak ends early if an alarm fires for a reason other than the move, or if
 * something else moves the primary. Changes only an expiring key. The workflow polls it.
 */
export const watchSoak =
  (ports: HandlerPorts, { config, region: localRegion }: Settings) =>
  async ({ state: { day, soak } }: GameDayInput): Promise<Soak> => {
    const name = day.datastore;
    const datastore = getDatastore(config, name);
    const now = ports.clock.now().getTime();
    const minutes = day.soak ?? 0;
    const until = soak?.until ?? new Date(now + minutes * minuteMs).toISOString();
    const published = valueOrUndefined(await readRegionParameter(ports, { region: localRegion, name }));
    const parameter = published && (await verifyPublishedParameter(ports, { name, datastore, parameter: published }));
    const touchResult = valueOrUndefined(await touchCaches(ports, { localRegion, name, datastore, parameter }));
    const alarms = await readClientAlarms(ports, datastore);
    const isFiring = alarms.some(({ alarm }) => valueOrUndefined(alarm)?.state === 'ALARM');
    const ttlMs = isFiring ? await readRecordTtlMs(ports, datastore) : 0;
    const reconnectedAt = Date.parse(until) - minutes * minuteMs + ttlMs + reconnectMs;
    const firingAlarm = findAlarmAfterMove(alarms, { followedAt: reconnectedAt, now });
    const alarm = firingAlarm && `${firingAlarm} is in ALARM`;
    return {
      isOver: alarm !== undefined || now >= Date.parse(until) || findLaterPrimary(day, published) !== undefined,
      until,
      pause: Math.max(60, Math.ceil((minutes * 60) / 1000)),
      writes: (soak?.writes ?? 0) + 1,
      failed: (soak?.failed ?? 0) + (touchResult?.remote?.wrote ? 0 : 1),
      ...(alarm !== undefined && { alarm }),
    };
  };

export const watchSoakStep = step(
  GameDayInput,
  { clock, functions, journal, monitoring, parameters, records, secrets, topology },
  watchSoak,
);
export const handler = toLambdaHandler(watchSoakStep);

import type { BackupPorts } from '../../backup-ports.ts';
import type { Settings } from '../../contract/settings.ts';
import { isOngoing } from '../../paging/outage-log.ts';
import { valueOrUndefined } from '../../shared/call-result.ts';
import { readRegionParameter } from '../../state/io/read-published.ts';
import { getBackedUpEntry } from '../cache-entry.ts';
import { findPromotionToBackUp } from '../take/after-promotion.ts';
import { readBackups } from './read-backups.ts';

/**
 * Starts the backup of a datastore whose primary has moved to this Region. Every pass uses the same execution name, so
 * it starts once. The backup is judged like any other, because the new primary may have lost keys.
 */
export const backUpAfterPromotion = async (
  ports: Pick<BackupPorts, 'clock' | 'executions' | 'journal' | 'objects' | 'parameters'>,
  settings: Settings,
  name: string,
): Promise<void> => {
  const entry = getBackedUpEntry(settings, name);
  if (entry.kind !== 'copy') return;
  const { region } = settings;
  const { intent, outage } = await ports.journal.readIncident(entry.datastore);
  const promotedAt = findPromotionToBackUp(intent, { region, now: ports.clock.now() });
  // A snapshot must not load a cache that is struggling, or stand in the way of the next promotion.
  if (promotedAt === undefined || (outage && isOngoing(outage))) return;
  const parameter = valueOrUndefined(await readRegionParameter(ports, { region, name: entry.datastore }));
  if (parameter?.primaryRegion !== region) return;
  const backups = await readBackups(ports, settings, name);
  if (backups.some(({ manifest, at }) => manifest?.region === region && at >= promotedAt)) return;
  await ports.executions.start(`${name}-after-promotion-${promotedAt}`, JSON.stringify({ cache: name }));
};

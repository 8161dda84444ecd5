import { listServicesInRegion } from '../../contract/protected-caches.ts';
import type { Settings } from '../../contract/settings.ts';
import { recordServicesResolved } from '../../paging/outage-log.ts';
import type { PassReport, Ports } from '../../ports.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { planOutageEnd } from '../outage-end.ts';

type EndPorts = Pick<Ports, 'clock' | 'journal' | 'log' | 'pager' | 'restartJournal'>;

/**
 * Resolves the incidents that have awaited this Region's ECS services since a cutover. `Reconcile` and `WatchCaches` call
 * it, so that the time limit holds while `Restart` is not running. Never rejects, and the next pass repeats what fails.
 */
export const endOutages = async (
  { clock, journal, log, pager, restartJournal }: EndPorts,
  { config, region }: Settings,
  checks: PassReport['checks'],
): Promise<void> => {
  const waits = [...checks].flatMap(([cache, { outage, published }]) =>
    outage?.awaitingServices ? { cache, outage, since: outage.awaitingServices.since, published } : [],
  );
  if (waits.length === 0) return;
  const record = valueOrUndefined(await attemptOrUnknown(restartJournal.read))?.note;
  const end = async (wait: (typeof waits)[number]): Promise<void> => {
    const { cache, outage } = wait;
    const services = listServicesInRegion(config, region).filter(({ caches }) => caches.includes(cache));
    const page = planOutageEnd({ ...wait, region, services, record, now: clock.now() });
    if (!page) return;
    await pager.resolve(page);
    await journal.updateOutage(cache, { from: outage, to: recordServicesResolved(outage) });
  };
  await Promise.all(
    waits.map((wait) =>
      end(wait).catch((error: unknown) =>
        log.warn("could not resolve the outage's incident", { datastore: wait.cache, reason: String(error) }),
      ),
    ),
  );
};

import { type Observation, valueIfAnswered } from '../domain/readings.ts';
import { readPublishedIn } from '../evidence/read-published.ts';
import type { Ports } from '../ports.ts';
import { nudge } from '../publication/nudge.ts';

/** How often the Region is read, and for how long in one turn. The next turn begins a minute after this one. */
const returnEveryMs = 5000;
const returnUntilMs = 45_000;
/** If a Region stays away for longer than this, only the turn of each minute looks for it. */
const closelyMs = 24 * 3_600_000;

/**
 * Waits for the Region that was replaced, and starts its `Reconcile` as soon as it answers. Until its parameter names
 * the new primary, its clients write to the old primary, and those writes are lost.
 */
export const nudgeReturned = async (
  ports: Pick<Ports, 'clock' | 'functions' | 'parameters'>,
  { name, here, incident: { outage }, readFrom }: Observation,
): Promise<void> => {
  const region = outage?.replaced;
  if (region === undefined || readFrom - Date.parse(outage?.since ?? '') > closelyMs) return;
  while (ports.clock.now().getTime() - readFrom < returnUntilMs) {
    const theirs = await readPublishedIn(ports, { region, name });
    if (valueIfAnswered(theirs)?.primaryRegion === here) return;
    const [reached] = theirs.outcome === 'answered' ? await nudge(ports, { regions: [region] }) : [];
    if (reached !== undefined) return;
    await ports.clock.sleep(returnEveryMs);
  }
};

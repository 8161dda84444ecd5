import type { FailoverBlocker } from '../contract/journal.ts';
import type { RestartRecord, ServiceRecord } from '../contract/restarts.ts';

/**
 * A DynamoDB item is limited to 400 KB, and is smaller than its JSON. A record that cannot be stored would block all
 * restarts.
 */
const maxBytes = 350_000;

/**
 * Drops as much detail as necessary for the record to fit in the journal: first findings that repeat a reason, and then
 * earlier restarts, which only reports use. Nothing that affects a restart or a page is lost. Idempotent.
 */
export const fitToItemLimit = (note: RestartRecord): RestartRecord =>
  [withFewerFindings, withoutEarlier].reduce(
    (each, shrink) => (Buffer.byteLength(JSON.stringify(each)) > maxBytes ? shrinkServices(each, shrink) : each),
    note,
  );

type Shrink = (service: ServiceRecord, name: string) => ServiceRecord;

const shrinkServices = (note: RestartRecord, shrink: Shrink): RestartRecord => ({
  ...note,
  services: Object.fromEntries(Object.entries(note.services).map(([name, service]) => [name, shrink(service, name)])),
});

const withFewerFindings: Shrink = (service, name) => {
  if (!service.findings) return service;
  const findings = [...Map.groupBy(service.findings, ({ reason }) => reason)].flatMap(
    ([reason, all]): FailoverBlocker[] => {
      const detail = `${name} has ${all.length - 1} more problems of this kind: fix the first to see the next`;
      return all.length > 2 ? [...all.slice(0, 1), { reason, detail }] : all;
    },
  );
  return { ...service, findings };
};

const withoutEarlier: Shrink = ({ earlier: _, ...service }) => service;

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
export const fitToItemLimit = (record: RestartRecord): RestartRecord =>
  [withFewerFindings, withoutEarlierRestarts].reduce(
    (current, shrink) =>
      Buffer.byteLength(JSON.stringify(current)) > maxBytes ? shrinkServices(current, shrink) : current,
    record,
  );

type Shrink = (service: ServiceRecord, name: string) => ServiceRecord;

const shrinkServices = (record: RestartRecord, shrink: Shrink): RestartRecord => ({
  ...record,
  services: Object.fromEntries(Object.entries(record.services).map(([name, service]) => [name, shrink(service, name)])),
});

const withFewerFindings: Shrink = (service, name) => {
  if (!service.findings) return service;
  const findings = [...Map.groupBy(service.findings, ({ reason }) => reason)].flatMap(
    ([reason, group]): FailoverBlocker[] => {
      const detail = `${name} has ${group.length - 1} more problems of this kind: fix the first to see the next`;
      return group.length > 2 ? [...group.slice(0, 1), { reason, detail }] : group;
    },
  );
  return { ...service, findings };
};

const withoutEarlierRestarts: Shrink = ({ earlier: _, ...service }) => service;

import type { Obstacle } from '../contract/journal.ts';
import type { RestartNote, ServiceNote } from '../contract/restarts.ts';

/**
 * A DynamoDB item is limited to 400 KB, and is smaller than its JSON. A record that cannot be stored would block all
 * restarts.
 */
const maxBytes = 350_000;

/**
 * Drops as much detail as necessary for the record to fit in the journal: first findings that repeat a reason, and then
 * earlier restarts, which only reports use. Nothing that affects a restart or a page is lost. Idempotent.
 */
export const fitted = (note: RestartNote): RestartNote =>
  [withFewerFindings, withoutEarlier].reduce(
    (each, shrink) => (Buffer.byteLength(JSON.stringify(each)) > maxBytes ? shrunk(each, shrink) : each),
    note,
  );

type Shrink = (service: ServiceNote, name: string) => ServiceNote;

const shrunk = (note: RestartNote, shrink: Shrink): RestartNote => ({
  ...note,
  services: Object.fromEntries(Object.entries(note.services).map(([name, service]) => [name, shrink(service, name)])),
});

const withFewerFindings: Shrink = (service, name) => {
  if (!service.findings) return service;
  const findings = [...Map.groupBy(service.findings, ({ reason }) => reason)].flatMap(([reason, all]): Obstacle[] => {
    const detail = `${name} has ${all.length - 1} more problems of this kind: fix the first to see the next`;
    return all.length > 2 ? [...all.slice(0, 1), { reason, detail }] : all;
  });
  return { ...service, findings };
};

const withoutEarlier: Shrink = ({ earlier: _, ...service }) => service;

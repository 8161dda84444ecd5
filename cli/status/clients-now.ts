import type { Datastore } from '../../functions/contract/config.ts';
import type { ProbeMemory } from '../../functions/contract/journal.ts';
import { lastMovedAt } from '../../functions/decision/heartbeat.ts';
import { type Availability, whoCanWrite } from '../../functions/health/availability.ts';
import { type RegionReport, signsOfProbes } from '../../functions/health/signs-of-probes.ts';
import { clientsLine } from '../../functions/paging/lead/lead.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import type { Named } from '../datastores.ts';
import { pause } from '../in-turns.ts';
import type { Session } from '../session.ts';
import type { Line } from '../text.ts';
import { asDeployed, readReport } from './read-region.ts';

/** Whether clients can write. `primary` is set if they can: the Region that takes their writes. */
export type ClientsNow = Availability & { readonly primary?: string };

export interface Reading {
  readonly reports: readonly RegionReport[];
  readonly clients: ClientsNow;
}

/** A Region that lives has answered by the time that the command needs the result. A lost one must not hold it up. */
const graceMs = 1000;

/**
 * Begins to read whether clients can write, beside the other work of a command that replaces a primary. The returned
 * function waits at most a second for missing answers, and never rejects. Route 53 is not read: runs need its quota.
 */
export const beginToReadClients = (session: Session, [name, inFile]: Named): (() => Promise<Reading>) => {
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  const inTime: Session['inTime'] = (who, call) =>
    Promise.race([
      session.inTime(who, call),
      ended.then(() => ({ outcome: 'unknown', detail: `${who} has not answered yet` }) as const),
    ]);
  const reading = Promise.all(
    Object.keys(inFile.replicationGroups).map((region) =>
      readReport(session, { region, name, datastore: inFile, inTime }),
    ),
  );
  return async () => {
    void pause(session, graceMs).then(end, end);
    const reports = await reading;
    return { reports, clients: clientsNow(reports, { datastore: asDeployed(inFile, reports), now: Date.now() }) };
  };
};

/**
 * What `gdf status` finds, but `served` only after a write in the last check. For `gdf status`, a write counts for two
 * checks, and a run may ask about a dead primary before that time is over. Pure.
 */
export const clientsNow = (
  reports: readonly RegionReport[],
  context: { readonly datastore: Datastore; readonly now: number },
): ClientsNow => {
  const signs = signsOfProbes(reports.map(withoutFailedPromotion), context);
  const found = whoCanWrite(signs);
  if (found.state !== 'served') return found;
  const probes = reports.flatMap(({ probe }) => valueIfAnswered(probe) ?? []);
  // A `Probe` that was lost with its cache leaves a good last check. That is no newer than the last data that arrived.
  const stoppedAt = Math.max(0, ...probes.filter(({ badSince }) => badSince !== undefined).map(lastMovedAt));
  return !found.isDoubtful && probes.some((probe) => probe.lookedAt > stoppedAt && sawWrite(probe))
    ? { ...found, primary: signs.primary }
    : { state: 'unknown', detail: 'the last checks show no write' };
};

/** A promotion under way hides all other signs. One that has led to the question of a separation must not. */
const withoutFailedPromotion = (report: RegionReport): RegionReport => {
  if (report.incident.outcome !== 'answered') return report;
  const { intent, ...value } = report.incident.value;
  const hasFailed = intent && value.approval?.owner === intent.owner && value.approval.asked.action === 'separate';
  return hasFailed ? { ...report, incident: { outcome: 'answered', value } } : report;
};

const sawWrite = ({ role, shards, lookedAt, primaryReachedAt }: ProbeMemory): boolean =>
  role === 'PRIMARY'
    ? shards.every(({ heartbeatMovedAt }) => heartbeatMovedAt === lookedAt)
    : primaryReachedAt === lookedAt;

/** The warning for whoever is about to give `target` the writes of a primary that takes them. Pure. */
export const servedLines = (
  { datastore, target }: { readonly datastore: string; readonly target: string },
  clients: ClientsNow,
): readonly Line[] => {
  const { primary } = clients;
  if (primary === undefined) return [];
  const risk = primary === target ? '' : ` If ${target} takes over, the writes that have not reached it are lost.`;
  return [{ text: `${datastore}: ${clientsLine(clients)}${risk}`, style: 'warn', of: clients }];
};

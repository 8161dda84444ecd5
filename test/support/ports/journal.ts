import type { Epoch } from '../../../functions/contract/epoch.ts';
import type { Incident, Intent, ProbeMemory, ReconcileMemory } from '../../../functions/contract/journal.ts';
import type { Journal } from '../../../functions/ports.ts';
import { compareEpochs, formatEpoch } from '../../../functions/shared/epoch.ts';
import type { Hooks } from './hooks.ts';

/** The journal in memory, with the same conditions as the DynamoDB table. Tests can read and set what it holds. */
export interface JournalTwin extends Journal {
  readonly incidents: Map<string, Incident>;
  readonly probes: Map<string, ProbeMemory>;
  readonly reconciles: Map<string, ReconcileMemory>;
  readonly notes: Map<string, string>;
  /** By datastore and Region, with a blank between them. */
  readonly addresses: Map<string, string>;
}

export const journalTwin = (hooks: Hooks): JournalTwin => {
  const incidents = new Map<string, Incident>();
  const probes = new Map<string, ProbeMemory>();
  const reconciles = new Map<string, ReconcileMemory>();
  const notes = new Map<string, string>();
  const addresses = new Map<string, string>();
  const incident = (datastore: string): Incident => incidents.get(datastore) ?? { datastore };

  /** A compare-and-set: `next` says what to write, or that the condition does not hold. */
  const change = (call: string, datastore: string, next: (before: Incident) => Incident | undefined) =>
    hooks.around(`journal.${call}`, () => {
      const after = next(incident(datastore));
      if (!after) return false;
      incidents.set(datastore, after);
      return true;
    });
  const isHigher = (epoch: Epoch, before: Incident): boolean => !before.epoch || compareEpochs(epoch, before.epoch) > 0;

  return {
    incidents,
    probes,
    reconciles,
    notes,
    addresses,
    readIncident: (datastore) => hooks.around('journal.readIncident', () => incident(datastore)),
    acquireLock: (datastore, { lock, from }) =>
      change('acquireLock', datastore, (before) => {
        const found = before.claim;
        const same =
          from !== undefined &&
          found?.owner === from.owner &&
          found.since === from.since &&
          found.yielding === from.yielding;
        return !found || found.owner === lock.owner || same ? { ...before, claim: lock } : undefined;
      }),
    setPreemptible: (datastore, owner, yielding) =>
      change('setPreemptible', datastore, (before) =>
        before.claim?.owner === owner ? { ...before, claim: { ...before.claim, yielding } } : undefined,
      ),
    recordObsoleteRequest: (datastore, owner, mootAt) =>
      change('recordObsoleteRequest', datastore, (before) =>
        before.claim?.owner === owner ? { ...before, claim: { ...before.claim, mootAt } } : undefined,
      ),
    recordPause: async (datastore, gameDayPause) => {
      await change('recordPause', datastore, (before) => ({ ...before, gameDayPause }));
    },
    updateWritePause: (datastore, { from, to }) =>
      change('updateWritePause', datastore, ({ writePause, ...before }) =>
        !writePause || writePause.until === from?.until ? { ...before, ...(to && { writePause: to }) } : undefined,
      ),
    release: (datastore, owner) =>
      change('release', datastore, ({ claim, ...before }) => (!claim || claim.owner === owner ? before : undefined)),
    accept: (datastore, intent, approval) =>
      change('accept', datastore, (before) => {
        if (before.claim?.owner !== intent.owner || !isHigher(intent.epoch, before)) return undefined;
        const request = before.approval;
        const open =
          request?.owner === intent.owner &&
          request.askedAt === approval?.askedAt &&
          request.expiresAt >= intent.calledAt &&
          !request.declinedAt &&
          !request.usedAt;
        if (approval && !open) return undefined;
        hooks.changes.push(`accept ${formatEpoch(intent.epoch)}`);
        const used = approval && request ? { approval: { ...request, usedAt: intent.calledAt } } : {};
        return { ...before, intent, epoch: intent.epoch, ...used };
      }),
    updateOutage: (datastore, { from, to }) =>
      change('updateOutage', datastore, ({ outage, ...before }) =>
        outage?.revision === from?.revision ? { ...before, ...(to && { outage: to }) } : undefined,
      ),
    requestApproval: (datastore, request) =>
      change('requestApproval', datastore, (before) =>
        before.claim?.owner === request.owner
          ? { ...before, approval: request, claim: { ...before.claim, yielding: true } }
          : undefined,
      ),
    withdraw: (datastore, owner, at) =>
      change('withdraw', datastore, (before) =>
        before.approval?.owner === owner && before.approval.expiresAt > at
          ? { ...before, approval: { ...before.approval, expiresAt: at } }
          : undefined,
      ),
    recordDecline: (datastore, owner, declinedAt) =>
      change('recordDecline', datastore, (before) =>
        before.approval?.owner === owner && !before.approval.usedAt
          ? { ...before, approval: { ...before.approval, declinedAt } }
          : undefined,
      ),
    recordSeparation: (datastore, epoch, { calledAt, approval }) =>
      change('recordSeparation', datastore, (before) => {
        const { claim, intent, approval: open } = before;
        const isOurs = intent?.owner === approval.owner && claim?.owner === approval.owner;
        if (!isOurs || compareEpochs(intent.epoch, epoch) !== 0 || intent.separateCalledAt) return undefined;
        if (open?.owner !== approval.owner || open.askedAt !== approval.askedAt || open.usedAt) return undefined;
        hooks.changes.push(`note separation ${formatEpoch(epoch)}`);
        return {
          ...before,
          intent: { ...intent, separateCalledAt: calledAt },
          approval: { ...open, usedAt: calledAt },
        };
      }),
    recordProgress: (datastore, epoch, progress) =>
      change('recordProgress', datastore, (before) =>
        before.intent && compareEpochs(before.intent.epoch, epoch) === 0
          ? { ...before, intent: { ...before.intent, ...progress } satisfies Intent }
          : undefined,
      ),
    storeEpoch: async (datastore, epoch) => {
      await change('storeEpoch', datastore, (before) => (isHigher(epoch, before) ? { ...before, epoch } : undefined));
    },
    readAddress: (datastore, region) =>
      hooks.around('journal.readAddress', () => addresses.get(`${datastore} ${region}`)),
    writeAddress: (datastore, region, address) =>
      hooks.around('journal.writeAddress', () => void addresses.set(`${datastore} ${region}`, address)),
    readProbe: (datastore) => hooks.around('journal.readProbe', () => probes.get(datastore)),
    writeProbe: (memory, before) =>
      hooks.around('journal.writeProbe', () => {
        const stored = probes.get(memory.datastore);
        if (!stored || stored.lookedAt === before?.lookedAt) probes.set(memory.datastore, memory);
      }),
    readReconcile: (datastore) => hooks.around('journal.readReconcile', () => reconciles.get(datastore)),
    writeReconcile: (memory) =>
      hooks.around('journal.writeReconcile', () => void reconciles.set(memory.datastore, memory)),
    readNote: (_, key) => hooks.around('journal.readNote', () => notes.get(key)),
    note: (_, key, text) => hooks.around('journal.note', () => void notes.set(key, text)),
    replaceNote: (_, key, { from, to }) =>
      hooks.around('journal.replaceNote', () => {
        const isUnchanged = !notes.has(key) || notes.get(key) === from;
        if (isUnchanged) notes.set(key, to);
        return isUnchanged;
      }),
    keep: (_, key, text) => hooks.around('journal.keep', () => void notes.set(key, text)),
  };
};

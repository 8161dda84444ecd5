import * as z from 'zod';
import type { Epoch } from '../contract/epoch.ts';
import { Incident, ProbeMemory, ReconcileMemory } from '../contract/journal.ts';
import type { Adapter, Runtime } from '../middleware/runtime.ts';
import type { Journal } from '../ports.ts';
import { createCircuitBreaker } from './circuit-breaker.ts';
import { journalTable } from './journal-table.ts';

const noteRetentionDays = 90;
const Note = z.object({ text: z.string() });
const Address = z.object({ address: z.string() });

/**
 * The stored epoch is lower than the new one. The comparison is part of the condition, so that no other writer can
 * intervene.
 */
const higherEpochCondition = `(attribute_not_exists(#epoch) OR #epoch.#counter < :counter
  OR (#epoch.#counter = :counter AND #epoch.#region < :region))`;

/** The stored intent equals the one being written: our earlier attempt succeeded, but its response was lost. */
const sameAttemptCondition = `(#intent.#owner = :owner AND #intent.#calledAt = :calledAt
  AND #intent.#epoch.#counter = :counter AND #intent.#epoch.#region = :region
  AND attribute_not_exists(#intent.#verifiedAt) AND attribute_not_exists(#intent.#publishedAt))`;

/**
 * The approval request is open: it is the request that the caller read, it has not been declined, and it has not
 * expired. It must be unused, except by our own earlier attempt.
 */
const openRequestCondition = `#approval.#owner = :owner AND #approval.#askedAt = :askedAt
  AND #approval.#expiresAt >= :calledAt AND attribute_not_exists(#approval.#declinedAt)
  AND (attribute_not_exists(#approval.#usedAt) OR #approval.#usedAt = :calledAt)`;

const intentEpochCondition = '#intent.#epoch.#counter = :counter AND #intent.#epoch.#region = :region';

/** DynamoDB, one table per Region. https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/ */
export const journal: Adapter<Journal> = (runtime) => createJournal(runtime, journalTable(runtime));

/** For functions that carry on without the journal. Waiting for each call to time out would use up their own time. */
export const failFastJournal: Adapter<Journal> = (runtime) => {
  const [table, guard] = [journalTable(runtime), createCircuitBreaker(runtime.clock)];
  return createJournal(runtime, {
    read: (key, schema) => guard(() => table.read(key, schema)),
    write: (...request) => guard(() => table.write(...request)),
    replace: (...request) => guard(() => table.replace(...request)),
    change: (...request) => guard(() => table.change(...request)),
  });
};

export const createJournal = (runtime: Runtime, table: ReturnType<typeof journalTable>): Journal => {
  const getIncidentKey = (datastore: string) => ({ datastore, item: 'incident' });

  return {
    readIncident: async (datastore) => (await table.read(getIncidentKey(datastore), Incident)) ?? { datastore },

    /**
     * Acquires the lock only if it is free, already ours, or unchanged since the caller read it. This guarantees that
     * there are never two owners (N10). `yielding` is also compared, because the lock cannot be preempted once its
     * owner has stopped waiting.
     */
    acquireLock: (datastore, { lock, from }) => {
      const sameLockCondition =
        '#claim.#owner = :fromOwner AND #claim.#since = :fromSince AND #claim.#yielding = :fromYielding';
      return table.change(getIncidentKey(datastore), {
        set: '#claim = :claim',
        condition: `attribute_not_exists(#claim) OR #claim.#owner = :owner${from === undefined ? '' : ` OR (${sameLockCondition})`}`,
        values: {
          claim: lock,
          owner: lock.owner,
          fromOwner: from?.owner,
          fromSince: from?.since,
          fromYielding: from?.yielding,
        },
      });
    },

    setPreemptible: (datastore, owner, isPreemptible) =>
      table.change(getIncidentKey(datastore), {
        set: '#claim.#yielding = :yielding',
        condition: '#claim.#owner = :owner',
        values: { owner, yielding: isPreemptible },
      }),

    recordObsoleteRequest: (datastore, owner, obsoleteAt) =>
      table.change(getIncidentKey(datastore), {
        set: '#claim.#mootAt = :mootAt',
        condition: '#claim.#owner = :owner',
        values: { owner, mootAt: obsoleteAt },
      }),

    /**
     * Only the owner can release the lock. A lock that is already free counts as released, because our earlier attempt
     * may have succeeded even though its response was lost.
     */
    release: (datastore, owner) =>
      table.change(getIncidentKey(datastore), {
        remove: '#claim',
        condition: 'attribute_not_exists(#claim) OR #claim.#owner = :owner',
        values: { owner },
      }),

    /** Allows one promotion call per epoch (N12), only by the lock owner (N10), and only with a higher epoch. */
    accept: (datastore, intent, approval) =>
      table.change(getIncidentKey(datastore), {
        set: `#intent = :intent, #epoch = :epoch${approval ? ', #approval.#usedAt = :calledAt' : ''}`,
        condition: `#claim.#owner = :owner AND (${higherEpochCondition} OR ${sameAttemptCondition})${approval ? ` AND ${openRequestCondition}` : ''}`,
        values: {
          intent,
          epoch: intent.epoch,
          owner: intent.owner,
          calledAt: intent.calledAt,
          askedAt: approval?.askedAt,
          ...toEpochValues(intent.epoch),
        },
      }),

    requestApproval: (datastore, request) =>
      table.change(getIncidentKey(datastore), {
        set: '#approval = :approval, #claim.#yielding = :yielding',
        condition: '#claim.#owner = :owner',
        values: { owner: request.owner, approval: request, yielding: true },
      }),

    withdraw: (datastore, owner, at) =>
      table.change(getIncidentKey(datastore), {
        set: '#approval.#expiresAt = :at',
        condition: '#approval.#owner = :owner AND #approval.#expiresAt > :at',
        values: { owner, at },
      }),

    recordDecline: (datastore, owner, declinedAt) =>
      table.change(getIncidentKey(datastore), {
        set: '#approval.#declinedAt = :declinedAt',
        condition: '#approval.#owner = :owner AND attribute_not_exists(#approval.#usedAt)',
        values: { owner, declinedAt },
      }),

    /**
     * Allows one separation call per epoch, only by the lock owner. A retry of our own attempt is accepted, because the
     * response may have been lost.
     */
    recordSeparation: (datastore, epoch, { calledAt, approval: { owner, askedAt } }) =>
      table.change(getIncidentKey(datastore), {
        set: '#intent.#separateCalledAt = :calledAt, #approval.#usedAt = :calledAt',
        condition: `#claim.#owner = :owner AND #intent.#owner = :owner AND ${intentEpochCondition} AND ${openRequestCondition}
          AND (attribute_not_exists(#intent.#separateCalledAt) OR #intent.#separateCalledAt = :calledAt)`,
        values: { owner, calledAt, askedAt, ...toEpochValues(epoch) },
      }),

    /** Progress is tied to an epoch, so that a late writer cannot mark a newer intent as done. */
    recordProgress: async (datastore, epoch, progress) => {
      const entries = Object.entries(progress).filter(([, at]) => at !== undefined);
      if (entries.length === 0) return true;
      return table.change(getIncidentKey(datastore), {
        set: entries.map(([name]) => `#intent.#${name} = :${name}`).join(', '),
        condition: intentEpochCondition,
        values: { ...Object.fromEntries(entries), ...toEpochValues(epoch) },
      });
    },

    storeEpoch: async (datastore, epoch) => {
      await table.change(getIncidentKey(datastore), {
        set: '#epoch = :epoch',
        condition: higherEpochCondition,
        values: { epoch, ...toEpochValues(epoch) },
      });
    },

    updateOutage: (datastore, { from, to }) =>
      table.change(getIncidentKey(datastore), {
        ...(to ? { set: '#outage = :outage' } : { remove: '#outage' }),
        condition: from ? '#outage.#revision = :revision' : 'attribute_not_exists(#outage)',
        values: { outage: to, revision: from?.revision },
      }),

    recordPause: async (datastore, pause) => {
      await table.change(getIncidentKey(datastore), {
        set: '#gameDayPause = :pause',
        condition: 'attribute_not_exists(#gameDayPause) OR #gameDayPause.#since <= :since',
        values: { pause, since: pause.since },
      });
    },

    /** The second comparison accepts a retry of our own attempt, whose response may have been lost. */
    updateWritePause: (datastore, { from, to }) =>
      table.change(getIncidentKey(datastore), {
        ...(to ? { set: '#writePause = :pause' } : { remove: '#writePause' }),
        condition: 'attribute_not_exists(#writePause.#until) OR #writePause.#until = :from OR #writePause.#until = :to',
        values: { pause: to, from: from?.until ?? 0, to: to?.until ?? 0 },
      }),

    readProbe: (datastore) => table.read({ datastore, item: 'probe' }, ProbeMemory),
    writeProbe: async (state, previousState) => {
      await table.replace({ datastore: state.datastore, item: 'probe' }, state, {
        member: 'lookedAt',
        expected: previousState?.lookedAt,
      });
    },
    readAddress: async (datastore, region) =>
      (await table.read({ datastore, item: `address#${region}` }, Address))?.address,
    writeAddress: (datastore, region, address) => table.write({ datastore, item: `address#${region}` }, { address }),
    readReconcile: (datastore) => table.read({ datastore, item: 'reconcile' }, ReconcileMemory),
    writeReconcile: (state) => table.write({ datastore: state.datastore, item: 'reconcile' }, state),

    note: (datastore, key, text) =>
      table.write(
        { datastore, item: `note#${key}` },
        { text, expiresAt: Math.floor(runtime.clock.now().getTime() / 1000) + noteRetentionDays * 86_400 },
      ),
    keep: (datastore, key, text) => table.write({ datastore, item: `note#${key}` }, { text }),
    replaceNote: (datastore, key, { from, to }) =>
      table.replace({ datastore, item: `note#${key}` }, { text: to }, { member: 'text', expected: from }),
    readNote: async (datastore, key) => (await table.read({ datastore, item: `note#${key}` }, Note))?.text,
  };
};

const toEpochValues = ({ counter, region }: Epoch) => ({ counter, region });

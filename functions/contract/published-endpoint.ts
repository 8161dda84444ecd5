import * as z from 'zod';
import { Epoch } from './epoch.ts';
import { DatastoreName, Instant, Region } from './region.ts';

const host = z.string().regex(/^[a-z0-9-]+(\.[a-z0-9-]+)+$/i);

/**
 * The published endpoint. It is a single JSON value per datastore and Region, so that a reader can never mix two
 * epochs. `configuration` is set in cluster mode, and `primary` and `reader` are set otherwise. Unknown members are
 * rejected, because a reader must understand everything that it trusts.
 */
export const PublishedEndpoint = z
  .strictObject({
    datastore: DatastoreName,
    epoch: Epoch,
    primaryRegion: Region,
    primary: host.optional(),
    reader: host.optional(),
    configuration: host.optional(),
    port: z.number().int().min(1).max(65_535),
    tls: z.boolean(),
    /** The time at which this Region was promoted. Absent in the first publication, which does not start a cooldown. */
    promotedAt: Instant.optional(),
    /** Set if the primary was separated from its Global Datastore. `Reconcile` must never undo this. */
    separated: z.literal(true).optional(),
    /**
     * Set by an operator who publishes manually while none of this project's functions are running. No journal has a
     * record of that epoch. The Region's `Reconcile` republishes the endpoint under a new epoch.
     */
    byHand: z.literal(true).optional(),
  })
  .refine(
    (value) => value.primary !== undefined || value.configuration !== undefined,
    'expected primary or configuration',
  )
  // A Region only takes epochs with its own name, and only publishes its own endpoint. Copies preserve both values.
  .refine(({ epoch, primaryRegion }) => epoch.region === primaryRegion, 'expected an epoch of the primary Region');
export type PublishedEndpoint = z.infer<typeof PublishedEndpoint>;

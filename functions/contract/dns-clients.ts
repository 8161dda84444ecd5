import * as z from 'zod';

/** A name that clients resolve: `dns.record` or `dns.takeover.name`. */
export const DnsName = z.strictObject({
  name: z.string(),
  /**
   * `right`: the name resolves to the published primary. `following`: it has just been changed. `flagged`: the takeover
   * flag points it to the takeover Region, which is not the primary. `elsewhere`: it resolves to another host.
   * `unresolved`: it does not resolve in this network.
   */
  state: z.enum(['right', 'following', 'flagged', 'elsewhere', 'unresolved']),
  /** The last host in the name's CNAME chain. */
  host: z.string().optional(),
  /** Set if the name resolves to the takeover Region because of the flag, rather than through the DNS record. */
  isFlagSeen: z.literal(true).optional(),
});
export type DnsName = z.infer<typeof DnsName>;

/** The hosts that DNS clients resolve. A name is absent if its lookup failed. */
export const DnsClients = z.strictObject({
  /** The endpoint of the published primary. */
  endpoint: z.string(),
  record: DnsName.optional(),
  takeover: DnsName.optional(),
});
export type DnsClients = z.infer<typeof DnsClients>;

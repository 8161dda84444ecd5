/** Who can write. Clients of each Region's parameter and clients of the DNS record may differ. */
export interface Clients {
  /** `served` only if every group of clients is known to reach the primary. */
  readonly state: 'served' | 'unserved' | 'unknown';
  readonly line: string;
}

/** What the adapters return: the answers of AWS, without the types of its SDK. */

/**
 * The result of one remote call. `dark`: no DNS answer, no connection, no TLS, no answer in time, or a 5xx. `refused`:
 * a 4xx, which proves that the service is alive. `unknown`: the failure proves nothing.
 */
export type CallResult<T> =
  | { readonly outcome: 'answered'; readonly value: T }
  | {
      readonly outcome: 'dark' | 'refused' | 'unknown';
      /** For people. No decision reads it. */
      readonly detail: string;
      /**
       * The error's name from AWS, such as `AccessDenied`, or its code from the network, such as `ECONNRESET`. It is
       * never stored, and never sent to another Region: older versions parse strictly.
       */
      readonly code?: string;
    };

/**
 * A Global Datastore as one Region's API reports it. Roles and statuses are plain strings, because AWS adds new values.
 */
export interface GroupView {
  readonly status: string;
  readonly members: readonly {
    readonly region: string;
    readonly replicationGroupId: string;
    readonly role: string;
    readonly status: string;
  }[];
}

/** One member's replication group, as the API of the member's own Region reports it. */
export interface MemberView {
  readonly status: string;
  /** The role in its Global Datastore. Absent if the group belongs to none, for example after a separation. */
  readonly role?: string;
  readonly globalReplicationGroupId?: string;
  readonly cluster: boolean;
  readonly primary?: string;
  readonly reader?: string;
  readonly configuration?: string;
  readonly port: number;
  /** The port on which a serverless cache announces a replica. */
  readonly readerPort?: number;
  /** `nodes`: the number of nodes in the shard, including its primary. */
  readonly shards: readonly { readonly id: string; readonly status: string; readonly nodes?: number }[];
  /** When a cache without nodes was created. That alone tells it from an earlier one of the same name. */
  readonly createdAt?: string;
  /** Whether Multi-AZ is enabled. */
  readonly isMultiAz?: boolean;
  /** TLS is on, but clients may connect without it. */
  readonly isTlsOptional?: true;
  readonly hasAuthToken?: true;
  /** The ids of its user groups. Absent if it has none. */
  readonly userGroups?: readonly string[];
  /**
   * The ids of the nodes, for the dimensions of metrics. The ids come from ElastiCache and are never derived from
   * names.
   */
  readonly nodes: readonly string[];
}

/** The engine's parameters of a cluster, by their names. */
export interface ParameterGroup {
  readonly name: string;
  readonly values: ReadonlyMap<string | undefined, string | undefined>;
}

/**
 * A value that an alarm has evaluated. `breaches`: whether the value breaches the alarm's own threshold. Absent if that
 * cannot be known, as with anomaly detection.
 */
export interface AlarmPoint {
  readonly at: Date;
  readonly value: number;
  readonly breaches?: boolean;
}

/** A CloudWatch alarm, with the values that it has evaluated. */
export interface AlarmView {
  readonly name: string;
  readonly state: 'OK' | 'ALARM' | 'INSUFFICIENT_DATA';
  /**
   * The newest value first. `at` is the start of the value's period. Empty for a composite or log alarm, or if no
   * data was published.
   */
  readonly recent: readonly AlarmPoint[];
  readonly kind: 'metric' | 'composite' | 'log';
  /** The longest period among the alarm's metrics, in seconds. Absent for a composite or log alarm. */
  readonly periodSeconds?: number;
  /** Its data cannot be checked against a fixed threshold, as with an anomaly band, PromQL or a query of logs. */
  readonly isUnverifiable?: true;
  /** The alarm's actions are disabled. */
  readonly isSilenced?: true;
  /** The names of the alarms in a composite alarm's rule. They are in the same Region. */
  readonly children: readonly string[];
}

/** One metric value to publish. `highResolution` is needed for an alarm with a period below 60 s. */
export interface MetricValue {
  readonly name: string;
  readonly value: number;
  readonly highResolution: boolean;
}

/**
 * A parameter as it was read. Parameter Store has no conditional writes. If the next write returns another version than
 * the one after `version`, somebody else has written the parameter too.
 */
export interface Parameter {
  readonly value: string;
  readonly version: number;
  readonly changedAt?: Date;
  /** The parameter is a SecureString, so `value` is encrypted. */
  readonly isEncrypted?: true;
}

/** A DNS record set, with its values exactly as Route 53 returns them. */
export interface RecordSet {
  readonly name: string;
  readonly type: 'CNAME' | 'TXT';
  readonly ttl: number;
  readonly values: readonly string[];
  /**
   * Whether the record set is an alias, has a routing policy (weighted, failover, latency, …) or has another type. Such
   * a record set is never changed.
   */
  readonly routed: boolean;
}

import type { ChangeOptions } from '../../aws/session.ts';
import type { UsageError } from '../../output/usage-error.ts';
import type { RdbFile } from './files.ts';
import type { Selection, SelectionOptions } from './selection.ts';
import type { Endpoint, Target } from './target/target.ts';

export interface LoadOptions extends Omit<ChangeOptions, 'region'>, SelectionOptions {
  readonly cache?: string | undefined;
  readonly backup?: string | undefined;
  readonly file?: readonly string[] | undefined;
  readonly to?: string | undefined;
  readonly via?: string | undefined;
  readonly user?: string | undefined;
  readonly overwrite?: true | undefined;
  readonly keysTo?: string | undefined;
}

/** Where the keys come from. */
export interface Source {
  readonly files: readonly RdbFile[];
  /** Absent for local files. */
  readonly backup?: {
    readonly name: string;
    readonly region: string;
    readonly dataFrom: string;
    /** Retention deletes it only after this time. */
    readonly keptUntil: number;
    readonly isOfOldCluster?: boolean;
    readonly warnings: readonly string[];
  };
}

/** Where the keys go. */
export interface Destination {
  /** What the user types to confirm. */
  readonly name: string;
  readonly description: string;
  readonly endpoint: Endpoint;
  /** Absent for `--to`. */
  readonly cache?: {
    readonly region: string;
    /** The options that suggested commands must repeat. */
    readonly flags: string;
    /** False for a tunnel that could lead anywhere. */
    readonly isVerified: boolean;
    /** Throws `UsageError` if clients have moved to another cluster. */
    readonly assertInUse: () => Promise<void>;
  };
}

/** What a load or a repair starts with. Only in a dry run can the destination or the target be missing. */
export interface ConnectedLoad {
  readonly source: Source;
  readonly selection: Selection;
  readonly destination: Destination | undefined;
  /** The arguments that make another `gdf load` reach the same destination, without any password. */
  readonly destinationArguments: string;
  readonly target: Target | undefined;
  readonly shards: Target['shards'];
  /** Why the destination cannot be used. */
  readonly problem: UsageError | undefined;
}

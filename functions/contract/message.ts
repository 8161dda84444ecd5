import type { Advice } from './advice.ts';
import type { Region } from './region.ts';

/** A page as it is sent: its text, and what each of the optional topics gets of it. */
export interface Message {
  /** SNS takes at most 100 printable ASCII characters. */
  readonly subject: string;
  /** Paragraphs with an empty line between them. The first says who can write, and what to do. */
  readonly body: string;
  readonly chat: {
    /** The body without task tokens and links to the console. */
    readonly body: string;
    /** Those links. They are apart, because a chat disarms every link in the body, where people's words are too. */
    readonly links?: readonly string[];
    /** Pages with the same thread belong together. */
    readonly thread: string | undefined;
  };
  readonly pager: Incidents;
}

/** What a page does to the incidents of a pager. An incident has a key: pages with the same key join it. */
export interface Incidents {
  /** The incident that wakes somebody, and who closes it. */
  readonly opens?: { readonly key: string; readonly closedBy: 'page' | 'person' } | undefined;
  /** A pager ignores a key that is not open. */
  readonly resolves: readonly string[];
}

/** What the `why` of a request or of a command says, for programs. */
export interface Terms {
  readonly purpose?: Purpose | undefined;
  /** `if`: people must check something first. `once`: they must wait for something. */
  readonly condition?: 'if' | 'once' | undefined;
  /** The condition is that this Region is not the primary. */
  readonly successor?: Region | undefined;
}

/** Set where the command itself does not show what it is for. */
export type Purpose =
  /** Restores the newest backup: as things are, after people have deleted a cluster, or once they have chosen one. */
  | 'Restore'
  | 'ReplaceCluster'
  | 'ChooseBackup'
  /** Lets clients write again in another way. */
  | 'EndOutage'
  /** Moves clients away from a cluster that has later writes. */
  | 'LeaveWrites'
  /** Leads clients to the cluster that has the current data. */
  | 'PointClients'
  /** Starts a run that will probably fail. */
  | 'TryAnyway';

/** An execution that people can start, with its purpose. */
export interface PageRequest extends Terms {
  readonly why: string;
  readonly region: Region;
  /** The state machine, if it is not `failover`. */
  readonly machine?: string;
  readonly input: Readonly<Record<string, unknown>>;
}

/** A command to paste, with its purpose. */
export interface PageCommand extends Terms {
  readonly why: Advice;
  /** The command of gdf that does the same, if there is one. */
  readonly gdf?: Advice | undefined;
  /** The command of the AWS CLI, which may have several lines, or an input for the console. */
  readonly command: Advice;
  /** Where that input goes. */
  readonly link?: string | undefined;
}

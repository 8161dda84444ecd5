import type { Advice } from './advice.ts';
import type { Verdict } from './availability.ts';
import type { GameDayPause } from './journal.ts';
import type { PageCommand, PageRequest } from './message.ts';
import type { Region } from './region.ts';

/** The words with which the subject of each kind of page begins. People's mail rules match them. */
export const subjectPrefixes = {
  /** An outage has begun. */
  began: 'ALARM',
  question: 'APPROVE?',
  failedOver: 'FAILED OVER',
  degraded: 'DEGRADED: FAILED OVER',
  /** The primary was moved on purpose. */
  switchedOver: 'SWITCHED OVER',
  separated: 'SEPARATED',
  adopted: 'ADOPTED',
  /** Nothing was changed. People must decide something, or get the answer to their request. */
  held: 'HELD, nothing changed',
  dryRun: 'DRY RUN, nothing changed',
  /** A run failed. */
  failed: 'HELP',
  /** A rehearsal ended. */
  gameDay: 'GAME DAY',
  /** A cache was restored from a backup, and clients are directed to it. */
  restored: 'RESTORED',
  /** A person directed clients to another existing cluster, without a restore. */
  ledTo: 'CLIENTS MOVED',
  /** A cache is being restored, or waits for people. */
  restoring: 'RESTORE',
  /** A backup failed, or is in doubt. */
  backup: 'BACKUP',
  difference: 'DIFFERENCE',
  /** A cache takes writes, but has lost its keys. */
  emptied: 'DATA LOST',
  /** An outage or another problem is over. */
  over: 'OK',
  /** Somebody tests whether pages arrive. */
  test: 'TEST',
} as const;
export type PageKind = keyof typeof subjectPrefixes;

/** Takes the place of a name, in dedup keys and in the journal, for what concerns several caches. No name begins with `_`. */
export const severalCaches = '_caches';

/** What a page has to report, as data. `composePage` adds what it may claim, and `renderPage` turns it into text. */
export interface Page {
  readonly kind: PageKind;
  readonly datastore: string | undefined;
  /** The caches that the page lists, if it is about several. Such a page has no `datastore`. */
  readonly caches?: readonly string[];
  readonly region: Region;
  /** When the outage began that the page is about. This time identifies the outage in all its pages. */
  readonly outage?: string | undefined;
  /** Additional text at the end of the subject. */
  readonly headline?: string | undefined;
  /** What is known of who can write. */
  readonly clients: Verdict;
  /** What has happened, for line 1. It never says who can write. */
  readonly summary?: string | undefined;
  /** The one thing to do about it. Without one, line 2 follows from the other members. */
  readonly todo?: Advice | undefined;
  /** The sender's other problems that were paged, and go on. */
  readonly open?: readonly string[];
  readonly move?: Move | undefined;
  /** The pause of a game day that the journal has noted, and the time of the page. */
  readonly gameDay?: { readonly pause: GameDayPause; readonly now: number } | undefined;
  /** The error code with which the cache refuses writes, if `clients` does not have it. */
  readonly refusal?: string | undefined;
  /** The most important fact comes first. */
  readonly facts: readonly Advice[];
  /** Lines that belong together, such as the evidence. They follow the facts if there is room, or else the commands. */
  readonly details?: readonly Advice[];
  /** Execution inputs that would resolve the problem, each with the Region to start it in and its purpose. */
  readonly requests?: readonly PageRequest[];
  readonly commands?: readonly PageCommand[];
  readonly execution?: string | undefined;
  /** The headings of the runbook sections with more details. */
  readonly about: readonly [string, ...string[]];
  /** The trouble that begins, if a later page `ends` it. `pageOnce` sets both for the pages of an outage. */
  readonly opens?: Trouble | undefined;
  readonly ends?: readonly Trouble[];
  /** Whether the pager wakes somebody. By default, `opens` and the kind of the page decide that. */
  readonly wakes?: boolean;
  /** Makes the key of an incident unique, if people must resolve it. Default: the name of the execution. */
  readonly occasion?: string;
}

/** A move of clients to another cluster. */
export interface Move {
  /** `offered`: nothing has moved. `done`: this page reports the move. `past`: clients use `to` already. */
  readonly stage: 'offered' | 'done' | 'past';
  readonly from?: Region | undefined;
  readonly to: Region;
  /** `silent`: the Region `from` does not answer. `lost`: a witness confirms that. */
  readonly origin?: 'silent' | 'lost' | undefined;
  readonly cooldown?: Cooldown | undefined;
  /** The switch has paused automation. */
  readonly isPaused?: boolean;
}

/** The cooldown that a move has started. */
export interface Cooldown {
  readonly promotedAt: string;
  readonly cooldownSeconds: number;
}

/**
 * Something whose end a later page reports. Each has its own incident in the pager, because a page that joins an
 * acknowledged incident wakes nobody.
 */
export type Trouble = TroubleWord | `${TroubleWord}/${string}`;
export type TroubleWord = 'ALARM' | 'APPROVE' | 'HELD' | 'HELP' | 'SEPARATE' | 'DIFFERENCE';

import type { Advice } from './advice.ts';
import type { Verdict } from './availability.ts';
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

/** The content of a page, as data. `renderPage` turns it into text. */
export interface Page {
  readonly kind: PageKind;
  readonly datastore: string | undefined;
  readonly region: Region;
  /** When the outage began that the page is about. This time identifies the outage in all its pages. */
  readonly outage?: string | undefined;
  /** Additional text at the end of the subject. */
  readonly headline?: string | undefined;
  /** Line 1: who can write, and who cannot. */
  readonly clients: Verdict;
  /** Line 2: the one thing to do now, or that there is none. */
  readonly todo: Advice;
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

/**
 * Something whose end a later page reports. Each has its own incident in the pager, because a page that joins an
 * acknowledged incident wakes nobody.
 */
export type Trouble = TroubleWord | `${TroubleWord}/${string}`;
export type TroubleWord = 'ALARM' | 'APPROVE' | 'HELD' | 'HELP' | 'SEPARATE' | 'DIFFERENCE';
